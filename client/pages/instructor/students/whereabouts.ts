// Where the students of an open class are, and the search among them.

import type { RosterEntry } from '#shared/wire/work.ts'
import { texts } from '#text/students'
import type { LobbySeat } from '../../../room/lobby-view.ts'
import { formatTables } from '../class/seat-text.ts'
import type { SessionProps } from '../state/session.ts'

export interface Whereabouts {
  /** Null while the student waits for a node. */
  place: { cluster: number; index: number; seat: LobbySeat } | null
  /** The student's cluster and table. */
  labels: readonly string[]
  presence: keyof typeof texts.presence
}

/** Returns the whereabouts of each student who has a node or waits for one, by their id. */
export function locateStudents({ session, lobby }: SessionProps): Map<string, Whereabouts> {
  const { clusters, waiting = [] } = lobby
  const idleIds = new Set(session.idle.value.map(({ cluster, seat }) => clusters[cluster]?.seats[seat]?.student))
  const found = new Map<string, Whereabouts>()
  for (const { student } of waiting) found.set(student, { place: null, labels: [], presence: 'waiting' })
  for (const [cluster, { name, seats }] of clusters.entries())
    for (const [index, seat] of seats.entries()) {
      if (seat.student === '') continue
      found.set(seat.student, {
        place: { cluster, index, seat },
        labels: [`${name} ${seat.node}`, ...(seat.table === undefined ? [] : [formatTables([seat])])],
        presence: !seat.here ? 'away' : idleIds.has(seat.student) ? 'idle' : seat.playedBy === 'bot' ? 'bot' : 'here',
      })
    }
  return found
}

/** Folds case, accents and decorative letters, so that a name is found however it was typed. */
const fold = (text: string): string => text.normalize('NFKD').replaceAll(/\p{M}/gu, '').toLowerCase().trim()

/** Returns whether `query` is part of a student's name, or begins their key, cluster, table or presence. */
export function matchesQuery(query: string, { name, listKey = '' }: RosterEntry, where?: Whereabouts): boolean {
  const wanted = fold(query)
  const labels = where === undefined ? [] : [...where.labels, texts.presence[where.presence]]
  // A number must match whole: table 3 is not table 31.
  const isMatch = (label: string): boolean =>
    /\d$/.test(wanted) ? fold(label) === wanted : fold(label).startsWith(wanted)
  return fold(name).includes(wanted) || [listKey, ...labels].some(isMatch)
}
