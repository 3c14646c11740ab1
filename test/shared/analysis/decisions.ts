import { faults } from '#shared/faults/index.ts'
import { RunningPlan } from '#shared/chaos/plan-runner.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { planContextOf } from '#shared/chaos/run-plan.ts'
import { createSettings } from '#shared/recording/header.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { watchQuality } from '#shared/analysis/decisions/decision-quality.ts'
import type { SeatQuality } from '#shared/analysis/decisions/decision-quality.ts'
import type { Recording } from '#shared/recording/format.ts'
import { parseAction } from '#shared/seat/action.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Rng, Rule, Mission } from '#shared/sim/model/scenario.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import type { Level, NodeEvent, MissionTypes } from '#shared/sim/model/types.ts'
import { changesOf, isOf } from './nights.ts'
import { triggerOf } from '#shared/sim/model/types.ts'
import { missionSteps } from '#shared/chaos/mission-plan.ts'

/**
 * Simulated students who follow the correct rules, a misconception, or no rules. Either only A or all five nodes are
 * students.
 */

const NODES = 5
const MINUTE_MS = 60_000

export interface Played {
  recording: Recording
  watched: SeatQuality | undefined
  /** The decision quality of each student. */
  all: readonly SeatQuality[]
  digest: string
}

export interface Play {
  seed: number
  level: Level
  /** `good`, `idle`, a misconception id, or a strategy from `strategies.ts`. */
  who: string
  /** The role that follows the strategy while the others play correctly. Defaults to all. */
  role?: string | undefined
  /** Makes all five nodes students. By default only A is. */
  together?: true
  minutes?: number
  chaos?: boolean
  /** Additional inputs, in chronological order. */
  more?: readonly Input[]
}

export function play(
  mission: Mission,
  { seed, level, who, role, together, minutes = 5, chaos = true, more = [] }: Play,
): Played {
  const seats = together === true ? NODES : 1
  const changes = changesOf(mission, who, role)
  const belief = mission.misconceptions[who]
  const durationMs = minutes * MINUTE_MS
  const settings = createSettings(
    mission,
    seed,
    NODES,
    durationMs,
    level,
    Array.from({ length: NODES }, (_, seat) => (seat < seats ? ('student' as const) : ('bot' as const))),
  )
  const changed = Object.fromEntries(
    Object.entries(changes).map(([id, change]) => [id, { ...mission.rules[id], ...change } as Rule<MissionTypes>]),
  )
  const all = { ...mission.rules, ...belief?.replaces, ...changed }
  const own = Object.entries(all).filter(
    (entry): entry is [string, Rule<MissionTypes>] =>
      entry[1] !== null &&
      !(who === 'idle' && isOf(entry[1], role)) &&
      (!mission.levels[level].includes(entry[0]) || entry[0] in (belief?.replaces ?? {})),
  )
  const events: { seat: number; event: NodeEvent }[] = []
  const rng: Rng = {
    between: (_purpose, key, min, max) =>
      min + ([...key].reduce((sum, one) => sum + one.charCodeAt(0), seed) % (max - min + 1)),
  }
  const watch = watchQuality(mission, () => sim)
  const leaders = watchLeaders(mission)
  const inputs: Input[] = []
  const sim: Simulation = startSimulation(
    {
      mission,
      faults,
      sink: fact => {
        leaders.onFact(fact)
        watch.onFact(fact)
        see(fact)
      },
    },
    seed,
    settings,
  )
  function see(fact: Fact): void {
    const seat = sim.ids.indexOf(fact.node ?? '')
    const self = sim.world.nodes[seat]?.self
    if (self === undefined || seat >= seats) return
    const hear = (event: NodeEvent): unknown => events.push({ seat, event })
    const message = fact.kind === 'delivered' ? self.inbox.findLast(({ n }) => n === fact.letter) : undefined
    const request = fact.kind === 'requested' ? self.requests.findLast(({ n }) => n === fact.local) : undefined
    if (message !== undefined) hear({ on: 'message', letter: message })
    if (request !== undefined) hear({ on: 'request', request })
    if (fact.kind === 'timer') hear({ on: 'alarm', name: fact.name, dueMs: fact.dueMs })
    if (fact.kind === 'restarted') hear({ on: 'start', restarted: true })
  }
  const running = new RunningPlan(chaos ? missionSteps(mission, seed, durationMs) : [], { seed: null })
  const put = (input: Input): void => {
    inputs.push(input)
    sim.submit(input)
    running.markApplied(input)
  }
  const decide = (): void => {
    for (const { seat, event } of events.splice(0)) {
      for (const [, rule] of own) {
        const node = sim.world.nodes[seat]!
        if (
          node.playedBy !== 'student' ||
          !node.isUp ||
          node.pausedAtMs !== null ||
          !rule.on.includes(triggerOf(event))
        )
          continue
        const self = { ...node.self, clockMs: sim.self(seat).clockMs }
        if (!rule.when(self, event)) continue
        for (const action of rule.act(self, event, rng)) {
          const read = parseAction({ mission, sim }, seat, action as never)
          if (read.ok) put({ kind: 'act', atMs: sim.world.nowMs, seat, action: read.action })
        }
      }
    }
  }
  const rest = [...more]
  for (let seat = 0; seat < seats; seat++) events.push({ seat, event: { on: 'start', restarted: false } })
  for (;;) {
    decide()
    const nextMs = Math.min(sim.nextAtMs() ?? durationMs, running.nextAtMs() ?? durationMs, rest[0]?.atMs ?? durationMs)
    if (nextMs >= durationMs) break
    sim.runUntil(nextMs)
    while (rest[0] !== undefined && rest[0].atMs <= nextMs) put(rest.shift()!)
    if ((running.nextAtMs() ?? Infinity) <= nextMs)
      for (const input of running.poll(planContextOf(sim, leaders))) put(input)
  }
  put({ kind: 'end', atMs: durationMs })
  return {
    recording: recordInputs(mission, seed, settings, inputs),
    watched: watch.result()[0],
    all: watch.result(),
    digest: sim.digest(),
  }
}
