import { attempt } from './attempt.ts'

/** Stores the instructor keys of the classes that this browser can run. */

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

/** Returns the saved classes, newest first. Returns an empty list if storage is unavailable. */
export function heldClasses(): HeldClass[] {
  const found: unknown = attempt(() => JSON.parse(localStorage.getItem(storageKey) ?? '[]'), null)
  return Array.isArray(found) ? found.filter(isHeld) : []
}

export const heldClass = (code: string): HeldClass | undefined => heldClasses().find(one => one.code === code)

const writeClasses = (classes: readonly HeldClass[]): boolean =>
  attempt(() => {
    localStorage.setItem(storageKey, JSON.stringify(classes))
    return true
  }, false)

const allBut = (code: string): HeldClass[] => heldClasses().filter(one => one.code !== code)

/**
 * Saves a class as the newest, and returns whether that succeeded. Never evicts another class, because a key cannot be
 * recovered.
 */
export const holdClass = (one: HeldClass): boolean => writeClasses([one, ...allBut(one.code)])

/** Returns the storage key of a class's term table data, which is deleted with the saved class. */
export const termKey = (code: string): string => `netsplit-term-${code}`

export function forgetTerm(code: string): void {
  attempt(() => localStorage.removeItem(termKey(code)), undefined)
}

export function dropClass(code: string): boolean {
  forgetTerm(code)
  return writeClasses(allBut(code))
}
