/** Returns the result of `operation`, or `fallback` if it throws. Pages must work in browsers that block storage. */
export const attempt = <T>(act: () => T, otherwise: T): T => {
  try {
    return act()
  } catch {
    return otherwise
  }
}

/** Tests whether local storage is blocked or too full for another key. */
export const keepsNothing = (): boolean =>
  attempt(() => {
    localStorage.setItem('netsplit-trial', ' '.repeat(200))
    localStorage.removeItem('netsplit-trial')
    return false
  }, true)
