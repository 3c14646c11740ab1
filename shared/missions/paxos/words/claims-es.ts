import { formatList, formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { Json } from '../../../sim/model/types.ts'
import type { Gate } from '../types.ts'
import type { InvariantsWords } from './claims-en.ts'
import { gates } from './gates-es.ts'

const gate = (value: Json | undefined): string => gates[value as Gate]

export const spanish: InvariantsWords = {
  agreement: {
    statement: 'Para un vuelo se elige una puerta como máximo.',
    prevention: 'Cumple tus promesas, y propón la puerta aceptada con el número más alto.',
    sentence: v =>
      `El vuelo ${v['flight']} tiene dos puertas. ${formatList(v['firstNodes'] as string[], 'y')} aceptaron ${gate(v['first'])} con el ${v['firstNumber']}. Luego ${formatList(v['secondNodes'] as string[], 'y')} aceptaron ${gate(v['second'])} con el ${v['secondNumber']}.`,
  },
  'chosen-before-said': {
    statement: 'Un cliente oye una puerta solo después de que una mayoría la tuviera en disco, con un mismo número.',
    prevention: 'Espera a que una mayoría diga «aceptada». Di «aceptada» solo cuando esté en tu disco.',
    sentence: v =>
      `${v['node']} dijo ${gate(v['gate'])} a un cliente del vuelo ${v['flight']} a los ${formatSecondsWithUnit(Number(v['atMs']), 'exact', ',')}. Ninguna mayoría había escrito esa puerta en disco con un mismo número.`,
  },
  'promise-kept': {
    statement: 'Ningún nodo acepta un número menor que su promesa, ni tras una caída.',
    prevention: 'Escribe cada promesa en disco antes de enviarla, y di no a todo número menor.',
    sentence: v =>
      `${v['node']} prometió el ${v['promised']} para el vuelo ${v['flight']}, y después aceptó el ${v['number']}.`,
  },
  'adopt-highest': {
    statement: 'Una propuesta tiene las promesas de una mayoría y, si aceptaron algo, la puerta de su número más alto.',
    prevention: 'Espera una mayoría de promesas. Si alguna trae una puerta, propón la del número más alto.',
    sentence: v =>
      `${v['node']} propuso ${gate(v['gate'])} con el ${v['number']} para el vuelo ${v['flight']}. ${
        v['reported'] === null
          ? `Tenía ${v['promises']} de las ${v['majority']} promesas necesarias.`
          : `Ninguna mayoría de sus ${v['promises']} promesas lo permitía: lo más alto era ${gate(v['reported'])} con el ${v['reportedNumber']}.`
      }`,
  },
  validity: {
    statement: 'Una puerta elegida es una que algún cliente quería para ese vuelo.',
    prevention: 'Si ninguna promesa trae una puerta, propón la que quiere tu cliente.',
    sentence: v =>
      `${v['node']} propuso ${gate(v['gate'])} para el vuelo ${v['flight']}, con el ${v['number']}, y acabó elegida. Ningún cliente había querido esa puerta.`,
  },
}
