// Puts a node's badge, its messages, the facts and the violations into words.

import type { BadgesText, EventsText, EvidenceText, LogicalClocksText, ViewText } from '#text/missions/logical-clocks'
import { formatByKind } from '../../../i18n/message.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import { formatLogicalTimestamp } from '../../../sim/model/fields.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeFactByKind, withArguments } from '../../kit/view.ts'
import type { Badge, Lane } from '../../kit/view.ts'
import { heldMessage, latestOwnEntry, pairToCompare } from '../protocol.ts'
import { lamportClock } from '../state.ts'
import type { Entry, LogicalClocksTypes, Message, Operation, Reply, Self } from '../state.ts'
import { eventOf } from '../tracking.ts'

const describeCommand = ({ verb, order }: Pick<Entry, 'verb' | 'order'>, t: ViewText): string =>
  t.command({ verb: t.verbs[verb], order })

/** Returns a message's fields as its text names them. */
const argumentsOf = (message: Message, t: ViewText) =>
  message.kind === 'ack'
    ? message
    : { kind: message.kind, id: message.entry.id, command: describeCommand(message.entry, t) }

function describeRequest(self: Self, operation: Operation, t: ViewText): string {
  if (operation.kind === 'place') return describeCommand(operation, t)
  if (operation.kind === 'read') return t.read
  const pair = pairToCompare(self)
  return pair === null ? t.compare : t.comparePair({ first: pair[0].id, second: pair[1].id })
}

function describeReply(reply: Reply, t: ViewText): string {
  switch (reply.kind) {
    case 'placed':
      return t.placed({ id: reply.entry.id, timestamp: formatLogicalTimestamp(reply.entry.timestamp) })
    case 'relation':
      return t.relation[reply.relation](reply)
    case 'log':
      return t.log({ count: reply.log.length })
    case 'no-pair':
      return t.tooFew
  }
}

/** Describes the facts of which witnesses consist, with the operations that they are about. Null for other facts. */
function describeQuestionEvidence(fact: Fact<LogicalClocksTypes>, t: EvidenceText): string | null {
  if (fact.kind === 'stored')
    return t.stored({ node: fact.node, count: fact.disk.log.length, lastId: fact.disk.log.at(-1)?.id ?? null })
  const event = fact.kind === 'acted' ? eventOf(fact) : null
  if (event === null) return null
  const timestamp = formatLogicalTimestamp(event.timestamp)
  return event.applies === null
    ? t.creates({ node: event.node, id: event.name, timestamp })
    : t.applies({ node: event.node, id: event.applies, timestamp })
}

function describeFact(fact: Fact<LogicalClocksTypes>, t: LogicalClocksText): string | null {
  return (
    describeQuestionEvidence(fact, t.evidence) ??
    describeFactByKind(t.facts, fact, { message: (message: Message) => argumentsOf(message, t.view) })
  )
}

function badge({ disk: { timestamp, log } }: Self): Badge<BadgesText> {
  const clock = lamportClock(timestamp)
  return {
    fill: 'empty',
    label: clock === 0 ? '' : `L${clock}`,
    summary: { code: 'logLength', count: log.length },
  }
}

/** Shows an operation that waits for its dependencies, or else the node's latest own one with its Lamport clock. */
function lane(self: Self): Lane<BadgesText> {
  const held = heldMessage(self)
  if (held !== undefined) return { fill: 'third', label: held.body.entry.id, summary: { code: 'heldBack' } }
  const own = latestOwnEntry(self)
  if (own === undefined) return { fill: 'empty', label: '', summary: { code: 'createdNothing' } }
  return { fill: 'empty', label: `L${lamportClock(own.timestamp)}`, summary: { code: 'created', id: own.id } }
}

/** Describes an event: `A3` is the creation of the operation A3, and `A3@B` its application at B. */
function describeEvent(name: string, node: NodeId, t: EventsText): string {
  const [id = name, appliedAt] = name.split('@')
  return appliedAt === undefined ? t.creation({ node, id }) : t.application({ node, id })
}

/** Returns the arguments for a violation that names two events. */
const eventNames = (t: EventsText) => (values: Record<'first' | 'firstNode' | 'second' | 'secondNode', string>) => ({
  first: describeEvent(values.first, values.firstNode, t),
  second: describeEvent(values.second, values.secondNode, t),
})

export const createView = (t: LogicalClocksText): ViewDefinition<LogicalClocksTypes> => ({
  describeMessage: (_self, { from, body }) =>
    formatByKind(t.view.message, { ...argumentsOf(body, t.view), peer: from }),
  describeRequest: (self, { operation }) => describeRequest(self, operation, t.view),
  describeReply: reply => describeReply(reply, t.view),
  describeOperation: operation =>
    operation.kind === 'place' ? describeCommand(operation, t.view) : t.view[operation.kind],
  describeFact: fact => describeFact(fact, t),
  badge,
  lane,
  invariants: {
    ...t.invariants,
    'clock-condition': withArguments(t.invariants['clock-condition'], eventNames(t.events)),
    'vector-exactness': withArguments(t.invariants['vector-exactness'], eventNames(t.events)),
  },
})
