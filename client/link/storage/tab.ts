/** What one tab remembers over a reload, and forgets when it is closed. A browser may keep nothing. */

type Name = 'recording' | 'practice' | 'guess'

/** Keeps a text, or forgets it (null). False when the browser keeps nothing of this size. */
export function keepInTab(name: Name, text: string | null): boolean {
  try {
    if (text === null) sessionStorage.removeItem(`netsplit-${name}`)
    else sessionStorage.setItem(`netsplit-${name}`, text)
    return true
  } catch {
    return false
  }
}

/** Null for nothing. */
export function keptInTab(name: Name): string | null {
  try {
    return sessionStorage.getItem(`netsplit-${name}`)
  } catch {
    return null
  }
}
