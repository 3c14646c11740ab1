import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { FactWords as Words } from '../../tell-facts.ts'
import type { Action, Message, Slot } from '../types.ts'

/** What happens in this mission, for who sees the whole cluster. */
export type FactWords = Words<Action, Message> & { stored(node: string, slot: Slot): string }

const does = {
  promise: 'promises',
  accept: 'accepts a proposal',
  no: 'says no',
  prepare: 'takes a number and asks for promises',
  again: 'asks for promises again, with a higher number',
  answer: 'tells its client the gate',
  tell: 'tells its rivals what is chosen',
}

function named(message: Message): string {
  const about = `${message.number} for flight ${message.flight}`
  switch (message.kind) {
    case 'prepare':
      return `a request to promise ${about}`
    case 'promise':
      return `a promise of ${about}, which reports ${message.accepted === null ? 'nothing' : `${message.accepted.gate} #${message.accepted.number}`}`
    case 'accept':
      return `a request to accept ${message.gate} #${about}`
    case 'accepted':
      return `an "accepted" of ${message.gate} #${about}`
    case 'no':
      return `a no to ${about}, with the promise ${message.promised}`
    case 'chosen':
      return `the news that ${message.gate} is chosen #${about}`
  }
}

export const english: FactWords = {
  decided: (node, action) =>
    action.kind === 'set-rest'
      ? `${node} rests ${formatSecondsWithUnit(action.restMs)} between tries from now on, and up to ${formatSecondsWithUnit(action.jitterMs)} more.`
      : action.kind === 'propose'
        ? `${node} proposes ${action.gate}.`
        : `${node} ${does[action.kind]}${'durable' in action && !action.durable ? ', and writes nothing to disk' : ''}.`,
  sent: (from, to, message) => `${from} sends ${to} ${named(message)}.`,
  arrived: (at, from, message) => `${at} gets from ${from} ${named(message)}.`,
  stored: (node, { flight, promised, accepted }) =>
    accepted?.number === promised
      ? `${node} accepts ${accepted.gate} #${promised} for flight ${flight}.`
      : `${node} promises ${promised} for flight ${flight}, and holds ${accepted === null ? 'no gate' : `${accepted.gate} #${accepted.number}`}.`,
  rang: node => `${node} has rested, and still has no majority.`,
}
