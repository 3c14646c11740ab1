import { attempt } from './attempt.ts'

/** What one tab remembers over a reload, and forgets when it is closed. A browser may keep nothing. */

type Name =
  | 'recording'
  | 'practice'
  | 'guess'
  | 'wall'
  | 'session-link'
  | 'one-screen'
  | 'somebody-else'
  | 'survey-draft'
  | 'survey-put-away'
  | 'typing-row'

/** Keeps a text, or forgets it (null). False when the browser keeps nothing of this size. */
export function keepInTab(name: Name, text: string | null): boolean {
  return attempt(() => {
    if (text === null) sessionStorage.removeItem(`netsplit-${name}`)
    else sessionStorage.setItem(`netsplit-${name}`, text)
    return true
  }, false)
}

/** Null for nothing. */
export function keptInTab(name: Name): string | null {
  return attempt(() => sessionStorage.getItem(`netsplit-${name}`), null)
}
