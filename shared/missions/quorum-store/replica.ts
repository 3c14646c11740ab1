// What a node knows as a replica: the value that it holds, and the values that other nodes have sent it to store.
//
// A replica keeps the higher of two versions. That normally happens automatically. In the cooperative setup its student
// decides, once for each version, so that a write quorum consists of people.

import { isMessage } from '../kit/protocol.ts'
import type { MessageOf } from '../kit/protocol.ts'
import { tieLetter } from '../../invariants/replication/session-step.ts'
import { hasManualReplicas, isNewerVersion, UNWRITTEN } from './state.ts'
import type { Key, Message, Self, VersionedValue } from './state.ts'

export type StoreMessage = MessageOf<Message, 'store'>
type Store = StoreMessage['body']

export const localValue = (self: Self, key: Key): VersionedValue => self.disk.registers[key] ?? UNWRITTEN

/** Returns whether a store carries a higher version than the node holds. */
export const isNewerThanLocal = (self: Self, { key, versionedValue }: Store): boolean =>
  isNewerVersion(versionedValue.version, localValue(self, key).version)

/** Returns whether a store carries a lower version than the node holds. */
export const isOlderThanLocal = (self: Self, { key, versionedValue }: Store): boolean =>
  isNewerVersion(localValue(self, key).version, versionedValue.version)

/** Returns the id of the write whose value a store carries. Retransmissions and write-backs have the same. */
export const writeIdOf = ({ versionedValue }: Store): string => versionedValue.version[1]

/** Returns the stores in the inbox that carry the same version as `store`, oldest first. */
export const copiesOf = (self: Self, store: Store): StoreMessage[] =>
  self.inbox.filter(message => isMessage(message, 'store')).filter(({ body }) => writeIdOf(body) === writeIdOf(store))

/** Returns whether a store is left to the student. One that the node holds, or has already turned down, is not. */
export const needsDecision = (self: Self, { body, handled }: StoreMessage): boolean =>
  hasManualReplicas(self.timings) &&
  !handled &&
  (isNewerThanLocal(self, body) || (isOlderThanLocal(self, body) && !copiesOf(self, body).some(copy => copy.handled)))

/**
 * Returns whether the student decides about this store. If several operations have sent its version, the student
 * decides about the first, and that answers them all.
 */
export const isUpForDecision = (self: Self, message: StoreMessage): boolean =>
  needsDecision(self, message) &&
  copiesOf(self, message.body).find(({ handled }) => !handled)?.body.operationId === message.body.operationId

/** Returns one store for each version about which the student has yet to decide: its latest retransmission. */
export function openStores(self: Self): StoreMessage[] {
  const open = self.inbox.filter(message => isMessage(message, 'store')).filter(store => isUpForDecision(self, store))
  return [...new Map(open.map(store => [writeIdOf(store.body), store])).values()]
}

/** Returns what a replica compares, as the text names it. Versions with the same counter are lettered: 4a, 4b. */
export function comparisonOf(self: Self, { from, body: { key, versionedValue: sent } }: StoreMessage) {
  const own = localValue(self, key)
  const nameOf = ({ version }: VersionedValue): string =>
    `${version[0]}${tieLetter(version, [own.version, sent.version])}`
  return { peer: from, key, sent: sent.value, sentVersion: nameOf(sent), own: own.value, ownVersion: nameOf(own) }
}
