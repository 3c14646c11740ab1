import type { NodeId } from '../../../sim/model/types.ts'
import { conflictIn, endOf, fits, termAt } from '../log.ts'
import type { Self, Spot } from '../types.ts'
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

export function focusOf(self: Self): Focus | null {
  const letter = appendInHand(self),
    { log } = self.disk
  if (letter !== null) {
    const { from: peer, message } = letter,
      { index } = message.prev,
      differs = fits(log, message) ? conflictIn(log, message) : index <= log.length ? index : null
    return { peer, from: index, to: endOf(message), differsFrom: differs }
  }
  const ask = asksOf(self).findLast(({ handled }) => !handled)
  if (ask === undefined) return null
  const { last } = ask.message
  return { peer: ask.from, from: last.index, to: last.index, differsFrom: differsFrom(self, last) }
}

/** A row for each peer; `first` stands right below the own log. */
export function rowsOf(self: Self, first: NodeId | null): Row[] {
  const letter = appendInHand(self),
    asks = asksOf(self)
  return self.peers
    .toSorted((a, b) => Number(b === first) - Number(a === first))
    .map(peer => {
      const last = asks.findLast(({ from }) => from === peer)?.message.last,
        append = letter?.from === peer ? letter.message : null,
        match = self.memory.match[peer] ?? 0
      return {
        peer,
        endsAt: last?.index ?? null,
        termAt(index) {
          if (last !== undefined) return index === last.index ? last.term : null
          if (append !== null && index >= append.prev.index && index <= endOf(append))
            return index === append.prev.index ? append.prev.term : append.of
          return index <= match ? termAt(self.disk.log, index) : null
        },
      }
    })
}
