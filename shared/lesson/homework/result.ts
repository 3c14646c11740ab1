// The result of a homework round, for instructors. This module does not import the simulation.

import type { Exercise } from '../../classroom/exercises.ts'
import type { Submission } from '../../wire/work.ts'

/** The version of the rules that count decisions. Increment it when they change, so that stored counts are redone. */
export const COUNTING_VERSION = 2

/**
 * The result of replaying a submission. The server stores it with the submission, so that it survives software updates.
 */
export type VerifiedResult = {
  earned: number
  /**
   * The number of the student's decisions (`offered`), and how many of them a correct node could have made (`agreed`).
   */
  offered: number
  agreed: number
  /** The `COUNTING_VERSION` of these counts. Absent in the first version. */
  counting?: number
  /** The creation time stated in the code, in Unix ms. This is the only unverified field. */
  madeAtMs: number
}

/**
 * `in-time` and `late` are certain. `said-in-time` means that the code was imported after the due date but states an
 * earlier creation time. Only the instructor knows when it actually arrived.
 */
export type Lateness = { is: 'in-time' } | { is: 'said-in-time' } | { is: 'late'; byMs: number }

export interface HomeworkResult extends VerifiedResult {
  par: Exercise['par']
  lateness: Lateness
}

function latenessOf(dueAtMs: number, { by, atMs }: Pick<Submission, 'by' | 'atMs'>, createdAtMs: number): Lateness {
  if (atMs <= dueAtMs) return { is: 'in-time' }
  if (by === 'student') return { is: 'late', byMs: atMs - dueAtMs }
  return createdAtMs <= dueAtMs ? { is: 'said-in-time' } : { is: 'late', byMs: Math.min(atMs, createdAtMs) - dueAtMs }
}

/** Returns the result of the latest submission of an exercise's round (`roundItemOf`). */
export function homeworkResultOf(
  { dueAtMs, par }: Exercise,
  handed: Pick<Submission, 'by' | 'atMs' | 'found'>,
): HomeworkResult {
  // The server stores a `VerifiedResult` in `found` for every submitted round, so the cast is safe.
  const verified = handed.found as VerifiedResult
  return { ...verified, par, lateness: latenessOf(dueAtMs, handed, verified.madeAtMs) }
}

/** Returns whether a submitted round was counted by this version's rules. */
export const hasCurrentCounts = ({ found }: Pick<Submission, 'found'>): boolean =>
  typeof found === 'object' && found !== null && 'counting' in found && found['counting'] === COUNTING_VERSION
