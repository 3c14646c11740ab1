import type { NodeId, PendingRequest } from '../../sim/model/types.ts'
import { ownedBy, rangeOf, servedFrom, timeOf } from './state.ts'
import type { Node, Operation, Range } from './types.ts'

/** What a node can tell of load: its own from its desk, that of peers only from their offers and whom it sends on. */

/** Customers are counted over so long, in ms. */
export const WINDOW_MS = 30_000

/** The customers who wait for the desk, in the order in which they came. */
export const lineOf = (self: Node): PendingRequest<Operation>[] =>
  self.requests.filter(({ operation }) => servedFrom(self, rangeOf(operation)) !== undefined)

/** How many customers wait here for a range. */
export const waitingFor = ({ requests }: Node, range: Range): number =>
  requests.filter(({ operation }) => rangeOf(operation) === range).length

const lately = ({ memory, clockMs }: Node): Node['memory']['seen'] =>
  memory.seen.filter(({ atMs }) => clockMs - atMs < WINDOW_MS)

/** Counts a customer who was served here, or sent on to a peer. */
export function noteClient(self: Node, range: Range, to: NodeId | null): void {
  self.memory.seen = [...lately(self), { range, atMs: self.clockMs, to }]
}

/** How many customers were served here lately for a range, or wait for it. */
export const askedOf = (self: Node, range: Range): number =>
  lately(self).filter(one => one.range === range && one.to === null).length + waitingFor(self, range)

export const sentOnTo = (self: Node, peer: NodeId): number => lately(self).filter(({ to }) => to === peer).length

/** The own ranges, the one that is asked for most first. */
export const byHeat = (self: Node): Range[] =>
  self.disk.held
    .map(({ range }) => ({ range, asked: askedOf(self, range) }))
    .toSorted((a, b) => b.asked - a.asked)
    .map(({ range }) => range)

/** So many customers in the window make a range hot. */
const HOT_FROM = 4

/** The own range that is asked for far more than any other; null where none is. */
export function hotRange(self: Node): Range | null {
  const [first, second] = byHeat(self)
  if (first === undefined) return null
  const asked = askedOf(self, first)
  return asked >= HOT_FROM && (second === undefined || asked >= 2 * askedOf(self, second)) ? first : null
}

/** Who gives its only range away splits no load: the same customers come to another desk. */
export const hasOneRange = ({ disk }: Node): boolean => disk.held.length === 1

/** Whether the line is long now, and will be or was so after a customer was served. */
export const isCrowded = (self: Node): boolean =>
  lineOf(self).length >= self.disk.crowdedFrom + (self.memory.crowdedAtMs === null ? 1 : 0)

/** Whether one range alone is too much for the desk: a hot spot, against which no move helps. */
export const isHotSpot = (self: Node): boolean =>
  hasOneRange(self) && (self.memory.crowdedAtMs !== null || isCrowded(self))

export function isSilent(self: Node, peer: NodeId): boolean {
  const heardAtMs = self.memory.heardAtMs[peer]
  return heardAtMs === undefined || self.clockMs - heardAtMs > timeOf(self, 'silenceMs')
}

export function hasOffered(self: Node, peer: NodeId): boolean {
  const atMs = self.memory.offeredAtMs[peer]
  return atMs !== undefined && self.clockMs - atMs < timeOf(self, 'calmMs')
}

/** A guess at a peer's load. Who owns little may own the hot range: customers who were sent there count too. */
const burdenOf = (self: Node, peer: NodeId): number => 2 * ownedBy(self, peer).length + sentOnTo(self, peer)

/** All peers, the best to give a range to first: who is heard, who has offered help, who bears least. */
export const takers = (self: Node): NodeId[] =>
  self.peers.toSorted(
    (a, b) =>
      Number(isSilent(self, a)) - Number(isSilent(self, b)) ||
      Number(hasOffered(self, b)) - Number(hasOffered(self, a)) ||
      burdenOf(self, a) - burdenOf(self, b),
  )

/** All peers, the one that seems to need help most first. */
export const needy = (self: Node): NodeId[] =>
  self.peers.toSorted(
    (a, b) => Number(canSpare(self, b)) - Number(canSpare(self, a)) || burdenOf(self, b) - burdenOf(self, a),
  )

/** Whether a peer is heard and has a range to spare. */
export const canSpare = (self: Node, peer: NodeId): boolean => !isSilent(self, peer) && ownedBy(self, peer).length > 1

/** Whether a peer is heard, and has offered help or owns less than this node. */
export const hasRoom = (self: Node, peer: NodeId): boolean =>
  !isSilent(self, peer) && (hasOffered(self, peer) || ownedBy(self, peer).length < self.disk.held.length)

/** The peers that offered help and own at least two ranges less: a move evens that out, crowd or no crowd. */
export const poorHelpers = (self: Node): NodeId[] =>
  Object.keys(self.memory.offeredAtMs).filter(peer => ownedBy(self, peer).length + 2 <= self.disk.held.length)
