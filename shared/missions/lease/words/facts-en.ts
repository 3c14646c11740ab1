import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { FactWords as Words } from '../../tell-facts.ts'
import type { Action, Message } from '../types.ts'

/** What happens in this mission, for who sees the whole cluster. */
export type FactWords = Words<Action, Message>

const does = {
  ask: 'asks for a new lease',
  begin: 'begins its work',
  finish: 'has finished its work',
  write: 'decides to write',
  release: 'gives the lock back',
  repeat: 'has no answer, and sends again',
  decline: 'hands back a grant that it does not need',
  note: 'notes what the file holds',
  answer: 'says “done”',
  lose: 'gives up the lock, since the file has refused it',
  grant: 'grants the lock',
  queue: 'puts a worker in line',
  next: 'grants the lock to the first in line',
  'grant-again': 'says its grant again',
  'take-back': 'takes the lock back',
  show: 'answers a read',
  accept: 'accepts a write',
  refuse: 'refuses a token',
  'answer-again': 'answers a write as it did before',
}
const starts = {
  ask: 'from its ask',
  answer: 'from the arrival of the grant',
  lock: 'from the time that the lock names',
}
const timers: { readonly [name: string]: string } = {
  free: 'sees that no lease runs',
  idle: 'has a client and no lock',
  ready: 'has the lock and no work in its hands',
  done: 'looks up from its work',
  over: 'sees that its lease is over',
  again: 'has waited long enough for an answer',
}

function deed(action: Action): string {
  switch (action.kind) {
    case 'take':
      return `takes the lock, and counts ${starts[action.start]}`
    case 'set-margin':
      return `begins only with ${formatSecondsWithUnit(action.marginMs)} left from now on`
    case 'set-lease':
      return `grants leases of ${formatSecondsWithUnit(action.leaseMs)} from now on`
    case 'set-slack':
      return `lets tokens pass that are up to ${action.slack} below the highest`
    default:
      return does[action.kind]
  }
}

function what(message: Message): string {
  switch (message.kind) {
    case 'ask':
      return 'an ask for the lock'
    case 'wait':
      return `place ${message.place} in line`
    case 'granted':
      return `the lock, with token ${message.token}`
    case 'free':
      return `the release of token ${message.token}`
    case 'read':
      return `a read with token ${message.token}`
    case 'copy':
      return `the count ${message.count}`
    case 'write':
      return `a write of ${message.count} with token ${message.token}`
    case 'stored':
      return `the word that ${message.count} is stored`
    case 'too-old':
      return `the word that token ${message.token} is too old`
  }
}

export const english: FactWords = {
  decided: (node, action) => `${node} ${deed(action)}.`,
  sent: (from, to, message) => `${from} sends ${to} ${what(message)}.`,
  arrived: (at, from, message) => `${at} gets from ${from} ${what(message)}.`,
  rang: (node, timer) => (timers[timer] === undefined ? null : `${node} ${timers[timer]}.`),
}
