import { tryOr, hasSignedOut, signOutIdAtLoad } from './safe-storage.ts'

/** The keys in session storage, which survives a reload but not the closing of the tab. */

type TabStorageKey =
  | 'recording'
  | 'practice'
  | 'guess'
  | 'seen-answer'
  | 'seen-cluster'
  | 'session-link'
  | 'one-screen'
  | 'round-questions'
  | 'somebody-else'
  | 'typing-row'
  | 'codes'

/** A tab that was closed during a sign-out can be restored with its storage, and must then not find the items. */
const keyOf = (name: TabStorageKey): string => `netsplit-${name}${signOutIdAtLoad}`

/** Stores a string, or removes it if null. Returns false if storage is blocked or full. */
export function setTabItem(name: TabStorageKey, text: string | null): boolean {
  if (hasSignedOut()) return false
  return tryOr(() => {
    if (text === null) sessionStorage.removeItem(keyOf(name))
    else sessionStorage.setItem(keyOf(name), text)
    return true
  }, false)
}

/** Returns null if the item is missing or storage is blocked. */
export function getTabItem(name: TabStorageKey): string | null {
  return tryOr(() => sessionStorage.getItem(keyOf(name)), null)
}
