// Decision quality does not judge which key range a node picks to give away. In runs with bots, the choice among the
// ranges that are not hot changed the number of requests served by less than 2%. A hot range is judged by its receiver.

import type { NodeEvent } from '../../sim/model/types.ts'
import { rangeInHand } from './actions/giving.ts'
import { isMessage } from '../usual/in-hand.ts'
import { canSpare, hasOneRange, hasRoom, hotRange, lineOf } from './load.ts'
import { canGive, copyAsked, shouldGive, shouldHelp } from './rules.ts'
import { isNew, ownedBy } from './state.ts'
import type { Action, Node, Self, Sharding } from './types.ts'

/** A move has a price, so it needs a reason: somebody waits, or a peer owns much less. */
const hasReason = (self: Node): boolean =>
  shouldGive(self) ||
  (canGive(self) &&
    (lineOf(self).length > 0 || self.peers.some(peer => ownedBy(self, peer).length + 2 <= self.disk.held.length)))

/** The hot range takes its crowd along: it should go only where nothing else is. An only range should go nowhere. */
export const isGoodTaker = (self: Node, to: string): boolean =>
  !hasOneRange(self) &&
  (to === self.memory.hand?.ranked[0] ||
    (hasRoom(self, to) && (rangeInHand(self) !== hotRange(self) || ownedBy(self, to).length === 0)))

function mayLetPass(self: Self, event: NodeEvent<Sharding>): boolean {
  if (event.on !== 'timer') return copyAsked(self, event) === null
  if (event.name === 'surplus' || event.name === 'picked')
    return !shouldGive(self) || lineOf(self).length < self.disk.crowdedFrom
  return !shouldHelp(self) || self.disk.held.length > 0
}

/** What a node that plays well could have done, with what it knew. */
export function allows(self: Self, event: NodeEvent<Sharding>, action: Action | 'nothing'): boolean {
  if (action === 'nothing') return mayLetPass(self, event)
  switch (action.kind) {
    case 'pick':
      return hasReason(self)
    case 'give':
      return isGoodTaker(self, action.to)
    case 'volunteer':
      return shouldHelp(self) || self.memory.crowdedAtMs === null
    case 'offer':
      return action.to === self.memory.hand?.ranked[0] || canSpare(self, action.to)
    case 'take':
    case 'confirm': {
      const message = self.inbox.find(({ n }) => n === action.letter)
      return isMessage(message, 'move') && isNew(self, message.body.shard) === (action.kind === 'take')
    }
    case 'serve-on':
    case 'forget-early':
      return false
    default:
      return true
  }
}
