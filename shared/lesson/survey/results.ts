import type { SittingsTold, SittingTold } from '../../wire/survey.ts'
import type { CardId } from '../cards/ids.ts'
import { RIGHT_OPTIONS, surveyKey } from './key.ts'
import type { Misconception } from './key.ts'
import { DO_NOT_KNOW, SURVEY_QUESTIONS } from './questions.ts'
import type { SurveyQuestion } from './questions.ts'

/** What the sums of the two times say. Other students may have answered each time, so shares are compared. */

/** So many answers out of so many. */
export interface Share {
  count: number
  of: number
}
/** Null for a time whose sums are not shown. */
interface Shares {
  before: Share | null
  after: Share | null
}

/** What became of a misconception, the most pressing first. */
const FATES = ['stayed', 'came', 'shrank', 'went', 'rare'] as const
export type Fate = (typeof FATES)[number]

export interface SurveyResults {
  /** Right answers among all; "I do not know" is not right. */
  right: Shares
  /** Null unless both times are shown, and where all was right before. */
  gain: number | null
  questions: readonly { id: SurveyQuestion; right: Shares; unknown: Shares }[]
  /** The most pressing first, and among those the most frequent. `fate`: null unless both times are shown. */
  misconceptions: readonly {
    idea: Misconception
    question: SurveyQuestion
    option: number
    card: CardId
    chosen: Shares
    fate: Fate | null
  }[]
}

/** A class holds a misconception when more than one student in so many chooses it. */
export const HELD_ONE_IN = 10

/** From 0 to 1. */
export const fractionOf = ({ count, of }: Share): number => count / of

/**
 * The normalized gain of a class (Hake 1998): the part of what there was to learn that was learnt, from shares of right
 * answers. Below 0 where the class got worse; null where there was nothing to learn.
 */
export function gainOf(before: Share, after: Share): number | null {
  return before.count === before.of ? null : (fractionOf(after) - fractionOf(before)) / (1 - fractionOf(before))
}

/** `shrank`: the class still holds it, but the share is half as large or less. */
export function fateOf(before: Share, after: Share): Fate {
  const isHeld = ({ count, of }: Share): boolean => count * HELD_ONE_IN > of
  if (!isHeld(after)) return isHeld(before) ? 'went' : 'rare'
  if (!isHeld(before)) return 'came'
  return 2 * after.count * before.of <= before.count * after.of ? 'shrank' : 'stayed'
}

/** All that instructors are shown; null while the sums of neither time are. */
export function resultsOf(told: SittingsTold): SurveyResults | null {
  if ((told.before?.sums ?? told.after?.sums ?? null) === null) return null
  /** Of some places in the sums together, each as [question, option]. */
  const sharesOf = (...places: (readonly [number, number])[]): Shares => {
    const share = (sitting: SittingTold | null): Share | null => {
      const sums = sitting?.sums ?? null
      if (sitting === null || sums === null) return null
      const count = places.reduce((sum, [question, option]) => sum + (sums[question]?.[option] ?? 0), 0)
      return { count, of: sitting.answered * places.length }
    }
    return { before: share(told.before), after: share(told.after) }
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
