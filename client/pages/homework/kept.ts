import { z } from 'zod'
import { attempt } from '../../link/storage/attempt.ts'

/** What a browser keeps of one exercise, over a reload and until another day. */

const keptShape = z.object({
  /** What was typed where there is no seat. */
  name: z.string(),
  /** The round that is on the screen, as `textOfRound` makes it. */
  round: z.string().nullable(),
  /** Each try that was played to an end, as a code without name and worksheets; and the one that is handed in. */
  tries: z.array(z.string()),
  chosen: z.string().nullable(),
  /** What is written on worksheets, by `formOf`. */
  answers: z.record(z.string(), z.string()),
})
export type Kept = z.infer<typeof keptShape>

const nothing: Kept = { name: '', round: null, tries: [], chosen: null, answers: {} }

/** Where it is kept. */
export const keyOf = (code: string, exercise: string): string => `netsplit-homework-${code}-${exercise}`

/** What somebody else wrote there counts as nothing. */
export const keptAt = (key: string): Kept =>
  attempt(() => keptShape.parse(JSON.parse(localStorage.getItem(key) ?? '')), nothing)

/** Says whether the browser keeps it. */
export const keepAt = (key: string, kept: Kept): boolean =>
  attempt(() => {
    localStorage.setItem(key, JSON.stringify(kept))
    return true
  }, false)
