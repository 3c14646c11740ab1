import { attempt } from './attempt.ts'

/** The classes that this browser can run, with their keys. */

const storageKey = 'netsplit-host-classes'

export interface HeldClass {
  code: string
  secret: string
  title: string
}

const isHeld = (value: unknown): value is HeldClass =>
  typeof value === 'object' &&
  value !== null &&
  ['code', 'secret', 'title'].every(name => typeof (value as Record<string, unknown>)[name] === 'string')

/** What this browser can run, newest first. A browser without storage holds nothing. */
export function heldClasses(): HeldClass[] {
  const found: unknown = attempt(() => JSON.parse(localStorage.getItem(storageKey) ?? '[]'), null)
  return Array.isArray(found) ? found.filter(isHeld) : []
}

export const heldClass = (code: string): HeldClass | undefined => heldClasses().find(one => one.code === code)

const keep = (classes: readonly HeldClass[]): boolean =>
  attempt(() => {
    localStorage.setItem(storageKey, JSON.stringify(classes))
    return true
  }, false)

const allBut = (code: string): HeldClass[] => heldClasses().filter(one => one.code !== code)

/** Keeps a class, as the newest; says whether the browser did. No class gives way: nobody can make a key again. */
export const holdClass = (one: HeldClass): boolean => keep([one, ...allBut(one.code)])

/** Under this key the table of the term remembers something of a class, for as long as the class is held. */
export const termKey = (code: string): string => `netsplit-term-${code}`

export function forgetTerm(code: string): void {
  attempt(() => localStorage.removeItem(termKey(code)), undefined)
}

export function dropClass(code: string): boolean {
  forgetTerm(code)
  return keep(allBut(code))
}
