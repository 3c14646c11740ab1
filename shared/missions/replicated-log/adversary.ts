// The network and the clients that look for mistakes in `replicated-log`. Left alone, every entry reaches all logs, and
// an early commit or a skipped check does no harm. Here an entry reaches only a bare majority at first, a commit that
// no majority backs stays that way, and a client checks its latest request at the nodes whose logs disagree.

import type { AdversaryContext, AdversaryVerdict } from '../../sim/model/adversary.ts'
import type { ScriptContext, ScriptedRequest } from '../../sim/model/workload.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import { majority } from '../kit/protocol.ts'
import { runningNodes, studentNodes } from '../kit/stages.ts'
import { entryIdAt, findOperation, hasEntry, lastEntryId, lastNewIndex } from './log.ts'
import { isLeader } from './protocol.ts'
import { electionDueAtMs, electionTimeoutMs } from './timeouts.ts'
import type { AppendEntries, Operation, ReplicatedLogTypes, Self } from './state.ts'
import { ownKeyOf } from './workload.ts'

type Arrival = AdversaryContext<ReplicatedLogTypes>
type Context = ScriptContext<ReplicatedLogTypes>

// The network

/** One missed message in this many arrives after all, once the log has grown beyond it. */
const MISSED_PER_LATE = 12
/** The delay on a student's links to the followers that could complete a majority. It invites an early commit. */
const SLOW_LINK_MS = 10_000
/** A message is held or dropped only while the follower's timeout is this many heartbeat intervals away. */
const HEARTBEATS_LEFT_MIN = { hold: 1.25, drop: 2 }
/** A follower that has received no entry for this long may find its gap, so that its student has work again. */
const STARVED_MS = 16_000

const isStarved = ({ inbox, clockMs }: Self): boolean =>
  !inbox.some(
    ({ body, atMs }) => body.kind === 'append-entries' && body.commands.length > 0 && clockMs - atMs < STARVED_MS,
  )

/** Returns whether a student leader's messages to this follower are delayed. The undelayed nodes are no majority. */
function isOnSlowLink(arrival: Arrival, follower: Self): boolean {
  const quicker = runningNodes(arrival).filter(
    node =>
      node.memory.leader === arrival.from && !isLeader(node) && electionTimeoutMs(node) < electionTimeoutMs(follower),
  )
  return studentNodes(arrival.cluster).includes(arrival.from) && quicker.length + 2 >= majority(follower)
}

/**
 * Returns whether the follower should miss these entries. The majority can do without those that are slowest to time
 * out, and a leader without a majority needs nobody. A lone student misses half of all entries.
 */
function isSpare(arrival: Arrival, follower: Self, { prevLog }: AppendEntries): boolean {
  const students = studentNodes(arrival.cluster)
  if (students.length === 1 && !students.includes(arrival.from))
    return students.includes(follower.id) && arrival.rng.between('missed', String(prevLog.index), 0, 1) === 0
  // After the guided stage, the majority also counts on followers that must first find their gap.
  const isCountedOn = (node: Self): boolean =>
    hasEntry(node.disk.log, prevLog)
      ? electionTimeoutMs(node) < electionTimeoutMs(follower)
      : arrival.stage === 'unguided'
  const others = runningNodes(arrival).filter(node => node.memory.leader === arrival.from && !isLeader(node))
  return others.length + 1 < majority(follower) || others.filter(isCountedOn).length + 1 >= majority(follower)
}

function routeAppend(arrival: Arrival, leader: Self, follower: Self, append: AppendEntries): AdversaryVerdict {
  const { heldMs, cluster, rng } = arrival
  const { disk, memory, clockMs, timings, inbox } = follower
  if (heldMs > SLOW_LINK_MS) return disk.log.length > lastNewIndex(append) ? 'deliver' : 'hold'
  const committed = entryIdAt(leader.disk.log, leader.memory.commitIndex)
  if (cluster.nodes.filter(({ self }) => hasEntry(self.disk.log, committed)).length < majority(leader)) return 'drop'
  // A follower is left alone while its log is being repaired, and before it would suspect the leader.
  const isInRepair = memory.lastRejection !== null || lastEntryId(disk.log).term !== append.term
  const heartbeatsLeft = (electionDueAtMs(follower) - clockMs) / timings.heartbeatIntervalMs
  if (isInRepair || (isStarved(follower) && !hasEntry(disk.log, append.prevLog))) return 'deliver'
  if (heartbeatsLeft > HEARTBEATS_LEFT_MIN.hold && heldMs < SLOW_LINK_MS && isOnSlowLink(arrival, follower))
    return 'hold'
  if (heartbeatsLeft < HEARTBEATS_LEFT_MIN.drop) return 'deliver'
  const hasEntries = append.commands.length > 0
  if (hasEntry(disk.log, append.prevLog)) {
    if (!hasEntries || !isSpare(arrival, follower, append)) return 'deliver'
    return rng.between('late', `${follower.id} ${append.prevLog.index}`, 1, MISSED_PER_LATE) === 1 ? 'hold' : 'drop'
  }
  // The gap should show in a message whose entries the follower would apply at once.
  const isDeciding = inbox.some(
    ({ body }) => body.kind === 'append-entries' && body.term === append.term && lastNewIndex(body) > disk.log.length,
  )
  return isDeciding || (hasEntries && append.leaderCommit > disk.log.length) ? 'deliver' : 'drop'
}

/** Opens gaps in the followers' logs, and keeps a premature commit from reaching a majority. */
export function adversary(arrival: Arrival): AdversaryVerdict {
  const { from, to, body } = arrival
  if (body.kind !== 'append-entries') return 'deliver'
  const nodes = runningNodes(arrival)
  const [sender, receiver] = [from, to].map(id => nodes.find(node => node.id === id))
  if (sender === undefined || receiver === undefined) return 'deliver'
  return routeAppend(arrival, sender, receiver, body)
}

// The clients

const POLL_MS = 1_000
/** Requests come in batches that share one AppendEntries, and so cost each follower one decision. */
const BATCH_SIZE = 2
/** The shortest time between two batches at one leader. */
const REQUEST_GAP_MS = 12_000
/** A leader gets no batch while it has this many requests, so the load follows the students' pace. */
const PENDING_MAX = 2 * BATCH_SIZE
/** It then gets single requests this far apart. In a minority, they become the entries that are deleted later. */
const BACKLOG_GAP_MS = 17_000
const REQUESTS_PER_READ = 8

type Request = Omit<ScriptedRequest<ReplicatedLogTypes>, 'atMs'>

function operationOf({ client, n }: Context, kind: 'read' | 'write'): Operation {
  const common = { client: client + 1, seq: n, key: ownKeyOf(client + 1) }
  return kind === 'read' ? { kind, ...common } : { kind, ...common, value: 1 + ((10 * client + n) % 99) }
}

/** Returns the next check of the client's last write while a quorum lacks it, or else null. */
function checkAtQuorum({ history, n }: Context, nodes: readonly Self[]): Request | null {
  const write = history.findLast(({ operation }) => operation.kind !== 'check')
  if (write?.operation.kind !== 'write' || !write.reply?.index || write.isHarmed) return null
  const asked = history.filter(check => check.n > write.n).map(({ node }) => node)
  const lacking = nodes.filter(
    ({ id, disk }) => !asked.includes(id) && findOperation(disk.log, write.operation) === null,
  )
  // The node with the longest log is the likeliest to get the entry next.
  const [next] = lacking.toSorted((a, b) => b.disk.log.length - a.disk.log.length)
  if (next === undefined || asked.length + lacking.length < majority(next)) return null
  const { client, key, seq: writeSeq } = write.operation
  return { node: next.id, operation: { kind: 'check', client, seq: n, key, writeSeq, quorum: majority(next) } }
}

/** Returns a request that would contradict the client's last reply, `wait` if there may soon be one, or else null. */
function checkLastReply(context: Context, nodes: readonly Self[]): Request | 'wait' | null {
  const { previous, history, cluster } = context
  if (!previous?.reply || previous.isHarmed || history.at(-2)?.operation.seq === previous.operation.seq) return null
  const { operation, index } = previous.reply
  if (operation.kind === 'check') return null
  // Any node answers a retry from its own record of the result (Raft, section 8).
  const dissenter = nodes.find(({ memory }) => {
    const result = memory.lastResults[operation.client]
    return result?.operation.seq === operation.seq && (result.index ?? 0) < (index ?? 0)
  })
  if (dissenter !== undefined) return { node: dissenter.id, operation }
  const hasIt = ({ disk }: Self): boolean => findOperation(disk.log, operation) !== null
  if (index === null && operation.kind === 'read') return null
  if (2 * cluster.nodes.filter(({ self }) => hasIt(self)).length > cluster.nodes.length) return null
  const leader = nodes.find(node => isLeader(node) && !hasIt(node))
  return leader === undefined ? 'wait' : { node: leader.id, operation: operationOf(context, 'read') }
}

/** Returns a request for a leader that has time for one, or null. A partitioned leader gets only writes. */
function ordinaryRequest(context: Context, nodes: readonly Self[]): Request | null {
  const { n, nowMs, previous, cluster, rng, reachableFrom } = context
  // The client keeps its last reply for a while, in case a slower follower disagrees with it.
  if (previous !== null && nowMs - previous.endedMs < REQUEST_GAP_MS) return null
  const isPartitioned = (node: Self): boolean => reachableFrom(node.id).length + 1 < majority(node)
  const countRecent = ({ id }: Self, withinMs: number): number =>
    cluster.clients.filter(({ pending, history }) => {
      const latest = pending === null ? history.at(-1) : { ...pending, node: pending.contacted }
      return latest?.node === id && nowMs - latest.startedMs < withinMs
    }).length
  const hasTime = (node: Self): boolean =>
    node.requests.length < PENDING_MAX && !isPartitioned(node)
      ? countRecent(node, REQUEST_GAP_MS) < BATCH_SIZE
      : countRecent(node, BACKLOG_GAP_MS) === 0
  const leader = nodes.find(node => isLeader(node) && hasTime(node))
  if (leader === undefined) return null
  const isRead = !isPartitioned(leader) && rng.between('read', String(n), 1, REQUESTS_PER_READ) === 1
  return { node: leader.id, operation: operationOf(context, isRead ? 'read' : 'write') }
}

/** Each client writes and reads its own key at whichever node believes that it leads. */
export const probingClients: StageClients<ReplicatedLogTypes> = {
  clientCount: () => 12,
  // A request may wait at a partitioned leader until its entry is deleted.
  deadlineMs: 120_000,
  script(context) {
    const { client, nowMs } = context
    const nodes = runningNodes(context)
    const request = checkAtQuorum(context, nodes) ?? checkLastReply(context, nodes) ?? ordinaryRequest(context, nodes)
    // The clients look at different moments, so that each sees the requests of the others.
    return request === null || request === 'wait'
      ? { decideAtMs: nowMs + POLL_MS + 10 * client }
      : { ...request, atMs: nowMs }
  },
}

/** Until then, the partitioned leader of Figure 8 has the log of the paper. */
const FIGURE_8_QUIET_MS = 40_000

/** The clients of Figure 8. One that waits at the old leader is one more reason for it to commit. */
export const figure8Clients: StageClients<ReplicatedLogTypes> = {
  ...probingClients,
  clientCount: () => 6,
  script: context =>
    context.nowMs < FIGURE_8_QUIET_MS
      ? { decideAtMs: FIGURE_8_QUIET_MS + 10 * context.client }
      : probingClients.script(context),
}
