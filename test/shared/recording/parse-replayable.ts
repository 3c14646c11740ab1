import type { Recording } from '#shared/recording/format.ts'
import { compareVersion } from '#shared/recording/replay.ts'
import { parseRecording } from '../../helpers/recordings.ts'

/** Validates a recording that must replay exactly. Returns null if it is invalid, damaged or from another version. */
export function parseReplayable(text: string): Recording | null {
  const parsed = parseRecording(text)
  return parsed.ok && parsed.damage === null && compareVersion(parsed.mission, parsed.recording.header) === 'same'
    ? parsed.recording
    : null
}
