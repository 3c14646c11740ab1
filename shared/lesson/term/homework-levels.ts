// Grades homework rounds automatically, from the result of replaying them.

import { isOfEarlierRule } from '../../sim/model/results.ts'
import { GRADE_LEVELS } from '../../wire/work.ts'
import type { GradeLevel } from '../../wire/work.ts'
import type { GradingScale } from '../../classroom/grading-scale.ts'
import type { HomeworkScore } from '../homework/result.ts'
import { DEFAULT_POINTS } from './points.ts'

/** The minimum score for each level. */
export type GradeThresholds = { readonly [L in Exclude<GradeLevel, 'not-yet'>]: number }

/** A class without a scale of its own gets these for all its work, so changing them would change past grades. */
export const DEFAULT_THRESHOLDS: GradeThresholds = { minimum: 50, target: 75, excellent: 90 }
export const DEFAULT_SCALE: GradingScale = { points: DEFAULT_POINTS, thresholds: DEFAULT_THRESHOLDS }

/** Version 2.0 scored the plain share of right answers, and a round passed only with this many stars. */
const PASSING_STARS = 2

/** Tests whether version 2.0 stored this result, and failed it whatever its score. */
export const failsEarlierRule = ({ result }: HomeworkScore): boolean =>
  result?.scoredBy === 'answers' && isOfEarlierRule(result.moves) && result.stars < PASSING_STARS

/**
 * Grades a round by its score. Grades are derived when they are read, so a result that version 2.0 stored is still held
 * to that version's rule. Returns null for a round without cards.
 */
export function gradeLevelOf(score: HomeworkScore, thresholds: GradeThresholds): GradeLevel | null {
  const { quality } = score
  if (failsEarlierRule(score)) return 'not-yet'
  if (quality === null) return null
  return GRADE_LEVELS.findLast(level => level === 'not-yet' || quality >= thresholds[level]) ?? null
}
