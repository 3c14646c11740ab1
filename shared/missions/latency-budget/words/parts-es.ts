import { formatList } from '../../../i18n/format.ts'
import type { Part } from '../types.ts'

export const NAMES = { picture: 'foto', text: 'texto', prices: 'precios' } as const
const ARTICLES = { picture: 'la', text: 'el', prices: 'los' } as const

/** Parts as a sentence names them: `la foto y los precios`. */
export const theParts = (parts: readonly Part[]): string =>
  formatList(
    parts.map(part => `${ARTICLES[part]} ${NAMES[part]}`),
    'y',
  )
