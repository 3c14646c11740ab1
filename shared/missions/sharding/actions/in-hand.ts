import type { Mission } from '../../../sim/model/mission.ts'
import { heldOf, isNew, ownerOf } from '../state.ts'
import type { Node, Range, Self, Sharding } from '../types.ts'
import { isMessage } from '../../usual/in-hand.ts'

export type Specs<K extends Sharding['action']['kind']> = Pick<Mission<Sharding>['actions'], K>

/** Whether a range is on its way here: the map says so, or its copy waits in the inbox. */
export const isComing = (self: Self, range: Range): boolean =>
  heldOf(self, range) === undefined &&
  (ownerOf(self, range) === self.id ||
    self.inbox.some(one => isMessage(one, 'move') && one.body.shard.range === range && isNew(self, one.body.shard)))

/** While a sentence waits for its peer, the peers have the keys, and no other verb is offered. */
export const isHandFree = ({ memory }: Node): boolean => memory.hand === null
