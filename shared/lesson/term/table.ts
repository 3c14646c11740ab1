import type { Range } from '../../report/par.ts'
import type { Level, NodeId } from '../../sim/model/types.ts'
import type { SeatedRound } from '../../wire/rounds.ts'
import { itemKey, readOccasion } from '../../wire/work.ts'
import type { ClassWork, HandedPiece, Item } from '../../wire/work.ts'
import type { Decisions, RoundFigures } from './figures.ts'
import { pointsFor } from './points.ts'
import type { Points } from './points.ts'

/** The table of the term: each student over all rounds, sheets and homework. What is not there is never a zero. */

/** What is known of recordings, by their ids. Absent: not worked out yet. Null: it cannot be known. */
export interface Reckoned {
  figures: ReadonlyMap<string, RoundFigures | null>
  pars: ReadonlyMap<string, Range | null>
}

/** `played`, `decisions`: as in `SeatFigures`. `earned`, `par`: of the whole cluster. */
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

/** A student's part in a round. `unknown`: the recording cannot be read, or nobody noted who sat where. */
export type Part = Played | { is: 'absent' | 'pending' | 'unknown' }

/** `parts` and `pieces`: in the order of the term's rounds and items; null where nothing was handed in. */
export interface StudentRow {
  id: string
  name: string
  parts: readonly Part[]
  pieces: readonly (HandedPiece | null)[]
}

export interface Term {
  rounds: readonly SeatedRound[]
  /** What anybody handed in for: the sheets of classes by their rounds, then homework as it came in. */
  items: readonly Item[]
  rows: readonly StudentRow[]
}

/** `rounds`: the first first. Rows are in the order of the class's list. */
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

/** Who was moved in the round had two seats: their time and their decisions add up, and the longer seat is named. */
function partOf(student: string, { clusters }: SeatedRound, { figures, pars }: Reckoned): Part {
  if (clusters.every(({ seats }) => seats.length === 0)) return { is: 'unknown' }
  const had: Played[] = []
  for (const { id, name, seats } of clusters)
    for (const [seat, who] of seats.entries()) {
      if (who !== student) continue
      const round = figures.get(id)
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

/** In percent, as in a report; null where nothing was offered. */
export const qualityIn = (decisions: Decisions | null): number | null =>
  decisions === null || decisions.offered === 0 ? null : Math.round((100 * decisions.agreed) / decisions.offered)

/** By how much the cluster was above par, or below; null while that is not known. */
export const overPar = ({ earned, par }: Played): number | null =>
  par === null || par === 'pending' ? null : earned - par.total

/** One student's term in a few numbers. */
export interface Summary {
  /** Rounds taken part in; null while some are being worked out. */
  rounds: number | null
  /** Over all decisions of the term, so a round with two decisions weighs less than one with twenty. */
  quality: number | null
  handedIn: number
  marked: number
  /** Of the marked pieces, to two decimals; null where there is none. */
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

/** Rows by a number. Those without one come last either way: absent is neither the best nor the worst. */
export function sortedBy<Row>(rows: readonly Row[], value: (row: Row) => number | null, descending: boolean): Row[] {
  return rows.toSorted((one, other) => {
    const [a, b] = [value(one), value(other)]
    if (a === null || b === null) return Number(a === null) - Number(b === null)
    return descending ? b - a : a - b
  })
}
