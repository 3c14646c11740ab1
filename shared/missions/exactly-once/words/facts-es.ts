import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { FactWords } from './facts-en.ts'

const does = {
  charge: 'cobra, con la compra como clave',
  again: 'reintenta el cobro, con la misma clave',
  'new-key': 'cobra con una clave nueva',
  paid: 'dice «pagado»',
  unpaid: 'dice «no cobrado»',
  take: 'acepta un cobro en su cola',
  busy: 'rechaza un cobro',
  book: 'anota el cobro de su mesa',
  repeat: 'toma el cobro de su mesa por repetido, y no mueve dinero',
}

export const spanish: FactWords = {
  decided: (node, action) =>
    action.kind === 'set-backoff'
      ? `${node} fija su primera espera en ${formatSecondsWithUnit(action.firstWaitMs, 'short', ',')}, y cada una de las siguientes en ${action.growth} veces la anterior.`
      : action.kind === 'set-places'
        ? `${node} deja esperar a ${action.places} en su cola desde ahora.`
        : `${node} ${does[action.kind]}.`,
  sent: (from, to, message) =>
    message.kind === 'charge'
      ? `${from} pide a ${to} que anote ${message.amount} con la clave ${message.key}.`
      : message.kind === 'booked'
        ? `${from} dice a ${to} que ${message.key} está anotada.`
        : `${from} dice a ${to} que no tiene sitio para ${message.key}.`,
  arrived: (at, from, message) =>
    message.kind === 'charge'
      ? `${at} recibe de ${from} un cobro de ${message.amount}, con la clave ${message.key}.`
      : message.kind === 'booked'
        ? `${at} oye que ${from} ha anotado ${message.key}.`
        : `${at} oye que ${from} no tiene sitio para ${message.key}.`,
  rang: (node, timer) =>
    timer === 'desk' ? `${node} ha leído la carta de su mesa.` : `${node} ya ha esperado bastante al banco.`,
}
