import { useEffect, useMemo, useState } from 'preact/hooks'
import { searchFacts, buildSearchIndex } from '../../../model/diagram/search.ts'
import { runInSlices } from '../../../model/what-if/run-in-slices.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import type { FactNo } from '#shared/sim/model/types.ts'

export interface FactSearchState {
  query: string
  matches: readonly FactNo[]
  /** Whether the search index is still being built. */
  isIndexing: boolean
  setQuery(query: string): void
}

/** Searches a round's facts. The index is built in slices, on the first query. */
export function useFactSearch(round: ReplayRound): FactSearchState {
  const [query, setQuery] = useState('')
  const [index, setIndex] = useState<{ round: ReplayRound; texts: readonly string[] } | null>(null)
  const texts = index?.round === round ? index.texts : null
  const hasQuery = query !== ''
  useEffect(() => {
    if (!hasQuery || texts !== null) return
    const controller = new AbortController()
    runInSlices(buildSearchIndex(round.replayed.facts, round.mission), controller.signal, () => undefined)
      .then(builtTexts => setIndex({ round, texts: builtTexts }))
      .catch(() => undefined)
    return () => controller.abort()
  }, [round, hasQuery])
  const matches = useMemo(() => (texts === null ? [] : searchFacts(texts, query)), [texts, query])
  return { query, matches, isIndexing: hasQuery && texts === null, setQuery: setQuery }
}
