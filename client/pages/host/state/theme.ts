import { signal } from '@preact/signals'
import { keepTheme, keptTheme } from '../../../link/storage/seats.ts'

/** Theme of the instructor view. Dark by default. */
export const theme = signal(keptTheme())

export function switchTheme(): void {
  theme.value = theme.value === 'dark' ? 'light' : 'dark'
  keepTheme(theme.value)
}
