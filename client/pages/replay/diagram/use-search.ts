import { useEffect, useMemo, useState } from 'preact/hooks'
import { matching, searchTexts } from '../../../model/diagram/search.ts'
import { inSlices } from '../../../model/what-if/in-slices.ts'
import type { Round } from '../../../model/replay/replay.ts'
import type { FactNo } from '#shared/sim/model/types.ts'

export interface Search {
  query: string
  matches: readonly FactNo[]
  /** Whether the search index is still being built. */
  reading: boolean
  setQuery(query: string): void
}

/** Searches a round's facts. The index is built in slices, on the first query. */
export function useSearch(round: Round): Search {
  const [query, setQuery] = useState('')
  const [read, setRead] = useState<{ round: Round; texts: readonly string[] } | null>(null)
  const texts = read?.round === round ? read.texts : null
  const wanted = query !== ''
  useEffect(() => {
    if (!wanted || texts !== null) return
    const mine = new AbortController()
    inSlices(searchTexts(round.replayed.facts, round.mission), mine.signal, () => undefined)
      .then(made => setRead({ round, texts: made }))
      .catch(() => undefined)
    return () => mine.abort()
  }, [round, wanted])
  const matches = useMemo(() => (texts === null ? [] : matching(texts, query)), [texts, query])
  return { query, matches, reading: wanted && texts === null, setQuery: setQuery }
}
