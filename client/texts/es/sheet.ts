import type { texts as english } from '../en/sheet.ts'
import type { Words } from '../language.ts'

export const texts: Words<typeof english> = {
  seeIt: 'verlo',
  seeItAt: time => `verlo: la repetición en ${time}, en otra pestaña`,
  notYours: 'no es de tu ronda',
  charsLeft: left => (left === 0 ? 'El campo está lleno.' : `Caben ${left} caracteres más.`),
  rubric: 'Qué cuenta',
  levels: { minimum: 'Mínimo', target: 'Objetivo', excellent: 'Excelente' },
  counted: 'Recuento',
  met: 'hecho',
  unmet: 'pendiente',
  ticked: 'elegido',
}
