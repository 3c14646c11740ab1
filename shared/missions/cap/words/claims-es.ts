import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { InvariantText } from '../../../sim/model/invariant.ts'
import type { Json } from '../../../sim/model/types.ts'
import { POST_WITHIN_MS } from '../claims/chat.ts'
import type { InvariantId } from '../claims/index.ts'
import { RECONCILED_WITHIN_MS } from '../claims/same-lists.ts'

const seconds = (ms: Json | undefined): string => formatSecondsWithUnit(Number(ms), 'exact', ',')

/** The claims of this mission in Spanish. What a breach holds is the same in every language. */
export const spanish: { readonly [C in InvariantId]: InvariantText } = {
  'no-overdraft': {
    statement: 'Entre todos los nodos nunca pagan más de lo que hay en la cuenta.',
    prevention: 'Paga solo de tu parte, y resta de ella lo que prestes.',
    sentence: v =>
      `${v['node']} pagó a los ${seconds(v['atMs'])}. Para entonces habían salido ${v['paidOut']} de la cuenta, y solo habían entrado ${v['paidIn']}. ${v['debtor']} superaba su parte en ${v['debt']}.`,
  },
  'fresh-or-marked': {
    statement: 'Un saldo que se da por seguro cuenta todo pago e ingreso acabado antes de la pregunta.',
    prevention: 'Di «seguro» solo si todos enviaron sus listas tras la pregunta. Si no, márcalo «por ahora».',
    sentence: v =>
      `${v['node']} recibió la pregunta por el saldo a los ${seconds(v['askedMs'])} y dijo «${v['amount']}, seguro». No contó dinero que ${v['maker']} había pagado o recibido a los ${seconds(v['madeMs'])}.`,
  },
  'reply-after-parent': {
    statement: 'El chat nunca muestra una respuesta sin el mensaje al que responde.',
    prevention: 'Retén una respuesta hasta que lleguen todos los mensajes anteriores.',
    sentence: v => `${v['node']} mostró una respuesta a los ${seconds(v['atMs'])}, sin el mensaje al que responde.`,
  },
  'chat-open': {
    statement: `Un nodo que funciona acepta todo mensaje del chat en ${seconds(POST_WITHIN_MS)}, también en un corte.`,
    prevention: 'Acepta el mensaje enseguida y pásalo después. No hace falta ningún otro nodo.',
    sentence: v =>
      `${v['node']} recibió un mensaje del chat a los ${seconds(v['atMs'])}, y ${seconds(POST_WITHIN_MS)} después no lo había aceptado.`,
  },
  'same-lists': {
    statement: `A los ${seconds(RECONCILED_WITHIN_MS)} de repararse todo, cada nodo tiene lo que se hizo antes.`,
    prevention: 'Envía tus listas a todos, una y otra vez. De dos copias de una lista, quédate con la más larga.',
    sentence: v =>
      `${v['maker']} atendió a un cliente a los ${seconds(v['madeMs'])}, y todo quedó reparado a los ${seconds(v['healedMs'])}. Algún nodo seguía sin saberlo ${seconds(RECONCILED_WITHIN_MS)} después.`,
  },
}
