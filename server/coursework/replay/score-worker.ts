// The program with which a thread of `ReplayPool` scores a class's round.

import type { RoundMetrics } from '#shared/analysis/stored-metrics.ts'
import { computeRoundMetrics } from '#shared/lesson/term/round-metrics.ts'
import { missionRegistry } from '#shared/missions/registry.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import type { RecordingEntry } from '#shared/recording/format.ts'
import type { RawRecording } from '../../store/raw-recording.ts'

/** Returns the metrics of a recording, or null if it is unreadable. Rejects only if the mission fails to load. */
export default async function score({ header, entries }: RawRecording): Promise<RoundMetrics | null> {
  const mission = await missionRegistry[header.missionId]?.load()
  if (mission === undefined) return null
  try {
    // The cast is safe because `computeRoundMetrics` validates the text.
    const text = encodeRecording({ header, entries: entries.map(entry => JSON.parse(entry) as RecordingEntry) })
    return computeRoundMetrics(mission, text)
  } catch {
    // A replay is deterministic, so it would throw again.
    return null
  }
}
