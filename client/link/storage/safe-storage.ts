/** Returns the result of `operation`, or `fallback` if it throws. Pages must work in browsers that block storage. */
export const tryOr = <T>(operation: () => T, fallback: T): T => {
  try {
    return operation()
  } catch {
    return fallback
  }
}

/** Tests whether local storage is blocked or too full for another key. */
export const isStorageUnavailable = (): boolean =>
  tryOr(() => {
    localStorage.setItem('netsplit-trial', ' '.repeat(200))
    localStorage.removeItem('netsplit-trial')
    return false
  }, true)
