// Rounds to discuss if the class's own round has no violation that a client saw. Both searches are deterministic and
// bounded. They yield each round that they find, and null in between so that the caller can pause.

import { blocksAnyLink } from '../../../analysis/involvement.ts'
import { isUnsafe } from '../../../analysis/root-cause.ts'
import type { ForkChange } from '../../../recording/fork/change.ts'
import { futureSeed } from '../../../recording/fork/futures.ts'
import { forkOriginOf, forkToRecording, prepareOrigin, runFork } from '../../../recording/fork/run.ts'
import type { Recording } from '../../../recording/format.ts'
import { createHeader } from '../../../recording/header.ts'
import { playHeadlessRoundInSteps, withStartPosition } from '../../../recording/play-headless.ts'
import { replayIncrementally } from '../../../recording/replay.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { Mission } from '../../../sim/model/mission.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'

type Search = Generator<Recording | null, void, void>

const FUTURES_PER_VARIATION = 10
/** How many failing futures of one variation are offered. The others probably fail for the same reason. */
const FAILING_FUTURES_MAX = 2
const FUTURE_LENGTH_MS = 60_000
const ADDED_FAULT_MS = 30_000
const BOT_SEEDS = [1, 2, 3, 4]
const BOT_ROUND_MS = 240_000
const BOT_SLICE_MS = 2_000

/** Returns whether a fault blocks a link at any time in an interval. */
function isPartitionedDuring(ids: readonly NodeId[], facts: readonly Fact[], fromMs: SimMs, toMs: SimMs): boolean {
  const endedBefore = (start: FactOf<'fault-started'>): boolean =>
    facts.slice(start.n).some(fact => fact.kind === 'fault-ended' && fact.fault === start.fault && fact.atMs <= fromMs)
  return facts
    .filter(fact => fact.kind === 'fault-started')
    .filter(start => start.atMs < toMs && !endedBefore(start))
    .some(start => blocksAnyLink({ start }, ids))
}

/**
 * Returns what futures vary, in order of preference: only the seed, so that the round's own faults expose the move; a
 * partition that isolates the node, unless it would overlap another; or a crash of the node.
 */
export function variationsOf(
  node: NodeId,
  atMs: SimMs,
  ids: readonly NodeId[],
  facts: readonly Fact[],
): ForkChange[][] {
  const fault = { kind: 'fault', atMs, id: 'future', durationMs: ADDED_FAULT_MS } as const
  const partition: ForkChange = { kind: 'add-fault', fault: { ...fault, type: 'partition', params: { side: [node] } } }
  const crash: ForkChange = { kind: 'add-fault', fault: { ...fault, type: 'crash', params: { nodes: [node] } } }
  return isPartitionedDuring(ids, facts, atMs, atMs + ADDED_FAULT_MS) ? [[], [crash]] : [[], [partition], [crash]]
}

/**
 * Forks a round just after a move, and yields the futures that have a severe violation. Correct bots play all seats
 * from there, because the students' later presses would be mistakes that they never made in a round that has diverged.
 */
export function* failingFuturesInSteps(mission: Mission, recording: Recording, move: FactOf<'acted'>): Search {
  const replaying = replayIncrementally(mission, recording)
  let step = replaying.next()
  for (; step.done !== true; step = replaying.next()) yield null
  const atMs = move.atMs + 1
  if (atMs >= step.value.endMs) return
  const whole = forkOriginOf(mission, { ...step.value, facts: null }, atMs)
  const endMs = Math.min(whole.endMs, atMs + FUTURE_LENGTH_MS)
  const origin = prepareOrigin({ ...whole, endMs, inputs: whole.inputs.filter(input => input.atMs < endMs) }, atMs)
  const variations = variationsOf(move.node, atMs, recording.header.nodes, step.value.facts)
  const botSeats = recording.header.nodes.map((_, seat): ForkChange => ({ kind: 'play', seat, misconception: null }))
  for (const variation of variations) {
    const plan = { atMs, changes: [...botSeats, ...variation] }
    let failingCount = 0
    for (let n = 1; n <= FUTURES_PER_VARIATION && failingCount < FAILING_FUTURES_MAX; n++) {
      const severe: Fact[] = []
      const sink = (fact: Fact): void => {
        if (fact.kind === 'violated' && fact.severity === 'severe') severe.push(fact)
      }
      const fork = runFork(origin, plan, { sink, forkSeed: futureSeed(recording.header.seed, n), skipDigest: true })
      if (severe.length > 0) failingCount++
      yield severe.length > 0 ? forkToRecording(origin, fork) : null
    }
  }
}

/** Lets bots play with each of the mission's misconceptions, and yields the rounds that were unsafe. */
export function* botRoundsInSteps(mission: Mission, nodes: number): Search {
  for (const seed of BOT_SEEDS) {
    for (const rules of Object.keys(mission.protocol.misconceptions)) {
      const options = withStartPosition(mission, { seed, nodes, rules, durationMs: BOT_ROUND_MS, chaos: 'default' })
      const unsafe: Fact[] = []
      const sink = (fact: Fact): void => {
        if (fact.kind === 'violated' && isUnsafe(fact)) unsafe.push(fact)
      }
      const { inputs, settings } = yield* playHeadlessRoundInSteps(mission, options, sink, BOT_SLICE_MS)
      if (unsafe.length === 0) continue
      const entries = inputs.map(input => ({ t: 'input' as const, input }))
      yield { header: createHeader(mission, seed, settings, 'Bots', 1), entries }
    }
  }
}
