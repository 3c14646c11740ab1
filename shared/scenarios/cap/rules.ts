import type { Misconception, Rule } from '../../sim/model/scenario.ts'
import type { NodeEvent, Trigger } from '../../sim/model/types.ts'
import { timeOf } from './state.ts'
import { concernedBy, lendersFor, stepOf } from './steps.ts'
import type { Step } from './steps.ts'
import type { Action, Cap, Operation, Request, Self } from './types.ts'
import { english } from './words/en.ts'

type CapRule = Rule<Cap>
type ForLetter = Extract<Action, { letter: number }>['kind']
type ForRequest = Exclude<Extract<Action, { request: number }>['kind'], 'borrow'>

/** What may change the next step at the bank: money and lists that come, and time that runs out. */
const AT_THE_BANK: readonly Trigger[] = [
  'request',
  'message news',
  'message lists',
  'message loan',
  'alarm wait',
  'alarm news',
]

/** Serves the first customer whose next step this is. */
function onStep(step: Step, sort: CapRule['sort'], on: readonly Trigger[]): CapRule {
  const found = (self: Self, event: NodeEvent<Cap>): Request | undefined =>
    concernedBy(self, event).find(request => stepOf(self, request) === step)
  return {
    on,
    sort,
    sentence: english.rules[step],
    when: (self, event) => found(self, event) !== undefined,
    act(self, event): Action[] {
      const request = found(self, event)
      if (request === undefined) return []
      if (step !== 'borrow') return [{ kind: step, request: request.n }]
      return lendersFor(self, request)
        .slice(0, 1)
        .map(from => ({ kind: step, request: request.n, from }))
    },
  }
}

const withLetter =
  (kind: ForLetter): CapRule['act'] =>
  (_self, event) =>
    event.on === 'message' ? [{ kind, letter: event.letter.n }] : []

const onLetter = (kind: 'merge' | 'tell' | 'lend', sort: CapRule['sort'], on: readonly Trigger[]): CapRule => ({
  on,
  sort,
  sentence: english.rules[kind],
  when: (_self, event) => event.on === 'message' && !event.letter.handled,
  act: withLetter(kind),
})

/** In the order in which they are asked: lists are merged before anything is made of them. */
export const rules = {
  merge: onLetter('merge', 'chore', ['message news', 'message lists', 'message loan']),
  tell: onLetter('tell', 'chore', ['message ask-lists']),
  lend: onLetter('lend', 'handler', ['message ask-loan']),
  deposit: onStep('deposit', 'chore', ['request']),
  post: onStep('post', 'chore', ['request']),
  show: onStep('show', 'chore', ['request', 'message news', 'message lists', 'message loan']),
  'hold-back': onStep('hold-back', 'judgement', ['request']),
  'ask-all': onStep('ask-all', 'chore', ['request']),
  pay: onStep('pay', 'judgement', AT_THE_BANK),
  borrow: onStep('borrow', 'judgement', AT_THE_BANK),
  'say-sure': onStep('say-sure', 'judgement', AT_THE_BANK),
  'say-so-far': onStep('say-so-far', 'judgement', AT_THE_BANK),
  refuse: onStep('refuse', 'judgement', AT_THE_BANK),
  news: {
    on: ['alarm news'],
    sort: 'chore',
    sentence: english.rules.news,
    when: self => self.clockMs >= self.memory.toldAtMs + timeOf(self, 'newsMs'),
    act: () => [{ kind: 'news' }],
  },
} as const satisfies { [id: string]: CapRule }

const chores = ['merge', 'tell', 'deposit', 'post', 'show', 'ask-all', 'news'] as const

/** What runs by itself at each level; a bot runs all. */
export const levels = { L0: [], L1: chores, L2: [...chores, 'lend'], L3: Object.keys(rules) } as const

/** Answers each customer of one sort as soon as it comes, and looks at nothing. */
const atOnce = (wish: Operation['kind'], kind: ForRequest, sentence: string): CapRule => ({
  on: ['request'],
  sort: 'judgement',
  sentence,
  when: (self, event) => concernedBy(self, event).some(({ operation }) => operation.kind === wish),
  act: (_self, event) => (event.on === 'request' ? [{ kind, request: event.request.n }] : []),
})

export const misconceptions: { readonly [id: string]: Misconception<Cap> } = {
  'pays-everywhere': {
    idea: english.ideas['pays-everywhere'],
    replaces: { pay: atOnce('withdraw', 'pay', 'Pay every withdrawal at once.') },
    breaks: ['no-overdraft'],
    heldBy: 'all',
  },
  'lends-and-keeps': {
    idea: english.ideas['lends-and-keeps'],
    replaces: { lend: { ...rules.lend, act: withLetter('lend-and-keep') } },
    breaks: ['no-overdraft'],
    heldBy: 'one',
  },
  'all-sure': {
    idea: english.ideas['all-sure'],
    replaces: { 'ask-all': atOnce('balance', 'say-sure', 'Tell the balance at once, as sure.') },
    breaks: ['fresh-or-marked'],
    heldBy: 'one',
  },
  'shows-all': {
    idea: english.ideas['shows-all'],
    replaces: { 'hold-back': atOnce('read', 'show-all', 'Show every post that is here.') },
    breaks: ['reply-after-parent'],
    heldBy: 'one',
  },
  'keeps-to-itself': {
    idea: english.ideas['keeps-to-itself'],
    replaces: { news: null, tell: null, lend: null },
    breaks: ['same-lists'],
    heldBy: 'one',
  },
  'refuses-all': {
    idea: english.ideas['refuses-all'],
    replaces: { post: atOnce('post', 'refuse', 'Take no post that the others do not have.') },
    breaks: ['chat-open'],
    heldBy: 'one',
  },
}
