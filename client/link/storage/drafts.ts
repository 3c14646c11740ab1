import { attempt } from './attempt.ts'

/** Worksheets that this browser holds: those without a class, and what a class's server has not got yet. */

const keyStart = 'netsplit-draft-'

/** The place of one draft. */
export interface DraftSlot {
  /** Parsed JSON that anybody may have written; null for nothing. */
  read(): unknown
  /** Keeps a value, or forgets it (null). Says whether the browser did. */
  write(value: object | null): boolean
  /** Calls back when another tab has written. Returns how to stop. */
  watch(onWritten: () => void): () => void
}

/** `code`: of the class, '' without one. `name` tells the drafts of a class apart, those of two students too. */
export function draftSlot(code: string, name: string): DraftSlot {
  const key = `${keyStart}${code}-${name}`
  return {
    read: () => attempt<unknown>(() => JSON.parse(localStorage.getItem(key) ?? 'null'), null),
    write: value =>
      attempt(() => {
        if (value === null) localStorage.removeItem(key)
        else localStorage.setItem(key, JSON.stringify(value))
        return true
      }, false),
    watch(onWritten) {
      const hear = (event: StorageEvent): void => {
        if (event.key === key) onWritten()
      }
      addEventListener('storage', hear)
      return () => removeEventListener('storage', hear)
    },
  }
}

/** Forgets all drafts of a class. */
export function forgetDrafts(code: string): void {
  attempt(() => {
    for (const key of Object.keys(localStorage)) if (key.startsWith(`${keyStart}${code}-`)) localStorage.removeItem(key)
  }, undefined)
}
