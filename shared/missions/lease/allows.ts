import { unreachable } from '../../sim/model/assert.ts'
import type { NodeEvent } from '../../sim/model/types.ts'
import { rules } from './rules.ts'
import type { LeaseRule } from './rules.ts'
import { leftMs, messageOf, lineOf, running, stageOf, timeOf } from './state.ts'
import type { Action, Asker, Lease, Self } from './types.ts'

/** What a key and a way through the network take, in ms. With less of a lease left, to give up is sound too. */
const HURRY_MS = 3_000
/** The ring shows whole seconds, in ms. */
const ROUNDING_MS = 1_000
/** A shorter lease leaves no time for one write; a longer one lets a sleeper block all for over a minute. In ms. */
const LEASE_MS = { min: 24_000, most: 60_000 }
/** A holder who wants more of its lease left gives most leases back unused, in ms. */
const MARGIN_MS_MAX = 24_000

function isCurrent({ inbox, disk }: Self, n: number): boolean {
  const message = inbox.find(one => one.n === n)?.body
  return message !== undefined && 'token' in message && message.token >= disk.fence
}

/** A holder that asks anew has let its lease go, though its release may still be on the way. */
function isFreeFor(self: Self, requester: Pick<Asker, 'node' | 'ask'> | undefined): boolean {
  const grant = running(self)
  return grant === null || (grant.node === requester?.node && requester.ask > grant.ask)
}

/** With so much of a lease left, work and write can just be done, in ms. */
export const enoughMsOf = (self: Self): number => timeOf(self, 'workMs') + HURRY_MS

/** Whether a node that plays well could do this, with what it knows. */
export function isSound(self: Self, action: Action): boolean {
  const enoughMs = enoughMsOf(self)
  switch (action.kind) {
    // Between two pieces of work a holder may always let the others have their turn.
    case 'ask':
    case 'release':
      return stageOf(self) === 'ready' || leftMs(self) < HURRY_MS
    case 'begin':
      return leftMs(self) >= Math.max(enoughMs, self.disk.marginMs - ROUNDING_MS)
    case 'write':
      return leftMs(self) > 0
    case 'repeat':
      return self.memory.held === null || leftMs(self) > 0
    case 'take':
      return action.start === 'ask'
    // To pass over the line is unfair, and breaks nothing.
    case 'grant': {
      const message = messageOf(
        self.inbox.find(({ n }) => n === action.letter),
        'ask',
      )
      return message !== undefined && isFreeFor(self, { node: message.from, ask: message.body.ask })
    }
    case 'next':
      return isFreeFor(self, lineOf(self)[0])
    case 'queue':
      return running(self) !== null || lineOf(self).length > 0
    case 'show':
    case 'accept':
      return isCurrent(self, action.letter)
    case 'refuse':
      return !isCurrent(self, action.letter)
    case 'set-margin':
      return action.marginMs >= enoughMs && action.marginMs <= MARGIN_MS_MAX
    case 'set-lease':
      return action.leaseMs >= LEASE_MS.min && action.leaseMs <= LEASE_MS.most
    case 'set-slack':
      return action.slack === 0
    case 'finish':
    case 'decline':
    case 'note':
    case 'answer':
    case 'lose':
    case 'grant-again':
    case 'take-back':
    case 'answer-again':
      return true
    default:
      return unreachable(action)
  }
}

/**
 * What a node that plays well could have done at an event. It lets pass what no rule acts on, and an old holder's
 * letter: a write that gets no answer changes nothing either.
 */
export function allows(self: Self, event: NodeEvent<Lease>, action: Action | 'nothing'): boolean {
  if (action !== 'nothing') return isSound(self, action)
  if (self.role === 'file' && event.on === 'message' && !isCurrent(self, event.message.n)) return true
  return !Object.values<LeaseRule>(rules).some(
    ({ on, when }) => on.some(trigger => trigger.startsWith(event.on)) && when(self, event),
  )
}
