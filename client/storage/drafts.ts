// Stores worksheet drafts in the browser: worksheets that belong to no class, and changes that the server does not have
// yet.

import { tryOr, storeItem } from './safe-storage.ts'

const KEY_PREFIX = 'netsplit-draft-'

/** The storage entry of one draft. */
export interface DraftSlot {
  /** Returns parsed but unvalidated JSON, or null if there is none. */
  read(): unknown
  /** Stores a value, or removes it if null. Returns whether that succeeded. */
  write(value: object | null): boolean
  /** Calls `onChange` when another tab writes the draft. Returns a function that stops watching. */
  watch(onChange: () => void): () => void
}

/**
 * Returns a draft's slot. `code` is the class code, or '' for none. `name` must be unique in the class, across students
 * too.
 */
export function draftSlot(code: string, name: string): DraftSlot {
  const key = `${KEY_PREFIX}${code}-${name}`
  return {
    read: () => tryOr<unknown>(() => JSON.parse(localStorage.getItem(key) ?? 'null'), null),
    write: value =>
      tryOr(() => {
        if (value !== null) return storeItem(key, JSON.stringify(value))
        localStorage.removeItem(key)
        return true
      }, false),
    watch(onChange) {
      const onStorage = (event: StorageEvent): void => {
        if (event.key === key) onChange()
      }
      addEventListener('storage', onStorage)
      return () => removeEventListener('storage', onStorage)
    },
  }
}

/**
 * Returns the slot of a student's draft of one item. If there is no draft, first takes over one that was stored under
 * any of `formerIds`, the ids of the records that were merged into this student.
 */
export function studentDraftSlot(code: string, student: string, formerIds: readonly string[], item: string): DraftSlot {
  const slot = draftSlot(code, `${student}-${item}`)
  for (const former of formerIds.map(id => draftSlot(code, `${id}-${item}`))) {
    const draft = former.read()
    if (typeof draft === 'object' && draft !== null && slot.read() === null && slot.write(draft)) former.write(null)
  }
  return slot
}
