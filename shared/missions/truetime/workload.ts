// The clients of `truetime`, which look for mistakes.
// - A writer goes from node to node. Before a write it may read the key a little ahead of time, which raises the
//   node's last used timestamp. Afterwards it may read the key at about the write's timestamp.
// - A racer reads a key during a commit wait.
// Whoever has seen a version goes straight to any node that would still give out a lower timestamp, and whoever got a
// wrong snapshot reads it once more.

import type { Anomaly, FinishedRequest } from '../../sim/model/clients.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { HistorySpec, ScriptContext, ScriptedRequest, MissionWorkload } from '../../sim/model/workload.ts'
import { registerCall } from '../kit/checks.ts'
import { idleStudentNodes, observeNode, runningNodes } from '../kit/stages.ts'
import { approximateTime, middleOf } from './clock.ts'
import type { Timestamp } from './clock.ts'
import { hasMissed, intervalNow, uncommittedWrites, versionAt, versionsOf } from './queries.ts'
import { INITIAL_VERSIONS, isMaster, keyOf, MASTER_COUNT, ownerOf } from './state.ts'
import type { Key, Reply, Self, TrueTimeTypes } from './state.ts'

type Client = ScriptContext<TrueTimeTypes>
/** A request to send now, if there is one. */
type Choice = Omit<ScriptedRequest<TrueTimeTypes>, 'atMs'> | undefined

const DEADLINE_MS = 40_000
/** The deadline of the most patient clients. */
export const DEADLINE_MS_MAX = 60_000
const LOOK_INTERVAL_MS = 1_000
/** Clients decide in turn within each slot, so that no two write the same value to a key. */
const SLOT_MS = 50
/** The value of a write goes up by one in this time, which keeps values well below timestamps. */
const VALUE_STEP_MS = 5_000

const draw = ({ rng, n }: Client, purpose: string, min: number, max: number): number =>
  rng.between(purpose, String(n), min, max)

/** Returns the owners that are up, with their clocks as of now. */
const runningOwners = (client: Client): Self[] => runningNodes(client).filter(self => !isMaster(self))

const valueAt = (atMs: number): number => INITIAL_VERSIONS[1].value + 1 + Math.floor(atMs / VALUE_STEP_MS)

/** Returns the owners whose key has no pending request, and has not had the current value. */
function freeOwners(client: Client): Self[] {
  const value = valueAt(client.nowMs)
  const taken = client.cluster.clients.flatMap(({ pending, history }) => [
    pending?.operation.key,
    ...history
      .filter(({ operation }) => operation.kind === 'write' && operation.value === value)
      .map(({ operation }) => operation.key),
  ])
  return runningOwners(client).filter(({ id }) => !taken.includes(keyOf(id)))
}

const writeAt = (node: NodeId, { nowMs }: Client): Choice => ({
  node,
  operation: { kind: 'write', key: keyOf(node), value: valueAt(nowMs) },
})
const readThrough = (node: NodeId, key: Key): Choice => ({ node, operation: { kind: 'read', key } })
const readAt = (key: Key, timestamp: Timestamp): Choice => ({
  node: ownerOf(key),
  operation: { kind: 'read-at', key, timestamp },
})

/** Returns the request that would expose the reply that the client has just got, if it is wrong or came too early. */
function chooseProbe(client: Client): Choice {
  const { previous, history, nowMs } = client
  if (!previous?.reply || previous.isHarmed || history.at(-2)?.isHarmed || nowMs - previous.endedMs > SLOT_MS)
    return undefined
  const { reply } = previous
  const { key, version } = reply
  const owners = runningOwners(client)
  // After a commit, even an equal timestamp is out of order.
  const lowestRight = version.timestamp + (reply.kind === 'committed' ? 1 : 0)
  const behind = owners.find(self => (intervalNow(self)?.latest ?? Infinity) < lowestRight)
  if (behind !== undefined) return readThrough(behind.id, key)
  const owner = owners.find(({ id }) => id === ownerOf(key))
  if (reply.kind !== 'value' || owner === undefined) return undefined
  const isRight = versionAt(versionsOf(owner), reply.timestamp)?.value === version.value
  const earlier = history.at(-2)?.reply
  const wasReadAgain = earlier?.kind === 'value' && earlier.key === key && earlier.timestamp === reply.timestamp
  // A bot answers at once, and would only repeat its mistake. So would a student who has made it twice.
  const wouldRepeat = wasReadAgain || nowMs - previous.startedMs < LOOK_INTERVAL_MS
  return isRight || wouldRepeat ? undefined : readAt(key, reply.timestamp)
}

const READ_BACK_PERCENT = 45
const READ_AHEAD_PERCENT = 60
/** How far ahead a writer reads, in seconds. That is often beyond `latest`. */
const READ_AHEAD = [11, 17] as const

function chooseForWriter(client: Client): Choice {
  const { previous, nowMs, cluster } = client
  const isBot = ({ id }: Self): number => Number(observeNode(cluster, id).playedBy !== 'student')
  // Students come first, and then whoever has been idle for longest.
  const free = freeOwners(client).toSorted((a, b) => isBot(a) - isBot(b) || a.disk.lastUsed - b.disk.lastUsed)
  const node = free[0]?.id
  if (node === undefined) return undefined
  const reply = previous?.reply
  if (previous === null || !reply) return writeAt(node, client)
  if (reply.kind === 'committed') {
    const { timestamp } = reply.version
    const tempted = free.find(self => {
      const interval = intervalNow(self)
      return interval !== null && middleOf(interval) <= timestamp && self.disk.lastUsed < timestamp
    })
    if (tempted !== undefined) return writeAt(tempted.id, client)
    if (draw(client, 'read back', 1, 100) <= READ_BACK_PERCENT)
      return readAt(reply.key, timestamp + draw(client, 'offset', -4, 1))
  }
  const hasReadAhead =
    reply.kind === 'value' && !reply.isCurrent && reply.timestamp >= approximateTime(previous.startedMs) + READ_AHEAD[0]
  if (hasReadAhead) return writeAt(free.some(({ id }) => id === previous.node) ? previous.node : node, client)
  return draw(client, 'read ahead', 1, 100) <= READ_AHEAD_PERCENT
    ? readAt(keyOf(node), approximateTime(nowMs) + draw(client, 'lead', ...READ_AHEAD))
    : writeAt(node, client)
}

const RACE_PERCENT = 55
/** An older write gets no racer, because its node is evidently busy enough. */
const RACE_WITHIN_MS = 7_000

/** Each key has one racer, which reads it at its owner or through a peer. */
function chooseForRacer(client: Client, node: NodeId | undefined): Choice {
  const { previous, nowMs, rng } = client
  const owners = runningOwners(client)
  const owner = owners.find(({ id }) => id === node)
  const write = owner && uncommittedWrites(owner)[0]
  if (owner === undefined || write === undefined) return undefined
  const hasRaced = previous !== null && nowMs - previous.startedMs <= RACE_WITHIN_MS + LOOK_INTERVAL_MS
  if (hasRaced || owner.clockMs - write.request.atMs > RACE_WITHIN_MS) return undefined
  if (rng.between('race', String(write.value), 1, 100) > RACE_PERCENT) return undefined
  const entry = draw(client, 'through a peer', 1, 3) === 1 ? owners[draw(client, 'peer', 0, owners.length - 1)] : owner
  return readThrough((entry ?? owner).id, keyOf(owner.id))
}

/** Returns a script that sends what `choose` returns, and otherwise looks again a little later. */
const scriptOf =
  (choose: (client: Client) => Choice): StageClients<TrueTimeTypes>['script'] =>
  context => {
    const { client, nowMs } = context
    const turnAtMs = Math.max(LOOK_INTERVAL_MS, SLOT_MS * Math.ceil((nowMs - 2 * client) / SLOT_MS)) + 2 * client
    if (nowMs < turnAtMs) return { decideAtMs: turnAtMs }
    const choice = choose(context)
    return choice === undefined ? { decideAtMs: nowMs + LOOK_INTERVAL_MS } : { atMs: nowMs, ...choice }
  }

/** The racers come first, and the writers after them. */
function chooseRequest(context: Client): Choice {
  const { client, nodes } = context
  return (
    chooseProbe(context) ??
    (client < nodes.length - MASTER_COUNT ? chooseForRacer(context, nodes[client]) : chooseForWriter(context))
  )
}

const IDLE_MS_MAX = 25_000

/** A racer writes its key itself if the writers have left that key's student without work. */
function writeIfIdle(context: Client): Choice {
  const node = idleStudentNodes(context, IDLE_MS_MAX).find(id => id === context.nodes[context.client])
  return node !== undefined && freeOwners(context).some(({ id }) => id === node) ? writeAt(node, context) : undefined
}

/** The clients of the stages. They keep all nodes but one busy, and outlast a long commit wait. */
export const patientClients: StageClients<TrueTimeTypes> = {
  clientCount: nodes => 2 * (nodes - MASTER_COUNT) - 1,
  script: scriptOf(context => chooseRequest(context) ?? writeIfIdle(context)),
  deadlineMs: DEADLINE_MS_MAX,
}

/** Models each key as a register. A read at a timestamp of the client's choice asks for an old value on purpose. */
const historySpec: HistorySpec<TrueTimeTypes> = {
  model: 'register',
  init: INITIAL_VERSIONS[1].value,
  includes: operation => operation.kind !== 'read-at',
  call: operation => registerCall(operation.kind === 'write' ? operation : { kind: 'read', key: operation.key }),
  response: (_operation, reply) => ({ status: 'ok', result: reply.kind === 'value' ? reply.version.value : undefined }),
}

export const workload: MissionWorkload<TrueTimeTypes> = {
  // Some nodes must be free, so that a writer can choose where to go next.
  clientCount: nodes => nodes - MASTER_COUNT + Math.ceil((nodes - MASTER_COUNT) / 2),
  script: scriptOf(chooseRequest),
  findAnomaly,
  deadlineMs: DEADLINE_MS,
  detectsCrashes: true,
  history: historySpec,
  guarantee: 'linearizable',
}

// What a client of `truetime` can find wrong in its own replies. Its requests follow one another in real time, so it
// needs no clock to check their timestamps.

type Answered = FinishedRequest<TrueTimeTypes> & { reply: Reply }
type Finding = Anomaly<TrueTimeTypes> | null

/** Finds a request that was ordered before one that had already ended. */
function findWrongOrder(earlier: Answered, harmed: Answered): Finding {
  const { reply } = harmed
  if (reply.kind === 'value' && !reply.isCurrent) return null
  const { kind, key, version } = earlier.reply
  const nodes = { first: earlier.node, second: harmed.node }
  const requests = { harmed, evidence: [earlier] }
  if (reply.kind === 'value' && reply.key === key && reply.version.timestamp < version.timestamp) {
    const values = { ...nodes, key, newer: version.value, older: reply.version.value }
    return { code: 'staleRead', values, invariant: 'no-stale-read', ...requests }
  }
  const { timestamp } = reply.kind === 'value' ? reply : reply.version
  if (kind !== 'committed' || timestamp > version.timestamp) return null
  const values = { ...nodes, committed: version.timestamp, timestamp }
  return { code: 'wrongOrder', values, invariant: 'external-consistency', ...requests }
}

/** Finds a read that should have returned the version in another reply. */
function findMissedVersion(harmed: Answered, other: Answered): Finding {
  const { reply } = harmed
  const { kind, key, version } = other.reply
  if (reply.kind !== 'value' || reply.key !== key || !hasMissed(reply, version)) return null
  return {
    code: 'missedVersion',
    values: {
      key,
      timestamp: reply.timestamp,
      value: reply.version.value,
      other: version.value,
      written: version.timestamp,
    },
    // A version that only a read has shown may never have committed.
    invariant: kind === 'committed' ? 'snapshot-read' : null,
    harmed,
    evidence: [other],
  }
}

function findFutureVersion(harmed: Answered): Finding {
  const { reply } = harmed
  if (reply.kind !== 'value' || reply.version.timestamp <= reply.timestamp) return null
  const values = { key: reply.key, timestamp: reply.timestamp, written: reply.version.timestamp }
  return { code: 'futureVersion', values, invariant: 'snapshot-read', harmed, evidence: [] }
}

/** Compares a client's latest reply with each of its earlier ones, the most recent first. */
function findAnomaly(history: readonly FinishedRequest<TrueTimeTypes>[]): Finding {
  const [last, ...earlier] = history.filter((request): request is Answered => request.reply !== null).toReversed()
  if (last === undefined || last !== history.at(-1)) return null
  const findings = earlier.flatMap(other => [
    findWrongOrder(other, last),
    findMissedVersion(last, other),
    findMissedVersion(other, last),
  ])
  return [findFutureVersion(last), ...findings].find(finding => finding !== null && !finding.harmed.isHarmed) ?? null
}
