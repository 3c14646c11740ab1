// Stores the instructor keys of the classes that this browser can run.

import { parseClassCode } from '#shared/classroom/class-code.ts'
import { tryOr, storeItem, loadItem } from './safe-storage.ts'
import { takeUrlCredential } from './url-credential.ts'

const storageKey = 'netsplit-host-classes'

export interface SavedClass {
  code: string
  secret: string
  title: string
  /** Whether the instructor has copied or downloaded the link with this key. */
  isLinkSaved?: boolean
  /** Keys that this one replaced. One is still right if the new key came from a copy of the server's data. */
  earlierSecrets?: string[]
}

const isSavedClass = (value: unknown): value is SavedClass =>
  typeof value === 'object' &&
  value !== null &&
  ['code', 'secret', 'title'].every(name => typeof (value as Record<string, unknown>)[name] === 'string')

/** Returns the saved classes, newest first. Returns an empty list if storage is unavailable. */
export function loadSavedClasses(): SavedClass[] {
  const parsed: unknown = tryOr(() => JSON.parse(localStorage.getItem(storageKey) ?? '[]'), null)
  return Array.isArray(parsed) ? parsed.filter(isSavedClass) : []
}

export const findSavedClass = (code: string): SavedClass | undefined =>
  loadSavedClasses().find(saved => saved.code === code)

const writeClasses = (classes: readonly SavedClass[]): boolean => storeItem(storageKey, JSON.stringify(classes))

const classesExcept = (code: string): SavedClass[] => loadSavedClasses().filter(saved => saved.code !== code)

/** Saves a class as the newest, and returns whether that succeeded. Never discards a key, of this class or another. */
export function saveClass(saved: SavedClass): boolean {
  const old = findSavedClass(saved.code)
  const merged =
    old === undefined || old.secret === saved.secret
      ? { ...old, ...saved }
      : { ...saved, earlierSecrets: [old.secret, ...(old.earlierSecrets ?? [])].filter(key => key !== saved.secret) }
  return writeClasses([merged, ...classesExcept(saved.code)])
}

/**
 * Returns the storage key of the results and the grading scale that earlier versions cached for a class. That data is
 * deleted with the saved class.
 */
export const termStorageKey = (code: string): string => `netsplit-term-${code}`

export const hasTermData = (code: string): boolean => loadItem(termStorageKey(code)) !== null

export function deleteTermData(code: string): void {
  tryOr(() => localStorage.removeItem(termStorageKey(code)), undefined)
}

export function removeSavedClass(code: string): boolean {
  deleteTermData(code)
  return writeClasses(classesExcept(code))
}

/** Returns the instructor's or projector's key that came in this page's URL, unless it has been saved since. */
export function findUrlKey(): { code: string; secret: string } | null {
  // The grades page has the code in its query and only the key in its fragment.
  const [, codeText = new URLSearchParams(location.search).get('class'), secret] =
    /^#(?:(\w{6})\.)?([^=]+)$/.exec(takeUrlCredential()) ?? []
  const code = parseClassCode(codeText ?? '')
  return code === null || secret === undefined ? null : { code, secret }
}
