// Compares the futures of an alternative with those of the round as played.

import type { FutureCounts } from '#shared/fork/futures.ts'
import { futureSeed } from '#shared/fork/futures.ts'
import { forkOriginOf, runFork } from '#shared/fork/run.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { Round } from '../replay/replay.ts'
import { planAt } from './alternatives.ts'
import type { Alternative } from './alternatives.ts'
import { firstDifference } from './fork-view.ts'
import { percentOf } from './what-if.ts'

export interface InvariantDifference {
  invariant: string
  /** The percentage of futures that violate it, as played and (`other`) in the alternative. */
  asPlayed: number
  other: number
}

/** Differences below this many percentage points are treated as noise. */
const LUCK_PERCENT = 10

/** Returns the invariants whose violation rate differs, largest difference first. */
export function invariantDifferences(asPlayed: FutureCounts, other: FutureCounts): InvariantDifference[] {
  return [...new Set([...Object.keys(asPlayed.byInvariant), ...Object.keys(other.byInvariant)])]
    .map(invariant => ({
      invariant,
      asPlayed: percentOf(asPlayed, invariant) ?? 0,
      other: percentOf(other, invariant) ?? 0,
    }))
    .filter(one => Math.abs(one.other - one.asPlayed) >= LUCK_PERCENT)
    .toSorted((a, b) => Math.abs(b.other - b.asPlayed) - Math.abs(a.other - a.asPlayed))
}

/** Returns when two alternatives diverge under the same seed, or null if they never do. */
export function partingMs(round: Round, asPlayed: Alternative, other: Alternative, atMs: SimMs): SimMs | null {
  const origin = { ...forkOriginOf(round.mission, round.replayed, atMs), facts: null }
  const luck = futureSeed(origin.header.seed, 1)
  const future = (one: Alternative): Fact[] | null => {
    const plan = planAt(round, one, atMs)
    const facts: Fact[] = []
    if (plan === null) return null
    runFork(origin, plan, { forkSeed: luck, skipDigest: true, sink: fact => facts.push(fact) })
    return facts
  }
  const ours = future(asPlayed)
  const theirs = future(other)
  return ours === null || theirs === null ? null : (firstDifference(ours, theirs, atMs)?.atMs ?? null)
}
