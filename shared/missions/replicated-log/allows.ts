import { triggerOf } from '../../sim/model/types.ts'
import type { NodeEvent } from '../../sim/model/types.ts'
import { isMessage, messageOf, requestOf } from '../usual/in-hand.ts'
import { endOf, indexOf, keptBy } from './log.ts'
import { rules } from './rules.ts'
import type { LogRule } from './rules.ts'
import {
  answerFor,
  answerTo,
  hasWon,
  isLeader,
  isVoteGiven,
  mayCommit,
  mayGrant,
  standAtMs,
  timingOf,
} from './state.ts'
import type { Action, ReplicatedLog, Self } from './types.ts'

/** A timeout should outlast two heartbeats, and end while customers still wait. The latter in ms. */
const TIMEOUT = { beatsMin: 2, msMax: 30_000 }

/** Whether a node that plays well could do this, with what it knows. */
export function isSound(self: Self, action: Action): boolean {
  switch (action.kind) {
    case 'grant': {
      const message = messageOf(self, action.letter, 'ask-vote')
      return mayGrant(self, message) || isVoteGiven(self, message)
    }
    case 'deny':
      return !mayGrant(self, messageOf(self, action.letter, 'ask-vote'))
    case 'refuse':
      return answerTo(self, messageOf(self, action.letter, 'append').body) === 'refuse'
    case 'take':
    case 'cut': {
      const { body } = messageOf(self, action.letter, 'append')
      // A cut that drops nothing is a taking.
      const does = action.kind === 'cut' && keptBy(self.disk.log, body) < self.disk.log.length ? 'cut' : 'take'
      return action.durable && answerTo(self, body) === does
    }
    case 'stand':
      return (
        !isLeader(self) &&
        self.clockMs >= Math.min(standAtMs(self), self.memory.waitsSinceMs + timingOf(self).timeoutMs)
      )
    case 'lead':
      return hasWon(self)
    case 'commit':
      return mayCommit(self, action.index)
    case 'append':
      return indexOf(self.disk.log, requestOf(self, action.request).operation) === null
    case 'answer':
      return answerFor(self, requestOf(self, action.request)) !== null
    case 'redirect':
      return action.to === self.memory.leader
    case 'set-timing':
      return action.timeoutMs >= TIMEOUT.beatsMin * action.beatMs && action.timeoutMs <= TIMEOUT.msMax
    case 'ask-again':
    case 'beat':
    case 'catch-up':
    case 'apply':
      return true
  }
}

/** A vote that is not to be had and entries that are here already need no answer: silence does no harm. */
function mayPass(self: Self, event: NodeEvent<ReplicatedLog>): boolean {
  const message = event.on === 'message' ? event.message : null
  if (isMessage(message, 'ask-vote')) return !mayGrant(self, message)
  return (
    isMessage(message, 'append') &&
    (message.body.term < self.disk.term ||
      (answerTo(self, message.body) === 'take' && endOf(message.body) <= self.disk.log.length))
  )
}

/** What a node that plays well could have done at an event. It lets pass what no rule acts on. */
export function allows(self: Self, event: NodeEvent<ReplicatedLog>, action: Action | 'nothing'): boolean {
  if (action !== 'nothing') return isSound(self, action)
  return (
    mayPass(self, event) ||
    !Object.values<LogRule>(rules).some(({ on, when }) => on.includes(triggerOf(event)) && when(self, event))
  )
}
