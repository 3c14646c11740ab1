// The network and the clients that look for mistakes in `logical-clocks`. The network lets effects overtake their
// causes. Each node has a client that asks how two operations are related, and checks the answer against their
// receipts. One more client reads any log that has a gap.
//
// In a cooperative round, each answer creates an operation, and each question is about a peer's new operation. So a
// student's answer creates a classmate's next question.
//
// Around a lone student, the bots' clients rest, which keeps the clocks small. One of them, the shopper, instead
// creates, pays and ships one order after another, and the student receives these operations out of order. The
// student's own client pays for an order at one node, cancels it at another, and asks which came first.
//
// That leaves rounds of bots, a lone student who handles every message, and one whom a classmate joins late. There a
// client places a batch of three operations at different nodes, and then asks about each pair.

import type { AdversaryContext, AdversaryVerdict } from '../../sim/model/adversary.ts'
import { CLIENT_HISTORY_MAX } from '../../sim/model/limits.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { ScriptContext } from '../../sim/model/workload.ts'
import { sumBy } from '../../util/arithmetic.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { delayBy, idleStudentNodes, observeNode, pickOne, studentNodes } from '../kit/stages.ts'
import {
  backlogDueAtMs,
  dependsOn,
  findEntry,
  hasApplied,
  heldMessage,
  isDeliverable,
  latestOwnEntry,
  missingCount,
  seatOf,
} from './protocol.ts'
import { areConflicting, lamportClock } from './state.ts'
import type { Entry, LogicalClocksTypes, Self, Verb } from './state.ts'
import { directCauses, logsReadAt, peersWithNews, placedEntries } from './workload.ts'

type Context = ScriptContext<LogicalClocksTypes>
type Clients = StageClients<LogicalClocksTypes>
type NextStep = ReturnType<Clients['script']>

/** Returns the only student's node and the number of the shopper, or null unless there is exactly one student. */
function soloRoles({ cluster }: Pick<Context, 'cluster'>): { student: NodeId; shopper: number } | null {
  const [student, other] = studentNodes(cluster)
  if (student === undefined || other !== undefined) return null
  return { student, shopper: (seatOf(student) + 1) % cluster.nodes.length }
}

// The network

/** On each link, one operation in this many is late. */
const OPERATIONS_PER_DELAY = 7
/** Long enough for an effect to arrive first, and for a student to decide on it. */
const DELAY_MS = [11_000, 15_000] as const
/** The delay of a cause that an effect has overtaken by chance. */
const OVERTAKEN_DELAY_MS = 8_000
/** In a cooperative round, nothing is delayed on its way to a student who has had no question for this long. */
const IDLE_MS_MAX = 25_000

/** The time between the arrivals of a held operation's causes. It leaves a student time to deliver too early. */
const CAUSE_GAP_MS = [6_000, 11_000] as const
const HOLD_MS_MAX = 25_000

/** Holds a shopper's operation until an effect has overtaken it, and then releases the causes one at a time. */
function routeShopping(arrival: AdversaryContext<LogicalClocksTypes>, entry: Entry): AdversaryVerdict {
  const { cluster, to, rng } = arrival
  const { self } = observeNode(cluster, to)
  const isCause = entry.verb === 'create' || (entry.verb === 'pay' && rng.between('late', entry.id, 0, 3) > 0)
  if (!isCause || hasApplied(self, entry.id)) return 'deliver'
  const held = heldMessage(self)
  if (held === undefined || !dependsOn(held.body.entry, entry)) return delayBy(arrival, DELAY_MS[0])
  const quietMs = self.clockMs - Math.max(held.atMs, self.memory.deliveries?.at(-1)?.atMs ?? -Infinity)
  const isNext = isDeliverable(self, entry) && quietMs >= rng.between('gap', entry.id, ...CAUSE_GAP_MS)
  return isNext ? 'deliver' : delayBy(arrival, HOLD_MS_MAX)
}

/** Delays some operations, and their retransmissions, on their way to one node. */
export function adversary(arrival: AdversaryContext<LogicalClocksTypes>): AdversaryVerdict {
  const { from, to, body, cluster, rng } = arrival
  if (body.kind !== 'operation') return 'deliver'
  const { id, seq, dependencies } = body.entry
  const { self } = observeNode(cluster, to)
  // A cooperative round has no shopper, even if bots stand in for all students but one.
  const solo = self.timings.isCooperative ? null : soloRoles(arrival)
  if (solo !== null) {
    const isShopping = placedEntries(cluster.clients[solo.shopper]?.history ?? []).some(entry => entry.id === id)
    return isShopping && to === solo.student ? routeShopping(arrival, body.entry) : 'deliver'
  }
  // The first operations pass, so that there is something to compare at once.
  const isFirst = dependencies.reduce((sum, count) => sum + count) === seq - 1
  const isLate = seq % OPERATIONS_PER_DELAY === rng.between('late', `${from} ${to}`, 0, OPERATIONS_PER_DELAY - 1)
  if (isFirst || hasApplied(self, id)) return 'deliver'
  if (self.timings.isCooperative && idleStudentNodes(arrival, IDLE_MS_MAX).includes(to)) return 'deliver'
  if (isLate) return delayBy(arrival, rng.between('delay', `${id} ${to}`, ...DELAY_MS))
  const held = heldMessage(self)?.body.entry
  const isLastCause = held !== undefined && dependsOn(held, body.entry) && missingCount(self, held) === 1
  return isLastCause ? delayBy(arrival, OVERTAKEN_DELAY_MS) : 'deliver'
}

// The clients

const POLL_MS = 500
/** The pause between an answer and the next question. */
const REST_MS = [4_000, 8_000] as const
/** A bot answers at once. Its client rests this much longer, or its operations would flood the students. */
const BOT_REST_MS = 12_000
/** How long a client waits for its operations to reach a node before it does something else. */
const PATIENCE_MS = 8_000
/** Students who deliver every operation by hand get this long to catch up before a client opens another order. */
const MANUAL_REST_MS = 60_000
/** No order is opened while this many operations are unacknowledged. Their retransmissions would overflow inboxes. */
const UNACKNOWLEDGED_MAX = 18
/** The share of operations that a client sends without waiting for its previous one to spread. */
const RACING_PERCENT = 60
const BATCH_SIZE = 3
/** A lone student's client opens with orders at this many nodes, so that no slow link delays its first question. */
const OPENING_ORDERS = 4

const pollAgain = ({ nowMs }: Context): NextStep => ({ decideAtMs: nowMs + POLL_MS })

const place = (atMs: number, node: NodeId, verb: Verb, order: number, after?: Entry): NextStep => ({
  atMs,
  node,
  operation: { kind: 'place', verb, order, session: after ? { id: after.id, timestamp: after.timestamp } : null },
})

/** Creates an order with a new number. The clients count in steps of the cluster's size, so no two share a number. */
function createOrder({ nowMs, client, nodes, history }: Context, node: NodeId): NextStep {
  const next = history.flatMap(({ operation }) => (operation.kind === 'place' ? operation.order + nodes.length : []))
  return place(nowMs, node, 'create', Math.max(client + 1, ...next))
}

/**
 * Places the next operation of a batch, at another node if possible. A payment follows its order, and a shipment its
 * payment. Only what makes sense without the last operation races with it: a second order, or a cancellation.
 */
function continueBatch(context: Context, home: NodeId, batch: readonly Entry[], last: Entry): NextStep {
  const { nowMs, previous, cluster, rng, n, reachableFrom } = context
  const unused = [home, ...reachableFrom(home)].filter(id => batch.every(({ origin }) => origin !== id))
  const isImpatient = unused.length === 0 || nowMs - (previous?.endedMs ?? 0) >= PATIENCE_MS / 2
  const races = n <= 2 || isImpatient || rng.between('race', String(n), 1, 100) <= RACING_PERCENT
  if (races && batch.length === 1) return createOrder(context, pickOne(context, 'node', unused) ?? home)
  const verb = last.verb === 'create' ? 'pay' : races ? 'cancel' : 'ship'
  const cause = verb === 'cancel' ? (batch[0] ?? last) : last
  const informed = unused.filter(id => hasApplied(observeNode(cluster, id).self, cause.id))
  const node = pickOne(context, 'node', informed) ?? (isImpatient || verb === 'cancel' ? cause.origin : undefined)
  return node === undefined ? pollAgain(context) : place(nowMs, node, verb, cause.order, cause)
}

/** Returns the latest batch among a client's receipts. A batch begins with one or two new orders. */
function latestBatch(placed: readonly Entry[]): Entry[] {
  const index = placed.findLastIndex(({ verb }) => verb === 'create')
  return placed.slice(placed[index - 1]?.verb === 'create' ? index - 1 : index)
}

/** Returns the pairs of operations from different nodes about which the client has not asked. */
function openQuestions(
  { history }: Context,
  entries: readonly Entry[],
  isWanted?: (a: Entry, b: Entry) => boolean,
): [string, string][] {
  const wasAsked = (pair: readonly string[]): boolean =>
    history.some(({ operation }) => operation.kind === 'compare' && operation.pair?.every(id => pair.includes(id)))
  return entries
    .flatMap((later, index) =>
      entries
        .slice(0, index)
        .filter(earlier => earlier.origin !== later.origin && (isWanted?.(earlier, later) ?? true))
        .map(({ id }): [string, string] => [id, later.id]),
    )
    .filter(pair => !wasAsked(pair))
}

/** Places a batch, asks `home` about each pair of its operations, and starts again. */
function placeAndCompare(context: Context, home: NodeId): NextStep {
  const { nowMs, previous, history, cluster, level, rng, n, reachableFrom } = context
  const isManual = handlesMessagesManually(level)
  const startMs = isManual ? Math.floor((MANUAL_REST_MS * context.client) / cluster.nodes.length) : 0
  if (previous === null) return nowMs < startMs ? { decideAtMs: startMs } : createOrder(context, home)
  const { self, isUp, playedBy } = observeNode(cluster, home)
  if (!isUp) return pollAgain(context)
  // The client asks only about receipts that it will still remember when the answer comes.
  const placed = placedEntries(history.slice(1 - CLIENT_HISTORY_MAX))
  const batch = latestBatch(placed)
  const last = batch.at(-1)
  const hasJustAsked = previous.operation.kind === 'compare'
  const idleMs = nowMs - previous.endedMs
  const isAnswerable = (pair: readonly string[]): boolean => pair.every(id => hasApplied(self, id))
  const hasAsked = history.some(({ operation }) => operation.kind === 'compare')
  const questions = openQuestions(context, hasAsked ? batch : placed)
  const restMs =
    hasJustAsked && questions.length > 0
      ? rng.between('rest', String(n), ...REST_MS) + (playedBy === 'student' ? 0 : BOT_REST_MS)
      : 0
  if (idleMs < restMs) return { decideAtMs: previous.endedMs + restMs }
  const isCongested = sumBy(cluster.nodes, node => node.self.disk.outbox.length) >= UNACKNOWLEDGED_MAX
  // If the new batch is slow to arrive, the client asks about an older one.
  const pair =
    pickOne(context, 'pair', questions.filter(isAnswerable)) ??
    ((isCongested || !hasJustAsked) && idleMs >= PATIENCE_MS / 2
      ? openQuestions(context, placed).findLast(isAnswerable)
      : undefined)
  if (pair !== undefined) return { atMs: nowMs, node: home, operation: { kind: 'compare', pair } }
  if (previous.reply !== null && batch.length < BATCH_SIZE && (last?.verb === 'create' || last?.verb === 'pay'))
    return continueBatch(context, home, batch, last)
  const pauseMs = hasJustAsked && questions.length === 0 ? POLL_MS : PATIENCE_MS
  const isCatchingUp = soloRoles(context) !== null && heldMessage(self) !== undefined && idleMs < HOLD_MS_MAX
  if (isCongested || isCatchingUp || idleMs < (isManual ? MANUAL_REST_MS : pauseMs)) return pollAgain(context)
  return createOrder(context, pickOne(context, 'node', [home, ...reachableFrom(home)]) ?? home)
}

/**
 * Places the payment or the cancellation of an order, whichever it lacks. One goes to `home` and one to a peer. The
 * second either races with the first or waits for it, so only the vectors tell how the two are related.
 */
function continueConflict(context: Context, home: NodeId, creation: Entry, first: Entry | undefined): NextStep {
  const { nowMs, cluster, rng, n, reachableFrom } = context
  const draws = (name: string, percent: number): boolean => rng.between(name, String(n), 1, 100) <= percent
  const selfOf = (id: NodeId): Self => observeNode(cluster, id).self
  // The opening question is about concurrent operations, so the next is about ordered ones.
  const races = creation.seq > 1 && draws('race', RACING_PERCENT)
  const cause = first === undefined || races ? creation : first
  const peers = reachableFrom(home).filter(id => id !== home && hasApplied(selfOf(id), cause.id))
  // Equal Lamport times would give the answer away.
  const isTied = (id: NodeId): boolean =>
    lamportClock(selfOf(id).disk.timestamp) + 1 === (first && lamportClock(first.timestamp))
  const peer =
    pickOne(
      context,
      'node',
      peers.filter(id => !isTied(id)),
    ) ?? peers[0]
  if (peer === undefined || !hasApplied(selfOf(home), cause.id)) return pollAgain(context)
  const isAtHome = first === undefined ? draws('home', 50) : first.origin !== home
  const pays = first === undefined ? draws('verb', 50) : first.verb === 'cancel'
  return place(nowMs, isAtHome ? home : peer, pays ? 'pay' : 'cancel', creation.order, cause)
}

/** Both pays and cancels one order after another, and asks a lone student which came first. */
function raiseConflicts(context: Context, home: NodeId): NextStep {
  const { nowMs, previous, history, cluster, n, reachableFrom } = context
  const { self, isUp } = observeNode(cluster, home)
  if (!isUp) return pollAgain(context)
  const placed = placedEntries(history.slice(1 - CLIENT_HISTORY_MAX))
  const unused = [home, ...reachableFrom(home)].find(id => placed.every(({ origin }) => origin !== id))
  if (n <= OPENING_ORDERS && unused !== undefined) return createOrder(context, unused)
  const hasAsked = history.some(({ operation }) => operation.kind === 'compare')
  const delivered = placed.filter(({ id }) => hasApplied(self, id))
  const [pair] = openQuestions(context, delivered, hasAsked ? areConflicting : undefined)
  if (pair !== undefined) return { atMs: nowMs, node: home, operation: { kind: 'compare', pair } }
  const [creation, first, second] = placed.filter(({ order }) => order === placed.at(-1)?.order)
  const idleMs = nowMs - (previous?.endedMs ?? 0)
  const isStuck = idleMs >= (heldMessage(self) === undefined ? PATIENCE_MS : HOLD_MS_MAX)
  if (creation === undefined || isStuck) return createOrder(context, home)
  if (hasAsked && second === undefined) return continueConflict(context, home, creation, first)
  return previous?.operation.kind === 'compare' && idleMs >= REST_MS[0]
    ? createOrder(context, home)
    : pollAgain(context)
}

/** The shopper's late operations block all others. Between its orders, the student's own client gets its turn. */
const SHOPPER_REST_MS = 38_000

/** Creates, pays and ships an order at the student's peers, and rests before the next. */
function shop(context: Context, student: NodeId): NextStep {
  const { nowMs, previous, history, cluster, reachableFrom } = context
  const peers = reachableFrom(student).filter(id => id !== student)
  const last = placedEntries(history).at(-1)
  const idleMs = nowMs - (previous?.endedMs ?? 0)
  const hasLast = (id: NodeId): boolean => last === undefined || hasApplied(observeNode(cluster, id).self, last.id)
  if ((last?.verb === 'create' || last?.verb === 'pay') && idleMs < PATIENCE_MS) {
    const node = pickOne(
      context,
      'node',
      peers.filter(id => id !== last.origin && hasLast(id)),
    )
    const verb = last.verb === 'create' ? 'pay' : 'ship'
    return node === undefined ? pollAgain(context) : place(nowMs, node, verb, last.order, last)
  }
  const node = pickOne(context, 'node', peers)
  if (node === undefined || idleMs < (last === undefined ? PATIENCE_MS : SHOPPER_REST_MS)) return pollAgain(context)
  return createOrder(context, node)
}

/** Returns the causes that a node lacked at one of its latest deliveries, even if they have arrived since. */
function skippedCauses(self: Self): string[] {
  const ids = (self.memory.deliveries ?? []).map(({ id }) => id)
  return ids.flatMap((id, index) => {
    const entry = findEntry(self, id)
    return entry ? directCauses(entry).filter(cause => !hasApplied(self, cause) || ids.includes(cause, index)) : []
  })
}

/** Reads the log of a node that has just delivered an operation without its cause, once for each gap. */
function readGaps(context: Context): NextStep {
  const { cluster, history, previous, nowMs } = context
  if (previous?.endedMs === nowMs) return pollAgain(context)
  const hasNoticed = (at: NodeId, cause: string): boolean =>
    logsReadAt(history, at).some(
      ({ dependencies }) => (dependencies[seatOf(cause.charAt(0))] ?? 0) >= Number(cause.slice(1)),
    )
  const target = cluster.nodes.find(({ self }) => skippedCauses(self).some(cause => !hasNoticed(self.id, cause)))
  return target === undefined ? pollAgain(context) : { atMs: nowMs, node: target.self.id, operation: { kind: 'read' } }
}

export const probingClients: Clients = {
  clientCount: nodes => nodes + 1,
  script(context) {
    const home = context.nodes[context.client]
    if (home === undefined) return readGaps(context)
    const solo = soloRoles(context)
    if (solo?.student === home && !handlesMessagesManually(context.level)) return raiseConflicts(context, home)
    if (solo === null || solo.student === home) return placeAndCompare(context, home)
    return context.client === solo.shopper ? shop(context, solo.student) : { decideAtMs: context.nowMs + PATIENCE_MS }
  },
}

/** The pause before a question to a node that answers at once. Without it, its operations would flood the students. */
const AUTOMATIC_REST_MS = [10_000, 20_000] as const
/** The share of questions that are about two ordered operations, if the log has such a pair. */
const ORDERED_PERCENT = 55

/** Draws a relation, and returns the latest operation of another origin that has it to `news`, or else the latest. */
function counterpartOf({ rng, n }: Context, log: readonly Entry[], news: Entry): Entry | undefined {
  const wantsOrdered = rng.between('ordered', String(n), 1, 100) <= ORDERED_PERCENT
  const others = log.filter(({ origin }) => origin !== news.origin)
  return others.findLast(other => (dependsOn(news, other) || dependsOn(other, news)) === wantsOrdered) ?? others.at(-1)
}

/**
 * Places an operation at `home` after each answer, and then waits until it can ask about a peer's. A question that got
 * no answer is asked again. The clients share their receipts, which tell `home` nothing: both are in its log.
 */
function relayAnswers(context: Context, home: NodeId): NextStep {
  const { nowMs, previous, cluster, level, rng, n } = context
  const { self, isUp, playedBy } = observeNode(cluster, home)
  if (!isUp) return pollAgain(context)
  if (previous === null || previous.reply?.kind === 'relation' || latestOwnEntry(self) === undefined)
    return createOrder(context, home)
  const restMs = playedBy === 'student' && level !== 'L3' ? 0 : rng.between('rest', String(n), ...AUTOMATIC_REST_MS)
  if (nowMs < previous.endedMs + restMs) return { decideAtMs: previous.endedMs + restMs }
  // Each answer adds a delivery at every peer, so students who deliver by hand must catch up first.
  if (backlogDueAtMs(self) !== null) return pollAgain(context)
  const { log } = self.disk
  const peers = peersWithNews(self)
  const classmates = studentNodes(cluster).filter(id => peers.includes(id))
  const news = log.findLast(({ origin }) => (classmates.length > 0 ? classmates : peers).includes(origin))
  const other = news && counterpartOf(context, log, news)
  if (news === undefined || other === undefined) return pollAgain(context)
  return { atMs: nowMs, node: home, operation: { kind: 'compare', pair: [news.id, other.id], receipts: [news, other] } }
}

/** The same clients as `probingClients`, but those that ask for comparisons relay the answers. */
export const cooperativeClients: Clients = {
  ...probingClients,
  script(context) {
    const home = context.nodes[context.client]
    return home === undefined ? readGaps(context) : relayAnswers(context, home)
  },
}
