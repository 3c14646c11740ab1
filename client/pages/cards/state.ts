import { effect, signal } from '@preact/signals'
import { currentFragment } from '../../boot/query-copy.ts'
import { replaceUrl } from '../../storage/history-entry.ts'
import { theme } from '../../model/theme.ts'

/** The URL fragment without `#`: a card id, `reading`, `terms`, or empty for all cards. */
export const urlFragment = signal(currentFragment().slice(1))
addEventListener('hashchange', () => {
  urlFragment.value = currentFragment().slice(1)
})

/** Navigates without adding a history entry, so the browser's Back button always leaves the deck. */
export function navigateToConceptCard(fragment: string): void {
  replaceUrl(`#${fragment}`)
  urlFragment.value = fragment
}

/**
 * Whether the instructor's notes are displayed beside the card. Mirrored in the URL as `?notes` so that it can be
 * bookmarked.
 */
export const areNotesVisible = signal(new URLSearchParams(location.search).has('notes'))

export function toggleNotes(): void {
  areNotesVisible.value = !areNotesVisible.value
  const url = new URL(location.href)
  if (areNotesVisible.value) url.searchParams.set('notes', '')
  else url.searchParams.delete('notes')
  replaceUrl(url)
}

const { dataset } = document.documentElement
effect(() => {
  dataset['theme'] = theme.value
})
// Always print in the light theme, whether printing starts from the page or from the browser's menu.
addEventListener('beforeprint', () => {
  dataset['theme'] = 'light'
})
addEventListener('afterprint', () => {
  dataset['theme'] = theme.value
})

/** Opens the browser's print dialog. `print.css` puts each card on its own page. */
export function printConceptCards(layout: 'slides' | 'notes'): void {
  dataset['print'] = layout
  print()
}
