import type { RecordingHeader } from '#shared/recording/format.ts'
import { readInBatches } from './read-in-batches.ts'
import type { NewRecording, Store } from './types.ts'

/** A stored recording, for a worker thread to parse. Each entry is JSON text. */
export interface RawRecording {
  readonly header: RecordingHeader
  readonly entries: readonly string[]
}

/** Reads the entries of a recording. Rejects with `StoreError`. */
export async function readRawRecording(
  store: Pick<Store, 'readRecorded'>,
  { recordingId, header }: NewRecording,
): Promise<RawRecording> {
  const entries: string[] = []
  for await (const batch of readInBatches(({ fromSeq, limit }) => store.readRecorded(recordingId, fromSeq, limit)))
    entries.push(...batch.map(({ body }) => body))
  // The cast is safe because the worker validates the recording.
  return { header: header as RecordingHeader, entries }
}
