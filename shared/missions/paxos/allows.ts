import { unreachable } from '../../sim/model/assert.ts'
import { triggerOf } from '../../sim/model/types.ts'
import type { NodeEvent } from '../../sim/model/types.ts'
import { isAllowedBy } from './proposals.ts'
import { isSafeToSay } from './proposer.ts'
import { rules } from './rules.ts'
import type { PaxosRule } from './rules.ts'
import {
  REST_MS,
  isAsk,
  isBelowPromise,
  messageAt,
  majorityOf,
  notesOf,
  openBallots,
  phaseOf,
  requestAt,
} from './state.ts'
import type { Action, Gate, Paxos, Self } from './types.ts'

/** A rest shorter than this cuts into tries that go well; a longer one leaves a customer a single try. In ms. */
const SOUND_REST_MS = { min: 12_000, most: 40_000 }

/** Whether the promises allow a gate, and the node knows that somebody wants it. */
function isSoundGate(self: Self, flight: number, gate: Gate): boolean {
  const reports = Object.values(notesOf(self, flight).ballot?.reports ?? {})
  return (
    isAllowedBy(reports, gate, majorityOf(self)) &&
    (reports.some(report => report?.gate === gate) ||
      self.requests.some(({ operation }) => operation.flight === flight && operation.wish === gate))
  )
}

/** Whether a node that plays well could do this, with what it knows. */
export function isSound(self: Self, action: Action): boolean {
  const flight = ('request' in action ? requestAt(self, action.request)?.operation.flight : undefined) ?? 0
  switch (action.kind) {
    case 'promise':
    case 'accept':
    case 'no': {
      const message = messageAt(self, action.letter)?.body
      if (message === undefined || !isAsk(message)) return false
      return action.kind === 'no' ? isBelowPromise(self, message) : action.durable && !isBelowPromise(self, message)
    }
    case 'prepare':
      return phaseOf(self, flight) === 'new'
    case 'propose':
      return isSoundGate(self, flight, action.gate)
    case 'answer':
      return isSafeToSay(self, flight)
    // The jitter is the node's own: any rest that it might have drawn will do.
    case 'again':
      return self.clockMs - (openBallots(self)[0]?.ballot.sentAtMs ?? self.clockMs) >= REST_MS
    case 'tell':
      return true
    case 'set-rest':
      return action.restMs >= SOUND_REST_MS.min && action.restMs <= SOUND_REST_MS.most
    default:
      return unreachable(action)
  }
}

/**
 * What a node that plays well could have done at an event. It lets pass what no rule acts on, and a letter below its
 * promise: the “no” is a courtesy, and silence is as safe (Lamport, 2001, section 2.2).
 */
export function allows(self: Self, event: NodeEvent<Paxos>, action: Action | 'nothing'): boolean {
  if (action !== 'nothing') return isSound(self, action)
  const trigger = triggerOf(event)
  return !Object.values<PaxosRule>(rules).some(
    rule => rule !== rules.no && rule.on.includes(trigger) && rule.when(self, event),
  )
}
