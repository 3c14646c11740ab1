import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import { endOf } from '../log.ts'
import type { Message } from '../types.ts'
import type { FactWords } from './facts-en.ts'
import { end, entries } from './names-es.ts'

function named(message: Message): string {
  switch (message.kind) {
    case 'ask-vote':
      return `una petición de voto en el mandato ${message.term} (su registro: ${end(message.last)})`
    case 'vote':
      return `${message.granted ? 'un voto' : 'una negativa'} en el mandato ${message.term}`
    case 'append':
      return message.commands.length === 0
        ? `un latido del mandato ${message.term}, tras la entrada ${message.prev.index}`
        : `${entries(message.prev.index + 1, endOf(message))} del mandato ${message.of}, como líder del mandato ${message.term}`
    case 'ok':
      return `un sí hasta la entrada ${message.match}`
    case 'no':
      return `una negativa a lo que sigue a la entrada ${message.prev}`
  }
}

const plain = {
  stand: 'se presenta',
  'ask-again': 'pide votos otra vez',
  grant: 'concede su voto',
  deny: 'niega su voto',
  beat: 'envía su latido',
  take: 'dice que sí, y añade lo que va más allá del final de su registro',
  cut: 'hace que su registro acabe como la carta',
  refuse: 'rechaza la carta',
  'catch-up': 'envía lo que le falta al seguidor',
  append: 'añade la petición a su registro',
  answer: 'responde al cliente',
}

export const spanish: FactWords = {
  decided(node, action) {
    switch (action.kind) {
      case 'lead':
        return `${node} toma el mando en el mandato ${action.term}, y añade una entrada vacía.`
      case 'commit':
        return `${node} confirma su registro hasta la entrada ${action.index} del mandato ${action.term}.`
      case 'apply':
        return action.commands.length === 0
          ? `${node} no tiene nada que aplicar.`
          : `${node} aplica ${entries(action.after + 1, action.after + action.commands.length)}.`
      case 'redirect':
        return `${node} envía al cliente a ${action.to}.`
      case 'set-timing':
        return `${node} esperará al menos ${formatSecondsWithUnit(action.timeoutMs)} a un líder, y latirá cada ${formatSecondsWithUnit(action.beatMs)}.`
      default:
        return `${node} ${plain[action.kind]}.`
    }
  },
  sent: (from, to, message) => `${from} envía a ${to} ${named(message)}.`,
  arrived: (at, from, message) => `${at} recibe de ${from} ${named(message)}.`,
  rang: (node, timer) =>
    timer === 'commit'
      ? `${node} ve que una mayoría tiene más de su registro.`
      : timer === 'apply'
        ? `${node} tiene entradas confirmadas por aplicar.`
        : null,
}
