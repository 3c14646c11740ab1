import { useEffect, useState } from 'preact/hooks'
import type * as Links from './card-links.tsx'
import { preload } from '../../link/loader/lazy-import.ts'

/** Lazily loads the card link components. Returns null until they have loaded, and when offline. */
export function useConceptCardLinks(): typeof Links | null {
  const [links, setLinks] = useState<typeof Links | null>(null)
  useEffect(() => {
    void preload(async () => setLinks(await import('./card-links.tsx')))
  }, [])
  return links
}
