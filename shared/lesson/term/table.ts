// The term table: each student's results over all rounds, worksheets and homework of the school term. Missing data is
// never shown as zero.

import { toPeople } from '../../classroom/confirmed-names.ts'
import { sum, sumBy } from '../../util/arithmetic.ts'
import type { CountedAnswers, GradedMoves } from '../homework/result.ts'
import { groupByEach } from '../../util/group-by.ts'
import type { StoredResult } from '../../sim/model/results.ts'
import type { NodeId, Stage } from '../../sim/model/types.ts'
import type { SeatedRound } from '../../wire/rounds.ts'
import { itemKey, parseOccasion } from '../../wire/work.ts'
import type { ClassWork, SubmittedPiece, WorkItem } from '../../wire/work.ts'
import { qualityPercentOf } from '../homework/result.ts'
import { createPieceLookup } from './work-result.ts'
import { pointsFor } from './points.ts'
import type { PointScale } from './points.ts'

/** `result` and `stars` are the whole cluster's. */
export interface PlayedParticipation extends CountedAnswers {
  status: 'played'
  recording: string
  cluster: string
  node: NodeId
  stage: Stage
  /** The student's decision quality, in percent. */
  quality: number | null
  /** Null if the round is unscored. */
  result: StoredResult | null
  stars: number | null
  /** The student's own stars, if they were stored. */
  ownStars: number | null
}

/**
 * A student's participation in a round. `unscored` means that they had a seat but the recording is unreadable, and
 * `unknown` that the seating was not recorded.
 */
type Participation = PlayedParticipation | { status: 'absent' | 'pending' | 'unscored' | 'unknown' }

/**
 * `participations` and `pieces` (pieces of work) follow the order of the term's rounds and items. A null piece was not
 * submitted.
 */
export interface StudentRow {
  id: string
  name: string
  /** Undefined if the name is unverified. */
  listKey: string | undefined
  participations: readonly Participation[]
  pieces: readonly (SubmittedPiece | null)[]
}

export interface TermTableData {
  rounds: readonly SeatedRound[]
  /** Items with at least one submission: in-class worksheets by round, then homework by first submission. */
  items: readonly WorkItem[]
  rows: readonly StudentRow[]
}

/** Returns whether it is known that no student played a round, as when it was ended at 0:00. */
const isUnplayed = ({ clusters }: SeatedRound): boolean =>
  clusters.every(({ metrics }) => metrics?.seats.every(({ played }) => played === 0) === true)

/** Builds the table, with a row for each person in roster order, and without rounds that nobody played. `finished` is oldest first. */
export function buildTermTable({ students, pieces }: ClassWork, finished: readonly SeatedRound[]): TermTableData {
  const rounds = finished.filter(round => !isUnplayed(round))
  const items = itemsOf(pieces)
  const countedPieceOf = createPieceLookup(pieces)
  const lookups = rounds.map(createParticipationLookup)
  return {
    rounds,
    items,
    rows: toPeople(students).map(({ id, name, listKey, recordIds }) => ({
      id,
      name,
      listKey,
      participations: lookups.map(lookUp => lookUp(recordIds)),
      pieces: items.map(item => countedPieceOf(recordIds, item)),
    })),
  }
}

function itemsOf(pieces: readonly SubmittedPiece[]): WorkItem[] {
  const sorted = pieces.toSorted((a, b) => a.submission.firstAtMs - b.submission.firstAtMs)
  const items = [...new Map(sorted.map(({ item }) => [itemKey(item), item])).values()]
  const sortKey = ({ occasion }: WorkItem): number => {
    const when = parseOccasion(occasion)
    return when !== null && 'round' in when
      ? when.round
      : Number.MAX_SAFE_INTEGER - items.length + items.findIndex(item => item.occasion === occasion)
  }
  return items.toSorted((a, b) => sortKey(a) - sortKey(b))
}

/** Returns a function that finds a student's participation in a round without searching all its seats. */
function createParticipationLookup(round: SeatedRound): (recordIds: readonly string[]) => Participation {
  if (round.clusters.every(({ seats }) => seats.length === 0)) return () => ({ status: 'unknown' })
  const clustersByStudent = groupByEach(round.clusters, ({ seats }) => new Set(seats))
  return recordIds => {
    const clusters = new Set(recordIds.flatMap(id => clustersByStudent.get(id) ?? []))
    return participationOf(recordIds, { ...round, clusters: [...clusters] })
  }
}

/**
 * For a student who was moved during the round, sums the decisions of all seats and names the one played longest.
 */
function participationOf(recordIds: readonly string[], { clusters, stage = 'guided' }: SeatedRound): Participation {
  const seatsPlayed: (Omit<PlayedParticipation, 'quality'> & { played: number })[] = []
  for (const { id, name, seats, metrics } of clusters)
    for (const [seat, occupant] of seats.entries()) {
      if (occupant === null || !recordIds.includes(occupant)) continue
      if (metrics === undefined) return { status: 'pending' }
      const own = metrics?.seats[seat]
      if (metrics === null || own === undefined) return { status: 'unscored' }
      const { result } = metrics
      const ownStars = own.stars ?? null
      const stars = result?.stars ?? null
      if (own.played > 0)
        seatsPlayed.push({ status: 'played', recording: id, cluster: name, ...own, stage, result, stars, ownStars })
    }
  const [longest] = seatsPlayed.toSorted((a, b) => b.played - a.played)
  if (longest === undefined) return { status: 'absent' }
  const answers = sumAnswers(seatsPlayed)
  return {
    ...longest,
    ...answers,
    quality: qualityPercentOf(answers),
  }
}

/** Adds up the moves of several seats or rounds, and weights their percentages by their numbers of answers. */
function sumAnswers(parts: readonly CountedAnswers[]): CountedAnswers {
  const all = parts.flatMap(({ moves }) => moves ?? [])
  if (all.length === 0) return { moves: null }
  const total = (kind: keyof GradedMoves): number => sumBy(all, moves => moves[kind] ?? 0)
  const moves = { right: total('right'), wrong: total('wrong'), late: total('late') }
  if (parts.every(({ percent }) => percent === undefined)) return { moves: { ...moves, missed: total('missed') } }
  const rated = parts.flatMap(part => {
    const { right = 0, wrong = 0, missed = 0 } = part.moves ?? {}
    const percent = qualityPercentOf(part)
    return percent === null ? [] : { percent, weight: Math.max(1, right + wrong + missed) }
  })
  const weights = sumBy(rated, ({ weight }) => weight)
  const weighted = sumBy(rated, ({ percent, weight }) => percent * weight)
  return { moves, percent: weights === 0 ? null : Math.floor(weighted / weights) }
}

export interface StudentSummary {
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

export function summarizeStudent({ participations, pieces }: StudentRow, points: PointScale): StudentSummary {
  const played = participations.filter(part => part.status === 'played')
  const isPending = participations.some(part => part.status === 'pending')
  const gradePoints = pieces.flatMap(piece => pointsFor(piece, points) ?? [])
  const sumDividedBy = (count: number): number | null =>
    gradePoints.length === 0 ? null : Math.round((100 * sum(gradePoints)) / count) / 100
  return {
    rounds: isPending ? null : played.length,
    quality: isPending ? null : qualityPercentOf(sumAnswers(played)),
    handedIn: pieces.filter(piece => piece !== null).length,
    marked: gradePoints.length,
    pointsSum: sumDividedBy(1),
    pointsMean: sumDividedBy(gradePoints.length),
  }
}

/** Sorts rows by a number. Rows without one come last in both directions. */
export function sortedBy<Row>(rows: readonly Row[], value: (row: Row) => number | null, descending: boolean): Row[] {
  return rows.toSorted((row, other) => {
    const [a, b] = [value(row), value(other)]
    if (a === null || b === null) return Number(a === null) - Number(b === null)
    return descending ? b - a : a - b
  })
}
