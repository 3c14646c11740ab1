import type { Recording } from '#shared/recording/format.ts'
import { parseOwnRecording } from '#shared/recording/header.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { download } from '../loader/download.ts'
import { pathTo } from '../navigation/paths.ts'

/** The recording that was fetched last. A debrief asks for it again after each question of the instructor. */
let latest: { id: string; text: string } | undefined

/** Fetches a recording as text, and retries transient failures. Null if the server has none or `signal` aborts. */
async function fetchRecordingText(id: string, signal: AbortSignal): Promise<string | null> {
  if (latest?.id === id) return latest.text
  const file = await download(pathTo(`/api/recordings/${encodeURIComponent(id)}`), { signal }).catch(() => null)
  if (file?.status !== 200) return null
  latest = { id, text: file.text }
  return file.text
}

/** Fetches a class's recordings of `mission` by id, and omits those that cannot be replayed exactly. */
export async function fetchRecordings(
  mission: Mission,
  ids: readonly string[],
  signal: AbortSignal,
): Promise<Recording[]> {
  const recordings: Recording[] = []
  for (const id of ids) {
    const recording = parseOwnRecording((await fetchRecordingText(id, signal)) ?? '', mission)
    if (recording !== null) recordings.push(recording)
  }
  return recordings
}
