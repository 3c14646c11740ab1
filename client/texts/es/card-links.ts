import type { english } from '../card-links.ts'
import type { Translation } from '../language.ts'

export const texts: Translation<typeof english> = {
  glossary: 'Glosario',
  cards: count => (count === 1 ? 'Tarjeta:' : 'Tarjetas:'),
}
