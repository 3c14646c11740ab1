import type { texts as english } from '../en/card-links.ts'
import type { Words } from '../language.ts'

export const texts: Words<typeof english> = {
  glossary: 'Glosario',
  cards: count => (count === 1 ? 'Tarjeta:' : 'Tarjetas:'),
}
