import { canPrefillFrom } from '#shared/lesson/sheets/ids.ts'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { createSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { OwnRound } from '#shared/lesson/sheets/worksheet.ts'
import type { RecordingInfo } from '#shared/wire/about.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import type { PlayedRound } from '#shared/wire/rounds.ts'
import { fetchJson } from '../../link/api/http.ts'
import type { ClassAccess } from '../../link/api/access.ts'
import type { LoadState } from '../replay/load.ts'

/** Limited because each candidate round is replayed in the browser. */
const CANDIDATE_ROUNDS_MAX = 3
const answerMsMax = 8_000

type Replayed = Omit<OwnRound, 'node'>

/** Replays a recording, or returns null on failure. Loads the missions and the simulation lazily. */
async function replayRecording(source: { id: string } | { text: string }): Promise<Replayed | null> {
  const loading = import('../replay/load.ts')
  const loader = await loading.catch(() => null)
  const { signal } = new AbortController()
  let replayed: Replayed | null = null
  const onProgress = (progress: LoadState): void => {
    if (progress.state !== 'ready') return
    const { recording, facts } = progress.round.replayed
    replayed = { header: recording.header, mission: progress.round.mission, facts }
  }
  await ('id' in source
    ? loader?.loadRecordingById(source.id, onProgress, signal)
    : loader?.loadRecordingText(source.text, '', onProgress, signal))
  return replayed
}

/**
 * Creates a blank sheet from the student's latest suitable round, or from the example if there is none. `rounds` is
 * sorted newest first. Returns null if a round cannot be fetched or replayed.
 */
export async function createSheetFromClassRound(
  sheet: SheetId,
  { code, key }: ClassAccess,
  rounds: readonly PlayedRound[],
): Promise<SheetWork | null> {
  for (const { clusters } of rounds
    .filter(({ mission }) => canPrefillFrom(sheet, mission))
    .slice(0, CANDIDATE_ROUNDS_MAX)) {
    for (const { id } of clusters) {
      // Send only this key. If the browser also sent an instructor's key, no seat would be marked as the student's own.
      const about = await fetchJson<RecordingInfo>(`/api/recordings/${encodeURIComponent(id)}/about`, {
        headers: { [KEYS_HEADER]: `Bearer ${code}.${key}` },
        timeoutMs: answerMsMax,
      })
      if (!about.ok) return null
      const node = about.value.seats.find(seat => seat.isOwn)?.node
      if (node === undefined) continue
      const replayed = await replayRecording({ id })
      if (replayed === null) return null
      const work = createSheetWork(sheet, { ...replayed, node }, id)
      if (work.from !== null) return work
    }
  }
  return createSheetWork(sheet)
}

/** Creates a blank sheet from the recording text of a solo round. Returns null if it cannot be replayed. */
export async function createSheetFromSoloRound(sheet: SheetId, text: string): Promise<SheetWork | null> {
  const replayed = await replayRecording({ text })
  if (replayed === null) return null
  const { header } = replayed
  const node = header.nodes[header.settings.playedBy.indexOf('student')]
  return createSheetWork(sheet, node === undefined ? null : { ...replayed, node })
}
