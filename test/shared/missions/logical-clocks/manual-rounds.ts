import { faults } from '#shared/faults/index.ts'
import { RunningPlan } from '#shared/chaos/plan-runner.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { planContextOf } from '#shared/chaos/run-plan.ts'
import { createSettings } from '#shared/recording/header.ts'
import { faultStepsOf } from '#shared/recording/play-headless.ts'
import { logicalClocks } from '#shared/missions/logical-clocks/index.ts'
import type { Self, Timestamp } from '#shared/missions/logical-clocks/state.ts'
import { nextTimestamp } from '#shared/missions/logical-clocks/protocol.ts'
import { missions } from '#shared/missions/index.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { RecordedAction } from '#shared/sim/model/inputs.ts'
import { toGlobalMessageId } from '#shared/sim/engine/inbox.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { createRandomInt } from '../../sim/fuzz.ts'
import type { RandomInt } from '../../sim/fuzz.ts'
import { offeredActions, refusal, warning } from './fixtures.ts'
import { compareWithOracle } from './oracle-comparison.ts'
import type { ComparisonResult } from './oracle-comparison.ts'
import { withTestPlan } from '../test-rounds.ts'

/** The inputs from which a student computes a timestamp. */
interface TimestampInputs {
  current: readonly number[]
  received: readonly number[] | null
  seat: number
}
const componentMax = (timestamp: readonly number[], other: readonly number[] | null): number[] =>
  timestamp.map((value, i) => Math.max(value, other?.[i] ?? 0))
const plus = (timestamp: readonly number[], by: number, ...indexes: number[]): number[] =>
  timestamp.map((value, i) => (indexes.includes(i) ? Math.max(0, value + by) : value))

/** An independent implementation of the timestamp rule. */
const correct = ({ current, received, seat }: TimestampInputs): number[] =>
  plus(componentMax(current, received), 1, 0, seat + 1)
/** Typical mistakes. Not all of them violate an invariant, because a Lamport clock may skip values. */
const mistakes: { readonly [mistake: string]: (inputs: TimestampInputs, randomInt: RandomInt) => number[] } = {
  'clock one too low': inputs => plus(correct(inputs), -1, 0),
  'clock one too high': inputs => plus(correct(inputs), 1, 0),
  'clock without the maximum': inputs => [(inputs.current[0] ?? 0) + 1, ...correct(inputs).slice(1)],
  'vector without the maximum': inputs => [
    correct(inputs)[0] ?? 0,
    ...plus(inputs.current, 1, inputs.seat + 1).slice(1),
  ],
  'own entry not raised': inputs => plus(correct(inputs), -1, inputs.seat + 1),
  'one entry one too low': (inputs, randomInt) => plus(correct(inputs), -1, randomInt(1, inputs.current.length - 1)),
  'one entry one too high': (inputs, randomInt) => plus(correct(inputs), 1, randomInt(1, inputs.current.length - 1)),
  'received timestamp copied': inputs => [...(inputs.received ?? inputs.current)],
  'previous timestamp repeated': inputs => [...inputs.current],
  'form left at zero': inputs => inputs.current.map(() => 0),
}
const MISTAKES = Object.keys(mistakes)

/**
 * `mistake` is the one that the student made, or null if every timestamp was correct. `typed` counts the timestamps
 * that the student entered.
 */
interface ManualRound extends ComparisonResult {
  mistake: string | null
  typed: number
}

const DURATION_MS = 180_000

/** Returns a random action that the student can take now, or null if there is none. */
function nextMove(
  self: Self,
  ids: { message(n: number): string | undefined; request(n: number): string | undefined },
  ignoresWarnings: boolean,
  randomInt: RandomInt,
): { action: RecordedAction; received: Timestamp | null } | null {
  const found: { action: RecordedAction; received: Timestamp | null }[] = []
  for (const message of self.inbox) {
    for (const kind of offeredActions(self, message)) {
      const { n, body } = message
      const timestamp = body.kind === 'operation' ? nextTimestamp(self, body.entry.timestamp) : []
      if (kind === 'apply' && !ignoresWarnings && warning(self, { kind, message: n, timestamp }) !== null) continue
      found.push({
        action: { kind, message: ids.message(message.n) ?? '' },
        received: message.body.kind === 'operation' ? message.body.entry.timestamp : null,
      })
    }
  }
  for (const { n, operation } of self.requests) {
    if (operation.kind === 'place' && refusal(self, { kind: 'create-operation', request: n, timestamp: [] }) === null)
      found.push({
        action: { kind: 'create-operation', request: ids.request(n) ?? '' },
        received: operation.session?.timestamp ?? null,
      })
  }
  if (self.disk.outbox.length > 0 && randomInt(0, 9) === 0)
    found.push({ action: { kind: 'retransmit' }, received: null })
  return found[randomInt(0, Math.max(0, found.length - 1))] ?? null
}

/**
 * Plays a round with faults, in which one student at L0 types every timestamp and the other nodes are bots. Two rounds
 * in three include one mistake. Every event and violation is compared with the oracle. Pass a `mission` with faulty
 * invariants to test the comparison itself.
 */
export function playManualRound(seed: Seed, mission = missions['logical-clocks'] as Mission): ManualRound {
  const randomInt = createRandomInt(seed, 'by hand')
  const nodes = randomInt(3, 6)
  const seat = randomInt(0, nodes - 1)
  const ignoresWarnings = randomInt(0, 4) === 0
  const plannedMistake = seed % 3 === 0 ? null : (MISTAKES[randomInt(0, MISTAKES.length - 1)] ?? null)
  const mistakeAt = randomInt(1, 10)
  const settings = createSettings(
    mission,
    seed,
    nodes,
    DURATION_MS,
    'L0',
    Array.from({ length: nodes }, (_, i) => (i === seat ? 'student' : 'bot')),
  )
  // A slow node performs an action later, so the student waits until it has been performed or lost.
  let pending: 'mistake' | 'correct' | null = null
  let mistake: string | null = null
  let typed = 0
  const leaders = watchLeaders(mission)
  const sink = (fact: Fact): void => {
    leaders.onFact(fact)
    observer.take(fact)
    if (fact.node !== sim.ids[seat] || pending === null) return
    if (fact.kind === 'acted' && fact.rule === null) {
      if (pending === 'mistake') mistake = plannedMistake
      if (fact.action.kind === 'create-operation' || fact.action.kind === 'apply') typed++
      pending = null
    } else if (fact.kind === 'refused' || fact.kind === 'crashed') {
      observer.expectWrongTimestamp(null)
      pending = null
    }
  }
  const sim = startSimulation({ mission, faults, sink }, seed, settings)
  const observer = compareWithOracle(sim.ids)
  const plan = new RunningPlan(
    faultStepsOf(withTestPlan(mission), {
      seed,
      nodes,
      durationMs: DURATION_MS,
      rules: 'good',
      chaos: (['none', 'default', 'random'] as const)[randomInt(0, 2)] ?? 'none',
    }),
    { seed: null },
  )
  const node = sim.world.nodes[seat]
  if (node === undefined) throw new Error(`no seat ${seat}`)
  for (let atMs = 0; atMs < DURATION_MS; atMs += randomInt(500, 4_000)) {
    sim.runUntil(atMs)
    for (const input of plan.poll(planContextOf(sim, leaders))) {
      sim.submit(input)
      plan.markApplied(input)
    }
    if (!node.isUp || node.pausedAtMs !== null || pending !== null) continue
    const self = sim.self(seat) as unknown as Self
    const move = nextMove(
      self,
      { message: n => toGlobalMessageId(node, n), request: n => node.requestIds[n] },
      ignoresWarnings,
      randomInt,
    )
    if (move === null) continue
    const { action, received } = move
    pending = 'correct'
    if (action.kind === 'create-operation' || action.kind === 'apply') {
      const inputs: TimestampInputs = {
        current:
          observer.history.events[observer.history.lastOf(self.id)]?.timestamp ??
          Array.from({ length: nodes + 1 }, () => 0),
        received,
        seat,
      }
      const expected = correct(inputs)
      action['timestamp'] =
        plannedMistake !== null && mistake === null && typed + 1 >= mistakeAt
          ? (mistakes[plannedMistake]?.(inputs, randomInt) ?? expected)
          : expected
      if (String(action['timestamp']) !== String(expected)) {
        pending = 'mistake'
        observer.expectWrongTimestamp(self.id)
      }
    }
    sim.submit({ kind: 'act', atMs, seat, action })
  }
  sim.submit({ kind: 'end', atMs: DURATION_MS })
  return { mistake, typed, ...observer.finish() }
}

/**
 * How often a mistake was made, and whether it violated an invariant at once, with a later event or never.
 * `notInWitness` counts the violations whose witness had only successors of the wrong event.
 */
interface MistakeCounts {
  typed: number
  atOnce: number
  later: number
  notInWitness: number
  never: number
}
export interface Tally {
  rounds: number
  correct: number
  events: number
  typed: number
  mistakes: { [mistake: string]: MistakeCounts }
}

/** Plays the rounds with these seeds and tallies the mistakes. Throws on any mismatch with the oracle. */
export function playManualRounds(from: Seed, to: Seed): Tally {
  const tally: Tally = {
    rounds: 0,
    correct: 0,
    events: 0,
    typed: 0,
    mistakes: Object.fromEntries(
      MISTAKES.map(mistake => [mistake, { typed: 0, atOnce: 0, later: 0, notInWitness: 0, never: 0 }]),
    ),
  }
  for (let seed = from; seed <= to; seed++) {
    const { mistake, typed, events, mismatches, first } = playManualRound(seed)
    if (mismatches.length > 0)
      throw new Error(
        `mission ${logicalClocks.id}, seed ${seed} of playManualRound${mistake === null ? '' : `, ${mistake}`}: ${mismatches.slice(0, 3).join(' ')}`,
      )
    tally.rounds++
    tally.events += events
    tally.typed += typed
    const counts = mistake === null ? undefined : tally.mistakes[mistake]
    const violations = Object.values(first)
    if (counts === undefined) {
      tally.correct++
      continue
    }
    counts.typed++
    if (violations.length === 0) counts.never++
    else counts[violations.some(({ when }) => when === 'at-once') ? 'atOnce' : 'later']++
    if (violations.some(({ isInWitness }) => !isInWitness)) counts.notInWitness++
  }
  return tally
}
