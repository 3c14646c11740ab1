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
 * earlier creation time. Only the instructor knows when it actually arrived. `changed-late` means that an earlier
 * submission was in time.
 */
export type Lateness = { is: 'in-time' } | { is: 'said-in-time' } | { is: 'late' | 'changed-late'; byMs: number }

export interface HomeworkResult extends VerifiedResult {
  par: Exercise['par']
  lateness: Lateness
}

type SubmissionTimes = Pick<Submission, 'by' | 'atMs' | 'firstAtMs'>

/** Compares a submission with its due date. `createdAtMs` is the time that an imported code states. */
export function latenessAt(dueAtMs: number, { by, atMs, firstAtMs }: SubmissionTimes, createdAtMs = atMs): Lateness {
  if (atMs <= dueAtMs) return { is: 'in-time' }
  const doneAtMs = by === 'student' ? atMs : Math.min(atMs, createdAtMs)
  if (doneAtMs <= dueAtMs) return { is: 'said-in-time' }
  return { is: firstAtMs <= dueAtMs ? 'changed-late' : 'late', byMs: doneAtMs - dueAtMs }
}

/** Returns the result of the latest submission of an exercise's round (`roundItemOf`). */
export function homeworkResultOf(
  { dueAtMs, par }: Exercise,
  handed: SubmissionTimes & Pick<Submission, 'found'>,
): HomeworkResult {
  // The server stores a `VerifiedResult` in `found` for every submitted round, so the cast is safe.
  const verified = handed.found as VerifiedResult
  return { ...verified, par, lateness: latenessAt(dueAtMs, handed, verified.madeAtMs) }
}

/** Returns whether a submitted round was counted by this version's rules. */
export const hasCurrentCounts = ({ found }: Pick<Submission, 'found'>): boolean =>
  typeof found === 'object' && found !== null && 'counting' in found && found['counting'] === COUNTING_VERSION
