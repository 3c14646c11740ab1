// The board of `quorum-store`: what the coordinator knows about each replica, its own quorum, and the worst
// quorum that another request could have. The two overlap only if the request may advance.
// A replica's card has its own picture, and a node without a request draws no quorum.

import type { PlayText } from '#text/missions/quorum-store'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Board, BoardSize, Handle } from '../../../sim/model/view/board.ts'
import type { BoardContext, IdleStatus } from '../../../sim/model/view/play.ts'
import { messageOnCard, requestOnCard } from '../../kit/play.ts'
import { isMessage } from '../../kit/protocol.ts'
import { activeRequests, knownHolders, responseCount } from '../protocol.ts'
import { localValue, needsDecision } from '../replica.ts'
import { currentEpoch, isNewerVersion, keysInEpoch, quorumSizes } from '../state.ts'
import type { ActiveRequest, Coordination, Key, QuorumSizes, QuorumStoreTypes, Self } from '../state.ts'
import { describeRequest } from './deciding-facts.ts'
import { columnIds, drawQuorums, stackSizeOf } from './quorum-picture.ts'
import type { Quorum, Replica } from './quorum-picture.ts'
import { drawStore } from './replica-picture.ts'

type Context = BoardContext<QuorumStoreTypes>

/** Returns the key of the request, or else the one that clients use most. */
export const keyInFocus = (self: Self, active: ActiveRequest | undefined): Key =>
  active?.request.operation.key ?? keysInEpoch(currentEpoch(self.timings))[0]

/** Returns the quorum sizes of the request, or else the current ones. */
export const sizesInFocus = (self: Self, active: ActiveRequest | undefined): QuorumSizes =>
  active?.request.operation ?? quorumSizes(self.timings)

const reportedCopy = ({ responses, acks, valueToStore }: Coordination, id: NodeId): Replica['copy'] =>
  acks.includes(id) ? valueToStore : (responses[id] ?? null)

const onlyOwnReplica = (self: Self, key: Key): Replica[] =>
  columnIds(self).map(id => ({ id, copy: id === self.id ? localValue(self, key) : null }))

/** Returns what the node knows of each replica. Without a request, it knows only its own. */
function knownReplicas(self: Self, active: ActiveRequest | undefined): Replica[] {
  const key = keyInFocus(self, active)
  if (active === undefined) return onlyOwnReplica(self, key)
  const local = localValue(self, key)
  return columnIds(self).map(id => {
    const copy = reportedCopy(active.coordination, id)
    // A request counts the node's own replica as it was at the query, even if a newer value has arrived since.
    const isSuperseded = id === self.id && copy !== null && isNewerVersion(local.version, copy.version)
    return { id, copy, ...(isSuperseded && { isSuperseded }) }
  })
}

/** The replicas that count towards a request's next step, and the size of the quorum that must not miss them. */
interface Tally {
  kind: 'replied' | 'newest' | 'stored'
  members: readonly NodeId[]
  size: number
  otherSize: number
}

/** Once a read has R responses, only the replicas with the newest value count: the next read must meet one of them. */
function tallyOf({ request: { operation }, coordination }: ActiveRequest): Tally {
  const members = knownHolders(coordination)
  const { readQuorum, writeQuorum } = operation
  const { phase, responses } = coordination
  if (phase === 'store') return { kind: 'stored', members, size: writeQuorum, otherSize: readQuorum }
  if (operation.kind === 'write' || responseCount(coordination) < readQuorum)
    return { kind: 'replied', members: Object.keys(responses), size: readQuorum, otherSize: writeQuorum }
  return { kind: 'newest', members, size: writeQuorum, otherSize: readQuorum }
}

/** Returns the peers that have not answered the request's current phase. */
export function missingAnswers(self: Self, active: ActiveRequest): IdleStatus['awaits'] {
  const { kind, members, size } = tallyOf(active)
  if (kind === 'newest') return undefined
  return { nodes: self.peers.filter(peer => !members.includes(peer)), count: size - members.length }
}

/** Returns the columns of an outline around these replicas. */
export function outlineAround(self: Self, members: readonly NodeId[]): Pick<Quorum, 'first' | 'count' | 'gaps'> {
  const isMember = columnIds(self).map(id => members.includes(id))
  const first = Math.max(0, isMember.indexOf(true))
  const gaps = isMember.flatMap((isInside, column) => (isInside || column < first ? [] : column))
  return { first, count: isMember.lastIndexOf(true) - first + 1, gaps }
}

/** Returns the outline around the replicas that count towards the request's next step. */
function gatheredQuorum(self: Self, active: ActiveRequest, t: PlayText, isUnguided = false): Quorum {
  const { kind, members, size } = tallyOf(active)
  const values = { key: active.request.operation.key, count: members.length, size }
  const label = (isUnguided ? t.board.uncounted : t.board)[kind](values)
  return { ...outlineAround(self, members), color: 'accent', label }
}

/** Returns the request on the decision card, or else the oldest. */
export function requestInFocus(self: Self, situation: Context['situation']): ActiveRequest | undefined {
  const active = activeRequests(self)
  return active.find(({ request }) => request.n === requestOnCard(situation)?.n) ?? active[0]
}

/** Returns the handle that writes back a read's newest value by dragging it onto a stale replica. */
function writeBackHandle(
  { request, coordination }: ActiveRequest,
  replicas: readonly Replica[],
  size: BoardSize,
  t: PlayText,
): Handle | undefined {
  if (request.operation.kind !== 'read' || coordination.phase !== 'query') return undefined
  const action = { kind: 'write-back', request: request.n }
  const targets = replicas
    .filter(
      ({ copy }) =>
        copy !== null &&
        replicas.some(other => other.copy !== null && isNewerVersion(other.copy.version, copy.version)),
    )
    .map(({ id }) => ({ key: `middle ${id}`, label: t.board.writeBackTo({ node: id }), action }))
  if (targets.length === 0) return undefined
  return { kind: 'drag', label: t.board.newestValue, size: stackSizeOf(size, replicas.length), targets }
}

/**
 * Returns the quorum that avoids the counted replicas as far as it can. If R + W exceeds N + 1, it overlaps them before
 * the request has its own quorum. It is then left out, because it would invite a step that the rules forbid.
 */
function worstQuorums(self: Self, { kind, members, size, otherSize }: Tally, t: PlayText): Quorum[] {
  const ids = columnIds(self)
  const outsiders = ids.filter(id => !members.includes(id))
  if (outsiders.length < otherSize && members.length < size) return []
  const worst = [...ids.filter(id => members.includes(id)), ...outsiders].slice(-otherSize)
  const label = t.board[kind === 'replied' ? 'worstWrite' : 'worstRead']({ size: otherSize })
  return [{ ...outlineAround(self, worst), label, color: 'ink', isHypothetical: true }]
}

/** Draws the node's replica of the key that it last stored, or was told about. */
function drawWaiting(self: Self, context: Context, t: PlayText): Board {
  const key = self.inbox.findLast(({ body }) => body.kind !== 'query')?.body.key ?? keyInFocus(self, undefined)
  const title = t.board.ownReplica({ key })
  const board = drawQuorums({ ownId: self.id, replicas: onlyOwnReplica(self, key), quorums: [], title }, context, t)
  return { ...board, subject: key }
}

/** Draws the card's store, or else a request. */
export function drawBoard(self: Self, context: Context, t: PlayText): Board {
  const message = messageOnCard(context.situation)
  if (isMessage(message, 'store') && needsDecision(self, message)) return drawStore(self, message, context, t)
  const active = requestInFocus(self, context.situation)
  if (active === undefined) return drawWaiting(self, context, t)
  const replicas = knownReplicas(self, active)
  const own = gatheredQuorum(self, active, t, context.isUnguided)
  const handle: Handle = { kind: 'act', label: t.board.setQuorums, size: [0, 0], action: { kind: 'set-quorum-sizes' } }
  const quorums = [{ ...own, handle }, ...worstQuorums(self, tallyOf(active), t)]
  const newestHandle = writeBackHandle(active, replicas, context.size, t)
  const board = drawQuorums({ ownId: self.id, replicas, quorums, ...(newestHandle && { newestHandle }) }, context, t)
  return { ...board, subject: keyInFocus(self, active), decidingFacts: describeRequest(active, replicas, t) }
}
