/** Returns the result of `operation`, or `fallback` if it throws. Pages must work in browsers that block storage. */
export const tryOr = <T>(operation: () => T, fallback: T): T => {
  try {
    return operation()
  } catch {
    return fallback
  }
}

/** Reads an item of `localStorage`. Returns null if it is missing or storage is blocked. */
export const loadItem = (key: string): string | null => tryOr(() => localStorage.getItem(key), null)

/** Writes an item even after signing out, so personal data needs `storeItem`. Returns whether it was stored. */
export const writeItem = (key: string, value: string): boolean =>
  tryOr(() => {
    localStorage.setItem(key, value)
    return true
  }, false)

/** Tests whether local storage is blocked or too full for another key. */
export const isStorageUnavailable = (): boolean =>
  tryOr(() => {
    localStorage.setItem('netsplit-trial', ' '.repeat(200))
    localStorage.removeItem('netsplit-trial')
    return false
  }, true)

/** Begins the key of each entry of `stored-recordings.ts`, which the pages that only delete them need not load. */
export const RECORDING_KEY_PREFIX = 'netsplit-replay-'

export const SIGN_OUT_KEY = 'netsplit-signed-out'

/**
 * Returns the id of this browser's latest sign-out, or '' if there was none. Where storage is blocked, the id is the
 * name of the window, which all history entries of a tab share.
 */
export const readSignOutId = (): string =>
  loadItem(SIGN_OUT_KEY) ?? tryOr(() => (window.name.startsWith(SIGN_OUT_KEY) ? window.name : ''), '')

/** Data that a sign-out cannot reach, such as that of other history entries, is valid only under this id. */
export const signOutIdAtLoad = readSignOutId()

/** Tests whether the user has signed out, in any tab, since this page was loaded. */
export const hasSignedOut = (): boolean => ![signOutIdAtLoad, ''].includes(readSignOutId())

/**
 * Writes a user's data to local storage, and returns whether that succeeded. It fails after a sign-out, because pages
 * save their state as they close.
 */
export const storeItem = (key: string, value: string): boolean => !hasSignedOut() && writeItem(key, value)

/** Calls `onChange` whenever another tab may have changed local storage. Returns a function that stops watching. */
export function watchStorage(onChange: () => void): () => void {
  const controller = new AbortController()
  // A page gets no storage events while the Back button's cache holds it.
  for (const type of ['storage', 'pageshow']) tryOr(() => addEventListener(type, onChange, controller), undefined)
  return () => controller.abort()
}
