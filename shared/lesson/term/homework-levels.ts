// Grades homework rounds automatically, from the result of replaying them.

import { GRADE_LEVELS } from '../../wire/work.ts'
import type { ClassWork, SubmittedPiece, GradeLevel } from '../../wire/work.ts'
import type { GradingScale } from '../../classroom/grading-scale.ts'
import { storedResultOf } from '../homework/result.ts'
import type { HomeworkScore } from '../homework/result.ts'
import { DEFAULT_POINTS } from './points.ts'

/** The minimum decision quality for each level, in percent. */
export type GradeThresholds = { readonly [L in Exclude<GradeLevel, 'not-yet'>]: number }

/** A class without a scale of its own gets these for all its work, so changing them would change past grades. */
export const DEFAULT_THRESHOLDS: GradeThresholds = { minimum: 50, target: 75, excellent: 90 }
export const DEFAULT_SCALE: GradingScale = { points: DEFAULT_POINTS, thresholds: DEFAULT_THRESHOLDS }

/** Version 2.0 scored the plain share of right answers, and a round passed only with this many stars. */
const PASSING_STARS = 2

/**
 * Grades a round by its score. Grades are derived when they are read, so a result that version 2.0 stored is still held
 * to that version's rule. Returns null for a round without cards.
 */
export function gradeLevelOf({ quality, result }: HomeworkScore, thresholds: GradeThresholds): GradeLevel | null {
  const isOfVersion2 = result?.scoredBy === 'answers' && result.moves.unsafe === undefined
  if (isOfVersion2 && result.stars < PASSING_STARS) return 'not-yet'
  if (quality === null) return null
  return GRADE_LEVELS.findLast(level => level === 'not-yet' || quality >= thresholds[level]) ?? null
}

/** Adds an automatic grade to each homework round that no instructor has graded. Null `thresholds` turns this off. */
export function withAutomaticGrades(work: ClassWork, thresholds: GradeThresholds | null): ClassWork {
  if (thresholds === null) return work
  const withGrade = (piece: SubmittedPiece): SubmittedPiece => {
    const { item, submission, grade } = piece
    const level = item.kind === 'round' && grade === null ? gradeLevelOf(storedResultOf(submission), thresholds) : null
    return level === null ? piece : { ...piece, grade: { level, line: '', of: submission.n, atMs: submission.atMs } }
  }
  return { ...work, pieces: work.pieces.map(withGrade) }
}
