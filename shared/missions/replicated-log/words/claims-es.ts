import type { InvariantText } from '../../../sim/model/invariant.ts'
import type { Json } from '../../../sim/model/types.ts'
import { linearizableInSpanish, votingInvariantsInSpanish } from '../../kit/invariants-es.ts'
import type { InvariantId } from '../claims.ts'
import type { Command } from '../types.ts'
import { command } from './names-es.ts'

function told(value: Json | undefined, rival: Json | undefined): string {
  const one = value as Command
  if (one === null) return command(one)
  const whose =
    command(one) === command(rival as Command) ? ` (petición ${one.number} del cliente ${one.customer})` : ''
  return `«${command(one)}»${whose}`
}

/** The claims of this mission in Spanish. What a breach holds is the same in every language. */
export const spanish: { readonly [C in InvariantId]: InvariantText } = {
  ...votingInvariantsInSpanish,
  'log-matching': {
    statement: 'Dos registros que tienen una entrada con el mismo índice y mandato son iguales hasta ahí.',
    prevention:
      'Acepta entradas solo si tu registro tiene la anterior, con el mismo mandato; y un líder escribe una sola entrada en cada sitio.',
    sentence: v =>
      v['firstBefore'] === v['secondBefore']
        ? `La entrada ${v['index']} del mandato ${v['term']} era ${told(v['firstCommand'], v['secondCommand'])} en ${v['first']}, y ${told(v['secondCommand'], v['firstCommand'])} en ${v['second']}.`
        : `La entrada ${v['index']} del mandato ${v['term']} seguía a una del mandato ${v['firstBefore']} en ${v['first']}, y a una del mandato ${v['secondBefore']} en ${v['second']}.`,
  },
  'leader-completeness': {
    statement: 'Lo que se confirmó en un mandato está en el registro de todo líder de un mandato posterior.',
    prevention:
      'Vota solo por registros tan al día como el tuyo, y cuenta copias solo de entradas de tu propio mandato.',
    sentence: v =>
      `${v['node']} mandó en el mandato ${v['term']} sin la entrada ${v['index']} del mandato ${v['of']}, que ${v['by']} confirmó como líder del mandato ${v['led']}: ` +
      (v['instead'] === null
        ? `el registro de ${v['node']} acababa antes.`
        : `${v['node']} tenía en su lugar una del mandato ${v['instead']}.`),
  },
  'no-lost-commit': {
    statement: 'Una entrada confirmada está en los discos de una mayoría, para siempre, y ninguna otra ocupa su lugar.',
    prevention:
      'Confirma una entrada de tu mandato cuando una mayoría la tenga en disco; di que la tienes solo cuando esté en tu disco.',
    sentence: v =>
      `${v['by']} confirmó la entrada ${v['index']} del mandato ${v['term']}, ` +
      (v['instead'] === null
        ? `pero los discos de ${String(v['without']).replace(' and ', ' y ')} no la tenían: como mucho la tenían ${v['most']} de ${v['nodes']}. Hacen falta ${v['majority']}.`
        : `y ${v['also']} confirmó en su lugar una del mandato ${v['instead']}.`),
  },
  'state-machine-safety': {
    statement: 'Todos los nodos aplican la misma orden en el mismo índice.',
    prevention: 'Aplica solo lo confirmado, en el orden del registro.',
    sentence: v =>
      `Como entrada ${v['index']}, ${v['first']} aplicó ${told(v['firstCommand'], v['secondCommand'])}, y después ${v['second']} aplicó ${told(v['secondCommand'], v['firstCommand'])}.`,
  },
  linearizable: {
    ...linearizableInSpanish,
    prevention: 'Responde solo con una entrada bien confirmada: tanto a lecturas como a escrituras.',
  },
}
