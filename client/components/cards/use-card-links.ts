import { useEffect, useState } from 'preact/hooks'
import type * as Links from './card-links.tsx'
import { loadAhead } from '../../link/page/updates.ts'

/** The links to concept cards, which a student's page loads late. Null until then, and without a network. */
export function useCardLinks(): typeof Links | null {
  const [links, setLinks] = useState<typeof Links | null>(null)
  useEffect(() => {
    void loadAhead(async () => setLinks(await import('./card-links.tsx')))
  }, [])
  return links
}
