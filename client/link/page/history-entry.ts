import { withQueryCopy } from '../../boot/query-copy.ts'
import { tryOr } from '../storage/safe-storage.ts'

/**
 * The state in this page's history entry. It survives a reload even if storage is blocked, and is not part of a copied
 * URL.
 */
interface HistoryState {
  /** The token of the seat that this page plays. */
  seat?: string
  /** Whether the user said that they are the absent student whose name they typed. Absent until they answer. */
  isNamesake?: boolean
  /** Unix time of the last automatic reload. */
  reloadedAtMs?: number
  /** How many times in a row the page reloaded because its first files did not arrive. */
  failedStarts?: number
}

export const getHistoryState = (): HistoryState => (history.state ?? {}) as HistoryState

/** Merges `changes` into the history state. Returns false if the browser refuses. */
export const updateHistoryState = (changes: HistoryState): boolean =>
  tryOr(() => {
    history.replaceState({ ...getHistoryState(), ...changes }, '')
    return true
  }, false)

/** Changes the URL in the address bar, without navigating or losing the history state. */
export const replaceUrl = (url: string | URL): void =>
  history.replaceState(history.state, '', withQueryCopy(new URL(url, location.href).href))
