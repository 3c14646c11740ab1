import { withQueryCopy } from '../boot/query-copy.ts'
import { tryOr, hasSignedOut, readSignOutId } from './safe-storage.ts'

/**
 * The state in this page's history entry. It survives a reload even if storage is blocked, and is not part of a copied
 * URL.
 */
interface HistoryState {
  /** The sign-out after which this state was written. A later one invalidates it. */
  signOutId?: string
  /** The fragment with a key or token that was taken out of the URL: see `url-credential.ts`. */
  credential?: string
  /** The token of the seat that this page plays. */
  seat?: string
  /** Present if the page is the trial student's. */
  isTrial?: true
  /** Whether the user said that they are the absent student whose name they typed. Absent until they answer. */
  isNamesake?: boolean
  /** Present once the page has shown a briefing, or has pointed a latecomer to the rules. */
  isBriefed?: true
  /** Unix time of the last automatic reload. */
  reloadedAtMs?: number
  /** How many times in a row the page reloaded because its first files did not arrive. */
  failedStarts?: number
}

/** Returns the state of this entry, which is empty if the user has signed out since it was written. */
export function getHistoryState(): HistoryState {
  const state = (history.state ?? {}) as HistoryState
  return (state.signOutId ?? '') === readSignOutId() ? state : {}
}

/** Tests whether the page is the trial student's, which must not change who is signed in to this browser. */
export const isTrialPage = (): boolean => getHistoryState().isTrial === true

/** Merges `changes` into the history state. Returns false if the browser refuses. */
export const updateHistoryState = (changes: HistoryState): boolean =>
  tryOr(() => {
    history.replaceState(hasSignedOut() ? null : { ...getHistoryState(), ...changes, signOutId: readSignOutId() }, '')
    return true
  }, false)

/** Changes the URL in the address bar, without navigating or losing the history state. */
export const replaceUrl = (url: string | URL): void =>
  history.replaceState(history.state, '', withQueryCopy(new URL(url, location.href).href))
