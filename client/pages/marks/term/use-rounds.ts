import { useEffect, useMemo, useState } from 'preact/hooks'
import type { ComputedRounds } from '#shared/lesson/term/table.ts'
import type { SeatedRound } from '#shared/wire/rounds.ts'
import { usePolled } from '../../../components/hooks/use-polled.ts'
import { fetchSeatings } from '../../../link/api/rounds.ts'
import type { Access } from '../../../link/api/access.ts'
import { storeTerm, loadStoredTerm } from './kept.ts'
import { reckon } from './reckon.ts'
import type { Reckoning } from './reckon.ts'

const POLL_INTERVAL_MS = 10_000
/** Minimum interval between re-rendering and storing the results while they are being computed. */
const DRAW_EVERY_MS = 700

/**
 * Returns a class's finished rounds, or null until they have loaded. The array's identity changes only when its content
 * does. Errors are ignored here, because the page shows them above all tabs.
 */
export const useRounds = (access: Access): readonly SeatedRound[] | null =>
  usePolled(fetchSeatings, access, POLL_INTERVAL_MS).value?.rounds ?? null

/** Drops the missing results before storing, so that they are tried again on the next visit. */
const known = <T>(all: ReadonlyMap<string, T | null>): { [id: string]: T } =>
  Object.fromEntries([...all].flatMap(([id, one]) => (one === null ? [] : [[id, one]])))

/** Returns the results of these recordings: cached ones immediately, and the others as they are computed. */
export function useReckoned(code: string, ids: readonly string[]): ComputedRounds {
  const reckoning = useMemo((): Reckoning => {
    const { figures: metrics, pars } = loadStoredTerm(code)
    return { metrics: new Map(Object.entries(metrics)), pars: new Map(Object.entries(pars)) }
  }, [code])
  const copy = (): ComputedRounds => ({ figures: new Map(reckoning.metrics), pars: new Map(reckoning.pars) })
  const [shown, setShown] = useState(copy)
  useEffect(() => {
    const mine = new AbortController()
    let timer: number | undefined
    const draw = (): void => {
      timer = undefined
      setShown(copy())
      storeTerm(code, { figures: known(reckoning.metrics), pars: known(reckoning.pars) })
    }
    reckon(ids, reckoning, () => (timer ??= window.setTimeout(draw, DRAW_EVERY_MS)), mine.signal)
    return () => mine.abort()
  }, [reckoning, ids.join()])
  return shown
}
