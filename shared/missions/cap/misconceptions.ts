import type { Misconception } from '../../sim/model/mission.ts'
import { rules, withMessage } from './rules.ts'
import type { CapRule } from './rules.ts'
import { concernedBy } from './steps.ts'
import type { Action, Cap, Operation } from './types.ts'
import { english } from './words/en.ts'

type ForRequest = Exclude<Extract<Action, { request: number }>['kind'], 'borrow'>

/** Answers each customer of one sort as soon as it comes, and looks at nothing. */
const atOnce = (wish: Operation['kind'], kind: ForRequest, sentence: string): CapRule => ({
  on: ['request'],
  category: 'decision',
  sentence,
  when: (self, event) => concernedBy(self, event).some(({ operation }) => operation.kind === wish),
  act: (_self, event) => (event.on === 'request' ? [{ kind, request: event.request.n }] : []),
})

export const misconceptions: { readonly [id: string]: Misconception<Cap> } = {
  'pays-everywhere': {
    statement: english.ideas['pays-everywhere'],
    replaces: { pay: atOnce('withdraw', 'pay', 'Pay every withdrawal at once.') },
    violates: ['no-overdraft'],
    heldBy: 'all',
  },
  'lends-and-keeps': {
    statement: english.ideas['lends-and-keeps'],
    replaces: { lend: { ...rules.lend, act: withMessage('lend-and-keep') } },
    violates: ['no-overdraft'],
    heldBy: 'one',
  },
  'all-sure': {
    statement: english.ideas['all-sure'],
    replaces: { 'ask-all': atOnce('balance', 'say-sure', 'Tell the balance at once, as sure.') },
    violates: ['fresh-or-marked'],
    heldBy: 'one',
  },
  'shows-all': {
    statement: english.ideas['shows-all'],
    replaces: { 'hold-back': atOnce('read', 'show-all', 'Show every post that is here.') },
    violates: ['reply-after-parent'],
    heldBy: 'one',
  },
  'keeps-to-itself': {
    statement: english.ideas['keeps-to-itself'],
    replaces: { news: null, tell: null, lend: null },
    violates: ['same-lists'],
    heldBy: 'one',
  },
  'refuses-all': {
    statement: english.ideas['refuses-all'],
    replaces: { post: atOnce('post', 'refuse', 'Take no post that the others do not have.') },
    violates: ['chat-open'],
    heldBy: 'one',
  },
}
