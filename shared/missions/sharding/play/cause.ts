// The class's debrief of a violation in `sharding`: who has a copy of one shard, in which epoch, and with which value.

import type { PlayText } from '#text/missions/sharding'
import { formatText, linesOf } from '../../../i18n/message.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CauseCell, CauseScene, TracedCause } from '../../../sim/model/view/cause.ts'
import { culpritAt, otherNodeOf } from '../../kit/cause-facts.ts'
import type { CausePictures } from '../../kit/mistakes.ts'
import { messageOf } from '../../kit/protocol.ts'
import { violatedShardId } from '../invariants.ts'
import { heldShard, highestEpochOwned } from '../protocol.ts'
import type { Action, Self, Shard, ShardId, ShardingTypes } from '../state.ts'

type Cause = TracedCause<ShardingTypes>
type Scene = CauseScene<ShardingTypes>
type Reply = FactOf<'replied', ShardingTypes>
type Text = PlayText['cause']

/** A step in the move of a shard. `peer` is the other party to the move, and `epoch` the shard's new epoch. */
interface Move {
  kind: keyof Text['moves']
  peer: NodeId
  epoch: number
}

const EMPTY: CauseCell = { label: '' }

function moveOf(self: Self, action: Action): Move | null {
  if (action.kind === 'install-shard' || action.kind === 'ack-move') {
    const { from, body } = messageOf(self, action.message)
    return { kind: action.kind, peer: from, epoch: body.shard.epoch }
  }
  const { outgoingMove } = self.disk
  if (outgoingMove === null || (action.kind !== 'keep-serving' && action.kind !== 'delete-copy')) return null
  return { kind: action.kind, peer: outgoingMove.to, epoch: outgoingMove.shard.epoch + 1 }
}

/** Returns a node's part in a shard, and its copy of the shard if it has one. */
function holdingOf(self: Self, shardId: ShardId, t: Text): { cell: CauseCell; copy?: Shard } {
  const owned = heldShard(self, shardId)
  if (owned !== undefined)
    return { cell: { label: t.owner, note: t.epoch({ epoch: owned.epoch }), fill: 'solid' }, copy: owned }
  const { outgoingMove: move } = self.disk
  if (move?.shard.shardId === shardId)
    return {
      cell: { label: t.sentTo({ peer: move.to }), note: t.epoch({ epoch: move.shard.epoch }) },
      copy: move.shard,
    }
  const epoch = highestEpochOwned(self, shardId)
  return { cell: epoch === 0 ? EMPTY : { label: t.noCopy, note: t.hadEpoch({ epoch }), fill: 'muted' } }
}

/** Shows the epoch of a reply, unless the violation is about the value that was read. */
function replyScene({ violation }: Cause, fact: Reply, isWrong: boolean, t: Text): Scene {
  const { node, client, reply } = fact
  const result = reply.kind === 'value' ? t.value({ value: reply.value }) : t.stored
  const value = violation.invariant === 'linearizable' ? result : t.epoch({ epoch: reply.epoch })
  return {
    fact,
    title: reply.kind === 'value' ? t.answersRead({ node }) : t.answersWrite({ node }),
    outcome: { node, sources: [node], heading: t.client({ number: client + 1 }), value, isWrong },
  }
}

function effectOf(cause: Cause, last: Reply | undefined, t: Text) {
  const { violation } = cause
  const shardId = violatedShardId(violation)
  const { invariant, values } = violation
  if (last === undefined) {
    const { title, ...symptom } = invariant === 'one-owner' ? t.twoOwners : t.lostShard
    const shard = { shardId, epoch: Number(values['epoch']) }
    return { ...symptom, effect: { fact: violation, title: title(shard) } }
  }
  const symptom = invariant === 'no-old-owner' ? t.oldOwner : t.staleValue
  return { ...symptom, effect: replyScene(cause, last, true, t) }
}

function pictureMove(node: NodeId, move: Move, t: Text): Pick<Scene, 'outcome' | 'notes'> {
  const { heading, value, peerNote } = t.moves[move.kind]
  return {
    outcome: { heading, value: formatText(value, move), node, sources: [node] },
    notes: { [move.peer]: linesOf(formatText(peerNote, move)) },
  }
}

export function explainCause(cause: Cause, { cause: t }: PlayText): CausePictures<ShardingTypes> | null {
  const { node, decision, violation, witness } = cause
  if (decision.kind !== 'acted') return null
  const self = culpritAt(cause)
  const move = moveOf(self, decision.action)
  const shardId = violatedShardId(violation)
  const [last, previous] = witness.filter(fact => fact.kind === 'replied').toReversed()
  const key = violation.invariant === 'linearizable' ? last?.reply.key : undefined
  const cellsOf = (holder: Self): CauseCell[] => {
    const { cell, copy } = holdingOf(holder, shardId, t)
    if (key === undefined) return [cell, copy === undefined ? EMPTY : { label: t.onDisk }]
    return [cell, copy === undefined ? EMPTY : { label: String(copy.values[key] ?? 0) }]
  }
  return {
    ...effectOf(cause, last, t),
    otherNode: otherNodeOf(self, last?.node, move?.peer),
    columns: [t.shard({ shardId }), key === undefined ? t.data : t.key({ key })],
    rowsOf: ({ nodes }) => nodes.map(({ self: holder }) => ({ node: holder.id, cells: cellsOf(holder) })),
    decision: { fact: decision, ...(move && pictureMove(node, move, t)), evidence: { nodes: [node] } },
    // The reply that the last one contradicts explains more than a lost message does.
    ...(previous !== undefined && {
      fault: replyScene(cause, previous, false, t),
    }),
  }
}
