// Compares the futures of an alternative with those of the round as played. A future is one simulated continuation of
// the round from the fork time, with its own random seed.

import type { FutureCounts } from '#shared/fork/futures.ts'
import { futureSeed } from '#shared/fork/futures.ts'
import { forkOriginOf, runFork } from '#shared/fork/run.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { ReplayRound } from '../replay/replay.ts'
import { forkPlanAt } from './alternatives.ts'
import type { Alternative } from './alternatives.ts'
import { firstDifference } from './round-comparison.ts'
import { violationPercent } from './what-if.ts'

export interface InvariantDifference {
  invariant: string
  /** The percentage of futures that violate it, as played and (`other`) in the alternative. */
  asPlayed: number
  other: number
}

/** Differences below this many percentage points are treated as noise. */
const NOISE_PERCENT = 10

/** Returns the invariants whose violation rate differs, largest difference first. */
export function invariantDifferences(asPlayed: FutureCounts, other: FutureCounts): InvariantDifference[] {
  return [...new Set([...Object.keys(asPlayed.byInvariant), ...Object.keys(other.byInvariant)])]
    .map(invariant => ({
      invariant,
      asPlayed: violationPercent(asPlayed, invariant) ?? 0,
      other: violationPercent(other, invariant) ?? 0,
    }))
    .filter(item => Math.abs(item.other - item.asPlayed) >= NOISE_PERCENT)
    .toSorted((a, b) => Math.abs(b.other - b.asPlayed) - Math.abs(a.other - a.asPlayed))
}

/** Returns when two alternatives diverge under the same seed, or null if they never do. */
export function findDivergenceMs(
  round: ReplayRound,
  asPlayed: Alternative,
  other: Alternative,
  atMs: SimMs,
): SimMs | null {
  const origin = { ...forkOriginOf(round.mission, round.replayed, atMs), facts: null }
  const forkSeed = futureSeed(origin.header.seed, 1)
  const simulate = (item: Alternative): Fact[] | null => {
    const plan = forkPlanAt(round, item, atMs)
    const facts: Fact[] = []
    if (plan === null) return null
    runFork(origin, plan, { forkSeed, skipDigest: true, sink: fact => facts.push(fact) })
    return facts
  }
  const ours = simulate(asPlayed)
  const theirs = simulate(other)
  return ours === null || theirs === null ? null : (firstDifference(ours, theirs, atMs)?.atMs ?? null)
}
