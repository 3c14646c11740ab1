// Relates the facts at a node to the events and the states that its rules and its student see.

import type { Fact } from '../../sim/model/facts.ts'
import type { MissionModel } from '../../sim/model/mission-model.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { InboxMessage, MissionTypes, NodeEvent, Self } from '../../sim/model/types.ts'

/** Returns the event that a fact presents to its node, or null if the fact needs no response. */
export function nodeEventOf(self: Self, fact: Fact): NodeEvent | null {
  switch (fact.kind) {
    case 'delivered': {
      const message = self.inbox.findLast(({ n }) => n === fact.inboxNumber)
      return message === undefined ? null : { on: 'message', message }
    }
    case 'requested': {
      const request = self.requests.findLast(({ n }) => n === fact.local)
      return request === undefined ? null : { on: 'request', request }
    }
    case 'timer':
      return { on: 'timer', name: fact.name, dueMs: fact.dueMs }
    default:
      return null
  }
}

/** Returns the key of a message. Duplicates have the same key. */
export const messageKey = (mission: MissionModel, { from, body }: InboxMessage): string =>
  `message ${body.kind} ${from} ${mission.protocol.messages[body.kind]?.subject(body) ?? ''}`

/** Returns whether the node has the message and the request that an action is about. */
export const canPerform = ({ inbox, requests }: Self, { message, request }: MissionTypes['action']): boolean =>
  (message === undefined || inbox.some(({ n }) => n === message)) &&
  (request === undefined || requests.some(({ n }) => n === request))

/** Returns the node's state before an action. When its fact is emitted, its message is already marked as handled. */
export const stateBefore = (self: Self, action: MissionTypes['action']): Self => ({
  ...self,
  inbox: self.inbox.map(message => (message.n === action.message ? { ...message, handled: false } : message)),
})

/** Returns the node's state before the step that one of its facts begins. `self` is the state at that fact. */
export function stateBeforeStep(self: Self, fact: Fact): Self {
  if (fact.kind === 'delivered') return { ...self, inbox: self.inbox.slice(0, -1) }
  if (fact.kind === 'requested') return { ...self, requests: self.requests.filter(({ n }) => n !== fact.local) }
  return fact.kind === 'acted' ? stateBefore(self, fact.action) : self
}

/** Returns the timers that are due on the node's own clock, as events. */
export const dueTimers = (mission: Mission, self: Self): NodeEvent[] =>
  Object.entries(mission.protocol.timers(self)).flatMap(([name, dueMs]) =>
    dueMs !== null && dueMs <= self.clockMs ? [{ on: 'timer', name, dueMs }] : [],
  )

/** Lists the events that a node may respond to: its due timers, then `messages`, then its pending requests. */
export const eventsAt = (mission: Mission, self: Self, messages: readonly InboxMessage[]): NodeEvent[] => [
  ...dueTimers(mission, self),
  ...messages.map((message): NodeEvent => ({ on: 'message', message })),
  ...self.requests.map((request): NodeEvent => ({ on: 'request', request })),
]
