import { z } from 'zod'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { readWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { hexOfText } from '#shared/sim/engine/hash.ts'

/** Writes without an answer that a draft remembers. */
export const UNANSWERED_MAX = 32

/** A sheet that no server has yet, as the browser keeps it. */
export interface Draft {
  work: SheetWork
  /** The server's revision from which it was written on. */
  base: number
  /** Fingerprints of what was sent since and may have arrived: found on the server, it is no other laptop's. */
  unanswered: string[]
}

/** This sheet, in a value from outside; null for anything else. */
export function workIn(value: unknown, sheet: SheetId): SheetWork | null {
  const read = readWork(value)
  return read.ok && read.work.sheet === sheet ? read.work : null
}

/** Equal for equal sheets, in whichever order their fields stand. */
export const fingerprint = (work: SheetWork): string => hexOfText(JSON.stringify(workIn(work, work.sheet) ?? work))

/** The draft of this sheet, in a value from the browser's storage; null for anything else. */
export function draftIn(value: unknown, sheet: SheetId): Draft | null {
  const { data } = z
    .object({ work: z.unknown(), base: z.number().int().min(0), unanswered: z.array(z.string()).max(UNANSWERED_MAX) })
    .safeParse(value)
  const work = workIn(data?.work, sheet)
  return data === undefined || work === null ? null : { ...data, work }
}
