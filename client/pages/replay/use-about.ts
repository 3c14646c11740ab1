import { useEffect, useState } from 'preact/hooks'
import type { RecordingAbout } from '#shared/wire/about.ts'
import { askAbout } from '../../link/api/recording-info.ts'

/** What the server tells this browser of a recording; null for a file, and for as long as it has told nothing. */
export function useAbout(id: string | null): RecordingAbout | null {
  const [about, setAbout] = useState<RecordingAbout | null>(null)
  useEffect(() => {
    let gone = false
    if (id !== null)
      void askAbout(id).then(told => {
        if (!gone) setAbout(told)
      })
    return () => {
      gone = true
    }
  }, [id])
  return about
}
