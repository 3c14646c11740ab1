import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { Wanted } from '../types.ts'
import type { FactWords } from './facts-en.ts'
import { theParts } from './parts-es.ts'

const wanted = ({ part, page }: Wanted): string => `${theParts([part])} de la página ${page}`

export const facts: FactWords = {
  decided(node, action) {
    switch (action.kind) {
      case 'ask':
        return `${node} pide cada parte a un compañero.`
      case 'ask-both':
        return `${node} pide cada parte a los dos compañeros.`
      case 'hedge':
        return `${node} pide al otro compañero lo que falta.`
      case 'whole':
        return `${node} dice que la página está entera.`
      case 'degrade':
        return `${node} responde sin lo que falta.`
      case 'take':
        return `${node} acepta a un compañero en su fila.`
      case 'busy':
        return `${node} rechaza a un compañero.`
      case 'fail-over':
        return `${node} fue rechazado, y pide al otro compañero.`
      case 'serve':
        return `${node} entrega una parte.`
      case 'set-hedge':
        return `${node} fija para todos: pedir al otro tras ${formatSecondsWithUnit(action.hedgeMs, 'short', ',')}.`
      case 'set-give-up':
        return `${node} fija para todos: desistir tras ${formatSecondsWithUnit(action.giveUpMs, 'short', ',')}.`
      case 'set-line':
        return `${node} fija para todos: una fila se llena con ${action.places}.`
    }
  },
  sent(from, to, message) {
    switch (message.kind) {
      case 'get':
        return `${from} pide a ${to} ${wanted(message)}.`
      case 'part':
        return `${from} envía a ${to} ${wanted(message)}.`
      case 'busy':
        return `${from} dice a ${to} que está demasiado ocupado para ${wanted(message)}.`
    }
  },
  arrived(at, from, message) {
    switch (message.kind) {
      case 'get':
        return `${at} oye que ${from} quiere ${wanted(message)}.`
      case 'part':
        return `${at} recibe de ${from} ${wanted(message)}.`
      case 'busy':
        return `${at} oye que ${from} está demasiado ocupado para ${wanted(message)}.`
    }
  },
  rang: (node, timer) =>
    timer === 'desk'
      ? `La ventanilla de ${node} tiene una parte lista.`
      : timer === 'hedge'
        ? `En ${node} una parte se retrasa.`
        : `En ${node} un cliente ya ha esperado bastante.`,
  follows: (node, by) => `${node} sigue lo que ha fijado ${by}.`,
}
