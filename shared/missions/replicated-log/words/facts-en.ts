import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { FactWords as Words } from '../../tell-facts.ts'
import { endOf } from '../log.ts'
import type { Acted, Message } from '../types.ts'
import { end, entries } from './names-en.ts'

/** What happens in this mission, for who sees the whole cluster. */
export type FactWords = Words<Acted, Message>

function named(message: Message): string {
  switch (message.kind) {
    case 'ask-vote':
      return `a request for a vote in term ${message.term} (its log: ${end(message.last)})`
    case 'vote':
      return `${message.granted ? 'a vote' : 'a denial'} in term ${message.term}`
    case 'append':
      return message.commands.length === 0
        ? `a heartbeat of term ${message.term}, after entry ${message.prev.index}`
        : `${entries(message.prev.index + 1, endOf(message))} of term ${message.of}, as leader of term ${message.term}`
    case 'ok':
      return `an ok up to entry ${message.match}`
    case 'no':
      return `a no to what follows entry ${message.prev}`
  }
}

const plain = {
  stand: 'starts an election',
  'ask-again': 'asks again for votes',
  grant: 'grants its vote',
  deny: 'denies its vote',
  beat: 'sends its heartbeat',
  take: 'says ok, and adds what lies beyond the end of its log',
  cut: 'makes its log end as the letter does',
  refuse: 'says no to the letter',
  'catch-up': 'sends what the follower lacks',
  append: 'appends the request to its log',
  answer: 'answers the client',
}

export const english: FactWords = {
  decided(node, action) {
    switch (action.kind) {
      case 'lead':
        return `${node} takes the lead of term ${action.term}, and appends an empty entry.`
      case 'commit':
        return `${node} commits its log up to entry ${action.index} of term ${action.term}.`
      case 'apply':
        return action.commands.length === 0
          ? `${node} has nothing to apply.`
          : `${node} applies ${entries(action.after + 1, action.after + action.commands.length)}.`
      case 'redirect':
        return `${node} redirects the client to ${action.to}.`
      case 'set-timing':
        return `${node} will wait at least ${formatSecondsWithUnit(action.timeoutMs)} for a leader, and beat every ${formatSecondsWithUnit(action.beatMs)}.`
      default:
        return `${node} ${plain[action.kind]}.`
    }
  },
  sent: (from, to, message) => `${from} sends ${to} ${named(message)}.`,
  arrived: (at, from, message) => `${at} gets from ${from} ${named(message)}.`,
  rang: (node, timer) =>
    timer === 'commit'
      ? `${node} sees that a majority has more of its log.`
      : timer === 'apply'
        ? `${node} has committed entries to apply.`
        : null,
}
