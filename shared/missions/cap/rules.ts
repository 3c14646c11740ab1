import type { Rule } from '../../sim/model/mission.ts'
import type { NodeEvent, Trigger } from '../../sim/model/types.ts'
import { timeOf } from './state.ts'
import { concernedBy, lendersFor, stepOf } from './steps.ts'
import type { Step } from './steps.ts'
import type { Action, Cap, Request, Self } from './types.ts'
import { english } from './words/en.ts'

export type CapRule = Rule<Cap>
type ForMessage = Extract<Action, { letter: number }>['kind']

/** What may change the next step at the bank: money and lists that come, and time that runs out. */
const AT_THE_BANK: readonly Trigger[] = [
  'request',
  'message news',
  'message lists',
  'message loan',
  'timer wait',
  'timer news',
]

/**
 * Serves the first customer whose next step this is. Decisions are taken in the order of the line, since one payment
 * changes what can be done for the next customer; chores wait for nobody.
 */
function onStep(step: Step, category: CapRule['category'], on: readonly Trigger[]): CapRule {
  const found = (self: Self, event: NodeEvent<Cap>): Request | undefined => {
    for (const request of concernedBy(self, event)) {
      const next = stepOf(self, request)
      if (next === step) return request
      if (next !== null && category !== 'routine') break
    }
    return undefined
  }
  return {
    on,
    category,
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

/** Does one thing with the letter that has come. */
export const withMessage =
  (kind: ForMessage): CapRule['act'] =>
  (_self, event) =>
    event.on === 'message' ? [{ kind, letter: event.message.n }] : []

const onMessage = (
  kind: 'merge' | 'tell' | 'lend',
  category: CapRule['category'],
  on: readonly Trigger[],
): CapRule => ({
  on,
  category,
  sentence: english.rules[kind],
  when: (_self, event) => event.on === 'message' && !event.message.handled,
  act: withMessage(kind),
})

/** In the order in which they are asked: lists are merged before anything is made of them. */
export const rules = {
  merge: onMessage('merge', 'routine', ['message news', 'message lists', 'message loan']),
  tell: onMessage('tell', 'routine', ['message ask-lists']),
  lend: onMessage('lend', 'handler', ['message ask-loan']),
  deposit: onStep('deposit', 'routine', ['request']),
  post: onStep('post', 'routine', ['request']),
  show: onStep('show', 'routine', ['request', 'message news', 'message lists', 'message loan']),
  'hold-back': onStep('hold-back', 'decision', ['request']),
  'ask-all': onStep('ask-all', 'routine', ['request']),
  pay: onStep('pay', 'decision', AT_THE_BANK),
  borrow: onStep('borrow', 'decision', AT_THE_BANK),
  'say-sure': onStep('say-sure', 'decision', AT_THE_BANK),
  'say-so-far': onStep('say-so-far', 'decision', AT_THE_BANK),
  refuse: onStep('refuse', 'decision', AT_THE_BANK),
  news: {
    on: ['timer news'],
    category: 'routine',
    sentence: english.rules.news,
    when: self => self.clockMs >= self.memory.toldAtMs + timeOf(self, 'newsMs'),
    act: () => [{ kind: 'news' }],
  },
} as const satisfies { [id: string]: CapRule }

const routines = ['merge', 'tell', 'deposit', 'post', 'show', 'ask-all', 'news'] as const

/** What runs by itself at each level; a bot runs all. */
export const levels = { L0: [], L1: routines, L2: [...routines, 'lend'], L3: Object.keys(rules) } as const
