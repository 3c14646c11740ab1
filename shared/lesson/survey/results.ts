// Compares the pre- and post-course surveys. Different students may have answered each, so it compares shares.

import type { SurveySummaries, SurveySummary } from '../../wire/survey.ts'
import type { ConceptCardId } from '../cards/ids.ts'
import { CORRECT_OPTIONS, surveyAnswerKey } from './answer-key.ts'
import type { SurveyMisconception } from './answer-key.ts'
import { DO_NOT_KNOW, SURVEY_QUESTIONS } from './questions.ts'
import type { SurveyQuestion } from './questions.ts'

export interface Share {
  count: number
  total: number
}
/** Null for a survey whose results are hidden. */
interface BeforeAndAfter {
  before: Share | null
  after: Share | null
}

/** How a misconception changed between the surveys, most urgent first. */
const TRENDS = ['stayed', 'came', 'shrank', 'went', 'rare'] as const
export type MisconceptionTrend = (typeof TRENDS)[number]

export interface SurveyResults {
  /** The share of correct answers. "I do not know" counts as incorrect. */
  correct: BeforeAndAfter
  /** The normalised gain. Null unless both surveys are available, or if the first was entirely correct. */
  gain: number | null
  questions: readonly { id: SurveyQuestion; correct: BeforeAndAfter; unknown: BeforeAndAfter }[]
  /** Sorted by urgency, then by frequency. `trend` is null unless both surveys are available. */
  misconceptions: readonly {
    misconceptionId: SurveyMisconception
    question: SurveyQuestion
    option: number
    card: ConceptCardId
    chosen: BeforeAndAfter
    trend: MisconceptionTrend | null
  }[]
}

/** A class holds a misconception if more than one student in this many chooses it. */
export const HELD_ONE_IN = 10

/** From 0 to 1. */
export const fractionOf = ({ count, total }: Share): number => count / total

/**
 * Returns the normalised gain (Hake 1998): the improvement in the share of correct answers, divided by the possible
 * improvement. Negative if the class got worse, and null if no improvement was possible.
 */
export function normalizedGain(before: Share, after: Share): number | null {
  return before.count === before.total ? null : (fractionOf(after) - fractionOf(before)) / (1 - fractionOf(before))
}

/** `shrank` means that the class still holds the misconception, but its share has at least halved. */
export function trendOf(before: Share, after: Share): MisconceptionTrend {
  const isHeld = ({ count, total }: Share): boolean => count * HELD_ONE_IN > total
  if (!isHeld(after)) return isHeld(before) ? 'went' : 'rare'
  if (!isHeld(before)) return 'came'
  return 2 * after.count * before.total <= before.count * after.total ? 'shrank' : 'stayed'
}

/** Computes the results for instructors. Returns null if neither survey's counts are available. */
export function computeSurveyResults(summaries: SurveySummaries): SurveyResults | null {
  if ((summaries.before?.counts ?? summaries.after?.counts ?? null) === null) return null
  /** Returns the combined shares of the given [question, option] cells. */
  const sharesFor = (...cells: (readonly [number, number])[]): BeforeAndAfter => {
    const share = (summary: SurveySummary | null): Share | null => {
      const counts = summary?.counts ?? null
      if (summary === null || counts === null) return null
      const count = cells.reduce((sum, [question, option]) => sum + (counts[question]?.[option] ?? 0), 0)
      return { count, total: summary.responseCount * cells.length }
    }
    return { before: share(summaries.before), after: share(summaries.after) }
  }
  const compared = <T>({ before, after }: BeforeAndAfter, compare: (before: Share, after: Share) => T): T | null =>
    before === null || after === null ? null : compare(before, after)

  const correct = sharesFor(...CORRECT_OPTIONS.entries())
  const misconceptions = SURVEY_QUESTIONS.flatMap((question, index) =>
    surveyAnswerKey[question].flatMap((meaning, option) => {
      if (meaning === 'right') return []
      const chosen = sharesFor([index, option])
      return [{ ...meaning, question, option, chosen, trend: compared(chosen, trendOf) }]
    }),
  )
  const rank = (trend: MisconceptionTrend | null): number => (trend === null ? 0 : TRENDS.indexOf(trend))
  const latest = ({ before, after }: BeforeAndAfter): number => (after ?? before)?.count ?? 0
  return {
    correct,
    gain: compared(correct, normalizedGain),
    questions: SURVEY_QUESTIONS.map((id, index) => ({
      id,
      correct: sharesFor([index, CORRECT_OPTIONS[index] ?? 0]),
      unknown: sharesFor([index, DO_NOT_KNOW]),
    })),
    misconceptions: misconceptions.toSorted(
      (a, b) => rank(a.trend) - rank(b.trend) || latest(b.chosen) - latest(a.chosen),
    ),
  }
}
