import { missions } from '#shared/missions/index.ts'
import { parseRecording } from '#shared/recording/replay.ts'
import type { ParseRecordingResult } from '#shared/recording/replay.ts'
import { readText } from './files.ts'
import { UsageError } from './usage.ts'

/** Reads a recording from a file. Throws `UsageError` if the file is unreadable or no recording. */
export function readRecording(file: string): Extract<ParseRecordingResult, { ok: true }> {
  const parsed = parseRecording(missions, readText(file))
  if (!parsed.ok) throw new UsageError(`${file}: ${parsed.error}`)
  return parsed
}
