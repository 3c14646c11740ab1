// A student's scored answers, as they are stored with a result. Once an update has changed the mission, the round can
// no longer be judged, and these are the only account of its score. They hold codes, never text, and later versions
// must be able to read them.

import type { Mistake } from '../sim/model/mistake.ts'
import type { SimMs, Trigger } from '../sim/model/types.ts'
import { getOrInsert } from '../util/collections.ts'
import type { NodeDecision } from './decisions/decision.ts'

/** The most answers that are stored: one every two seconds for a quarter of an hour. */
export const STORED_ANSWERS_MAX = 450

/** An answer without its time. `about` and `choice` are as in `Decision`. */
export type StoredAnswer = {
  about: Trigger
  choice: string
  /** Absent if the answer was right. */
  mistake?: Pick<Mistake, 'code' | 'severity'>
  /** Set if the student drew back after a warning, so that the node did not act. */
  wasWithdrawn?: true
}

/** A round repeats a few kinds of answer, so each is stored once. Thirty answers take less than 1 kB as JSON. */
export type StoredAnswers = {
  kinds: readonly StoredAnswer[]
  /** Every answer that the score counts, in order. `kind` is an index into `kinds`. */
  list: readonly (readonly [atMs: SimMs, kind: number])[]
}

/**
 * Returns the scored answers among a student's decisions. Returns null if there are more than `STORED_ANSWERS_MAX`,
 * because a part of them would not add up to the score.
 */
export function storedAnswersOf(decisions: readonly NodeDecision[]): StoredAnswers | null {
  const answers = decisions.filter(({ isCounted }) => isCounted)
  if (answers.length > STORED_ANSWERS_MAX) return null
  const kinds: StoredAnswer[] = []
  const indexes = new Map<string, number>()
  const list = answers.map(({ atMs, about, choice, mistake, kind }) => {
    const answer: StoredAnswer = {
      about,
      choice,
      ...(mistake !== null && { mistake: { code: mistake.code, severity: mistake.severity } }),
      ...(kind === 'warned' && { wasWithdrawn: true }),
    }
    return [atMs, getOrInsert(indexes, JSON.stringify(answer), () => kinds.push(answer) - 1)] as const
  })
  return { kinds, list }
}
