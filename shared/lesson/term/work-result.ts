// What one person gets for one worksheet or homework round. The term table, the homework tab and all exports take it
// from here. An excuse comes first, then an instructor's grade, and then the automatic grade of a round.

import type { Person } from '../../classroom/confirmed-names.ts'
import type { GradingScale } from '../../classroom/grading-scale.ts'
import { formatOccasion, gradingStatusOf, itemKey } from '../../wire/work.ts'
import type { ClassWork, GradeLevel, SubmittedPiece, WorkItem } from '../../wire/work.ts'
import { storedResultOf } from '../homework/result.ts'
import { gradeLevelOf } from './homework-levels.ts'

/**
 * `changed`: an instructor graded another submission than the latest, and that grade counts. `missing`: nothing is
 * handed in, and no last day has passed. Worksheets that are done in class have none, so they are never `overdue`.
 */
type WorkStatus = 'graded' | 'changed' | 'ungraded' | 'missing' | 'overdue' | 'excused'

export interface WorkResult {
  item: WorkItem
  status: WorkStatus
  /** Null if nothing was handed in. Its `grade` is only ever an instructor's. */
  piece: SubmittedPiece | null
  /** Set on a missing worksheet that was not set as homework, and that the instructor has graded for nobody. */
  isOptional?: true
  /** The grade that counts, if any. */
  level: GradeLevel | null
  /** Null without a grade, except for overdue work in a class that counts it as zero. */
  points: number | null
  /** The points for the automatic grade of a `changed` round's latest attempt. Absent if it has no such grade. */
  newerPoints?: number
}

/**
 * Returns a function that finds the piece that counts for the records of a `Person`, who may have handed in one item
 * under several confirmed names. A graded piece comes first, as a grade also outlasts a later submission. Next is the
 * one from their own record, and then the latest.
 */
function createPieceLookup(
  pieces: readonly SubmittedPiece[],
): (recordIds: readonly string[], item: WorkItem) => SubmittedPiece | null {
  const byKey = new Map(pieces.map(piece => [`${piece.student} ${itemKey(piece.item)}`, piece]))
  return (recordIds, item) => {
    const rankOf = ({ grade, student }: SubmittedPiece): number =>
      2 * Number(grade !== null) + Number(student === recordIds[0])
    const [counted = null] = recordIds
      .flatMap(id => byKey.get(`${id} ${itemKey(item)}`) ?? [])
      .toSorted((a, b) => rankOf(b) - rankOf(a) || b.submission.atMs - a.submission.atMs)
    return counted
  }
}

/** Returns a function that gives a person's result for an item. */
export function createResultLookup(
  { pieces, pastDueIds = [] }: ClassWork,
  { points, thresholds, isOverdueZero = false }: GradingScale,
): (person: Person, item: WorkItem) => WorkResult {
  const findPiece = createPieceLookup(pieces)
  const pastDue = new Set(pastDueIds.map(homework => formatOccasion({ homework })))
  return ({ recordIds, excused = [] }, item) => {
    const piece = findPiece(recordIds, item)
    const withoutGrade = { item, piece, level: null, points: null }
    if (excused.includes(itemKey(item))) return { ...withoutGrade, status: 'excused' }
    if (piece === null)
      return pastDue.has(item.occasion)
        ? { ...withoutGrade, status: 'overdue', points: isOverdueZero ? 0 : null }
        : { ...withoutGrade, status: 'missing' }
    const isAutomatic = item.kind === 'round' && thresholds !== null
    const automatic = isAutomatic ? gradeLevelOf(storedResultOf(piece.submission), thresholds) : null
    const level = piece.grade?.level ?? automatic
    if (level === null) return { ...withoutGrade, status: 'ungraded' }
    const graded = { item, piece, level, points: points[level] }
    if (gradingStatusOf(piece) !== 'changed') return { ...graded, status: 'graded' }
    return { ...graded, status: 'changed', ...(automatic !== null && { newerPoints: points[automatic] }) }
  }
}
