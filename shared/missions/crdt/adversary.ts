// The network and the clients that look for mistakes in `crdt`. Each item has one owner, the only client that changes
// it, who therefore knows what a replica may show. The owners take turns to add their item, to remove it, or to do both
// concurrently at two replicas. In between, they read any replica that has gone wrong.

import type { AdversaryContext, AdversaryVerdict } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { ScriptContext } from '../../sim/model/workload.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { observeNode, pickOne, runningNodes, sinceLastRequestMs, studentNodes } from '../kit/stages.ts'
import { findSurvivingAdd } from './invariants.ts'
import { contentOf } from './metrics.ts'
import { covers } from './or-set.ts'
import { GROCERIES, stateOf } from './state.ts'
import type { CrdtTypes, Item, Operation, OwnAdd } from './state.ts'
import { FIRST_ADD, scheduledClients } from './workload.ts'

type Context = ScriptContext<CrdtTypes>
type NextStep = ReturnType<StageClients<CrdtTypes>['script']>

// The network

/** For how long into a client's read its own add stays away. */
const HIDDEN_MS = 6_000

/** Holds every state that would bring an add to the replica at which its client is waiting to read it. */
export function adversary({ to, body, cluster, nowMs }: AdversaryContext<CrdtTypes>): AdversaryVerdict {
  const { seen } = stateOf(observeNode(cluster, to).self.disk, body.item)
  const isAwaited = cluster.clients.some(({ pending }) => {
    if (pending?.contacted !== to || pending.operation.kind !== 'read-own') return false
    const { item, tag } = pending.operation
    return (
      item === body.item && covers(body.state.seen, tag) && !covers(seen, tag) && nowMs - pending.startedMs < HIDDEN_MS
    )
  })
  return isAwaited ? 'hold' : 'deliver'
}

// The clients

const POLL_MS = 1_000
/** The time from one owner's turn to the next one's. */
const TURN_MS = 12_000
/** A student who has had no work for this many turns gets an extra one. */
const IDLE_TURNS_MAX = 1.5
/** By this time after an update, its message has reached the peers. */
const SPREAD_MS = 3_000

const turnLengthMs = ({ level }: Context): number => TURN_MS * (handlesMessagesManually(level) ? 2 : 1)

const send = ({ nowMs }: Context, node: NodeId, operation: Operation): NextStep => ({ atMs: nowMs, node, operation })

const isListedAt = ({ cluster }: Context, node: NodeId, item: Item): boolean =>
  stateOf(observeNode(cluster, node).self.disk, item).tags.length > 0

/** Returns the replica at which a turn is aimed: that of each student in turn. */
function targetOf({ cluster, nodes }: Context, turn: number): NodeId {
  const students = studentNodes(cluster)
  const targets = students.length > 0 ? students : nodes
  return targets[turn % targets.length] ?? 'A'
}

/** Returns whether no peer within reach has a later update. More updates would not help a paused replica. */
function isUpToDate({ cluster, reachableFrom }: Context, id: NodeId): boolean {
  const changedAtMs = (node: NodeId, item: Item) => stateOf(observeNode(cluster, node).self.disk, item).changedAtMs
  return reachableFrom(id).every(peer => GROCERIES.every(item => changedAtMs(peer, item) <= changedAtMs(id, item)))
}

/** Returns a student's replica that has long had no merge and no client to decide about, as happens in a minority. */
function findIdleReplica(context: Context): NodeId | undefined {
  const { cluster, nowMs } = context
  const idleMs = IDLE_TURNS_MAX * turnLengthMs(context)
  const recentReads = cluster.clients
    .flatMap(({ history, pending }) => [
      ...history,
      ...(pending === null ? [] : [{ ...pending, node: pending.contacted }]),
    ])
    .filter(({ operation, startedMs }) => operation.kind === 'read-own' && nowMs - startedMs < idleMs)
  return runningNodes(context).find(
    ({ id, memory, clockMs }) =>
      studentNodes(cluster).includes(id) &&
      memory.queue.length === 0 &&
      clockMs - memory.stepAtMs >= idleMs &&
      recentReads.every(({ node }) => node !== id) &&
      isUpToDate(context, id),
  )?.id
}

/** Allows one owner at a time an extra turn, once the latest request has had its effect. */
const mayTakeExtraTurn = (context: Context): boolean =>
  Math.floor(context.nowMs / POLL_MS) % GROCERIES.length === context.client && sinceLastRequestMs(context) >= SPREAD_MS

/** Adds the item at a peer of the target. Later turns remove it there, half of the times that the target lists it. */
function startTurn(context: Context, target: NodeId, ownAdd: OwnAdd): NextStep {
  const { item } = ownAdd
  const peer = pickOne(context, 'peer', context.reachableFrom(target)) ?? target
  const removes =
    context.previous !== null && isListedAt(context, target, item) && pickOne(context, 'removes', [true, false])
  return send(
    context,
    peer,
    removes ? { kind: 'remove', item } : { kind: 'add', item, previous: ownAdd, isOwner: true },
  )
}

/** Outruns an add: removes the item at a replica that still has an older tag, or else reads it at the target. */
function followAdd(context: Context, target: NodeId, ownAdd: OwnAdd): NextStep {
  const { item } = ownAdd
  if (!isListedAt(context, target, item)) return send(context, target, { kind: 'read-own', ...ownAdd })
  const near = [target, ...context.reachableFrom(target)]
  const far = context.nodes.filter(id => !near.includes(id))
  return send(context, pickOne(context, 'remover', far) ?? target, { kind: 'remove', item })
}

/** Returns a running replica that has seen the owner's latest add, but whose list contradicts the updates it has. */
const findWrongReplica = ({ cluster }: Context, { item, tag }: OwnAdd): NodeId | undefined =>
  cluster.nodes.find(({ self, isUp }) => {
    const state = stateOf(self.disk, item)
    return isUp && covers(state.seen, tag) && state.tags.length > 0 !== (findSurvivingAdd(state) !== undefined)
  })?.self.id

function latestAddOf({ history }: Context, item: Item): OwnAdd {
  const adds = history.flatMap(({ reply, operation }) =>
    reply?.kind === 'added' ? reply.tag : operation.kind === 'add' ? operation.previous.tag : [],
  )
  return { item, tag: adds.at(-1) ?? FIRST_ADD }
}

function nextOfOwner(context: Context, item: Item): NextStep {
  const { client, nowMs, previous, cluster } = context
  const ownAdd = latestAddOf(context, item)
  const turn = Math.floor(nowMs / turnLengthMs(context))
  const target = targetOf(context, turn)
  const isOwnTurn = turn % GROCERIES.length === client
  const hasJustAdded = previous?.reply?.kind === 'added' && previous.endedMs === nowMs
  if (hasJustAdded && isOwnTurn) return followAdd(context, target, ownAdd)
  // Messages take seconds, so the first card of a round comes from a client.
  if (turn === 0 && previous?.reply?.kind === 'removed') return send(context, target, { kind: 'read-own', ...ownAdd })
  const wrong = previous?.operation.kind === 'read' ? undefined : findWrongReplica(context, ownAdd)
  if (wrong !== undefined) return send(context, wrong, { kind: 'read', item })
  // An owner waits, or skips its turn, while the target or most nodes are merging, so that slow students can keep up.
  const { self, isUp } = observeNode(cluster, target)
  const busy = cluster.nodes.filter(node => node.isUp && node.self.memory.queue.length > 0)
  const isReady = isUp && self.memory.queue.length === 0 && 2 * busy.length < cluster.nodes.length
  const hasHadTurn = previous !== null && previous.startedMs >= turn * turnLengthMs(context)
  if (isOwnTurn && isReady && !hasHadTurn) return startTurn(context, target, ownAdd)
  const idle = !isOwnTurn && mayTakeExtraTurn(context) ? findIdleReplica(context) : undefined
  // A replica that is cut off from all peers has nothing to merge, but a client may still bring its add from elsewhere.
  if (idle !== undefined)
    return context.reachableFrom(idle).length > 0
      ? startTurn(context, idle, ownAdd)
      : send(context, idle, { kind: 'read-own', ...ownAdd })
  // An item may also be missing because it was removed. The replica must then answer.
  const isGone = previous?.reply?.kind === 'removed' && !isListedAt(context, target, item)
  if (isGone && isUp && covers(stateOf(self.disk, item).seen, ownAdd.tag) && pickOne(context, 'checks', [true, false]))
    return send(context, target, { kind: 'read-own', ...ownAdd })
  return { decideAtMs: nowMs + POLL_MS }
}

/**
 * The owners. A guided round opens with a plain add, of the eggs that no replica has. An unguided one opens with the
 * milk and the bread, whose adds each meet a concurrent remove.
 */
export const probingClients: StageClients<CrdtTypes> = {
  ...scheduledClients,
  script(context) {
    const item = (context.stage === 'guided' ? GROCERIES.toReversed() : GROCERIES)[context.client]
    return item === undefined ? null : nextOfOwner(context, item)
  },
}

/** When the owner of the eggs looks whether the lists are equal. The last time leaves 40 s for a few verdicts. */
const LATE_TURNS_AT_MS = [28_000, 56_000, 84_000, 112_000, 140_000]

/** Adds and removes the eggs concurrently, which gives every replica a merge, but only if all lists are equal. */
function nextOfLateOwner(context: Context): NextStep {
  const { nowMs, previous, nodes } = context
  const item = 'eggs'
  const ownAdd = latestAddOf(context, item)
  const others = nodes.filter(id => id !== previous?.node)
  const node = pickOne(context, 'replica', others) ?? 'A'
  if (previous?.reply?.kind === 'added') return send(context, node, { kind: 'remove', item })
  const wrong = findWrongReplica(context, ownAdd)
  if (wrong !== undefined)
    return previous?.operation.kind === 'read' ? null : send(context, wrong, { kind: 'read', item })
  const hasConverged = new Set(runningNodes(context).map(({ disk }) => contentOf(disk))).size === 1
  if (hasConverged && LATE_TURNS_AT_MS.includes(nowMs))
    return send(context, node, { kind: 'add', item, previous: ownAdd, isOwner: true })
  return { decideAtMs: nowMs - (nowMs % POLL_MS) + POLL_MS }
}

/** The clients of the position `five-lists`: the scheduled ones, and an owner for a cluster that finishes early. */
export const fiveListsClients: StageClients<CrdtTypes> = {
  clientCount: (nodes, level) => scheduledClients.clientCount(nodes, level) + 1,
  script: context =>
    context.client === context.cluster.clients.length - 1 ? nextOfLateOwner(context) : scheduledClients.script(context),
}
