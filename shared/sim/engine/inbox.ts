import type { InboxMessage } from '../model/types.ts'
import type { NodeWorld, MessageOrigin } from '../model/world.ts'

/** Returns the index of message `n` in the inbox, or -1. Searches backwards, since it is usually the latest. */
export function findInboxIndex(inbox: readonly InboxMessage<unknown>[], n: number): number {
  let index = inbox.length - 1
  while (index >= 0 && inbox[index]?.n !== n) index--
  return index
}

/** Returns the global id of an inbox message. */
export function inboxMessageId({ message, copy }: MessageOrigin): string {
  // Each duplicate is a separate inbox entry and needs its own id.
  return copy === 0 ? message : `${message} copy ${copy}`
}

/** Returns the global id, as used in recordings, of a node's message `n`, or undefined if it has left the inbox. */
export function toGlobalMessageId(node: NodeWorld, n: number): string | undefined {
  const origin = node.origins[findInboxIndex(node.self.inbox, n)]
  return origin === undefined ? undefined : inboxMessageId(origin)
}

/** Returns the node's local number of the message with this global id, or undefined if it is not in the inbox. */
export function toInboxNumber(node: NodeWorld, id: string): number | undefined {
  return node.self.inbox[node.origins.findIndex(origin => inboxMessageId(origin) === id)]?.n
}
