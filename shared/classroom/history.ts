// What a class remembers of its term: a summary of each finished round, and the lessons that have ended. Both are part
// of the class record, which is rewritten on each change, so they hold only numbers and codes.

import { checksumHex } from '../sim/engine/hash.ts'
import type { Stage } from '../sim/model/types.ts'
import type { MistakeCount } from './mistake-counts.ts'
import type { LessonPlan } from './lesson/plan.ts'

/**
 * Maximum number of round summaries, and separately of lessons: several terms. An older round is still listed and can
 * be replayed, but has no summary.
 */
export const HISTORY_LENGTH_MAX = 200

/** A finished round that was not practice. A summary of a round of an earlier version has no optional field. */
export interface RoundSummary {
  /** Counts through the term, without practice rounds. */
  round: number
  /** Unix ms. */
  endedAtMs?: number
  missionId?: string | undefined
  stage?: Stage | undefined
  /** The indices of the clusters that violated safety. */
  unsafeClusters: readonly number[]
  /** The indices of the stories that were projected, the latest last. */
  projected?: readonly number[]
  /** Only version 1.1, which stored no stories, wrote this: the violation at whose fact the replay opens. */
  firstViolation?: { cluster: number; fact: number }
  mistakes?: readonly MistakeCount[]
}

export interface LessonSummary extends Pick<LessonPlan, 'ready' | 'title'> {
  /** The lesson's first topic. The summaries of its rounds name any others. */
  missionId: string
  /** Unix ms. */
  beganMs: number
  /** The lesson's rounds are the `roundCount` rounds after the first `earlierRounds` of the term. */
  earlierRounds: number
  roundCount: number
  /** The `checksumOfLesson` of a titled lesson as it ended. Absent up to version 3.0. */
  checksum?: string
}

const withSortedKeys = (_key: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
    : value

/** Tells the version of a saved lesson that a class was taught from a later one. */
export const checksumOfLesson = (plan: LessonPlan): string => checksumHex(JSON.stringify(plan, withSortedKeys))
