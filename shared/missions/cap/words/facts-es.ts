import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { Action, Message } from '../types.ts'
import type { FactWords } from './facts-en.ts'

const does: { readonly [K in Exclude<Action['kind'], 'borrow' | 'set-policy'>]: string } = {
  pay: 'paga',
  refuse: 'rechaza a su cliente',
  deposit: 'acepta un ingreso',
  'ask-all': 'pide a todos sus listas',
  'say-sure': 'da el saldo por seguro',
  'say-so-far': 'da el saldo, marcado «por ahora»',
  post: 'acepta un mensaje del chat',
  show: 'muestra el chat',
  'hold-back': 'muestra el chat y retiene una respuesta',
  'show-all': 'muestra todo lo que tiene de un hilo',
  lend: 'presta lo que puede',
  'lend-and-keep': 'presta, y sigue contando el dinero como suyo',
  tell: 'responde con sus listas',
  merge: 'reconcilia las listas',
  news: 'envía sus listas a todos',
}

function named(message: Message): string {
  switch (message.kind) {
    case 'news':
      return 'noticias de la cuenta y del chat'
    case 'ask-lists':
      return 'una petición de listas'
    case 'lists':
      return 'las listas pedidas'
    case 'ask-loan':
      return `una petición de préstamo de ${message.amount}`
    case 'loan':
      return 'la respuesta sobre un préstamo'
  }
}

export const spanish: FactWords = {
  decided(node, action) {
    if (action.kind === 'borrow') return `${node} pide un préstamo a ${action.from}.`
    return action.kind === 'set-policy'
      ? `${node} espera ahora ${formatSecondsWithUnit(action.patienceMs, 'whole')} para estar seguro, y paga hasta ${action.credit} más que su parte.`
      : `${node} ${does[action.kind]}.`
  },
  sent: (from, to, message) => `${from} envía a ${to} ${named(message)}.`,
  arrived: (at, from, message) => `${at} recibe de ${from} ${named(message)}.`,
  rang: (node, timer) => (timer === 'news' ? `${node} debe enviar noticias.` : `${node} ya esperó bastante.`),
}
