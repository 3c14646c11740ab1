import { signal } from '@preact/signals'
import { saveTheme, loadTheme } from '../../../link/storage/seats.ts'

/** Theme of the instructor view. Dark by default. */
export const theme = signal(loadTheme())

export function toggleTheme(): void {
  theme.value = theme.value === 'dark' ? 'light' : 'dark'
  saveTheme(theme.value)
}
