import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { FactWords as Words } from '../../tell-facts.ts'
import type { Action, Message } from '../types.ts'

/** What happens in this mission, for who sees the whole cluster. */
export type FactWords = Words<Action, Message>

const does: { readonly [K in Exclude<Action['kind'], 'borrow' | 'set-policy'>]: string } = {
  pay: 'pays',
  refuse: 'refuses its client',
  deposit: 'takes a deposit',
  'ask-all': 'asks all for their lists',
  'say-sure': 'tells the balance as sure',
  'say-so-far': 'tells the balance, marked "so far"',
  post: 'takes a post',
  show: 'shows the chat',
  'hold-back': 'shows the chat, and holds a reply back',
  'show-all': 'shows every post that it has of a thread',
  lend: 'lends what it can',
  'lend-and-keep': 'lends, and still counts the money as its own',
  tell: 'answers with its lists',
  merge: 'reconciles the lists',
  news: 'sends its lists to all',
}

function named(message: Message): string {
  switch (message.kind) {
    case 'news':
      return 'news of the account and the chat'
    case 'ask-lists':
      return 'a question for the lists'
    case 'lists':
      return 'the lists that were asked for'
    case 'ask-loan':
      return `a request for a loan of ${message.amount}`
    case 'loan':
      return 'the answer about a loan'
  }
}

export const english: FactWords = {
  decided(node, action) {
    if (action.kind === 'borrow') return `${node} asks ${action.from} for a loan.`
    return action.kind === 'set-policy'
      ? `${node} now waits ${formatSecondsWithUnit(action.patienceMs, 'whole')} to be sure, and pays up to ${action.credit} beyond its part.`
      : `${node} ${does[action.kind]}.`
  },
  sent: (from, to, message) => `${from} sends ${to} ${named(message)}.`,
  arrived: (at, from, message) => `${at} gets from ${from} ${named(message)}.`,
  rang: (node, timer) => (timer === 'news' ? `${node} is due to send news.` : `${node} has waited long enough.`),
}
