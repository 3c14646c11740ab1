import type { Recording } from '#shared/recording/format.ts'
import { parseOwnRecording } from '#shared/recording/header.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { download } from '../loader/download.ts'
import { pathTo } from '../page/paths.ts'

/** Fetches a recording as text, and retries transient failures. Null if the server has none or `signal` aborts. */
async function fetchRecordingText(id: string, signal: AbortSignal): Promise<string | null> {
  const file = await download(pathTo(`/api/recordings/${encodeURIComponent(id)}`), { signal }).catch(() => null)
  return file?.status === 200 ? file.text : null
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
