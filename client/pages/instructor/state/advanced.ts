import { signal } from '@preact/signals'
import { tryOr } from '../../../storage/safe-storage.ts'

const STORAGE_KEY = 'netsplit-advanced'

/** Whether the instructor view shows its Advanced drawer. Off at first, and remembered by the browser. */
export const isAdvanced = signal(tryOr(() => localStorage.getItem(STORAGE_KEY) !== null, false))

export function toggleAdvanced(): void {
  isAdvanced.value = !isAdvanced.value
  tryOr(
    () => (isAdvanced.value ? localStorage.setItem(STORAGE_KEY, 'on') : localStorage.removeItem(STORAGE_KEY)),
    undefined,
  )
}
