import { missions } from '#shared/missions/index.ts'
import { parseRecording } from '#shared/recording/replay.ts'
import type { ParseRecordingResult } from '#shared/recording/replay.ts'

/** Parses the recording of a round of any mission. */
export const parseAnyRecording = (text: string): ParseRecordingResult => parseRecording(missions, text)
