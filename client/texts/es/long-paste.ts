import type { Translation } from '../language.ts'
import type { english } from '../long-paste.ts'

export const texts: Translation<typeof english> = {
  leftOut: (count, max) =>
    `En el campo caben ${max} caracteres. ${count === 1 ? 'Quedó fuera 1 carácter' : `Quedaron fuera ${count} caracteres`}:`,
  rest: 'El texto que quedó fuera',
  close: 'Entendido',
}
