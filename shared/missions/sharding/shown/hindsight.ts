import type {
  DebriefSpec,
  DecisionReview,
  Surprise,
  GlobalNodeState,
  GlobalState,
} from '../../../sim/model/view/screen.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { nodesWhere } from '../../from-above.ts'
import { rangeInHand } from '../actions/giving.ts'
import { isMessage } from '../../usual/in-hand.ts'
import { isGoodTaker } from '../allows.ts'
import { hasOneRange, hotRange, isHotSpot, lineOf, waitingFor } from '../load.ts'
import { RANGES, heldOf, isNew, ownedBy, ownerOf, servedFrom, takenOf } from '../state.ts'
import type { Action, Range, Self, Sharding } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'

type Above = GlobalState<Sharding>

/** A line of so many is worth a headline. */
const LONG_LINE = 3

/** How many wait at a desk; nobody does at one that is down. */
export const waitingAt = ({ self, state }: GlobalNodeState<Sharding>): number =>
  state === 'crashed' ? 0 : lineOf(self).length

export const nodeNamed = ({ nodes }: Above, id: NodeId): GlobalNodeState<Sharding> | undefined =>
  nodes.find(({ self }) => self.id === id)

/** The nodes that would answer for a range. */
const serversOf = (truth: Above, range: Range): NodeId[] =>
  nodesWhere(truth, ({ self }) => servedFrom(self, range) !== undefined)

/** The ranges that a node's map has at another node than the one that holds them. */
export const misplaced = (self: Self, truth: Above): { range: Range; holder: NodeId }[] =>
  RANGES.flatMap(range => {
    const holders = nodesWhere(truth, node => heldOf(node.self, range) !== undefined)
    return holders[0] === undefined || holders.includes(ownerOf(self, range)) ? [] : { range, holder: holders[0] }
  })

function review({ did, was }: DebriefWords, self: Self, action: Action, truth: Above): DecisionReview | null {
  switch (action.kind) {
    case 'give':
    case 'offer': {
      const peer = nodeNamed(truth, action.to)
      if (peer === undefined) return null
      const { to } = action
      const isDown = peer.state !== 'ok'
      const [theirs, own] = [waitingAt(peer), lineOf(self).length]
      const then = isDown ? was.down(to) : was.desk(to, theirs, peer.self.disk.held.length, ownedBy(self, to).length)
      if (action.kind === 'offer')
        return { knowledge: did.offered(to), actual: then, suitedActual: true, weight: Math.min(8, 1 + 2 * theirs) }
      const range = rangeInHand(self) ?? 0
      const gave = { knowledge: did.gave(range, to, own), weight: 7 }
      if (hasOneRange(self))
        return { ...gave, actual: (isHotSpot(self) ? was.hotSpot : was.onlyOne)(to), suitedActual: false }
      if (range === hotRange(self) && !isGoodTaker(self, to))
        return { ...gave, actual: was.hot(to), suitedActual: false }
      const suitedActual = !isDown && theirs <= own
      // Sound, but it did nothing for those who waited: a move that did is more worth telling.
      if (suitedActual && own > 0 && waitingFor(self, range) === 0)
        return { ...gave, actual: was.later(to), suitedActual, weight: 4 }
      return { ...gave, actual: then, suitedActual }
    }
    case 'take':
    case 'confirm': {
      const message = self.inbox.find(({ n }) => n === action.letter)
      if (!isMessage(message, 'move')) return null
      const { range, epoch } = message.body.shard
      const isFresh = isNew(self, message.body.shard)
      return {
        knowledge: did[action.kind](range, epoch, takenOf(self, range)),
        actual: isFresh ? was.unserved : was.oldCopy,
        suitedActual: isFresh === (action.kind === 'take'),
        weight: isFresh ? 3 : 8,
      }
    }
    case 'serve-on': {
      if (self.disk.leaving === null) return null
      const { shard, to } = self.disk.leaving
      const isTaken = serversOf(truth, shard.range).includes(to)
      return {
        knowledge: did.servedOn(shard.range),
        actual: isTaken ? was.servedToo(to) : was.notYet(to),
        suitedActual: false,
        weight: 9,
      }
    }
    default:
      return null
  }
}

/** One headline for each way in which a round goes wrong, the worst first. */
function surprise({ believed, was }: DebriefWords, self: Self, truth: Above): Surprise | null {
  const isKept = (range: Range): boolean =>
    truth.nodes.some(({ self: one }) => heldOf(one, range) !== undefined || one.disk.leaving?.shard.range === range)
  for (const range of RANGES) {
    const servers = serversOf(truth, range)
    const other = servers.find(id => id !== self.id)
    if (other !== undefined && servers.includes(self.id))
      return { headline: [believed.serves(range), was.servedToo(other)], weight: 100 }
  }
  const lost = RANGES.find(range => !isKept(range))
  if (lost !== undefined) return { headline: [believed.owner(lost, ownerOf(self, lost)), was.onNoDisk], weight: 95 }

  const { leaving } = self.disk
  if (leaving !== null && nodeNamed(truth, leaving.to)?.state === 'crashed')
    return { headline: [believed.gave(leaving.shard.range, leaving.to), was.down(leaving.to)], weight: 85 }

  const running = truth.nodes.filter(({ state }) => state === 'ok').toSorted((a, b) => waitingAt(b) - waitingAt(a))
  const [longest, shortest] = [running[0], running.at(-1)]
  const own = lineOf(self).length
  if (longest !== undefined && shortest !== undefined && waitingAt(longest) >= LONG_LINE) {
    const weight = Math.min(80, 30 + 6 * waitingAt(longest))
    if (self.requests.length === 0)
      return { headline: [believed.calm, was.line(longest.self.id, waitingAt(longest))], weight }
    if (longest.self.id === self.id && hasOneRange(self))
      return { headline: [believed.hotSpot(own), was.neededMore], weight }
    if (longest.self.id === self.id && waitingAt(shortest) === 0)
      return { headline: [believed.line(own), was.free(shortest.self.id)], weight }
  }
  const [stale] = misplaced(self, truth)
  return stale === undefined
    ? null
    : { headline: [believed.owner(stale.range, ownerOf(self, stale.range)), was.heldBy(stale.holder)], weight: 20 }
}

/** What a node believed and did, beside what was the case. */
export const debriefIn = (words: DebriefWords): DebriefSpec<Sharding> => ({
  review: (self, action, truth) => review(words, self, action, truth),
  surprise: (self, truth) => surprise(words, self, truth),
  peer(self, peer) {
    const held = peer.disk.held.map(({ range }) => range)
    return {
      actual: words.was.holds(held.length, lineOf(peer).length),
      differs: held.join() !== ownedBy(self, peer.id).join(),
    }
  },
})
