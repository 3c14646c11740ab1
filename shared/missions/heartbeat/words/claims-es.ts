import type { InvariantText } from '../../../sim/model/invariant.ts'
import type { InvariantId } from '../claims/index.ts'
import { formatClock, formatSeconds, formatSecondsWithUnit } from '../../../i18n/format.ts'

/** The claims of this mission in Spanish. What a breach holds is the same in every language. */
export const spanish: { readonly [C in InvariantId]: InvariantText } = {
  'strong-completeness': {
    statement: 'De un nodo caído sospecha en 30 s (60 s en L0) todo nodo que funciona.',
    prevention: 'Cuando se acabe la espera, di que sospechas. Puedes retirarlo.',
    sentence: v =>
      `${v['peer']} cayó a los ${formatClock(Number(v['crashMs']), 'm:ss')}${v['heardMs'] === null ? '' : `, su último latido llegó a ${v['node']} a los ${formatClock(Number(v['heardMs']), 'm:ss')}`}, y ${formatSeconds(Number(v['withinMs']), 'whole')} s después ${v['node']} aún lo creía vivo.`,
  },
  'accuracy-returns': {
    statement: 'Si sospechas de un nodo y luego lo oyes, vuelve a fiarte en 10 s (20 s en L0).',
    prevention: 'Un latido prueba que quien lo envió vivía entonces. Retira la sospecha.',
    sentence: v =>
      `${v['node']} sospechó de ${v['peer']} a los ${formatClock(Number(v['suspectedMs']), 'm:ss')}, luego oyó su latido, y ${formatSeconds(Number(v['withinMs']), 'whole')} s después aún sospechaba.`,
  },
  'suspicion-earned': {
    statement: 'Tras oír un latido, espera al menos 12 s (24 s en L0) antes de sospechar de quien lo envió.',
    prevention: 'Espera más que un hueco normal entre dos latidos, y aún más donde llegan desiguales.',
    sentence: v =>
      `${v['node']} sospechó de ${v['peer']} solo ${formatSecondsWithUnit(Number(v['afterMs']), 'tenths', ',')} después de oír su latido. Un hueco de hasta ${formatSeconds(Number(v['leastMs']), 'whole')} s es normal.`,
  },
}
