// In a fork, a bot can take over a seat whose student had already decided on some messages and requests. Those are
// reserved for the recorded inputs that follow (`NodeWorld.reservedIds`), and the bot's rules treat them as handled.

import { getOrInsert } from '../../util/collections.ts'
import { inboxMessageId, toGlobalMessageId } from './inbox.ts'
import type { InboxMessage, NodeEvent, PendingRequest, Self } from '../model/types.ts'
import type { MessageOrigin, NodeWorld } from '../model/world.ts'

/** A cache of the lists as sets, for fast repeated lookups. The lists are replaced but never mutated. */
const setCache = new WeakMap<readonly string[], ReadonlySet<string>>()

function toCachedSet(reservedIds: readonly string[]): ReadonlySet<string> {
  return getOrInsert(setCache, reservedIds, () => new Set(reservedIds))
}

const isReservedId = ({ reservedIds }: NodeWorld, id: string | undefined): boolean =>
  id !== undefined && reservedIds !== undefined && toCachedSet(reservedIds).has(id)

/** Returns whether the event concerns a reserved message or request. */
export function isReserved(node: NodeWorld, event: NodeEvent): boolean {
  const id =
    event.on === 'message'
      ? toGlobalMessageId(node, event.message.n)
      : event.on === 'request'
        ? node.requestIds[event.request.n]
        : undefined
  return isReservedId(node, id)
}

/**
 * Returns the node's `self` with reserved messages marked as handled and reserved requests removed. Returns `self`
 * itself if none of them is reserved, which is the usual case: this runs at every step of a fork.
 */
export function withoutReserved(node: NodeWorld): Self {
  const { self, reservedIds } = node
  if (reservedIds === undefined) return self
  const reserved = toCachedSet(reservedIds)
  const isReservedMessage = ({ handled }: InboxMessage, index: number): boolean =>
    !handled && reserved.has(inboxMessageId(node.origins[index] as MessageOrigin))
  const isReservedRequest = ({ n }: PendingRequest): boolean => reserved.has(node.requestIds[n] ?? '')
  if (reserved.size === 0 || !(self.inbox.some(isReservedMessage) || self.requests.some(isReservedRequest))) return self
  return {
    ...self,
    inbox: self.inbox.map((message, index) =>
      isReservedMessage(message, index) ? { ...message, handled: true } : message,
    ),
    requests: self.requests.filter(request => !isReservedRequest(request)),
  }
}

/** Returns whether an action answers a reserved message, which need not be the one that triggered its rule. */
export function answersReservedMessage(node: NodeWorld, action: { message?: number }): boolean {
  return action.message !== undefined && isReservedId(node, toGlobalMessageId(node, action.message))
}
