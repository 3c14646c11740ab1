import type { Shares } from '#shared/fork/futures.ts'
import { luckOf } from '#shared/fork/futures.ts'
import { originOf, runFork } from '#shared/fork/run.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { Round } from '../replay/replay.ts'
import { planAt } from './alternatives.ts'
import type { Alternative } from './alternatives.ts'
import { firstDifference } from './fork-view.ts'
import { percentOf } from './what-if.ts'

/** Why the futures of an alternative end otherwise than those of the round as it was played, in figures. */

export interface ClaimDiffers {
  claim: string
  /** Shares in percent of the futures that break it. */
  asPlayed: number
  other: number
}

/** Differences smaller than this, in percent, are luck. */
const LUCK_PERCENT = 10

/** The claims that an alternative breaks in another share of futures, what changes most first. */
export function claimsDiffer(asPlayed: Shares, other: Shares): ClaimDiffers[] {
  return [...new Set([...Object.keys(asPlayed.claims), ...Object.keys(other.claims)])]
    .map(claim => ({ claim, asPlayed: percentOf(asPlayed, claim) ?? 0, other: percentOf(other, claim) ?? 0 }))
    .filter(one => Math.abs(one.other - one.asPlayed) >= LUCK_PERCENT)
    .toSorted((a, b) => Math.abs(b.other - b.asPlayed) - Math.abs(a.other - a.asPlayed))
}

/**
 * When two futures with the same luck part, the one as played and the one of an alternative; null where they never do.
 */
export function partingMs(round: Round, asPlayed: Alternative, other: Alternative, atMs: SimMs): SimMs | null {
  const origin = { ...originOf(round.scenario, round.replayed, atMs), facts: null }
  const luck = luckOf(origin.header.seed, 1)
  const future = (one: Alternative): Fact[] | null => {
    const plan = planAt(round, one, atMs)
    const facts: Fact[] = []
    if (plan === null) return null
    runFork(origin, plan, { luck, undigested: true, sink: fact => facts.push(fact) })
    return facts
  }
  const ours = future(asPlayed)
  const theirs = future(other)
  return ours === null || theirs === null ? null : (firstDifference(ours, theirs, atMs)?.atMs ?? null)
}
