import { useEffect, useState } from 'preact/hooks'
import type { RecordingInfo } from '#shared/wire/recording-info.ts'
import { fetchRecordingInfo } from '../../link/api/recording-info.ts'

/**
 * Fetches the server's information about a recording. Returns null for a local file, and until the response arrives.
 */
export function useRecordingInfo(id: string | null): RecordingInfo | null {
  const [info, setInfo] = useState<RecordingInfo | null>(null)
  useEffect(() => {
    let isCancelled = false
    if (id !== null)
      void fetchRecordingInfo(id).then(response => {
        if (!isCancelled) setInfo(response)
      })
    return () => {
      isCancelled = true
    }
  }, [id])
  return info
}
