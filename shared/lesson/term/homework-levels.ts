// Grades homework rounds automatically, from the result of replaying them.

import { GRADE_LEVELS } from '../../wire/work.ts'
import type { ClassWork, SubmittedPiece, GradeLevel } from '../../wire/work.ts'
import type { VerifiedResult } from '../homework/result.ts'

/** The minimum score for each level, in percent. */
export type GradeThresholds = { readonly [L in Exclude<GradeLevel, 'not-yet'>]: number }

export const DEFAULT_THRESHOLDS: GradeThresholds = { minimum: 50, target: 75, excellent: 90 }

/**
 * Grades a round by decision quality, which does not depend on chance. Stopping after one good decision does not help,
 * because the round continues and later chances to decide count as doing nothing. Returns null if the round called for
 * no decisions.
 */
export function gradeLevelOf({ offered, agreed }: VerifiedResult, thresholds: GradeThresholds): GradeLevel | null {
  if (offered === 0) return null
  const score = Math.round((100 * agreed) / offered)
  return GRADE_LEVELS.findLast(level => level === 'not-yet' || score >= thresholds[level]) ?? null
}

/** Adds an automatic grade to each homework round that no instructor has graded. Null `thresholds` turns this off. */
export function withAutomaticGrades(work: ClassWork, thresholds: GradeThresholds | null): ClassWork {
  if (thresholds === null) return work
  const withGrade = (piece: SubmittedPiece): SubmittedPiece => {
    const { item, submission, grade } = piece
    // The server stores a `VerifiedResult` in `found` for every submitted round, so the cast is safe.
    const level =
      item.kind === 'round' && grade === null ? gradeLevelOf(submission.found as VerifiedResult, thresholds) : null
    return level === null ? piece : { ...piece, grade: { level, line: '', of: submission.n, atMs: submission.atMs } }
  }
  return { ...work, pieces: work.pieces.map(withGrade) }
}
