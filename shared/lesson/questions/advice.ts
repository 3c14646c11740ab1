import type { QuestionView } from '../../wire/question.ts'

/** The recommended next step after a vote, and the share of correct answers in whole percent. */
export interface VoteAdvice {
  next: 'show' | 'talk' | 'explain'
  correctPercent: number
}

/** Peer discussion helps most when the share of correct answers is in this range (Lasry, Mazur and Watkins 2008). */
const DISCUSSION_PERCENT_MIN = 30
const DISCUSSION_PERCENT_MAX = 70

/**
 * Recommends the next step of peer instruction after the latest vote. If few students are right, discussion is unlikely
 * to spread the answer, so the instructor should explain. Never recommends a second discussion. Returns null if there
 * is no correct answer or nobody has voted.
 */
export function adviseAfterVote({
  tally,
  correctAnswer,
  firstVote,
}: Pick<QuestionView, 'tally' | 'correctAnswer' | 'firstVote'>): VoteAdvice | null {
  const answered = tally?.reduce((sum, { count }) => sum + count, 0) ?? 0
  if (correctAnswer === null || answered === 0) return null
  const correctPercent = Math.round((100 * (tally?.[correctAnswer.option]?.count ?? 0)) / answered)
  if (correctPercent > DISCUSSION_PERCENT_MAX) return { next: 'show', correctPercent }
  return { next: firstVote === null && correctPercent >= DISCUSSION_PERCENT_MIN ? 'talk' : 'explain', correctPercent }
}
