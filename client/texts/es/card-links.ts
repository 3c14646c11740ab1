import type { english } from '../card-links.ts'
import type { Words } from '../language.ts'

export const texts: Words<typeof english> = {
  glossary: 'Glosario',
  cards: count => (count === 1 ? 'Tarjeta:' : 'Tarjetas:'),
}
