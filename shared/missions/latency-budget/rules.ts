import type { Rule } from '../../sim/model/mission.ts'
import type { ClockMs, InboxMessage, NodeEvent } from '../../sim/model/types.ts'
import { isFull, isReady, placesOf } from './desk.ts'
import { canFailOver, giveUpAtMs, hedgesOf, isWhole, lateOf, pageOf, requestOf, waitedMs } from './pages.ts'
import { BUDGET_MS } from './timings.ts'
import type { Action, LatencyBudget, Message, Request, Self } from './types.ts'
import { english } from './words/en.ts'

type Event = NodeEvent<LatencyBudget>
type LatencyRule = Rule<LatencyBudget>
type Holds<T> = (self: Self, thing: T) => boolean
type Deed = Pick<LatencyRule, 'when' | 'act'>

/** Who has asked a desk longer ago has turned to the other holder by now: "busy" would tell it nothing. */
const ASKED_LATELY_MS = 20_000
/** To hedge up to so much before a part is late is a matter of taste. */
const HEDGE_SLACK_MS = 4_000

/** The requests that an event may be about. */
function concerned(self: Self, event: Event): readonly Request[] {
  if (event.on === 'request') return self.requests.filter(({ n }) => n === event.request.n)
  if (event.on === 'message') return self.requests.filter(({ n }) => n === event.message.body.request)
  return self.requests
}

/** Does one thing for each request that the event is about, and of which something holds. */
export const forRequests = (kind: Extract<Action, { request: number }>['kind'], holds: Holds<Request>): Deed => ({
  when: (self, event) => concerned(self, event).some(request => holds(self, request)),
  act: (self, event) =>
    concerned(self, event)
      .filter(request => holds(self, request))
      .map(({ n }) => ({ kind, request: n })),
})

/** Does one thing about a letter that nothing has answered yet, if something holds of it. */
export const forMessage = (
  kind: Extract<Action, { letter: number }>['kind'],
  holds: Holds<InboxMessage<Message>>,
): Deed => ({
  when: (self, event) => event.on === 'message' && !event.message.handled && holds(self, event.message),
  act: (_self, event) => (event.on === 'message' ? [{ kind, letter: event.message.n }] : []),
})

export const isUnasked: Holds<Request> = (self, request) => pageOf(self, request) === undefined
export const isOverdue: Holds<Request> = (self, request) =>
  self.clockMs >= giveUpAtMs(request) && !isWhole(self, request)

/** In the order in which they are asked: nobody hedges for a customer who is given up at the same moment. */
export const rules = {
  degrade: {
    on: ['timer give-up', 'request'],
    category: 'decision',
    sentence: english.rules.degrade,
    ...forRequests('degrade', isOverdue),
  },
  ask: { on: ['request'], category: 'handler', sentence: english.rules.ask, ...forRequests('ask', isUnasked) },
  whole: {
    on: ['message part', 'request'],
    category: 'decision',
    sentence: english.rules.whole,
    ...forRequests('whole', isWhole),
  },
  hedge: {
    on: ['timer hedge'],
    category: 'decision',
    sentence: english.rules.hedge,
    ...forRequests('hedge', (self, request) => lateOf(self, request).length > 0 && !isOverdue(self, request)),
  },
  'fail-over': {
    on: ['message busy'],
    category: 'handler',
    sentence: english.rules['fail-over'],
    ...forMessage('fail-over', (self, { body }) => canFailOver(self, body)),
  },
  admit: {
    on: ['message get'],
    category: 'routine',
    sentence: english.rules.admit,
    ...forMessage('take', self => !isFull(self)),
  },
  busy: {
    on: ['message get'],
    category: 'decision',
    sentence: english.rules.busy,
    ...forMessage('busy', (self, { atMs }) => isFull(self) && self.clockMs - atMs < ASKED_LATELY_MS),
  },
  serve: {
    on: ['timer desk'],
    category: 'routine',
    sentence: english.rules.serve,
    when: isReady,
    act: () => [{ kind: 'serve' }],
  },
} as const satisfies { [id: string]: LatencyRule }

/** What runs by itself at each level; a bot runs all. */
export const levels = {
  L0: [],
  L1: ['admit', 'serve'],
  L2: ['ask', 'fail-over', 'admit', 'serve'],
  L3: Object.keys(rules),
} as const

const earliest = (times: readonly ClockMs[]): ClockMs | null => (times.length === 0 ? null : Math.min(...times))

export const timers = (self: Self): { readonly [name: string]: ClockMs | null } => ({
  'give-up': earliest(self.requests.map(giveUpAtMs)),
  hedge: earliest(self.requests.flatMap(request => hedgesOf(self, request).map(({ dueMs }) => dueMs))),
  desk: self.memory.line.length === 0 ? null : self.memory.readyAtMs,
})

/** Whether good rules would act on an event now. */
function asksForSomething(self: Self, event: Event): boolean {
  const about = event.on === 'message' ? ` ${event.message.body.kind}` : event.on === 'timer' ? ` ${event.name}` : ''
  return Object.values<LatencyRule>(rules).some(
    rule => rule.on.some(trigger => trigger === event.on + about) && rule.when(self, event),
  )
}

/** What a node that plays well could have done, with what it knew. */
export function allows(self: Self, event: Event, action: Action | 'nothing'): boolean {
  if (action === 'nothing') return !asksForSomething(self, event)
  switch (action.kind) {
    case 'ask-both':
      return false
    case 'take':
      return !isFull(self)
    // A line that was full when the letter came may have moved on while the student read it.
    case 'busy':
      return 2 * self.memory.line.length >= placesOf(self)
    case 'whole':
    case 'hedge':
    case 'degrade': {
      const request = requestOf(self, action.request)
      if (request === undefined) return false
      if (action.kind === 'whole') return isWhole(self, request)
      if (action.kind === 'hedge')
        return hedgesOf(self, request).some(({ dueMs }) => dueMs - HEDGE_SLACK_MS <= self.clockMs)
      return isOverdue(self, request) || (!isWhole(self, request) && waitedMs(self, request) >= BUDGET_MS)
    }
    default:
      return true
  }
}
