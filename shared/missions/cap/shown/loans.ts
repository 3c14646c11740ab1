import type { InboxMessage } from '../../../sim/model/types.ts'
import { lentBy } from '../account.ts'
import type { Message, Self } from '../types.ts'

/** What a node has lent, read from its inbox and its own list: from L2 on it lends without its student. */

/** For so long after a peer has asked, the loan is news. In ms. */
const JUST_MS = 15_000

/**
 * What was lent of the amount that a letter asks for. Null before it is answered, and once a later one of that peer is:
 * a list has only the sum of all loans to a peer.
 */
export function lentOn(self: Self, { n, from, body, handled }: InboxMessage<Message>): number | null {
  if (body.kind !== 'ask-loan' || !handled) return null
  if (self.inbox.some(one => one.n > n && one.from === from && one.body.kind === 'ask-loan' && one.handled)) return null
  const lacking = Math.max(0, body.total - lentBy(self.disk.lists, self.id, from))
  return Math.max(0, body.amount - lacking)
}

/** What has just left the own part as loans: the last one to each peer. */
export const justLent = (self: Self): number =>
  self.inbox.reduce(
    (sum, message) => sum + (self.clockMs - message.atMs < JUST_MS ? (lentOn(self, message) ?? 0) : 0),
    0,
  )
