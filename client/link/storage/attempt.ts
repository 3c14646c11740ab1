/** A browser may forbid storage, or hand out none; then the page works until it is closed. */
export const attempt = <T>(act: () => T, otherwise: T): T => {
  try {
    return act()
  } catch {
    return otherwise
  }
}

/** Whether storage is blocked, or too full for one more key. */
export const keepsNothing = (): boolean =>
  attempt(() => {
    localStorage.setItem('netsplit-trial', ' '.repeat(200))
    localStorage.removeItem('netsplit-trial')
    return false
  }, true)
