// Grades homework rounds automatically, from the result of replaying them.

import { GRADE_LEVELS } from '../../wire/work.ts'
import type { ClassWork, SubmittedPiece, GradeLevel } from '../../wire/work.ts'
import { storedResultOf } from '../homework/result.ts'

/** The minimum decision quality for each level, in percent. */
export type GradeThresholds = { readonly [L in Exclude<GradeLevel, 'not-yet'>]: number }

export const DEFAULT_THRESHOLDS: GradeThresholds = { minimum: 50, target: 75, excellent: 90 }

/** Grades a round by its decision quality (`qualityPercentOf`). Returns null if the round called for no decisions. */
export function gradeLevelOf(quality: number | null, thresholds: GradeThresholds): GradeLevel | null {
  if (quality === null) return null
  return GRADE_LEVELS.findLast(level => level === 'not-yet' || quality >= thresholds[level]) ?? null
}

/** Adds an automatic grade to each homework round that no instructor has graded. Null `thresholds` turns this off. */
export function withAutomaticGrades(work: ClassWork, thresholds: GradeThresholds | null): ClassWork {
  if (thresholds === null) return work
  const withGrade = (piece: SubmittedPiece): SubmittedPiece => {
    const { item, submission, grade } = piece
    const level =
      item.kind === 'round' && grade === null ? gradeLevelOf(storedResultOf(submission).quality, thresholds) : null
    return level === null ? piece : { ...piece, grade: { level, line: '', of: submission.n, atMs: submission.atMs } }
  }
  return { ...work, pieces: work.pieces.map(withGrade) }
}
