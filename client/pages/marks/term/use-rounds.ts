import { useEffect, useMemo, useState } from 'preact/hooks'
import type { Reckoned } from '#shared/lesson/term/table.ts'
import type { SeatedRound } from '#shared/wire/rounds.ts'
import { usePolled } from '../../../components/hooks/use-polled.ts'
import { askSeatings } from '../../../link/api/rounds.ts'
import type { Access } from '../../../link/api/access.ts'
import { keepTerm, keptTerm } from './kept.ts'
import { reckon } from './reckon.ts'
import type { Reckoning } from './reckon.ts'

/** A round that has ended appears within so long, in ms. */
const ASK_EVERY_MS = 10_000
/** While recordings are worked out, the table is drawn and stored at most so often, in ms. */
const DRAW_EVERY_MS = 700

/**
 * The rounds of a class that are over: null until the server has told, and the same object while nothing has changed.
 * What is wrong with the server, or with the key, the page says above all tabs.
 */
export const useRounds = (access: Access): readonly SeatedRound[] | null =>
  usePolled(askSeatings, access, ASK_EVERY_MS).value?.rounds ?? null

/** What could not be known is not remembered: the server may have it the next time. */
const known = <T>(all: ReadonlyMap<string, T | null>): { [id: string]: T } =>
  Object.fromEntries([...all].flatMap(([id, one]) => (one === null ? [] : [[id, one]])))

/** The figures of recordings as they come: at once those that this browser remembers. */
export function useReckoned(code: string, ids: readonly string[]): Reckoned {
  const reckoning = useMemo((): Reckoning => {
    const { figures, pars } = keptTerm(code)
    return { figures: new Map(Object.entries(figures)), pars: new Map(Object.entries(pars)) }
  }, [code])
  const copy = (): Reckoned => ({ figures: new Map(reckoning.figures), pars: new Map(reckoning.pars) })
  const [shown, setShown] = useState(copy)
  useEffect(() => {
    const mine = new AbortController()
    let timer: number | undefined
    const draw = (): void => {
      timer = undefined
      setShown(copy())
      keepTerm(code, { figures: known(reckoning.figures), pars: known(reckoning.pars) })
    }
    reckon(ids, reckoning, () => (timer ??= window.setTimeout(draw, DRAW_EVERY_MS)), mine.signal)
    return () => mine.abort()
  }, [reckoning, ids.join()])
  return shown
}
