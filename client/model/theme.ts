import { signal } from '@preact/signals'
import { loadTheme, saveTheme } from '../storage/seats.ts'

/** The theme of a page that lets its user switch it. Dark by default. */
export const theme = signal(loadTheme())

export function toggleTheme(): void {
  theme.value = theme.value === 'dark' ? 'light' : 'dark'
  saveTheme(theme.value)
}
