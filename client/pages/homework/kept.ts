import { z } from 'zod'
import { attempt } from '../../link/storage/attempt.ts'

/** The state of one exercise in `localStorage`. */

const storedHomeworkSchema = z.object({
  /** The name typed by a student who has no seat yet. */
  name: z.string(),
  /** The round in progress, serialised. */
  round: z.string().nullable(),
  /** Finished attempts, as codes without name or worksheets. `chosen` is the one to submit. */
  tries: z.array(z.string()),
  chosen: z.string().nullable(),
  /** Worksheet answers, keyed by `formKey`. */
  answers: z.record(z.string(), z.string()),
})
export type StoredHomework = z.infer<typeof storedHomeworkSchema>

const nothing: StoredHomework = { name: '', round: null, tries: [], chosen: null, answers: {} }

export const keyOf = (code: string, exercise: string): string => `netsplit-homework-${code}-${exercise}`

/** Returns the stored state, or an empty one if it is missing or malformed. */
export const readStoredHomework = (key: string): StoredHomework =>
  attempt(() => storedHomeworkSchema.parse(JSON.parse(localStorage.getItem(key) ?? '')), nothing)

/** Writes the state and returns whether that succeeded. */
export const writeStoredHomework = (key: string, stored: StoredHomework): boolean =>
  attempt(() => {
    localStorage.setItem(key, JSON.stringify(stored))
    return true
  }, false)
