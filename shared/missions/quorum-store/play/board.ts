// The board of `quorum-store`: what the coordinator knows about each replica, its own quorum, and one that the student
// can move. Every replica keeps its place, with the student's own on the left.

import type { PlayText } from '#text/missions/quorum-store'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Board, BoardSize, Handle } from '../../../sim/model/view/board.ts'
import type { BoardContext } from '../../../sim/model/view/play.ts'
import { requestOnCard } from '../../kit/play.ts'
import { activeRequests, localValue, replicaCount } from '../protocol.ts'
import { currentEpoch, isNewerVersion, keysInEpoch, quorumSizes } from '../state.ts'
import type { ActiveRequest, Coordination, Key, QuorumSizes, QuorumStoreTypes, Self } from '../state.ts'
import { drawQuorums, pitchOf, stackSizeOf } from './quorum-picture.ts'
import type { Quorum, Replica } from './quorum-picture.ts'

type Context = BoardContext<QuorumStoreTypes>

/** Returns the key of the request, or else the one that clients use most. */
export const keyInFocus = (self: Self, active: ActiveRequest | undefined): Key =>
  active?.request.operation.key ?? keysInEpoch(currentEpoch(self.timings))[0]

/** Returns the quorum sizes of the request, or else the current ones. */
export const sizesInFocus = (self: Self, active: ActiveRequest | undefined): QuorumSizes =>
  active?.request.operation ?? quorumSizes(self.timings)

const columnIds = (self: Self): NodeId[] => [self.id, ...self.peers]

const reportedCopy = ({ responses, acks, valueToStore }: Coordination, id: NodeId): Replica['copy'] =>
  acks.includes(id) ? valueToStore : (responses[id] ?? null)

/** Returns what the node knows of each replica. Without a request, it knows only its own. */
export function knownReplicas(self: Self, active: ActiveRequest | undefined, t: PlayText): Replica[] {
  const local = localValue(self, keyInFocus(self, active))
  if (active === undefined) return columnIds(self).map(id => ({ id, copy: id === self.id ? local : null }))
  return columnIds(self).map(id => {
    const copy = reportedCopy(active.coordination, id)
    // A request counts the node's own replica as it was at the query, even if a newer value has arrived since.
    const isSuperseded = id === self.id && copy !== null && isNewerVersion(local.version, copy.version)
    return { id, copy, ...(isSuperseded && { staleLabel: t.board.earlier }) }
  })
}

/** Returns the outline around the replicas that have responded in the request's current phase. */
export function gatheredQuorum(
  self: Self,
  { request, coordination }: ActiveRequest,
  t: PlayText,
  isUnguided = false,
): Quorum {
  const isStoring = coordination.phase === 'store'
  const members = isStoring ? coordination.acks : Object.keys(coordination.responses)
  const size = isStoring ? request.operation.writeQuorum : request.operation.readQuorum
  const ids = columnIds(self)
  return {
    first: 0,
    count: ids.findLastIndex(id => members.includes(id)) + 1,
    gaps: ids.flatMap((id, column) => (members.includes(id) ? [] : column)),
    color: 'accent',
    label: (isUnguided ? t.board.uncounted : t.board)[isStoring ? 'stored' : 'replied']({
      key: request.operation.key,
      count: members.length,
      size,
    }),
  }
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

/** The node cannot know which replicas another operation uses, so the student can move that quorum anywhere. */
function movableQuorum(self: Self, active: ActiveRequest | undefined, context: Context, t: PlayText): Quorum {
  const { readQuorum, writeQuorum } = sizesInFocus(self, active)
  const isStoring = active?.coordination.phase === 'store'
  const count = isStoring ? readQuorum : writeQuorum
  const label = isStoring ? t.board.anyRead({ size: count }) : t.board.anyWrite({ size: count })
  const max = replicaCount(self) - count
  const first = Math.min(max, context.explored['first'] ?? max)
  const range = { min: 0, max, step: 1, pxPerStep: pitchOf(context.size, replicaCount(self)) }
  const valueText = columnIds(self)
    .slice(first, first + count)
    .join(', ')
  const handle: Handle = { kind: 'slide', label, valueText, size: [0, 0], name: 'first', value: first, ...range }
  return { first, count, label, color: 'ink', isArbitrary: true, handle }
}

export function drawBoard(self: Self, context: Context, t: PlayText): Board {
  const active = requestInFocus(self, context.situation)
  const { readQuorum } = sizesInFocus(self, active)
  // In the challenge a request ends within a second or two, so its responses stay until the next one.
  const ended = context.isUnguided && !active ? Object.values(self.memory.coordinations).at(-1) : undefined
  const replicas = ended
    ? columnIds(self).map(id => ({ id, copy: reportedCopy(ended, id) }))
    : knownReplicas(self, active, t)
  const own: Quorum =
    active === undefined
      ? { first: 0, count: readQuorum, color: 'accent', label: t.board.readQuorum({ size: readQuorum }) }
      : gatheredQuorum(self, active, t, context.isUnguided)
  const handle: Handle = { kind: 'act', label: t.board.setQuorums, size: [0, 0], action: { kind: 'set-quorum-sizes' } }
  const quorums = [{ ...own, handle }, movableQuorum(self, active, context, t)]
  const newestHandle = active && writeBackHandle(active, replicas, context.size, t)
  return drawQuorums({ ownId: self.id, replicas, quorums, ...(newestHandle && { newestHandle }) }, context, t)
}
