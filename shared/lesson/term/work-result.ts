// What one person gets for one worksheet or homework round. The term table, the homework tab and all exports take it
// from here. An excuse comes first, then an instructor's grade, and then the automatic grade of a round.

import type { Person } from '../../classroom/confirmed-names.ts'
import type { GradingScale } from '../../classroom/grading-scale.ts'
import { formatOccasion, gradingStatusOf, itemKey, parseOccasion } from '../../wire/work.ts'
import type { ClassWork, GradeLevel, Submission, SubmittedPiece, WorkItem } from '../../wire/work.ts'
import { storedResultOf } from '../homework/result.ts'
import { gradeLevelOf } from './homework-levels.ts'

/**
 * `changed`: an instructor graded another submission than the latest, and that grade counts. `missing`: nothing is
 * handed in, and no last day has passed. Worksheets that are done in class have none, so they are never `overdue`.
 * `unassigned`: nothing is handed in, and the instructor never asked for it.
 */
type WorkStatus = 'graded' | 'changed' | 'ungraded' | 'missing' | 'overdue' | 'excused' | 'unassigned'

export interface WorkResult {
  item: WorkItem
  status: WorkStatus
  /** Null if nothing was handed in. Its `grade` is only ever an instructor's. */
  piece: SubmittedPiece | null
  /** Set on a missing worksheet of a lesson, while the instructor has graded it for nobody. */
  isOptional?: true
  /** The grade that counts, if any. */
  level: GradeLevel | null
  /** Null without a grade, except for overdue work in a class that counts it as zero. */
  points: number | null
  /** What was handed in after the grade of `changed` work. It may be under another confirmed name than `piece`. */
  newerSubmission?: Submission
  /** The points for the automatic grade of `newerSubmission`. Absent if it has no such grade. */
  newerPoints?: number
}

/**
 * Returns the piece that counts for a `Person`, who may have handed in one item under several confirmed names. A graded
 * piece comes first, as a grade also outlasts a later submission. Next is the one from their own record, and then the
 * latest.
 */
function chooseCountedPiece(pieces: readonly SubmittedPiece[], { id }: Person): SubmittedPiece | null {
  const rankOf = ({ grade, student }: SubmittedPiece): number => 2 * Number(grade !== null) + Number(student === id)
  return pieces.toSorted((a, b) => rankOf(b) - rankOf(a) || b.submission.atMs - a.submission.atMs)[0] ?? null
}

/**
 * Returns the submission that came after the grade of `piece`, and would count without that grade. `pieces` are all of
 * the person's for this item. A worksheet under another name is left out, because it waits in the grading queue.
 */
function findNewerSubmission(piece: SubmittedPiece, pieces: readonly SubmittedPiece[], person: Person) {
  if (piece.grade === null) return undefined
  const withoutGrade = pieces.map(other => (other === piece ? { ...piece, grade: null } : other))
  const next = piece.item.kind === 'round' ? chooseCountedPiece(withoutGrade, person) : null
  if (next?.grade === null && next.student !== piece.student && next.submission.atMs > piece.grade.atMs)
    return next.submission
  return gradingStatusOf(piece) === 'changed' ? piece.submission : undefined
}

/**
 * Tests whether the instructor assigned an item, because a student can hand in any worksheet. In a class from before
 * version 3.0, which has no record of that, every item may have been assigned.
 */
export function isAssigned({ assignedSheets }: Pick<ClassWork, 'assignedSheets'>, item: WorkItem): boolean {
  const when = parseOccasion(item.occasion)
  return assignedSheets === undefined || (when !== null && 'homework' in when) || assignedSheets.includes(itemKey(item))
}

/** Returns a function that gives a person's result for an item. */
export function createResultLookup(
  { pieces, pastDueIds = [], assignedSheets }: ClassWork,
  { points, thresholds, isOverdueZero = false }: GradingScale,
): (person: Person, item: WorkItem) => WorkResult {
  const byKey = new Map(pieces.map(piece => [`${piece.student} ${itemKey(piece.item)}`, piece]))
  const pastDue = new Set(pastDueIds.map(homework => formatOccasion({ homework })))
  return (person, item) => {
    const { recordIds, excused = [] } = person
    const own = recordIds.flatMap(id => byKey.get(`${id} ${itemKey(item)}`) ?? [])
    const piece = chooseCountedPiece(own, person)
    const withoutGrade = { item, piece, level: null, points: null }
    if (excused.includes(itemKey(item))) return { ...withoutGrade, status: 'excused' }
    if (piece === null && !isAssigned({ assignedSheets }, item)) return { ...withoutGrade, status: 'unassigned' }
    if (piece === null)
      return pastDue.has(item.occasion)
        ? { ...withoutGrade, status: 'overdue', points: isOverdueZero ? 0 : null }
        : { ...withoutGrade, status: 'missing' }
    const automaticLevelOf = (submission: Submission): GradeLevel | null =>
      item.kind === 'round' && thresholds !== null ? gradeLevelOf(storedResultOf(submission), thresholds) : null
    const level = piece.grade?.level ?? automaticLevelOf(piece.submission)
    if (level === null) return { ...withoutGrade, status: 'ungraded' }
    const graded = { item, piece, level, points: points[level] }
    const newerSubmission = findNewerSubmission(piece, own, person)
    if (newerSubmission === undefined) return { ...graded, status: 'graded' }
    const newerLevel = automaticLevelOf(newerSubmission)
    return {
      ...graded,
      status: 'changed',
      newerSubmission,
      ...(newerLevel !== null && { newerPoints: points[newerLevel] }),
    }
  }
}
