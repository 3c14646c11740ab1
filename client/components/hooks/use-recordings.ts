import { useLayoutEffect, useState } from 'preact/hooks'
import type { Recording } from '#shared/recording/format.ts'
import { parseReplayable } from '#shared/recording/replay.ts'
import { fetchRecordingText } from '../../link/api/recording-text.ts'

/** Fetches recordings by id. Returns null until all have arrived, and omits those that cannot be replayed exactly. */
export function useRecordings(ids: readonly string[]): readonly Recording[] | null {
  const idsKey = ids.join()
  const [loaded, setLoaded] = useState<{ idsKey: string; recordings: Recording[] } | null>(null)
  useLayoutEffect(() => {
    const controller = new AbortController()
    const load = async (): Promise<void> => {
      const recordings: Recording[] = []
      for (const id of ids) {
        const recording = parseReplayable((await fetchRecordingText(id, controller.signal)) ?? '')
        if (recording !== null) recordings.push(recording)
      }
      if (!controller.signal.aborted) setLoaded({ idsKey, recordings })
    }
    void load()
    return () => controller.abort()
  }, [idsKey])
  return loaded?.idsKey === idsKey ? loaded.recordings : null
}
