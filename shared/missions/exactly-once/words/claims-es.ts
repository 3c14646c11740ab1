import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { Json } from '../../../sim/model/types.ts'
import type { InvariantsWords } from './claims-en.ts'

const at = (ms: Json | undefined): string => `a los ${formatSecondsWithUnit(Number(ms), 'exact', ',')}`

export const spanish: InvariantsWords = {
  'no-double-charge': {
    statement: 'Ninguna compra se anota dos veces.',
    prevention: 'Usa la compra como clave en cada intento, y anota solo una clave que no esté en el libro del disco.',
    sentence: v =>
      `${v['bank']} anotó ${v['purchase']} ${at(v['firstMs'])} y otra vez ${at(v['atMs'])}. ${
        v['newKey'] === null
          ? 'La clave era la misma.'
          : `${v['payer']} la había enviado con una clave nueva, ${v['newKey']}.`
      }`,
  },
  'no-lost-payment': {
    statement: 'Si un cliente oye «pagado», el pago está en el disco del banco.',
    prevention: 'Una caja dice «pagado» solo tras «anotado». El banco dice «anotado» solo de una clave de su libro.',
    sentence: v =>
      `${v['till']} dijo «pagado» ${at(v['atMs'])}, pero ${v['purchase']} no estaba anotada.${
        v['payer'] === v['till'] ? '' : ` ${v['payer']} había dicho que sí.`
      }`,
  },
  'no-hidden-charge': {
    statement: 'Si un cliente oye «no cobrado», no se mueve dinero por esa compra.',
    prevention: 'El silencio no es un no. Reintenta con la misma clave hasta que el banco responda.',
    sentence: v =>
      `${v['payer']} dijo «no cobrado» ${at(v['deniedMs'])}. ${v['bank']} anotó ${v['purchase']} ${at(v['bookedMs'])}.`,
  },
  'short-line': {
    statement: 'Tras la mesa del banco esperan seis cartas como máximo.',
    prevention: 'Cuando no quede sitio, di «ocupado».',
    sentence: v => `${v['payer']} aceptó una carta más ${at(v['atMs'])}, y así ${v['waiting']} esperaban tras su mesa.`,
  },
}
