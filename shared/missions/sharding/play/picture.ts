// What a picture of `sharding` shows: where the shards are, their load, and the queue. A picture is made from one
// node's knowledge or from the global state, and `board.ts` draws it.

import type { NodeId } from '../../../sim/model/types.ts'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import { cutOffFrom } from '../../../sim/model/view/shapes.ts'
import { nodesInOrder } from '../../kit/play.ts'
import { isMessage } from '../../kit/protocol.ts'
import type { MessageOf } from '../../kit/protocol.ts'
import {
  hasOpenOffer,
  hotShardId,
  isPendingMove,
  isReportedOverloaded,
  isSuspected,
  pendingRequestCount,
  queueOf,
  shardLoad,
  unackedShardId,
} from '../protocol.ts'
import { SHARD_IDS, heldShard, highestEpochOwned, ownerOnMap, shardIdOf } from '../state.ts'
import type { Message, Self, ShardId, ShardingTypes } from '../state.ts'

/** A shard on its way. `peer` is the other end, or null if the node knows of the move only from gossip. */
interface Transfer {
  direction: 'in' | 'out'
  peer: NodeId | null
  epoch: number
  /** The MOVE in the inbox, if it has arrived. */
  message?: number
}

/** One key range, as it is at the student's node. */
export interface Slot {
  shardId: ShardId
  /** `copy` is what the sender keeps until the acknowledgement, and `served-copy` one that it wrongly still serves. */
  content: 'owned' | 'copy' | 'served-copy' | 'empty'
  /** The highest epoch in which the node has owned the shard, or 0. */
  epoch: number
  /** The recent requests if the node serves the shard, and otherwise the clients that wait for it here. */
  load: number
  transfer: Transfer | null
}

export interface PeerPicture {
  id: NodeId
  shardIds: readonly ShardId[]
  /**
   * `busy` means that the peer has reported an overload, `idle` that it has offered help, `offered` that the student
   * has offered help to it, and `unanswered` that no shard has come of that offer. `acked` and `unacked` mark the
   * recipient of the outgoing shard.
   */
  status: 'acked' | 'unacked' | 'busy' | 'idle' | 'offered' | 'unanswered' | 'silent' | 'crashed' | 'paused' | null
  /** Only the coach and the debrief know this. */
  queueLength?: number
}

export interface ShardPicture {
  ownId: NodeId
  /** Indexed by shard id. */
  slots: readonly Slot[]
  peers: readonly PeerPicture[]
  hotShardId: ShardId | null
  queue: readonly { request: number; shardId: ShardId }[]
  overloadThreshold: number
  /** The nodes that a partition separates from the student's. */
  cutOff?: readonly NodeId[]
  /** A shard to which something bad happens, and what that is. */
  harm?: { shardId: ShardId; label: string }
  /** What a picture of the debrief points out: a peer, a shard, or both. */
  highlight?: { peer?: NodeId; shardId?: ShardId; label: string }
}

/** The protocol has no message that declines an offer, so the board says after this long that no shard has come. */
const OFFER_PATIENCE_MS = 12_000

/** Returns the MOVE messages that need a response. */
export const pendingMoves = (self: Self): MessageOf<Message, 'move'>[] =>
  self.inbox.flatMap(message => (isMessage(message, 'move') && isPendingMove(self, message) ? [message] : []))

function knownSlot(self: Self, shardId: ShardId, moves: readonly MessageOf<Message, 'move'>[]): Slot {
  const { outgoingMove, map } = self.disk
  const outgoing = outgoingMove?.shard.shardId === shardId ? outgoingMove : null
  const move = moves.find(({ body }) => body.shard.shardId === shardId)
  const isHeld = heldShard(self, shardId) !== undefined
  const transfer = (): Transfer | null => {
    if (move !== undefined) return { direction: 'in', peer: move.from, epoch: move.body.shard.epoch, message: move.n }
    if (outgoing !== null && unackedShardId(self) !== null)
      return { direction: 'out', peer: outgoing.to, epoch: outgoing.shard.epoch + 1 }
    const isAnnounced = !isHeld && ownerOnMap(self, shardId) === self.id
    return isAnnounced ? { direction: 'in', peer: null, epoch: map.epochs[shardId] ?? 0 } : null
  }
  const content = (): Slot['content'] => {
    if (isHeld) return 'owned'
    if (outgoing === null) return 'empty'
    return outgoing.isServed ? 'served-copy' : 'copy'
  }
  const isServed = isHeld || outgoing?.isServed === true
  return {
    shardId,
    content: content(),
    epoch: highestEpochOwned(self, shardId),
    load: isServed ? shardLoad(self, shardId) : pendingRequestCount(self, shardId),
    transfer: transfer(),
  }
}

function knownStatus(self: Self, peer: NodeId): PeerPicture['status'] {
  const { lastHeard, lastOfferSent } = self.memory
  if (self.disk.outgoingMove?.to === peer) return unackedShardId(self) === null ? 'acked' : 'unacked'
  if (lastHeard[peer] !== undefined && isSuspected(self, peer)) return 'silent'
  const isBusy = isReportedOverloaded(self, peer)
  // An idle node cares about its own offer, and an overloaded one about who can take a shard.
  if (isBusy && self.memory.overloadedAtMs !== null) return 'busy'
  if (!isBusy && hasOpenOffer(self, peer)) return 'idle'
  if (lastOfferSent?.to === peer && self.clockMs - lastOfferSent.atMs < self.timings.idleAfterMs)
    return self.clockMs - lastOfferSent.atMs < OFFER_PATIENCE_MS ? 'offered' : 'unanswered'
  return isBusy ? 'busy' : null
}

/**
 * Returns what a node knows. A shard that is on its way is drawn there, and not at a peer. Of several MOVE messages for
 * one shard, the one with the inbox number `shownMessage` is drawn, or else the first.
 */
export function knownPicture(self: Self, shownMessage?: number): ShardPicture {
  const moves = pendingMoves(self).toSorted((a, b) => Number(b.n === shownMessage) - Number(a.n === shownMessage))
  const slots = SHARD_IDS.map(shardId => knownSlot(self, shardId, moves))
  const settled = slots
    .filter(({ shardId, transfer }) => transfer === null || transfer.epoch < (self.disk.map.epochs[shardId] ?? 0))
    .map(({ shardId }) => shardId)
  return {
    ownId: self.id,
    slots,
    peers: self.peers.map(id => ({
      id,
      shardIds: settled.filter(shardId => ownerOnMap(self, shardId) === id),
      status: knownStatus(self, id),
    })),
    hotShardId: hotShardId(self),
    queue: queueOf(self).map(({ n, operation }) => ({ request: n, shardId: shardIdOf(operation) })),
    overloadThreshold: self.disk.overloadThreshold,
  }
}

/** Returns the node's own state with the true shards and queues of its peers. */
export function truePicture(self: Self, truth: GlobalState<ShardingTypes>, shownMessage?: number): ShardPicture {
  const peers = nodesInOrder(truth, self.peers).map(({ self: peer, state }): PeerPicture => ({
    id: peer.id,
    shardIds: peer.disk.shards.map(({ shardId }) => shardId),
    status: state === 'crashed' || state === 'paused' ? state : null,
    queueLength: queueOf(peer).length,
  }))
  const known = knownPicture(self, shownMessage)
  const hasArrived = ({ shardId, transfer }: Slot): boolean =>
    transfer?.direction === 'out' && peers.some(({ shardIds }) => shardIds.includes(shardId))
  const slots = known.slots.map(slot => (hasArrived(slot) ? { ...slot, transfer: null } : slot))
  return { ...known, slots, peers, cutOff: cutOffFrom(truth, self.id) }
}

export const withSlot = (picture: ShardPicture, shardId: ShardId, change: Partial<Slot>): ShardPicture => ({
  ...picture,
  slots: picture.slots.map(slot => (slot.shardId === shardId ? { ...slot, ...change } : slot)),
})

export const withPeer = (picture: ShardPicture, id: NodeId, change: Partial<PeerPicture>): ShardPicture => ({
  ...picture,
  peers: picture.peers.map(peer => (peer.id === id ? { ...peer, ...change } : peer)),
})

/** Returns the picture after a shard has arrived at `owner`. Null means that it is at no node. */
export function withOwner(picture: ShardPicture, shardId: ShardId, owner: NodeId | null): ShardPicture {
  const isOwn = owner === picture.ownId
  const peers = picture.peers.map(peer => {
    const others = peer.shardIds.filter(other => other !== shardId)
    return { ...peer, shardIds: peer.id === owner ? [...others, shardId].toSorted((a, b) => a - b) : others }
  })
  if (isOwn) return withSlot({ ...picture, peers }, shardId, { content: 'owned', transfer: null })
  const queue = picture.queue.filter(client => client.shardId !== shardId)
  return withSlot({ ...picture, peers, queue }, shardId, { content: 'empty', load: 0, transfer: null })
}
