// Measures what watching a round adds to simulating it. Watching is what the server does with every fact: it judges the
// students' moves, computes the result, and sends each seat its updates. Five scripted students play the guided stage.

import { watchResult } from '#shared/analysis/round-result.ts'
import { faults } from '#shared/faults/index.ts'
import { SeatView } from '#shared/seat/seat-view.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { answerCarelessly, classRound, runDecisionCards } from '../shared/missions/card-students.ts'
import { NOISE } from './baseline.ts'
import { parsePlayCommand, report } from './command.ts'
import { runInterleaved } from './measure.ts'
import type { Run } from './measure.ts'

const { command, missions, seeds } = parsePlayCommand('watch', 4)
const WARM_UPS = 1
const RUNS = 5
const RATIO_MAX = 2
const PAGE = { send() {} }

type Round = ReturnType<typeof runDecisionCards>
type Watchers = 'none' | 'result' | 'result and seats'

/** Runs a round one instant at a time, as a server does that keeps up. Returns the number of facts. */
function run(mission: Mission, round: Round, watchers: Watchers): number {
  const results = watchers === 'none' ? null : watchResult(mission, round, () => sim)
  const sink = (fact: Fact): void => {
    results?.onFact(fact)
    for (const view of views) view.observe(fact)
  }
  const sim: Simulation = startSimulation({ mission, faults, sink }, round.seed, round.settings)
  const cluster = { header: { round: 1, missionId: mission.id }, mission, sim }
  const views = watchers === 'result and seats' ? sim.ids.map((_, seat) => new SeatView(cluster, seat)) : []
  for (const view of views) view.sendSnapshot(PAGE)
  for (const input of round.inputs) {
    for (let atMs = sim.nextAtMs(); atMs !== null && atMs <= input.atMs; atMs = sim.nextAtMs()) {
      sim.runUntil(atMs)
      for (const view of views) view.flush(PAGE)
    }
    sim.submit(input)
    for (const view of views) view.flush(PAGE)
  }
  results?.result()
  return sim.world.factCount
}

/** Returns the shortest wall time. CPU time would include the compiler's threads, which outlast the warm-up. */
const fastestMs = (runs: readonly Run[]): number => Math.min(...runs.map(({ ms }) => ms))

function measure(mission: Mission) {
  const strategy = answerCarelessly(10)
  const rounds = seeds.map(seed => runDecisionCards(mission, { ...classRound(mission, 'guided', seed), strategy }))
  const runAll = (watchers: Watchers) => () => rounds.reduce((sum, round) => sum + run(mission, round, watchers), 0)
  const workloads = { none: runAll('none'), result: runAll('result'), all: runAll('result and seats') }
  const { none, result, all } = runInterleaved(workloads, WARM_UPS, RUNS)
  const cells = [none[0]?.work ?? 0, ...[none, result, all].map(fastestMs)]
  return { id: mission.id, cells, ratio: fastestMs(all) / fastestMs(none) - 1 }
}

const measured = missions.map(measure)
report(command, {
  table: [
    ['mission', 'facts', 'simulation, ms', 'with the result', 'and the seat views'],
    ...measured.map(({ id, cells }) => [id, ...cells.map(cell => cell.toFixed(0))]),
  ],
  metrics: measured.map(({ id, ratio }) => ({
    name: `${id}: watching, to simulating`,
    value: ratio,
    tolerance: NOISE.wallClock,
    goal: RATIO_MAX,
  })),
})
