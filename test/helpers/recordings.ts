// Reads and replays recordings of any mission, for tests that do not care which one it is.

import { missionOf, missions } from '#shared/missions/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import * as recordings from '#shared/recording/replay.ts'

export const parseRecording = (text: string): recordings.ParseRecordingResult =>
  recordings.parseRecording(missions, text)

export const replay = (recording: Recording, damage: string | null = null): recordings.ReplayResult =>
  recordings.replay(missionOf(recording.header), recording, damage)
