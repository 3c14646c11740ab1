import { signal } from '@preact/signals'
import { showAddress } from '../../../link/page/history-entry.ts'
import { keepInTab, keptInTab } from '../../../link/storage/tab.ts'

/** The fragment of a link to a session plan that this tab was opened with. It waits until there is a class. */
export const linkedSession = signal(keptInTab('session-link'))

/** Takes such a fragment out of the page's address, if one came along. */
export function takeSessionLink(): void {
  if (!location.hash.startsWith('#session=')) return
  linkedSession.value = location.hash
  keepInTab('session-link', location.hash)
  showAddress(`${location.pathname}${location.search}`)
}

/** It was offered once. */
export function forgetSessionLink(): void {
  linkedSession.value = null
  keepInTab('session-link', null)
}
