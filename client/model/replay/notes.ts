// What people added to a round: the instructor's questions, and the bookmarks that versions up to 2.0 could set.

import { z } from 'zod'
import { meanConfidence } from '#shared/classroom/questions/confidence.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { loadItem, tryOr } from '../../storage/safe-storage.ts'

/** A question put to the class during a pause, with this cluster's answers and their mean confidence. */
export interface RecordedQuestion {
  n: number
  atMs: SimMs
  question: string
  answers: readonly { answer: string; count: number; confidencePercent: number | null }[]
}

/** Recordings up to version 1.1 also have questions to one student about their crash, numbered from here. */
const FIRST_CRASH_QUESTION_NUMBER = 1_000

/** Returns a recording's questions in time order, with anonymous answer counts. Only a student's last answer counts. */
export function recordedQuestions(recording: Recording): RecordedQuestion[] {
  const predictions = inputsOf(recording).filter(input => input.kind === 'prediction')
  const questions = [...groupBy(predictions, ({ n }) => n)].flatMap(([n, inputs]) => {
    const [first] = inputs
    if (first === undefined || n >= FIRST_CRASH_QUESTION_NUMBER) return []
    const latestBySeat = new Map(inputs.map(input => [input.seat, input]))
    const answers = [...groupBy(latestBySeat.values(), ({ answer }) => answer)]
      .map(([answer, votes]) => ({
        answer,
        count: votes.length,
        confidencePercent: meanConfidence(votes.map(({ confidence }) => confidence)),
      }))
      .toSorted((a, b) => b.count - a.count || a.answer.localeCompare(b.answer))
    return { n, atMs: first.atMs, question: first.question, answers }
  })
  return questions.toSorted((a, b) => a.atMs - b.atMs)
}

const storedBookmarksSchema = z.array(z.object({ atMs: z.number().min(0), text: z.string() }))

/**
 * Returns the bookmarks in a recording, and those that this browser has stored under the round's `digest`. Of two at
 * the same time, the browser's wins.
 */
export function bookmarksOf(recording: Recording, digest: string): { atMs: SimMs; text: string }[] {
  const recorded = inputsOf(recording).filter(input => input.kind === 'bookmark')
  const text = loadItem(`netsplit-bookmarks-${digest}`) ?? '[]'
  const local = tryOr(() => storedBookmarksSchema.parse(JSON.parse(text)), [])
  return [...new Map([...recorded, ...local].map(bookmark => [bookmark.atMs, bookmark])).values()]
}
