import { effect, signal } from '@preact/signals'
import { showAddress } from '../../link/page/history-entry.ts'
import { keepTheme, keptTheme } from '../../link/storage/seats.ts'

/** What the address names after `#`: a card, `reading`, `terms`, or nothing for all cards. */
export const asked = signal(location.hash.slice(1))
addEventListener('hashchange', () => {
  asked.value = location.hash.slice(1)
})

/** Goes to another card without a step in the browser's history: Back leaves the deck, however far one has come. */
export function turnTo(fragment: string): void {
  showAddress(`#${fragment}`)
  asked.value = fragment
}

/** Whether the lecturer's notes stand beside a card. The address has it as `?notes`, so that it can be kept. */
export const hasNotes = signal(new URLSearchParams(location.search).has('notes'))

export function toggleNotes(): void {
  hasNotes.value = !hasNotes.value
  const url = new URL(location.href)
  if (hasNotes.value) url.searchParams.set('notes', '')
  else url.searchParams.delete('notes')
  showAddress(url)
}

export const theme = signal(keptTheme())

export function toggleTheme(): void {
  theme.value = theme.value === 'dark' ? 'light' : 'dark'
  keepTheme(theme.value)
}

const { dataset } = document.documentElement
effect(() => {
  dataset['theme'] = theme.value
})
// Paper is light, whoever asks for it: a key of ours, or the browser's menu.
addEventListener('beforeprint', () => {
  dataset['theme'] = 'light'
})
addEventListener('afterprint', () => {
  dataset['theme'] = theme.value
})

/** Opens the browser's dialog for printing. `print.css` makes a page of each card. */
export function printCards(what: 'slides' | 'notes'): void {
  dataset['print'] = what
  print()
}
