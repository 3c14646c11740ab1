import { z } from 'zod'
import { storageSuffix } from '../../link/storage/identities.ts'
import { tryOr } from '../../link/storage/safe-storage.ts'

/** The state of one exercise in `localStorage`. */

const storedHomeworkSchema = z.object({
  /** The name typed by a student who has no seat yet. */
  name: z.string(),
  /** The round in progress, serialised. */
  round: z.string().nullable(),
  /**
   * Finished attempts at the round, each encoded as a homework code without the student's name or worksheets. `chosen`
   * is the one to submit.
   */
  attempts: z.array(z.string()),
  chosen: z.string().nullable(),
  /** Worksheet answers, keyed by `formKey`. */
  answers: z.record(z.string(), z.string()),
})
export type StoredHomework = z.infer<typeof storedHomeworkSchema>

const EMPTY_HOMEWORK: StoredHomework = { name: '', round: null, attempts: [], chosen: null, answers: {} }

export const homeworkStorageKey = (code: string, exerciseId: string): string =>
  `netsplit-homework-${code}-${exerciseId}${storageSuffix(code)}`

/** Returns the stored state, or an empty one if it is missing or malformed. */
export const readStoredHomework = (key: string): StoredHomework =>
  tryOr(() => storedHomeworkSchema.parse(JSON.parse(localStorage.getItem(key) ?? '')), EMPTY_HOMEWORK)

/** Writes the state and returns whether that succeeded. */
export const writeStoredHomework = (key: string, stored: StoredHomework): boolean =>
  tryOr(() => {
    localStorage.setItem(key, JSON.stringify(stored))
    return true
  }, false)
