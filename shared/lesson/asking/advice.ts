import type { AskedQuestion } from '../../wire/question.ts'

/** What an instructor does best after a vote, and how many were right, in whole percent. */
export interface Advice {
  next: 'show' | 'talk' | 'explain'
  rightPercent: number
}

/** Between these shares of right answers a talk helps most (Lasry, Mazur and Watkins 2008). */
const TALK_PERCENT_MIN = 30
const TALK_PERCENT_MAX = 70

/**
 * The advice of peer instruction on the latest vote. Where few are right nobody sits beside somebody who knows; a
 * second talk is never advised. Null without a right answer, and before anybody has answered.
 */
export function adviceOn({ tally, right, first }: Pick<AskedQuestion, 'tally' | 'right' | 'first'>): Advice | null {
  const answered = tally?.reduce((sum, { count }) => sum + count, 0) ?? 0
  if (right === null || answered === 0) return null
  const rightPercent = Math.round((100 * (tally?.[right.option]?.count ?? 0)) / answered)
  if (rightPercent > TALK_PERCENT_MAX) return { next: 'show', rightPercent }
  return { next: first === null && rightPercent >= TALK_PERCENT_MIN ? 'talk' : 'explain', rightPercent }
}
