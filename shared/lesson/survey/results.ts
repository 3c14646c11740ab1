import type { SurveySummaries, SurveySummary } from '../../wire/survey.ts'
import type { CardId } from '../cards/ids.ts'
import { RIGHT_OPTIONS, surveyKey } from './key.ts'
import type { Misconception } from './key.ts'
import { DO_NOT_KNOW, SURVEY_QUESTIONS } from './questions.ts'
import type { SurveyQuestion } from './questions.ts'

/** Compares the pre- and post-course surveys. Different students may have answered each, so it compares shares. */

export interface Share {
  count: number
  of: number
}
/** Null for a survey whose results are hidden. */
interface Shares {
  before: Share | null
  after: Share | null
}

/** How a misconception changed between the surveys, most urgent first. */
const FATES = ['stayed', 'came', 'shrank', 'went', 'rare'] as const
export type Fate = (typeof FATES)[number]

export interface SurveyResults {
  /** The share of correct answers. "I do not know" counts as incorrect. */
  right: Shares
  /** The normalised gain. Null unless both surveys are available, or if the first was entirely correct. */
  gain: number | null
  questions: readonly { id: SurveyQuestion; right: Shares; unknown: Shares }[]
  /** Sorted by urgency, then by frequency. `trend` is null unless both surveys are available. */
  misconceptions: readonly {
    idea: Misconception
    question: SurveyQuestion
    option: number
    card: CardId
    chosen: Shares
    fate: Fate | null
  }[]
}

/** A class holds a misconception if more than one student in this many chooses it. */
export const HELD_ONE_IN = 10

/** From 0 to 1. */
export const fractionOf = ({ count, of }: Share): number => count / of

/**
 * Returns the normalised gain (Hake 1998): the improvement in the share of correct answers, divided by the possible
 * improvement. Negative if the class got worse, and null if no improvement was possible.
 */
export function gainOf(before: Share, after: Share): number | null {
  return before.count === before.of ? null : (fractionOf(after) - fractionOf(before)) / (1 - fractionOf(before))
}

/** `shrank` means that the class still holds the misconception, but its share has at least halved. */
export function fateOf(before: Share, after: Share): Fate {
  const isHeld = ({ count, of }: Share): boolean => count * HELD_ONE_IN > of
  if (!isHeld(after)) return isHeld(before) ? 'went' : 'rare'
  if (!isHeld(before)) return 'came'
  return 2 * after.count * before.of <= before.count * after.of ? 'shrank' : 'stayed'
}

/** Computes the results for instructors. Returns null if neither survey's counts are available. */
export function resultsOf(summaries: SurveySummaries): SurveyResults | null {
  if ((summaries.before?.sums ?? summaries.after?.sums ?? null) === null) return null
  /** Returns the combined shares of the given [question, option] cells. */
  const sharesOf = (...places: (readonly [number, number])[]): Shares => {
    const share = (sitting: SurveySummary | null): Share | null => {
      const sums = sitting?.sums ?? null
      if (sitting === null || sums === null) return null
      const count = places.reduce((sum, [question, option]) => sum + (sums[question]?.[option] ?? 0), 0)
      return { count, of: sitting.answered * places.length }
    }
    return { before: share(summaries.before), after: share(summaries.after) }
  }
  const compared = <T>({ before, after }: Shares, by: (before: Share, after: Share) => T): T | null =>
    before === null || after === null ? null : by(before, after)

  const right = sharesOf(...RIGHT_OPTIONS.entries())
  const misconceptions = SURVEY_QUESTIONS.flatMap((question, at) =>
    surveyKey[question].flatMap((meaning, option) => {
      if (meaning === 'right') return []
      const chosen = sharesOf([at, option])
      return [{ ...meaning, question, option, chosen, fate: compared(chosen, fateOf) }]
    }),
  )
  const rank = (fate: Fate | null): number => (fate === null ? 0 : FATES.indexOf(fate))
  const latest = ({ before, after }: Shares): number => (after ?? before)?.count ?? 0
  return {
    right,
    gain: compared(right, gainOf),
    questions: SURVEY_QUESTIONS.map((id, at) => ({
      id,
      right: sharesOf([at, RIGHT_OPTIONS[at] ?? 0]),
      unknown: sharesOf([at, DO_NOT_KNOW]),
    })),
    misconceptions: misconceptions.toSorted(
      (a, b) => rank(a.fate) - rank(b.fate) || latest(b.chosen) - latest(a.chosen),
    ),
  }
}
