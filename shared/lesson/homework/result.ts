// The result of a homework round, for instructors. This module does not import the simulation.

import type { MoveCounts, RoundResult } from '../../sim/model/results.ts'
import type { Exercise } from '../../classroom/exercises.ts'
import type { Submission } from '../../wire/work.ts'

/** The version of the rules that count decisions. Increment it when they change, so that cached counts are redone. */
export const COUNTING_VERSION = 4
/** Earlier versions rewarded unprompted actions, so their results are recounted. Later results keep their grade. */
const TRUSTED_COUNTING_MIN = 2

/** A student's moves. Only version 1.0 counted decisions as `missed`, if the student never answered them. */
export type GradedMoves = Record<keyof MoveCounts | 'missed', number>

/** The result of a homework round. `percent` is the `StudentScore`'s, and absent in results of version 1.0. */
export type GradedResult = Omit<RoundResult, 'moves' | 'challenge'> & { moves: GradedMoves; percent?: number | null }

/**
 * The result of replaying a submission. The server stores it with the submission, so that it survives software updates.
 */
export type VerifiedResult = {
  result: GradedResult
  /** The `COUNTING_VERSION` of the result. */
  counting: number
  /** The creation time stated in the code, in Unix ms. This is the only unverified field. */
  madeAtMs: number
}

/** What counting versions 1 and 2 stored: the number of decisions, and how many of them were right and in time. */
type EarlierResult = {
  offered: number
  agreed: number
  madeAtMs: number
}

/**
 * `in-time` and `late` are certain. `said-in-time` means that the code was imported after the due date but states an
 * earlier creation time. Only the instructor knows when it actually arrived. `changed-late` means that an earlier
 * submission was in time.
 */
export type Lateness = { is: 'in-time' } | { is: 'said-in-time' } | { is: 'late' | 'changed-late'; byMs: number }

export interface HomeworkResult {
  /** Null if the round was accepted by a version that had no stars. */
  result: GradedResult | null
  /** The decision quality that the round is graded by, in percent. Null if the round called for no decisions. */
  quality: number | null
  madeAtMs: number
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

/**
 * Returns decision quality in whole percent: the share of right moves, where a decision that was never answered counts
 * as wrong. A late answer does not count, so a slow student loses nothing and one who leaves gains nothing. Returns
 * null if there were no decisions.
 */
export function qualityPercentOf(moves: GradedMoves | null): number | null {
  if (moves === null || moves.right + moves.wrong + moves.late + moves.missed === 0) return null
  return Math.round((100 * moves.right) / Math.max(1, moves.right + moves.wrong + moves.missed))
}

/** Reads the result that the server stored with a submitted round, in the current or an earlier format. */
export function storedResultOf({ found }: Pick<Submission, 'found'>): Omit<HomeworkResult, 'lateness'> {
  // The server stores one of these in `found` for every submitted round, so the cast is safe.
  const stored = found as VerifiedResult | EarlierResult
  const { madeAtMs } = stored
  if ('result' in stored)
    return { result: stored.result, quality: stored.result.percent ?? qualityPercentOf(stored.result.moves), madeAtMs }
  return {
    result: null,
    quality: stored.offered === 0 ? null : Math.round((100 * stored.agreed) / stored.offered),
    madeAtMs,
  }
}

/** Returns the result of the latest submission of an exercise's round (`roundItemOf`). */
export function homeworkResultOf(
  { dueAtMs }: Exercise,
  handed: SubmissionTimes & Pick<Submission, 'found'>,
): HomeworkResult {
  const stored = storedResultOf(handed)
  return { ...stored, lateness: latenessAt(dueAtMs, handed, stored.madeAtMs) }
}

/** Returns whether a submitted round was counted by rules whose grades stand. */
export const hasTrustedCounts = ({ found }: Pick<Submission, 'found'>): boolean =>
  typeof found === 'object' &&
  found !== null &&
  'counting' in found &&
  Number(found['counting']) >= TRUSTED_COUNTING_MIN
