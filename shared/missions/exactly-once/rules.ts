import type { Rule } from '../../sim/model/mission.ts'
import type { NodeEvent } from '../../sim/model/types.ts'
import { dueMs, hasKey, isAtDoor, payments, readAtDesk, twinOf, unanswered, waiting } from './state.ts'
import type { Payment } from './state.ts'
import type { Charge, ExactlyOnce, Self } from './types.ts'
import { english } from './words/en.ts'

type Event = NodeEvent<ExactlyOnce>
export type OnceRule = Rule<ExactlyOnce>
type Named = Pick<OnceRule, 'category' | 'sentence'>

/** While more places than this are free, to take one more letter needs no thought. */
const LAST_PLACES = 1

/** Whether an event is about a payment: its customer, a word on one of its keys, or at an alarm any. */
const isAbout = (event: Event, { request, tries }: Payment): boolean =>
  event.on === 'request'
    ? event.request.n === request.n
    : event.on !== 'message' || tries.keys.includes(event.message.body.key)

/** Payments of an event that have waited for as long as the till's backoff says. */
const overdue = (self: Self, event: Event): Payment[] =>
  unanswered(self).filter(one => isAbout(event, one) && self.clockMs >= dueMs(self, one.tries))
const booked = (self: Self, event: Event): Payment[] =>
  payments(self).filter(one => one.tries.booked !== null && isAbout(event, one))

/** Sends the first charge for a customer. */
export const charging = (kind: 'charge' | 'new-key'): OnceRule => ({
  on: ['request'],
  role: 'till',
  category: 'handler',
  sentence: english.rules.charge,
  when: (self, event) => event.on === 'request' && self.memory.tries[event.request.n] === undefined,
  act: (_self, event) => (event.on === 'request' ? [{ kind, request: event.request.n }] : []),
})

/** What a till does when it has waited long enough. */
export const whenOverdue = (kind: 'again' | 'new-key' | 'paid' | 'unpaid'): OnceRule => ({
  on: ['timer again', 'request'],
  role: 'till',
  category: 'decision',
  sentence: english.rules.again,
  when: (self, event) => overdue(self, event).length > 0,
  act: (self, event) => overdue(self, event).map(({ request }) => ({ kind, request: request.n })),
})

const atDoor = (kind: 'take' | 'busy', named: Named, holds: (self: Self) => boolean): OnceRule => ({
  ...named,
  on: ['message charge'],
  role: 'bank',
  when: (self, event) => event.on === 'message' && isAtDoor(self, event.message) && holds(self),
  act: (_self, event) => (event.on === 'message' ? [{ kind, letter: event.message.n }] : []),
})

const atDesk = (kind: 'book' | 'repeat', named: Named, holds: (self: Self, charge: Charge) => boolean): OnceRule => ({
  ...named,
  on: ['timer desk'],
  role: 'bank',
  when(self) {
    const charge = readAtDesk(self)
    return charge !== undefined && holds(self, charge)
  },
  act: () => [{ kind }],
})

/** What the bank does with a letter that looks like a booking. `isRepeated`: how it tells whether it is that one. */
export const lookingUp = (
  isRepeated: (self: Self, charge: Charge) => boolean,
): { book: OnceRule; repeat: OnceRule } => ({
  book: atDesk(
    'book',
    { category: 'decision', sentence: english.rules.book },
    (self, charge) => twinOf(self, charge) !== undefined && !isRepeated(self, charge),
  ),
  repeat: atDesk('repeat', { category: 'decision', sentence: english.rules.repeat }, isRepeated),
})

const hasRoom = (self: Self): boolean => waiting(self) < self.disk.places

/**
 * Every charge of every till reaches the one bank: too many to decide by hand. So the plain cases at its door and at
 * its desk are rules of their own, which a help level can take over.
 */
export const rules = {
  charge: charging('charge'),
  paid: {
    on: ['message booked', 'request'],
    role: 'till',
    category: 'decision',
    sentence: english.rules.paid,
    when: (self, event) => booked(self, event).length > 0,
    act: (self, event) => booked(self, event).map(({ request }) => ({ kind: 'paid', request: request.n })),
  },
  again: whenOverdue('again'),
  'take-plain': atDoor(
    'take',
    { category: 'routine', sentence: english.rules['take-plain'] },
    self => waiting(self) + LAST_PLACES < self.disk.places,
  ),
  take: atDoor('take', { category: 'decision', sentence: english.rules.take }, hasRoom),
  busy: atDoor('busy', { category: 'decision', sentence: english.rules.busy }, self => !hasRoom(self)),
  'book-plain': atDesk(
    'book',
    { category: 'handler', sentence: english.rules['book-plain'] },
    (self, charge) => twinOf(self, charge) === undefined,
  ),
  ...lookingUp((self, { key }) => hasKey(self.disk.book, key)),
} as const satisfies { [id: string]: OnceRule }

/** What runs by itself at each level; a bot runs all. */
export const levels = {
  L0: [],
  L1: ['take-plain'],
  L2: ['take-plain', 'book-plain', 'charge'],
  L3: Object.keys(rules),
} as const
