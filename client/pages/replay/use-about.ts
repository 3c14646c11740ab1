import { useEffect, useState } from 'preact/hooks'
import type { RecordingInfo } from '#shared/wire/about.ts'
import { fetchRecordingInfo } from '../../link/api/recording-info.ts'

/**
 * Fetches the server's information about a recording. Returns null for a local file, and until the response arrives.
 */
export function useAbout(id: string | null): RecordingInfo | null {
  const [about, setAbout] = useState<RecordingInfo | null>(null)
  useEffect(() => {
    let gone = false
    if (id !== null)
      void fetchRecordingInfo(id).then(response => {
        if (!gone) setAbout(response)
      })
    return () => {
      gone = true
    }
  }, [id])
  return about
}
