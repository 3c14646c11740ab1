import { unreachable } from '../../sim/model/assert.ts'
import type { NodeEvent } from '../../sim/model/types.ts'
import { rules } from './rules.ts'
import type { OnceRule } from './rules.ts'
import { GROWTH, PLACES, hasKey, hasWaited, isBank, isInLine, waiting } from './state.ts'
import type { Action, ExactlyOnce, Self } from './types.ts'

/** A first wait shorter than this repeats charges that are only on their way; a longer one leaves one try. In ms. */
const FIRST_WAIT_MS = { min: 10_000, most: 25_000 }

/** Whether a node that plays well could do this, with what it knows. */
export function isSound(self: Self, action: Action): boolean {
  const tries = 'request' in action ? self.memory.tries[action.request] : undefined
  const [atDesk] = self.memory.line
  switch (action.kind) {
    case 'charge':
      return tries === undefined
    case 'again':
      return tries?.booked === null && hasWaited(self, tries)
    case 'paid':
      return tries !== undefined && tries.booked !== null
    // Even after “busy”: another till may have charged for this purchase, or the network made a copy.
    case 'new-key':
    case 'unpaid':
      return false
    case 'take':
      return waiting(self) < PLACES
    // A bank may turn work away before it has to, and a letter whose key waits already is worth nothing.
    case 'busy':
      return (
        waiting(self) >= Math.min(self.disk.places, PLACES - 1) ||
        self.inbox.some(({ n, body }) => n === action.letter && isInLine(self, body.key))
      )
    case 'book':
    case 'repeat':
      return atDesk !== undefined && hasKey(self.disk.book, atDesk.key) === (action.kind === 'repeat')
    case 'set-backoff':
      return (
        action.firstWaitMs >= FIRST_WAIT_MS.min && action.firstWaitMs <= FIRST_WAIT_MS.most && action.growth >= GROWTH
      )
    case 'set-places':
      return action.places >= PLACES / 2 && action.places <= PLACES
    default:
      return unreachable(action)
  }
}

/**
 * What a node that plays well could have done at an event. It lets pass what no rule acts on, and a charge that it may
 * turn away: to drop it without a word is load shedding, which the till's backoff bears.
 */
export function allows(self: Self, event: NodeEvent<ExactlyOnce>, action: Action | 'nothing'): boolean {
  if (action !== 'nothing') return isSound(self, action)
  if (isBank(self) && event.on === 'message' && isSound(self, { kind: 'busy', letter: event.message.n })) return true
  return !Object.values<OnceRule>(rules).some(
    ({ on, when }) => on.some(trigger => trigger.startsWith(event.on)) && when(self, event),
  )
}
