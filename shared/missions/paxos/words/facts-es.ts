import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { Message } from '../types.ts'
import type { FactWords } from './facts-en.ts'
import { gates, proposal } from './gates-es.ts'

const does = {
  promise: 'promete',
  accept: 'acepta una propuesta',
  no: 'dice no',
  prepare: 'toma un número y pide promesas',
  again: 'pide promesas otra vez, con un número mayor',
  answer: 'dice la puerta a su cliente',
  tell: 'dice a sus rivales qué se eligió',
}

function named(message: Message): string {
  const { number } = message
  const flight = `para el vuelo ${message.flight}`
  switch (message.kind) {
    case 'prepare':
      return `la petición de prometer el ${number} ${flight}`
    case 'promise':
      return `la promesa del ${number} ${flight}, que ${message.accepted === null ? 'no trae nada' : `trae ${proposal(message.accepted)}`}`
    case 'accept':
      return `la petición de aceptar ${proposal(message)} ${flight}`
    case 'accepted':
      return `un «aceptada» de ${proposal(message)} ${flight}`
    case 'no':
      return `un no al ${number} ${flight}, con la promesa ${message.promised}`
    case 'chosen':
      return `la noticia de que se eligió ${proposal(message)} ${flight}`
  }
}

export const spanish: FactWords = {
  decided: (node, action) =>
    action.kind === 'set-rest'
      ? `${node} descansa desde ahora ${formatSecondsWithUnit(action.restMs)} entre intentos, y hasta ${formatSecondsWithUnit(action.jitterMs)} más.`
      : action.kind === 'propose'
        ? `${node} propone ${gates[action.gate]}.`
        : `${node} ${does[action.kind]}${'durable' in action && !action.durable ? ', sin escribir en disco' : ''}.`,
  sent: (from, to, message) => `${from} envía a ${to} ${named(message)}.`,
  arrived: (at, from, message) => `${at} recibe de ${from} ${named(message)}.`,
  stored: (node, { flight, promised, accepted }) =>
    accepted?.number === promised
      ? `${node} acepta ${proposal(accepted)}, vuelo ${flight}.`
      : `${node} promete el ${promised}, vuelo ${flight}, y ${accepted === null ? 'no tiene puerta' : `tiene ${proposal(accepted)}`}.`,
  rang: node => `${node} ha descansado, y sigue sin mayoría.`,
}
