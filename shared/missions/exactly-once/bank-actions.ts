import { withLatest } from '../usual/latest.ts'
import { formatSecondsWithUnit, nonBreaking } from '../../i18n/format.ts'
import { fail } from '../../sim/model/assert.ts'
import { integerField, messageField } from '../../sim/model/fields.ts'
import type { Effects, Mission } from '../../sim/model/mission.ts'
import { PLACES, deskMsOf, isAtDoor, isBank, readAtDesk, waiting } from './state.ts'
import type { BankAction, Charge, ExactlyOnce, Handled, Refusal, Self } from './types.ts'
import type { OnceWords } from './words/en.ts'
import type { On } from '../usual/in-hand.ts'

/** The longest line that the slider allows. */
export const PLACES_MAX = 20
/** The least time between two letters, in ms: a key that is pressed twice never decides on the next one. */
const TURN_MS = 1_200

function chargeIn(self: Self, n: number): Charge {
  const message = self.inbox.find(one => one.n === n)?.body
  if (message?.kind !== 'charge') return fail(`letter ${n} is no charge`)
  const { kind: _kind, ...charge } = message
  return charge
}

function tell(self: Self, { key, till }: Charge, how: Handled['how'], out: Effects<ExactlyOnce>): void {
  const { handled } = self.memory
  self.memory.handled = withLatest(handled, { n: (handled.at(-1)?.n ?? 0) + 1, key, till, how })
  out.send(till, { kind: how === 'busy' ? 'busy' : 'booked', key })
}

/** The letter leaves the desk. The desk has begun on the next one while its player thought about this one. */
function finish(self: Self, how: 'book' | 'repeat', out: Effects<ExactlyOnce>): void {
  const charge = self.memory.line.shift() ?? fail('refused before')
  self.memory.readAtMs = Math.max(self.memory.readAtMs + deskMsOf(self), self.clockMs + TURN_MS)
  if (how === 'book') {
    self.disk.book.push(charge)
    self.memory.bookedSinceStart++
  }
  // Before a repeated word too: a crash may have come between the first booking and its sync.
  out.sync()
  tell(self, charge, how, out)
}

const atDoor = {
  role: 'bank',
  fields: { letter: messageField('charge') },
  isOffered: (self: Self, on: On<ExactlyOnce>): boolean => on !== null && 'body' in on && isAtDoor(self, on),
  refusal: (self: Self, action: { letter: number }): Refusal | null =>
    self.inbox.find(({ n }) => n === action.letter)?.handled === true ? { code: 'answered-already' } : null,
}

const atDesk = {
  role: 'bank',
  fields: {},
  isOffered: (self: Self): boolean => readAtDesk(self) !== undefined,
  refusal: (self: Self): Refusal | null =>
    readAtDesk(self) !== undefined ? null : { code: self.memory.line.length === 0 ? 'desk-empty' : 'still-reading' },
}

/** The verbs of the bank: two at its door, two at its desk. */
export function bankActionsIn(say: OnceWords['keys']): Pick<Mission<ExactlyOnce>['actions'], BankAction['kind']> {
  return {
    take: {
      ...atDoor,
      shortcut: 1,
      label: () => say.take,
      consequence: self =>
        say.doneIn(nonBreaking(formatSecondsWithUnit((self.memory.line.length + 1) * deskMsOf(self)))),
      warning: self => (waiting(self) >= PLACES ? say.full(PLACES) : null),
      perform(self, action) {
        if (self.memory.line.length === 0) self.memory.readAtMs = self.clockMs + deskMsOf(self)
        self.memory.line.push(chargeIn(self, action.letter))
      },
    },
    busy: {
      ...atDoor,
      shortcut: 2,
      label: () => say.busy,
      consequence: (_self, on) => (on !== null && 'from' in on ? say.triesLater(on.from) : ''),
      perform: (self, action, out) => tell(self, chargeIn(self, action.letter), 'busy', out),
    },
    book: {
      ...atDesk,
      shortcut: 3,
      label: () => say.book,
      consequence: self => say.moves(self.memory.line[0]?.amount ?? 0),
      perform: (self, _action, out) => finish(self, 'book', out),
    },
    repeat: {
      ...atDesk,
      shortcut: 4,
      label: () => say.repeat,
      consequence: () => say.movesNothing,
      perform: (self, _action, out) => finish(self, 'repeat', out),
    },
    'set-places': {
      role: 'bank',
      fields: { places: integerField(say.places, '', 1, PLACES_MAX, PLACES) },
      label: () => say.places,
      currentValues: ({ disk: { places } }) => ({ places }),
      // A slider at L3. Below it each place is the student's own decision.
      isOffered: () => false,
      refusal: self => (isBank(self) ? null : { code: 'other-role' }),
      perform(self, { places }, out) {
        self.disk.places = places
        out.sync()
      },
    },
  }
}
