import { fail } from '../../../sim/model/assert.ts'
import type { Scenario } from '../../../sim/model/scenario.ts'
import type { Letter, OpenRequest } from '../../../sim/model/types.ts'
import { heldOf, isNew, ownerOf } from '../state.ts'
import type { Message, Node, Operation, Range, Self, Sharding } from '../types.ts'

/** What actions are about: a letter, a customer, or the first half of a sentence. */

export type Specs<K extends Sharding['action']['kind']> = Pick<Scenario<Sharding>['actions'], K>
export type On = Letter<Message> | OpenRequest<Operation> | null
type Of<K extends Message['kind']> = Letter<Extract<Message, { kind: K }>>

export const isLetter = <K extends Message['kind']>(on: On | undefined, kind: K): on is Of<K> =>
  on !== null && on !== undefined && 'message' in on && on.message.kind === kind

/** The letter that an action names; its field has seen to it that there is one, of this kind. */
export function letterOf<K extends Message['kind']>(self: Self, n: number, kind: K): Of<K> {
  const found = self.inbox.find(one => one.n === n)
  return isLetter(found, kind) ? found : fail(`letter ${n} is no ${kind} in the inbox`)
}

/** Whether a range is on its way here: the map says so, or its copy waits in the inbox. */
export const isComing = (self: Self, range: Range): boolean =>
  heldOf(self, range) === undefined &&
  (ownerOf(self, range) === self.id ||
    self.inbox.some(
      one => isLetter(one, 'move') && one.message.shard.range === range && isNew(self, one.message.shard),
    ))

export const requestOf = (self: Node, n: number): OpenRequest<Operation> =>
  self.requests.find(one => one.n === n) ?? fail(`request ${n} does not wait`)

/** While a sentence waits for its peer, the peers have the keys, and no other verb is offered. */
export const isHandFree = ({ memory }: Node): boolean => memory.hand === null
