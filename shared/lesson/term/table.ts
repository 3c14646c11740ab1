import type { Range } from '../../report/par.ts'
import type { Level, NodeId } from '../../sim/model/types.ts'
import type { SeatedRound } from '../../wire/rounds.ts'
import { itemKey, readOccasion } from '../../wire/work.ts'
import type { ClassWork, HandedPiece, Item } from '../../wire/work.ts'
import type { Decisions, RoundMetrics } from './figures.ts'
import { pointsFor } from './points.ts'
import type { Points } from './points.ts'

/**
 * The term table: each student's results over all rounds, worksheets and homework. Missing data is never shown as zero.
 */

/** Results by recording id. An entry is absent until it is computed, and null if it cannot be. */
export interface Reckoned {
  figures: ReadonlyMap<string, RoundMetrics | null>
  pars: ReadonlyMap<string, Range | null>
}

/** `playedPercent` and `decisions` are as in `SeatMetrics`. `earned` and `par` are the whole cluster's. */
export interface Played {
  is: 'played'
  recording: string
  cluster: string
  node: NodeId
  level: Level
  played: number
  decisions: Decisions | null
  earned: number
  par: Range | null | 'pending'
}

/**
 * A student's participation in a round. `unknown` means that the recording is unreadable or the seating was not
 * recorded.
 */
export type Part = Played | { is: 'absent' | 'pending' | 'unknown' }

/** `participations` and `pieces` follow the order of the term's rounds and items. A null piece was not submitted. */
export interface StudentRow {
  id: string
  name: string
  parts: readonly Part[]
  pieces: readonly (HandedPiece | null)[]
}

export interface Term {
  rounds: readonly SeatedRound[]
  /** Items with at least one submission: in-class worksheets by round, then homework by first submission. */
  items: readonly Item[]
  rows: readonly StudentRow[]
}

/** Builds the table, with rows in roster order. `rounds` must be oldest first. */
export function termOf({ students, pieces }: ClassWork, rounds: readonly SeatedRound[], reckoned: Reckoned): Term {
  const items = itemsOf(pieces)
  const byKey = new Map(pieces.map(piece => [`${piece.student} ${itemKey(piece.item)}`, piece]))
  return {
    rounds,
    items,
    rows: students.map(({ id, name }) => ({
      id,
      name,
      parts: rounds.map(round => partOf(id, round, reckoned)),
      pieces: items.map(item => byKey.get(`${id} ${itemKey(item)}`) ?? null),
    })),
  }
}

function itemsOf(pieces: readonly HandedPiece[]): Item[] {
  const inOrder = pieces.toSorted((a, b) => a.handed.firstAtMs - b.handed.firstAtMs)
  const items = [...new Map(inOrder.map(({ item }) => [itemKey(item), item])).values()]
  const place = ({ occasion }: Item): number => {
    const when = readOccasion(occasion)
    return when !== null && 'round' in when
      ? when.round
      : Number.MAX_SAFE_INTEGER - items.length + items.findIndex(one => one.occasion === occasion)
  }
  return items.toSorted((a, b) => place(a) - place(b))
}

/**
 * For a student who was moved during the round, sums the time and decisions of all seats and names the one played
 * longest.
 */
function partOf(student: string, { clusters }: SeatedRound, { figures: metrics, pars }: Reckoned): Part {
  if (clusters.every(({ seats }) => seats.length === 0)) return { is: 'unknown' }
  const had: Played[] = []
  for (const { id, name, seats } of clusters)
    for (const [seat, who] of seats.entries()) {
      if (who !== student) continue
      const round = metrics.get(id)
      const own = round?.seats[seat]
      if (round === undefined) return { is: 'pending' }
      if (round === null || own === undefined) return { is: 'unknown' }
      const { level, earned } = round
      const par = pars.has(id) ? (pars.get(id) ?? null) : 'pending'
      if (own.played > 0) had.push({ is: 'played', recording: id, cluster: name, ...own, level, earned, par })
    }
  const [longest] = had.toSorted((a, b) => b.played - a.played)
  if (longest === undefined) return { is: 'absent' }
  return { ...longest, played: Math.min(100, sum(had.map(({ played }) => played))), decisions: together(had) }
}

const sum = (values: readonly number[]): number => values.reduce((total, one) => total + one, 0)

function together(parts: readonly Played[]): Decisions | null {
  const all = parts.flatMap(({ decisions }) => decisions ?? [])
  return all.length === 0
    ? null
    : { offered: sum(all.map(({ offered }) => offered)), agreed: sum(all.map(({ agreed }) => agreed)) }
}

/** Returns decision quality in whole percent, or null if there were no decisions. */
export const qualityIn = (decisions: Decisions | null): number | null =>
  decisions === null || decisions.offered === 0 ? null : Math.round((100 * decisions.agreed) / decisions.offered)

/** Returns the cluster's points minus the reference score, or null if that is unknown. */
export const overPar = ({ earned, par }: Played): number | null =>
  par === null || par === 'pending' ? null : earned - par.total

export interface Summary {
  /** The number of rounds played. Null while any is still being computed. */
  rounds: number | null
  /** Over all decisions of the term, so rounds are weighted by their number of decisions. */
  quality: number | null
  handedIn: number
  marked: number
  /** Over the graded pieces, to two decimals. Null if there are none. */
  pointsSum: number | null
  pointsMean: number | null
}

export function summaryOf({ parts, pieces }: StudentRow, points: Points): Summary {
  const played = parts.filter(part => part.is === 'played')
  const isPending = parts.some(part => part.is === 'pending')
  const marks = pieces.flatMap(piece => pointsFor(piece, points) ?? [])
  const per = (count: number): number | null =>
    marks.length === 0 ? null : Math.round((100 * sum(marks)) / count) / 100
  return {
    rounds: isPending ? null : played.length,
    quality: isPending ? null : qualityIn(together(played)),
    handedIn: pieces.filter(piece => piece !== null).length,
    marked: marks.length,
    pointsSum: per(1),
    pointsMean: per(marks.length),
  }
}

/** Sorts rows by a number. Rows without one come last in both directions. */
export function sortedBy<Row>(rows: readonly Row[], value: (row: Row) => number | null, descending: boolean): Row[] {
  return rows.toSorted((one, other) => {
    const [a, b] = [value(one), value(other)]
    if (a === null || b === null) return Number(a === null) - Number(b === null)
    return descending ? b - a : a - b
  })
}
