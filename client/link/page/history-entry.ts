import { attempt } from '../storage/attempt.ts'

/**
 * The state in this page's history entry. It survives a reload even if storage is blocked, and is not part of a copied
 * URL.
 */
interface Entry {
  /** The token of the seat that this page plays. */
  seat?: string
  /** Unix time of the last automatic reload. */
  reloadedAtMs?: number
}

export const historyEntry = (): Entry => (history.state ?? {}) as Entry

/** Merges `changes` into the history state. Returns false if the browser refuses. */
export const updateHistoryState = (more: Entry): boolean =>
  attempt(() => {
    history.replaceState({ ...historyEntry(), ...more }, '')
    return true
  }, false)

/** Changes the URL in the address bar, without navigating or losing the history state. */
export const showAddress = (address: string | URL): void => history.replaceState(history.state, '', address)
