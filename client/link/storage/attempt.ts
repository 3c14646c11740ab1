/** A browser may forbid storage, or hand out none; then the page works until it is closed. */
export const attempt = <T>(act: () => T, otherwise: T): T => {
  try {
    return act()
  } catch {
    return otherwise
  }
}
