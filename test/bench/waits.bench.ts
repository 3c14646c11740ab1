// Measures the CPU time of one unit of each of the three longest waits: a seed of `netsplit sim --seeds`, a future of
// the what-if curve, and a recording of the term table. The last two use a round of five scripted students.

import { runAndSummarize } from '#server/cli/swarm/tally.ts'
import { createFutureRunner } from '#shared/fork/futures.ts'
import { forkOriginOf } from '#shared/fork/run.ts'
import { computeRoundMetrics } from '#shared/lesson/term/round-metrics.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { answerCarelessly, playDecisionCards } from '../shared/missions/card-students.ts'
import { median, printReport, runInterleaved } from './measure.ts'
import { parseMissionArgs } from './sim/mission-args.ts'
import { replay } from '../recordings.ts'

const { json, missions, rounds } = parseMissionArgs(9)
const WARM_UPS = 3
const FORK_AT_MS = 100_000

function measure(mission: Mission) {
  const recording = playDecisionCards(mission, { seed: 1, level: 'L2', strategy: answerCarelessly(10) })
  const text = encodeRecording(recording)
  const origin = forkOriginOf(mission, replay(recording), FORK_AT_MS)
  const runFuture = createFutureRunner(origin, { atMs: FORK_AT_MS, changes: [] })
  const options = { nodes: mission.setup.nodes.defaultCount, durationMs: 300_000, rules: 'good' }
  let count = 0
  const { seed, future, term } = runInterleaved(
    {
      seed: () => runAndSummarize(mission, { ...options, chaos: 'random', seed: ++count }).facts,
      future: () => runFuture(count).length,
      term: () => computeRoundMetrics(mission, text)?.seats.length ?? 0,
    },
    WARM_UPS,
    rounds,
  )
  return { mission: mission.id, cpuMs: [seed, future, term].map(runs => median(runs.map(({ cpuMs }) => cpuMs))) }
}

const results = missions.map(measure)
printReport(
  json,
  { bench: 'waits', rounds, results },
  ['median CPU ms', 'a seed', 'a future', 'a recording'],
  results.map(({ mission, cpuMs }) => [mission, ...cpuMs.map(ms => ms.toFixed(1))]),
  [],
)
