// Rules out the wrong moves that did not lead to a violation, and selects the messages that show an incident. Students
// often answer early without harm, so several operations in one witness may have broken a rule.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { IncidentContext } from '../../sim/model/incident.ts'
import {
  arrivedIn,
  findTrigger,
  firstPerLink,
  hasArrived,
  ownRequestOf,
  pastOfDecision,
  sentIn,
} from '../kit/incident-messages.ts'
import { isNewerVersion, UNWRITTEN } from './state.ts'
import type { Coordination, Key, QuorumStoreTypes, Version } from './state.ts'

export type StoreFact = Fact<QuorumStoreTypes>
export type StoreIncident = IncidentContext<QuorumStoreTypes>
type Sent = FactOf<'sent', QuorumStoreTypes>
export type Reply = FactOf<'replied', QuorumStoreTypes> & { reply: { key: Key; version: Version } }

export const isReply = (fact: StoreFact | undefined): fact is Reply =>
  fact?.kind === 'replied' && fact.reply.kind !== 'failed'

/** Returns whether `earlier` was sent before the request of `later` arrived, and yet has the newer version. */
const outranks = (earlier: Reply, later: Reply): boolean =>
  earlier.atMs <= later.atMs - later.tookMs && isNewerVersion(earlier.reply.version, later.reply.version)

/** Returns the last read that is older than one of the replies before it. */
const findStaleRead = (replies: readonly Reply[]): Reply | undefined =>
  replies.findLast(read => read.reply.kind === 'value' && replies.some(other => outranks(other, read)))

function hadTooFewResponses({ request }: Reply, facts: readonly StoreFact[]): boolean {
  const move = facts.findLast(fact => fact.kind === 'acted' && fact.request === request)
  if (move?.kind !== 'acted' || !('responses' in move.action) || !('readQuorum' in move.action)) return false
  return Number(move.action.responses) < Number(move.action.readQuorum)
}

/** A wrong answer to a store, with the fields that its fact records. */
type ReplicaMove = { kind: 'overwrite' | 'keep'; key: Key; sent: Version; own: Version }

const isReplicaMove = (action: { kind: string }): action is ReplicaMove =>
  action.kind === 'overwrite' || action.kind === 'keep'

/** Returns whether a replica's wrong answer left it without the version of a reply that may have counted on it. */
function loses({ kind, key, sent, own }: ReplicaMove, { reply }: Reply): boolean {
  if (reply.key !== key) return false
  if (kind === 'keep') return reply.version.join() === sent.join()
  return isNewerVersion(reply.version, sent) && !isNewerVersion(reply.version, own)
}

export function couldCause(
  { action, request }: FactOf<'acted', QuorumStoreTypes>,
  { invariant, because }: FactOf<'violated'>,
  facts: readonly StoreFact[],
): boolean {
  if ('durable' in action && !action.durable) return true
  const replies = because.map(n => facts[n]).filter(isReply)
  const isToBlameFor = (reply: Reply): boolean =>
    isReplicaMove(action) ? loses(action, reply) : reply.request === request && !action.kind.startsWith('store')
  if (invariant === 'quorum-before-ack') return replies.some(isToBlameFor)
  if (action.kind === 'set-quorum-sizes') return true
  const outranked = findStaleRead(replies) ?? replies.findLast(write => replies.some(other => outranks(other, write)))
  if (outranked === undefined) return !isReplicaMove(action) || replies.some(isToBlameFor)
  if (request === outranked.request) return true
  // A query that had a quorum misses only a value that was returned or acknowledged without one, or later lost.
  const isMissed = replies.some(reply => isToBlameFor(reply) && outranks(reply, outranked))
  return isMissed && !hadTooFewResponses(outranked, facts)
}

/** Returns the two replies of a witness that contradict each other: `older` came later, but has the older version. */
export function findConflict({ witness, request }: StoreIncident): { newer: Reply; older: Reply } | undefined {
  const replies = witness.filter(isReply)
  function missedBy(later: Reply): Reply | undefined {
    const missed = replies.filter(other => other.reply.key === later.reply.key && outranks(other, later))
    return missed.find(other => other.request === request) ?? missed.at(-1)
  }
  const older = findStaleRead(replies) ?? replies.findLast(missedBy)
  const newer = older && missedBy(older)
  return older && newer && { newer, older }
}

/** An operation, as its coordinator numbers it, up to the fact `n`. */
type Progress = Pick<Reply, 'node' | 'local' | 'n'>

/** Returns the messages of one phase: the first on each link, and those that arrived in time. */
function messagesOf(facts: readonly StoreFact[], { node, local, n }: Progress, phase: Coordination['phase']): Sent[] {
  const operationId = `${node}${local}`
  const past = facts.slice(0, n)
  // No message precedes its request, so a long round need not be searched from its start.
  const start = past.findLastIndex(fact => fact.kind === 'requested' && fact.node === node && fact.local === local)
  const own = past
    .slice(start + 1)
    .filter(fact => fact.kind === 'sent' || fact.kind === 'delivered')
    .filter(({ body }) => body.operationId === operationId && body.kind.startsWith(phase))
  const arrived = arrivedIn(own)
  const first = firstPerLink(sentIn(own))
  return sentIn(own).filter(sent => first.includes(sent) || arrived.has(sent.message))
}

const versionIn = ({ body }: Sent): Version => ('versionedValue' in body ? body.versionedValue : UNWRITTEN).version

/**
 * Returns the messages of an operation's latest phase. A write-back also counts the replicas that had reported its
 * value, so their responses are included, unless they acknowledged it as well and `showsSource` is false.
 */
function latestMessagesOf(facts: readonly StoreFact[], progress: Progress, { showsSource = false } = {}): Sent[] {
  const queries = messagesOf(facts, progress, 'query')
  const stores = messagesOf(facts, progress, 'store')
  const [store] = stores
  if (store === undefined) return queries
  const reports = queries
    .filter(sent => sent.to === progress.node && versionIn(sent).join() === versionIn(store).join())
    .filter(sent => showsSource || !stores.some(({ node }) => node === sent.node))
  return [...stores, ...reports]
}

/**
 * Returns the store that a replica's student answered, its acknowledgement, and the stores of a reply that counted on
 * the replica. The same press also acknowledges other operations with that version, which are left out.
 */
function messagesOfReplicaMove(incident: StoreIncident): Sent[] {
  const { facts, decision, witness } = incident
  const store = findTrigger(incident)
  if (store === undefined) return []
  const ack = sentIn(facts.slice(decision.n)).find(
    ({ node, body }) => node === store.to && body.operationId === store.body.operationId,
  )
  return [store, ...(ack ? [ack] : []), ...witness.filter(isReply).flatMap(reply => latestMessagesOf(facts, reply))]
}

/**
 * Narrows an incident to the decision's operation and the two that conflict, and to the phase of each that matters: the
 * stores of a value that was missed, and the queries that missed it.
 */
export function involvedFacts(incident: StoreIncident, defaults: readonly StoreFact[]): readonly StoreFact[] {
  const { facts, decision, mistake, witness } = incident
  const request = ownRequestOf(incident)
  const own = request
    ? latestMessagesOf(facts, { ...request, n: pastOfDecision(incident).length }, { showsSource: true })
    : []
  const conflict = findConflict(incident)
  if (conflict === undefined && decision.kind === 'acted' && isReplicaMove(decision.action))
    return [decision, ...messagesOfReplicaMove(incident), ...witness]
  if (conflict === undefined) return mistake === null || own.length === 0 ? defaults : [decision, ...own, ...witness]
  const { newer, older } = conflict
  const missing = older.request === incident.request && own.length > 0 ? { ...older, n: decision.n } : older
  const queries = messagesOf(facts, missing, 'query')
  // A read ignores the responses that arrive during its write-back. Without those stores, it would seem to be wrong.
  const news = queries.filter(sent => isNewerVersion(versionIn(sent), older.reply.version))
  const hasIgnored = older.reply.kind === 'value' && news.some(sent => hasArrived(facts, sent, older.n))
  const writeBack = hasIgnored ? messagesOf(facts, older, 'store') : []
  return [decision, older, newer, ...own, ...queries, ...latestMessagesOf(facts, newer), ...writeBack]
}

/** Returns the messages that would have brought the newer value to the coordinator that missed it, stores first. */
export function missedMessages(incident: StoreIncident): Sent[] {
  const { newer, older } = findConflict(incident) ?? {}
  if (newer === undefined || older === undefined) return []
  return [...messagesOf(incident.facts, newer, 'store'), ...messagesOf(incident.facts, older, 'query')].filter(
    sent => sent.to === older.node && !isNewerVersion(newer.reply.version, versionIn(sent)),
  )
}
