import type { GradeLevel } from '../../wire/work.ts'

/**
 * The points for each rubric level, the same for all worksheets and homework. Rounds played in class give no points.
 */
export type PointScale = { readonly [L in GradeLevel]: number }

/** Out of 100, which Moodle assumes for a column created by an import. */
export const DEFAULT_POINTS: PointScale = { 'not-yet': 0, minimum: 60, target: 80, excellent: 100 }

export const POINTS_MAX = 1_000

/** Parses a number from 0 to `max`, with a decimal point or comma and up to two decimals. Returns null if invalid. */
export function parsePoints(typed: string, max = POINTS_MAX): number | null {
  const points = /^\s*\d{1,4}([.,]\d{1,2})?\s*$/.test(typed) ? Number(typed.replace(',', '.')) : null
  return points !== null && points <= max ? points : null
}

export const pointsPossible = (points: PointScale): number => Math.max(...Object.values(points))
