// Follows each kind of mistake through the rounds of a lesson or a term, and ranks the kinds. The rank depends on the
// number of students, so that neither "1 of 1" nor one student's many mistakes come before "14 of 31". The rounds
// themselves count decisions, because a student who faces more of them is more likely to err at least once.

import type { RoundSummary } from '../../classroom/history.ts'
import type { MistakeTrend, TrendRound } from '../../classroom/mistake-counts.ts'
import { MISTAKE_KIND_IDS, mistakeKinds } from './kinds.ts'
import type { MistakeKindId } from './kinds.ts'

/** The number of mistakes on the slide. */
const SLIDE_TRENDS_MAX = 3
/** A trend has its first round, and at most this many of the latest. */
const LATER_ROUNDS_MAX = 2
/** What one student adds to the rank of a mistake. */
const WEIGHTS = { unsafe: 4, wasteful: 2, generic: 1 }

interface RankedTrend {
  trend: MistakeTrend<MistakeKindId>
  /** The weighted numbers of students who met the mistake and who made it, each in the round with the most. */
  met: number
  made: number
  /** The weighted number of students who still made it at the end. */
  remaining: number
}

/** Returns the trend of a kind, or null if nobody met it. */
function trendOf(code: MistakeKindId, summaries: readonly RoundSummary[]): RankedTrend | null {
  const all = summaries.flatMap(({ round, missionId = '', stage, mistakes }) => {
    const { met = 0, made = 0, decisions } = mistakes?.find(count => count.code === code) ?? {}
    const counts = decisions ? ({ ...decisions, isPerDecision: true } as const) : { met, made }
    const view: TrendRound = { round, ...(stage && { stage }), ...counts }
    return mistakes === undefined ? [] : [{ round, met, made, view, missionId, isChallenge: stage === 'challenge' }]
  })
  const rounds = all.filter(({ met }) => met > 0)
  const [first, ...later] = rounds
  if (first === undefined) return null
  const { missionId } = later.at(-1) ?? first
  // A single round is paired with the next one in which the situation could have come up.
  const next = all.find(other => other.round > first.round && other.missionId === missionId && !other.isChallenge)
  const listed = [first, ...(later.length === 0 && next !== undefined ? [next] : later.slice(-LATER_ROUNDS_MAX))]
  // A challenge of version 2.0 asked other questions, often of few students, so it cannot show that a mistake is gone.
  const lastOrdinary = rounds.findLast(({ isChallenge }) => !isChallenge) ?? later.at(-1) ?? first
  const weigh = (counts: number[]): number => WEIGHTS[mistakeKinds[code].severity] * Math.max(...counts)
  return {
    trend: { code, missionId, rounds: listed.map(({ view }) => view) },
    met: weigh(rounds.map(({ met }) => met)),
    made: weigh(rounds.map(({ made }) => made)),
    remaining: weigh(rounds.slice(rounds.indexOf(lastOrdinary)).map(({ made }) => made)),
  }
}

/** Returns the trends, most common mistake first. Stored kinds that no longer exist are left out. */
const rankedTrends = (summaries: readonly RoundSummary[]): RankedTrend[] =>
  MISTAKE_KIND_IDS.flatMap(code => trendOf(code, summaries) ?? []).toSorted((a, b) => b.made - a.made || b.met - a.met)

/**
 * Returns the most common mistakes of a lesson's rounds, which are given oldest first. If nobody made any, returns
 * those that the most students avoided.
 */
export function lessonTrends(summaries: readonly RoundSummary[]): MistakeTrend<MistakeKindId>[] {
  const all = rankedTrends(summaries)
  const common = all.filter(({ made }) => made > 0)
  return (common.length > 0 ? common : all).slice(0, SLIDE_TRENDS_MAX).map(({ trend }) => trend)
}

/** Returns every mistake that was made in rounds that are given oldest first. Those that remain common come first. */
export const termTrends = (summaries: readonly RoundSummary[]): MistakeTrend<MistakeKindId>[] =>
  rankedTrends(summaries)
    .filter(({ made }) => made > 0)
    .toSorted((a, b) => b.remaining - a.remaining)
    .map(({ trend }) => trend)
