// The network and the clients that look for mistakes in `crdt`. Each item has one owner, the only client that changes
// it, who therefore knows what a replica may show. The owners take turns to add their item, to remove it, or to do both
// concurrently at two replicas. In between, they read any replica that has gone wrong.

import type { AdversaryContext, AdversaryVerdict } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { ScriptContext } from '../../sim/model/workload.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { observeNode, pickOne, studentNodes } from '../kit/stages.ts'
import { findSurvivingAdd } from './invariants.ts'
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

/** Adds the item at a peer of the target or, half of the times that the target lists it, removes it there. */
function startTurn(context: Context, target: NodeId, ownAdd: OwnAdd): NextStep {
  const { item } = ownAdd
  const peer = pickOne(context, 'peer', context.reachableFrom(target)) ?? target
  const removes = isListedAt(context, target, item) && pickOne(context, 'removes', [true, false])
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

function nextOfOwner(context: Context, item: Item): NextStep {
  const { client, nowMs, previous, history, cluster } = context
  const adds = history.flatMap(({ reply, operation }) =>
    reply?.kind === 'added' ? reply.tag : operation.kind === 'add' ? operation.previous.tag : [],
  )
  const ownAdd = { item, tag: adds.at(-1) ?? FIRST_ADD }
  const turn = Math.floor(nowMs / turnLengthMs(context))
  const target = targetOf(context, turn)
  if (previous?.reply?.kind === 'added') return followAdd(context, target, ownAdd)
  const wrong = previous?.operation.kind === 'read' ? undefined : findWrongReplica(context, ownAdd)
  if (wrong !== undefined) return send(context, wrong, { kind: 'read', item })
  // An owner waits, or skips its turn, while the target or most nodes are merging, so that slow students can keep up.
  const { self, isUp } = observeNode(cluster, target)
  const busy = cluster.nodes.filter(node => node.isUp && node.self.memory.queue.length > 0)
  const isReady = isUp && self.memory.queue.length === 0 && 2 * busy.length < cluster.nodes.length
  const hasHadTurn = previous !== null && previous.startedMs >= turn * turnLengthMs(context)
  if (turn % GROCERIES.length === client && isReady && !hasHadTurn) return startTurn(context, target, ownAdd)
  // An item may also be missing because it was removed. The replica must then answer.
  const isGone = previous?.reply?.kind === 'removed' && !isListedAt(context, target, item)
  if (isGone && isUp && covers(stateOf(self.disk, item).seen, ownAdd.tag) && pickOne(context, 'checks', [true, false]))
    return send(context, target, { kind: 'read-own', ...ownAdd })
  return { decideAtMs: nowMs + POLL_MS }
}

/** The owners, of whom that of the eggs begins, because no replica has eggs. A start position keeps its own clients. */
export const probingClients: StageClients<CrdtTypes> = {
  ...scheduledClients,
  script(context) {
    if (context.position !== undefined) return scheduledClients.script(context)
    const item = GROCERIES.at(-1 - context.client)
    return item === undefined ? null : nextOfOwner(context, item)
  },
}
