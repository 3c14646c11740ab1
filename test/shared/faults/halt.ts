import { RunningPlan } from '#shared/chaos/plan-runner.ts'
import { faults } from '#shared/faults/index.ts'
import { generateRandomPlan } from '#shared/chaos/random-plan.ts'
import { createSettings } from '#shared/recording/header.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import type { Fact, FactKind } from '#shared/sim/model/facts.ts'
import { cloneJson } from '#shared/util/json.ts'
import { CLOCK_START_MS } from '#shared/sim/model/limits.ts'
import { faultFreeLatencyMs } from '#shared/sim/network/links.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { RandomFaultLimits } from '#shared/sim/model/mission-model.ts'
import { resumeSimulation, startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { ensure, ensureEqual } from './statistics.ts'
import { ensureNothingLeft } from './traffic.ts'

/** Halts a random plan midway and checks what remains of it a second later. */

const PLAN_MS = [2_000, 200_000] as const
const AFTER_MS = 1_000
const CLONE_CHECK_MS = 4_000

export interface HaltedRun {
  sim: Simulation
  facts: Fact[]
  haltedMs: number
  /** The number of faults that were active at the halt. */
  activeCount: number
}

/** A mission, the limits of its random faults, and its players. */
export interface HaltSetup {
  mission: Mission
  limits: RandomFaultLimits
  /** Submits students' actions between two times. Bots act by themselves. */
  submitActions(sim: Simulation, fromMs: number, untilMs: number): void
  /** How long to observe after the halt. At least one message must be sent in that time. */
  observeMs: number
}

const FAULT_FACT_KINDS: ReadonlySet<FactKind> = new Set<FactKind>([
  'fault-started',
  'fault-toggled',
  'fault-ended',
  'crashed',
  'restarted',
  'paused',
  'resumed',
  'held',
  'released',
  'clock-changed',
])

/**
 * Runs the seed's random plan up to a random time and halts it there. `skipHalt` is for testing that the checks can
 * fail.
 */
export function runAndHalt({ mission, limits, submitActions }: HaltSetup, seed: Seed, skipHalt = false): HaltedRun {
  const nodes = drawBetween(
    seed,
    'halt nodes',
    0,
    0,
    Math.max(3, mission.setup.nodes.min),
    Math.min(7, mission.setup.nodes.max),
  )
  const facts: Fact[] = []
  const settings = createSettings(
    mission,
    seed,
    nodes,
    600_000,
    'L2',
    Array.from({ length: nodes }, () => 'bot' as const),
  )
  const sim = startSimulation({ mission, faults, sink: fact => facts.push(fact) }, seed, settings)
  const plan = new RunningPlan(generateRandomPlan(seed, limits, sim.ids, ...PLAN_MS))
  const haltedMs = drawBetween(seed, 'halt', 0, 0, 15_000, 90_000)
  for (let atMs = plan.nextAtMs(); atMs !== null && atMs < haltedMs; atMs = plan.nextAtMs()) {
    submitActions(sim, sim.world.nowMs, atMs)
    sim.runUntil(atMs)
    for (const input of plan.poll({ world: sim.world, ids: sim.ids, leader: null })) sim.submit(input)
  }
  submitActions(sim, sim.world.nowMs, haltedMs)
  sim.runUntil(haltedMs)
  const activeCount = sim.world.faults.length
  if (!skipHalt) sim.submit({ kind: 'halt', atMs: haltedMs })
  return { sim, facts, haltedMs, activeCount }
}

/**
 * Checks that a second after the halt no effect remains except clock offsets, and that only a reset of the clocks
 * removes those.
 */
export function ensureRecovered(
  { sim, facts, haltedMs }: HaltedRun,
  { mission, submitActions, observeMs }: HaltSetup,
): void {
  const refused = facts.find(fact => fact.kind === 'fault-refused')
  ensure(refused === undefined, `a random plan has no fault that is refused: ${JSON.stringify(refused)}`)
  sim.runUntil(haltedMs + AFTER_MS)
  ensureNothingLeft(sim)
  const clone = resumeSimulation({ mission, faults }, cloneJson(sim.world))
  for (const simulation of [sim, clone]) {
    submitActions(simulation, haltedMs + AFTER_MS, haltedMs + CLONE_CHECK_MS)
    simulation.runUntil(haltedMs + CLONE_CHECK_MS)
  }
  ensureEqual(clone.digest(), sim.digest(), 'a clone of the calm world goes on as it does')
  submitActions(sim, haltedMs + CLONE_CHECK_MS, haltedMs + observeMs)
  sim.runUntil(haltedMs + observeMs)
  ensureNothingLeft(sim)
  ensure(
    facts.every(fact => fact.atMs <= haltedMs || !FAULT_FACT_KINDS.has(fact.kind)),
    'no fault acts after the halt',
  )
  ensureBaseDelays(sim, facts, haltedMs)
  ensureClocks(sim, facts)
}

/** Checks that every message sent after the halt had exactly its base latency. */
function ensureBaseDelays(sim: Simulation, facts: readonly Fact[], haltedMs: number): void {
  const sentAtMs = new Map<string, number>()
  const expected: string[] = []
  for (const fact of facts) {
    if (fact.kind !== 'sent' || fact.atMs <= haltedMs) continue
    sentAtMs.set(fact.message, fact.atMs)
    const ms = faultFreeLatencyMs(sim.world, fact.message)
    ensure(
      fact.arrivals.length === 1 && fact.arrivals[0] === ms,
      `${fact.message} takes ${JSON.stringify(fact.arrivals)} ms, not ${ms}`,
    )
    if (fact.atMs + ms <= sim.world.nowMs) expected.push(`${fact.message} after ${ms}`)
  }
  ensure(expected.length > 0, 'something is said after the halt')
  const actual = facts.flatMap(fact => {
    const sentMs = fact.kind === 'delivered' || fact.kind === 'lost' ? sentAtMs.get(fact.message) : undefined
    return sentMs === undefined
      ? []
      : [fact.kind === 'delivered' ? `${fact.message} after ${fact.atMs - sentMs}` : `${JSON.stringify(fact)}`]
  })
  ensureEqual(actual.toSorted(), expected.toSorted(), 'what was sent after the halt')
}

/** Checks that unaffected clocks are unchanged, and that a reset corrects the others at once and permanently. */
function ensureClocks(sim: Simulation, facts: readonly Fact[]): void {
  const { settings, nowMs } = sim.world
  const expectedMs = (seat: number): number => nowMs + CLOCK_START_MS + (settings.clockOffsetsMs[seat] ?? 0)
  const shifted = new Set(facts.flatMap(fact => (fact.kind === 'clock-changed' ? [fact.node] : [])))
  sim.ids.forEach((id, seat) => {
    if (!shifted.has(id)) ensureEqual(sim.self(seat).clockMs, expectedMs(seat), `the clock of ${id}, which nobody bent`)
  })
  sim.submit({ kind: 'set-clocks', atMs: nowMs })
  ensureEqual(
    sim.ids.map((_, seat) => sim.self(seat).clockMs),
    sim.ids.map((_, seat) => expectedMs(seat)),
    'the clocks when they were set',
  )
  sim.runUntil(nowMs + 1_000)
  ensureEqual(
    sim.ids.map((_, seat) => sim.self(seat).clockMs),
    sim.ids.map((_, seat) => expectedMs(seat) + 1_000),
    'the clocks a second later',
  )
}
