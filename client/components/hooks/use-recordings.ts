import { useLayoutEffect, useState } from 'preact/hooks'
import type { Recording } from '#shared/recording/format.ts'
import { parseReplayable } from '#shared/recording/replay.ts'
import { recordingText } from '../../link/api/recording-text.ts'

/** Fetches recordings by id. Returns null until all have arrived, and omits those that cannot be replayed exactly. */
export function useRecordings(ids: readonly string[]): readonly Recording[] | null {
  const idsKey = ids.join()
  const [got, setGot] = useState<{ idsKey: string; recordings: Recording[] } | null>(null)
  useLayoutEffect(() => {
    const mine = new AbortController()
    const load = async (): Promise<void> => {
      const recordings: Recording[] = []
      for (const id of ids) {
        const recording = parseReplayable((await recordingText(id, mine.signal)) ?? '')
        if (recording !== null) recordings.push(recording)
      }
      if (!mine.signal.aborted) setGot({ idsKey, recordings })
    }
    void load()
    return () => mine.abort()
  }, [idsKey])
  return got?.idsKey === idsKey ? got.recordings : null
}
