import { z } from 'zod'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { parseSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { checksumHex } from '#shared/sim/engine/hash.ts'
import { upgradeSheetWork } from '#shared/sim/model/stored-names.ts'

/** Unsaved changes to a worksheet, as stored in the browser. */
export interface Draft {
  work: SheetWork
  /** Unix time of the last edit. It orders the drafts of one browser's tabs. 0 in a draft that predates this field. */
  editedAtMs: number
  /** The server revision that the draft is based on. */
  baseRevision: number
  /**
   * Fingerprints of the server's content at `baseRevision` and of the writes sent since, which may have reached the
   * server. Server content that matches one is not a conflict.
   */
  unacknowledged: string[]
  /** Fingerprints of the versions before the latest edits. Another tab may have shown one of them and saved it. */
  recent: string[]
  /** True once the tab in which the draft was typed has closed. */
  isReleased: boolean
}

/** Parses an untrusted value as work on this sheet. Returns null if it is anything else. */
export function parseWorkForSheet(value: unknown, sheet: SheetId): SheetWork | null {
  const parsed = parseSheetWork(value)
  return parsed.ok && parsed.work.sheet === sheet ? parsed.work : null
}

/** Returns a hash of the work that does not depend on field order. */
export const fingerprintWork = (work: SheetWork): string =>
  checksumHex(JSON.stringify(parseWorkForSheet(work, work.sheet) ?? work))

/** Parses a value from browser storage as a draft of this sheet. Returns null if it is anything else. */
export function parseDraft(value: unknown, sheet: SheetId): Draft | null {
  const { data } = z
    .object({
      work: z.unknown(),
      baseRevision: z.number().int().min(0),
      unacknowledged: z.array(z.string()),
      editedAtMs: z.number().default(0),
      recent: z.array(z.string()).default([]),
      isReleased: z.boolean().default(false),
    })
    .safeParse(value)
  const work = parseWorkForSheet(upgradeSheetWork(data?.work), sheet)
  return data === undefined || work === null ? null : { ...data, work }
}
