// Operations on a round in the store that do not need its simulation. Those that read reject with `StoreError`.

import { startDebrief } from '#shared/classroom/class-phases.ts'
import type { RoundRecord } from '#shared/classroom/class-record.ts'
import { recordingEndMs, inputsOf } from '#shared/recording/format.ts'
import type { RecordingEntry, RecordingHeader } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { SIM_VERSION } from '#shared/sim/simulation.ts'
import { NotStoredError } from '../../round/class-log.ts'
import { createRecordings, recordingHeadersOf } from '../../round/recordings.ts'
import type { OwnedClass } from '../../round/recordings.ts'
import { RoundLog } from '../../round/round-log.ts'
import { readInBatches } from '../../store/read-in-batches.ts'
import type { StoredRecord } from '../../store/types.ts'
import type { ClassContext } from '../context.ts'

/**
 * Returns the recording headers that were stored when the round began. They define what was played, even if this
 * version of the server would generate different ones.
 */
export async function readStoredHeaders(owned: OwnedClass, playing: RoundRecord): Promise<RecordingHeader[]> {
  await createRecordings(owned, playing)
  const stored = new Map(
    (await owned.store.listRecordings(owned.id)).map(row => [row.recordingId, row.header as RecordingHeader]),
  )
  return recordingHeadersOf(playing).map(
    (header, cluster) => stored.get(playing.clusters[cluster]?.recordingId ?? '') ?? header,
  )
}

export const isCurrentVersion = ({ simVersion, missionId: mission, missionVersion }: RecordingHeader): boolean =>
  simVersion === SIM_VERSION && missionVersion === missions[mission]?.version

/** Reads the log records of a round in order, in batches. */
export const readRoundBatches = ({ id, store }: OwnedClass, { round }: RoundRecord): AsyncIterable<StoredRecord[]> =>
  readInBatches(part => store.read(id, { round, ...part }))

/** Returns the entries that apply to one cluster of a round, in order. */
export function entriesOf(stored: readonly StoredRecord[], round: number, cluster: number): RecordingEntry[] {
  return stored
    .filter(row => row.round === round && (row.cluster === null || row.cluster === cluster))
    .map(row => row.body as RecordingEntry)
}

/**
 * Ends a round where its log ends, without replaying it, and returns that simulated time. Rejects with `StoreError` or
 * `NotStoredError`.
 */
export async function endStoredRound(
  context: OwnedClass & Pick<ClassContext, 'log' | 'recordStore'>,
  playing: RoundRecord,
): Promise<SimMs> {
  await context.log.settled()
  const ends = playing.clusters.map((_, cluster) => ({ cluster, atMs: 0, isLogged: false }))
  for await (const part of readRoundBatches(context, playing)) {
    for (const end of ends) {
      const entries = entriesOf(part, playing.round, end.cluster)
      end.atMs = Math.max(end.atMs, recordingEndMs({ entries }))
      end.isLogged ||= inputsOf({ entries }).some(({ kind }) => kind === 'end')
    }
  }
  await new RoundLog(context.log, playing.round).append(
    ends
      .filter(({ isLogged }) => !isLogged)
      .map(({ cluster, atMs }) => ({ cluster, entry: { t: 'input', input: { kind: 'end', atMs } } })),
  )
  const result = await context.recordStore.change(startDebrief)
  if (!result.ok) throw new NotStoredError(result.reason)
  return Math.max(0, ...ends.map(({ atMs }) => atMs))
}
