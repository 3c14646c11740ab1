import type { QuestionView } from '../../wire/question.ts'

/** The recommended next step after a vote, and the share of correct answers in whole percent. */
export interface Advice {
  next: 'show' | 'talk' | 'explain'
  rightPercent: number
}

/** Peer discussion helps most when the share of correct answers is in this range (Lasry, Mazur and Watkins 2008). */
const TALK_PERCENT_MIN = 30
const TALK_PERCENT_MAX = 70

/**
 * Recommends the next step of peer instruction after the latest vote. If few students are right, discussion is unlikely
 * to spread the answer, so the instructor should explain. Never recommends a second discussion. Returns null if there
 * is no correct answer or nobody has voted.
 */
export function adviceOn({ tally, right, first }: Pick<QuestionView, 'tally' | 'right' | 'first'>): Advice | null {
  const answered = tally?.reduce((sum, { count }) => sum + count, 0) ?? 0
  if (right === null || answered === 0) return null
  const rightPercent = Math.round((100 * (tally?.[right.option]?.count ?? 0)) / answered)
  if (rightPercent > TALK_PERCENT_MAX) return { next: 'show', rightPercent }
  return { next: first === null && rightPercent >= TALK_PERCENT_MIN ? 'talk' : 'explain', rightPercent }
}
