import { z } from 'zod'
import { attempt } from '../../link/storage/attempt.ts'

/** The state of one exercise in `localStorage`. */

const keptShape = z.object({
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
export type Kept = z.infer<typeof keptShape>

const nothing: Kept = { name: '', round: null, tries: [], chosen: null, answers: {} }

export const keyOf = (code: string, exercise: string): string => `netsplit-homework-${code}-${exercise}`

/** Returns the stored state, or an empty one if it is missing or malformed. */
export const keptAt = (key: string): Kept =>
  attempt(() => keptShape.parse(JSON.parse(localStorage.getItem(key) ?? '')), nothing)

/** Writes the state and returns whether that succeeded. */
export const keepAt = (key: string, kept: Kept): boolean =>
  attempt(() => {
    localStorage.setItem(key, JSON.stringify(kept))
    return true
  }, false)
