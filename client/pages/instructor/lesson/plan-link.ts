import { signal } from '@preact/signals'
import { replaceUrl } from '../../../storage/history-entry.ts'
import { setTabItem, getTabItem } from '../../../storage/tab-storage.ts'

/** URL fragment of the lesson plan that this tab was opened with. Stored until a class is open. */
export const linkedLessonFragment = signal(getTabItem('session-link'))

/** The title of the class's lesson that this tab was opened for, until the editor shows it. */
export const linkedLessonTitle = signal<string | null>(null)

/** Moves a lesson plan fragment, if there is one, from the URL into `linkedLessonFragment`. */
export function takeLessonFragmentFromUrl(): void {
  if (!location.hash.startsWith('#session=')) return
  linkedLessonFragment.value = location.hash
  setTabItem('session-link', location.hash)
  replaceUrl(`${location.pathname}${location.search}`)
}

/** Clears the fragment after its plan has been offered. */
export function clearLinkedLessonFragment(): void {
  linkedLessonFragment.value = null
  setTabItem('session-link', null)
}
