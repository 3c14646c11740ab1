import { attempt } from '../storage/attempt.ts'

/**
 * What this page's entry in the browser's history remembers. It outlives a reload even where storage is blocked, and
 * does not travel with a copied address.
 */
interface Entry {
  /** The token of the seat that is played here. */
  seat?: string
  /** When the page last loaded itself anew, in ms since 1970. */
  reloadedAtMs?: number
}

export const historyEntry = (): Entry => (history.state ?? {}) as Entry

/** False when the browser does not keep it. */
export const keepInEntry = (more: Entry): boolean =>
  attempt(() => {
    history.replaceState({ ...historyEntry(), ...more }, '')
    return true
  }, false)

/** Changes what the address bar shows. Nothing is loaded, and nothing forgotten. */
export const showAddress = (address: string | URL): void => history.replaceState(history.state, '', address)
