import type { InboxMessage, NodeId } from '../../../sim/model/types.ts'
import { isMessage } from '../../usual/in-hand.ts'
import { conflictIn, endOf, fits, termAt } from '../log.ts'
import type { Append, Message, Self, Spot } from '../types.ts'
import { appendInHand, asksOf } from '../letters.ts'

/** What a node knows of the logs of its peers, for the drawing. */

export interface Row {
  peer: NodeId
  /** The term of an entry that the peer has told of; null for one of which nothing is known. */
  termAt(index: number): number | null
  /** Its last entry, where it has said that it is the last. */
  endsAt: number | null
}

/** What the student is asked about. `from` to `to`: the entries that must be in the picture. */
export interface Focus {
  peer: NodeId
  from: number
  to: number
  /** The own entries from this index on cannot stay if the peer has its way; null where that is not known of any. */
  differsFrom: number | null
}

/** A candidate's log lacks whatever lies beyond its end, and the own entry at its end if that is of another term. */
function differsFrom({ disk: { log } }: Self, last: Spot): number | null {
  const own = termAt(log, last.index)
  if (own === null) return null
  return own !== last.term ? last.index : last.index < log.length ? last.index + 1 : null
}

/** `inHand`: the letter whose card has the keys; absent: the one that the desk would hold out. */
export function focusOf(self: Self, inHand?: InboxMessage<Message>): Focus | null {
  const message =
    (inHand?.handled === false ? inHand : null) ??
    appendInHand(self) ??
    asksOf(self).findLast(({ handled }) => !handled) ??
    null
  const { log } = self.disk
  if (isMessage(message, 'append')) {
    const { from: peer, body } = message
    const { index } = body.prev
    // A letter that does not fit cuts nothing.
    const differs = fits(log, body) ? conflictIn(log, body) : null
    return { peer, from: index, to: endOf(body), differsFrom: differs }
  }
  if (!isMessage(message, 'ask-vote')) return null
  const { last } = message.body
  return { peer: message.from, from: last.index, to: last.index, differsFrom: differsFrom(self, last) }
}

/** The term of an entry as a leader's letters tell it; null where none does. A leader's log only grows. */
function toldIn(appends: readonly Append[], index: number): number | null {
  const append = appends.findLast(one => index >= one.prev.index && index <= endOf(one))
  return append === undefined ? null : index === append.prev.index ? append.prev.term : append.of
}

/** A row for each peer; `first` stands right below the own log. */
export function rowsOf(self: Self, first: NodeId | null): Row[] {
  const messages = self.inbox.filter(one => isMessage(one, 'append')).filter(one => one.body.term === self.disk.term)
  const asks = asksOf(self)
  return self.peers
    .toSorted((a, b) => Number(b === first) - Number(a === first))
    .map(peer => {
      const last = asks.findLast(({ from }) => from === peer)?.body.last
      const appends = messages.flatMap(({ from, body }) => (from === peer ? body : []))
      const match = self.memory.match[peer] ?? 0
      return {
        peer,
        endsAt: last?.index ?? null,
        termAt(index) {
          if (last !== undefined) return index === last.index ? last.term : null
          return toldIn(appends, index) ?? (index <= match ? termAt(self.disk.log, index) : null)
        },
      }
    })
}
