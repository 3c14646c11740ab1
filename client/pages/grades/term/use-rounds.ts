import { useEffect, useMemo, useState } from 'preact/hooks'
import type { ComputedRounds } from '#shared/lesson/term/table.ts'
import type { SeatedRound } from '#shared/wire/rounds.ts'
import { usePolled } from '../../../components/hooks/use-polled.ts'
import { fetchSeatings } from '../../../link/api/rounds.ts'
import type { ClassAccess } from '../../../link/api/access.ts'
import { storeTerm, loadStoredTerm } from './term-storage.ts'
import { computeTermResults } from './compute-results.ts'
import type { MutableTermResults } from './compute-results.ts'

const POLL_INTERVAL_MS = 10_000
/** Minimum interval between re-rendering and storing the results while they are being computed. */
const FLUSH_INTERVAL_MS = 700

/**
 * Returns a class's finished rounds, or null until they have loaded. The array's identity changes only when its content
 * does. Errors are ignored here, because the page shows them above all tabs.
 */
export const useFinishedRounds = (access: ClassAccess): readonly SeatedRound[] | null =>
  usePolled(fetchSeatings, access, POLL_INTERVAL_MS).value?.rounds ?? null

/** Drops the missing results before storing, so that they are tried again on the next visit. */
const withoutNulls = <T>(entries: ReadonlyMap<string, T | null>): { [id: string]: T } =>
  Object.fromEntries([...entries].flatMap(([id, value]) => (value === null ? [] : [[id, value]])))

/** Returns the results of these recordings: cached ones immediately, and the others as they are computed. */
export function useTermResults(code: string, ids: readonly string[]): ComputedRounds {
  const results = useMemo((): MutableTermResults => {
    const { metrics, pars } = loadStoredTerm(code)
    return { metrics: new Map(Object.entries(metrics)), pars: new Map(Object.entries(pars)) }
  }, [code])
  const takeSnapshot = (): ComputedRounds => ({ metrics: new Map(results.metrics), pars: new Map(results.pars) })
  const [snapshot, setSnapshot] = useState(takeSnapshot)
  useEffect(() => {
    const controller = new AbortController()
    let timer: number | undefined
    const flush = (): void => {
      timer = undefined
      setSnapshot(takeSnapshot())
      storeTerm(code, { metrics: withoutNulls(results.metrics), pars: withoutNulls(results.pars) })
    }
    computeTermResults(ids, results, () => (timer ??= window.setTimeout(flush, FLUSH_INTERVAL_MS)), controller.signal)
    return () => controller.abort()
  }, [results, ids.join()])
  return snapshot
}
