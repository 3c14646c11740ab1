// The clients of `logical-clocks`.

import type { Anomaly, FinishedRequest } from '../../sim/model/clients.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import type { Json, NodeId } from '../../sim/model/types.ts'
import type { MissionWorkload } from '../../sim/model/workload.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { appliedCounts, dependsOn, earlierFirst, latestOwnEntry, relationByVectors, seatOf } from './protocol.ts'
import { PURCHASE_ORDERS, VERBS } from './state.ts'
import type { ClientSession, Entry, LogicalClocksTypes, Reply, Self } from './state.ts'

type History = readonly FinishedRequest<LogicalClocksTypes>[]
type Finding = Omit<Anomaly, 'harmed' | 'evidence'>

/** Returns a client's receipts: the operations that it placed, each with its timestamp and its dependencies. */
export const placedEntries = (history: History): Entry[] =>
  history.flatMap(({ reply }) => (reply?.kind === 'placed' ? reply.entry : []))

/** Returns the id of each node's latest operation on which an entry depends. */
export const directCauses = ({ dependencies }: Pick<Entry, 'dependencies'>): string[] =>
  dependencies.flatMap((count, seat) => (count === 0 ? [] : `${NODE_IDS[seat]}${count}`))

/** Returns one direct cause of an entry that a log lacks, if there is any. */
export const missingCause = (
  entry: Pick<Entry, 'dependencies'>,
  isInLog: (id: string) => boolean,
): string | undefined => directCauses(entry).findLast(id => !isInLog(id))

/**
 * Returns the peers about which a node can get its next question in a cooperative round: those whose answer it has
 * applied since its own. A node's first operation opens the round and is no answer, so it serves only for a first
 * question. Two operations cannot depend on each other, so two nodes never wait for each other.
 */
export function peersWithNews(self: Self): NodeId[] {
  const own = latestOwnEntry(self)
  const knownCount = (seat: number): number =>
    own === undefined || own.seq === 1 ? 0 : Math.max(1, own.dependencies[seat] ?? 0)
  return self.peers.filter(peer => (appliedCounts(self)[seatOf(peer)] ?? 0) > knownCount(seatOf(peer)))
}

/** Checks an answer against the receipts of both operations, if the client has them. */
function findWrongAnswer(history: History, answer: Extract<Reply, { kind: 'relation' }>): Finding | null {
  const question = history.at(-1)?.operation
  const receipts = (question?.kind === 'compare' ? question.receipts : undefined) ?? placedEntries(history)
  const [first, second] = [answer.first, answer.second].map(id => receipts.find(entry => entry.id === id))
  if (first === undefined || second === undefined) return null
  const seen = dependsOn(second, first) ? 'before' : dependsOn(first, second) ? 'after' : 'concurrent'
  // Receipts whose vectors contradict their dependencies come from an earlier mistake, and prove nothing.
  if (seen === answer.relation || seen !== relationByVectors([first, second])) return null
  const [earlier, later] = earlierFirst([first, second], seen === 'concurrent' ? answer.relation : seen)
  return {
    code: seen === 'concurrent' ? 'falseOrder' : answer.relation === 'concurrent' ? 'missedOrder' : 'reversedOrder',
    values: { earlier: earlier.id, later: later.id },
    invariant: 'right-answer',
  }
}

/** Returns the entries of all the logs that a client has read at a node. */
export const logsReadAt = (history: History, at: NodeId) =>
  history.flatMap(({ node, reply }) => (node === at && reply?.kind === 'log' ? reply.log : []))

/** Finds the first operation that a node delivered before a cause, among those that the client has not `seen`. */
function findGap({ log }: Extract<Reply, { kind: 'log' }>, seen: readonly Pick<Entry, 'id'>[]): Finding | null {
  const ids = log.map(({ id }) => id)
  const [values] = log.flatMap((entry, index) => {
    const cause = missingCause(entry, id => ids.lastIndexOf(id, index) >= 0)
    return cause === undefined || seen.some(({ id }) => id === entry.id) ? [] : { id: entry.id, cause }
  })
  return values === undefined ? null : { code: 'missingCause', values, invariant: 'causal-delivery' }
}

/** The reply itself is wrong, so the client complains only to the node that gave it. */
function findAnomaly(history: History): Anomaly<LogicalClocksTypes> | null {
  const harmed = history.at(-1)
  if (harmed === undefined) return null
  const { node, reply } = harmed
  const found =
    reply?.kind === 'log'
      ? findGap(reply, logsReadAt(history.slice(0, -1), node))
      : reply?.kind === 'relation'
        ? findWrongAnswer(history, reply)
        : null
  return found && { ...found, values: { ...found.values, node }, harmed, evidence: [] }
}

/** Recovers the type of a value from `sessionFrom`, which the engine stores as plain JSON. */
function parseSession(session: Json): ClientSession | null {
  if (typeof session !== 'object' || session === null || !('id' in session)) return null
  const { id, timestamp } = session
  return typeof id === 'string' && Array.isArray(timestamp) ? { id, timestamp: timestamp.map(Number) } : null
}

/** Every second client only asks for comparisons, so that questions keep coming while a partition blocks the others. */
const asksComparisons = (client: number): boolean => client % 2 === 1

/**
 * From help level L2 on, each node has its own client that asks for comparisons. As many clients go from node to node
 * and place a random operation on a random order. Below L2, two clients place operations and one asks.
 */
export const workload: MissionWorkload<LogicalClocksTypes> = {
  clientCount: (nodes, level) => (handlesMessagesManually(level) ? 3 : 2 * nodes),
  homeSeat: (client, _nodes, level) =>
    asksComparisons(client) && !handlesMessagesManually(level) ? client >> 1 : null,
  thinkTimeMs: level => (handlesMessagesManually(level) ? [18_000, 26_000] : [11_000, 17_000]),
  // The first operations come early, so that there is soon something to compare.
  firstRequestMs: client => (asksComparisons(client) ? null : [1_000, 7_000]),
  deadlineMs: 40_000,
  detectsCrashes: true,
  findAnomaly,
  sessionFrom: reply =>
    reply.kind === 'placed' ? { id: reply.entry.id, timestamp: [...reply.entry.timestamp] } : null,
  operation(client, n, rng, session) {
    if (asksComparisons(client)) return { kind: 'compare' }
    const key = `${client} ${n}`
    return {
      kind: 'place',
      verb: VERBS[rng.between('verb', key, 0, VERBS.length - 1)] ?? 'create',
      order: PURCHASE_ORDERS[rng.between('order', key, 0, PURCHASE_ORDERS.length - 1)] ?? 1,
      session: parseSession(session),
    }
  },
  // A node replies to every request without waiting for a quorum.
  guarantee: { name: 'causal consistency', invariants: ['causal-delivery', 'right-answer'] },
}
