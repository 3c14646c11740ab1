// Stores a student's state of one exercise in the browser. Each field has its own entry, so that a tab writes only what
// was changed in it: a round that runs in one tab never overwrites the answers that are typed in another.

import { z } from 'zod'
import { tryOr, storeItem } from '../../storage/safe-storage.ts'

const storedHomeworkSchema = z.object({
  /** The name typed by a student who has no seat yet. */
  name: z.string().catch(''),
  /** The round in progress, serialised. */
  round: z.string().nullable().catch(null),
  /**
   * Finished attempts at the round, each encoded as a homework code without the student's name or worksheets. `chosen`
   * is the one to submit.
   */
  attempts: z.array(z.string()).catch([]),
  chosen: z.string().nullable().catch(null),
  /** The attempt that the server had when `chosen` was set. */
  chosenOver: z.string().nullable().catch(null),
  /** Worksheet answers, keyed by `formKey`. */
  answers: z.record(z.string(), z.string()).catch({}),
  /** By worksheet: checksums of the answers on the server that this browser's answers may replace. */
  replaceable: z.record(z.string(), z.array(z.string())).catch({}),
  /** By worksheet: the checksum of the answers that this browser last handed in. */
  handedIn: z.record(z.string(), z.string()).catch({}),
  /** Whether nothing was played or written since the last hand-in. Signing out reads it to warn of unsent work. */
  isSent: z.boolean().catch(false),
})
export type StoredHomework = z.infer<typeof storedHomeworkSchema>

const FIELDS = storedHomeworkSchema.keyof().options

/** Returns the prefix of an exercise's entries. `student` is an id, or null for somebody who has no seat yet. */
export const homeworkStorageKey = (code: string, exerciseId: string, student: string | null): string =>
  `netsplit-homework-${code}-${student === null ? '' : `${student}-`}${exerciseId}`

const readJson = (key: string): unknown => tryOr<unknown>(() => JSON.parse(localStorage.getItem(key) ?? ''), undefined)

/** Returns the stored state. A missing or malformed field is empty. */
export function readStoredHomework(key: string): StoredHomework {
  // Earlier versions stored all fields in one entry.
  const whole = z.record(z.string(), z.unknown()).catch({}).parse(readJson(key))
  const fields = FIELDS.map(field => [field, readJson(`${key}.${field}`)]).filter(([, value]) => value !== undefined)
  return storedHomeworkSchema.parse({ ...whole, ...Object.fromEntries(fields) })
}

/** Writes the given fields and returns whether that succeeded. */
export const writeStoredHomework = (key: string, change: Partial<StoredHomework>): boolean =>
  Object.entries(change).every(([field, value]) => storeItem(`${key}.${field}`, JSON.stringify(value)))

/** Returns whether a round was started or anything was written. */
export const hasWork = ({ round, attempts, answers }: StoredHomework): boolean =>
  round !== null || attempts.length + Object.keys(answers).length > 0

/**
 * Moves work to another entry. Where the two have different answers for one worksheet, the target's stay, and so does
 * the source, so that nothing is lost.
 */
export function moveStoredHomework(fromKey: string, toKey: string): void {
  const from = readStoredHomework(fromKey)
  const to = readStoredHomework(toKey)
  if (!hasWork(from)) return
  const answers = { ...from.answers, ...to.answers }
  const isWritten = writeStoredHomework(toKey, {
    ...(hasWork(to) ? to : from),
    round: to.round ?? from.round,
    attempts: [...new Set([...from.attempts, ...to.attempts])],
    answers,
    isSent: false,
  })
  if (isWritten && Object.entries(from.answers).every(([form, text]) => answers[form] === text))
    for (const key of [fromKey, ...FIELDS.map(field => `${fromKey}.${field}`)]) localStorage.removeItem(key)
}
