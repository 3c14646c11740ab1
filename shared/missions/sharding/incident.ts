// Finds the move of a shard that an incident is about, and the messages of that move.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import { subjectsOverlap } from '../../sim/model/incident.ts'
import type { IncidentContext, SubjectQuery } from '../../sim/model/incident.ts'
import { DELAY } from '../../sim/model/mistake.ts'
import { indexFacts } from '../kit/fact-index.ts'
import { factsBefore, hasArrived, historyEndOf, isAction, sentIn } from '../kit/incident-messages.ts'
import type { FactSpan } from '../kit/incident-messages.ts'
import { violatedShardId } from './invariants.ts'
import { shardIdOf } from './state.ts'
import type { Message, ShardingTypes } from './state.ts'

export type ShardFact = Fact<ShardingTypes>
export type ShardIncident = IncidentContext<ShardingTypes>
type Sent = FactOf<'sent', ShardingTypes>
type Move = Sent & { body: Extract<Message, { kind: 'move' }> }

/** How many of a move's first messages, and of its last, a story shows. */
const MESSAGES_PER_END = 4

const isMove = (fact: ShardFact): fact is Move => fact.kind === 'sent' && fact.body.kind === 'move'

/** Returns the shard that a fact concerns. */
export function subjectOf({ fact, operation, message }: SubjectQuery<ShardingTypes>): string | undefined {
  if (fact.kind === 'violated') return String(violatedShardId(fact))
  if (fact.kind === 'acted' && 'shardId' in fact.action) return String(fact.action.shardId)
  if (operation !== undefined) return String(shardIdOf(operation))
  const about = message?.kind === 'move' ? message.shard : message
  return about && 'shardId' in about ? String(about.shardId) : undefined
}

const sentAboutShard = indexFacts<ShardFact>(fact => {
  if (fact.kind !== 'sent') return null
  return fact.body.kind === 'move' ? fact.body.shard.shardId : 'shardId' in fact.body ? fact.body.shardId : null
})
const arrivalsOfMove = indexFacts<ShardFact>(fact =>
  fact.kind === 'delivered' && fact.body.kind === 'move' ? `${fact.body.shard.shardId} ${fact.body.shard.epoch}` : null,
)
const sentOfKind = indexFacts<ShardFact>(fact => (fact.kind === 'sent' ? fact.body.kind : null))

/** Returns the transmissions of a shard in one epoch to one node, and their acknowledgements. */
export const messagesOfMove = (
  facts: readonly ShardFact[],
  { to, body: { shard } }: Move,
  { start = 0, end }: FactSpan = {},
): Sent[] =>
  sentIn(sentAboutShard(facts, shard.shardId, end))
    .filter(({ n }) => n >= start)
    .filter(sent => {
      const [about, recipient] = sent.body.kind === 'move' ? [sent.body.shard, sent.to] : [sent.body, sent.node]
      return 'epoch' in about && about.shardId === shard.shardId && about.epoch === shard.epoch && recipient === to
    })
    .filter((_, index, all) => index < MESSAGES_PER_END || index >= all.length - MESSAGES_PER_END)

/** Returns whether a mistake is about the balance of load, and not about the steps of a move. */
function isAboutLoad({ decision, mistake }: ShardIncident): boolean {
  if (decision.kind === 'timer' && ['rebalance', 'idle'].includes(decision.name)) return true
  return mistake?.severity === 'wasteful' && mistake.code !== DELAY.code
}

/** Returns a transmission of the shard that the deciding node received or was sending, or else of the violation's. */
export function findMove(incident: ShardIncident): Move | undefined {
  const { facts, node, decision, subject } = incident
  if (isAboutLoad(incident)) return undefined
  const moves = sentOfKind(facts, 'move')
    .filter(isMove)
    .filter(({ body }) => subjectsOverlap(subject, String(body.shard.shardId)))
  if (node === null) return moves.findLast(({ n }) => n < decision.n)
  const received = moves.find(({ message }) => 'message' in decision && message === decision.message)
  // A shard leaves only after an fsync, and so possibly after the sender's next decision.
  const start = facts.slice(0, decision.n + 1).findLast(fact => isAction(fact, 'move-shard') && fact.node === node)
  return received ?? (start && moves.find(move => move.node === node && move.n > start.n))
}

/** Returns the transmissions of the shard that a node deleted too early. */
export function missedMessages(incident: ShardIncident): Sent[] {
  const move = findMove(incident)
  return move === undefined ? [] : messagesOfMove(incident.facts, move, { end: historyEndOf(incident) }).filter(isMove)
}

/** Returns the reply that the harm contradicts: the write that the client complained of, or one in the witness. */
export function findContradicted({
  facts,
  witness,
  complaint,
}: ShardIncident): FactOf<'replied', ShardingTypes> | undefined {
  const earlier =
    complaint?.complaint.code === 'writeLost'
      ? factsBefore(facts, complaint, 'replied').filter(
          ({ client, reply }) => client === complaint.client && reply.key === complaint.complaint.values['key'],
        )
      : witness.filter(fact => fact.kind === 'replied').slice(0, -1)
  return earlier.findLast(({ reply }) => reply.kind === 'stored') ?? earlier.at(-1)
}

/** Narrows an incident to its move and the arrival of the shard's next one. Maps and offers violate nothing. */
export function involvedFacts(incident: ShardIncident, defaults: readonly ShardFact[]): readonly ShardFact[] {
  const { facts, node, decision, mistake, violation, witness } = incident
  const move = findMove(incident)
  const replies = witness.filter(fact => fact.kind === 'replied').slice(-1)
  const own = sentIn(defaults).filter(sent => sent.node === node && sent.n > decision.n && violation === null)
  if (move === undefined) return [decision, ...replies, ...own]
  const { shard } = move.body
  const end = historyEndOf(incident)
  // A correct decision is followed until the recipient acknowledges the shard.
  const later = violation === null && mistake === null ? messagesOfMove(facts, move, { start: decision.n }) : own
  const sequel = later.slice(
    0,
    Math.max(
      0,
      later.findIndex(({ body }) => body.kind === 'move-ack'),
    ) + 1,
  )
  const next = arrivalsOfMove(facts, `${shard.shardId} ${shard.epoch + 1}`, end).filter(
    (arrival, _, all) => arrival === all.find(other => other.node === arrival.node),
  )
  // A retransmission that never arrived adds nothing to a violation.
  const messages = messagesOfMove(facts, move, { end }).filter(
    (sent, index) => violation === null || index === 0 || !isMove(sent) || hasArrived(facts, sent, end),
  )
  return [decision, ...replies, ...messages, ...sequel, ...next]
}
