// Names downloads and printouts after their class and date, so that those of several classes and weeks stay apart.

import type { RecordingInfo } from '#shared/wire/recording-info.ts'

/** Keeps a name within the 255 bytes that file systems allow, at up to four bytes a character. */
const PART_CHARS_MAX = 32

const twoDigits = (number: number): string => String(number).padStart(2, '0')

/** Formats an epoch time as a local date, such as `2030-01-31`. */
export function formatLocalDate(atMs: number): string {
  const date = new Date(atMs)
  return `${date.getFullYear()}-${twoDigits(date.getMonth() + 1)}-${twoDigits(date.getDate())}`
}

const slugOf = (text: string): string =>
  (text.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [])
    .join('-')
    .match(new RegExp(`^.{0,${PART_CHARS_MAX}}`, 'u'))?.[0]
    .replace(/-$/, '') ?? ''

/**
 * Returns a file name without an extension, such as `networks-2030-01-31-gradebook`. `classTitle` is empty without a
 * class. `atMs` is an epoch time, by default now.
 */
export const fileStem = (classTitle: string, subjects: readonly string[], atMs = Date.now()): string =>
  [slugOf(classTitle) || 'netsplit', formatLocalDate(atMs), ...subjects.map(slugOf)].filter(Boolean).join('-')

/** Returns the file name of a class's recording, dated by its round if that date is known. */
export const recordingStem = (info: RecordingInfo, { round, cluster }: { round: number; cluster: string }): string =>
  fileStem(info.classTitle ?? '', [`round ${round}`, cluster], info.startedAtMs)

/** Returns the line that identifies a printout, such as `Networks, 2030-01-31`. */
export const classAndDate = (classTitle: string): string =>
  [classTitle, formatLocalDate(Date.now())].filter(Boolean).join(', ')
