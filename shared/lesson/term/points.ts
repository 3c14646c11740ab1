import type { HandedPiece, MarkLevel } from '../../wire/work.ts'

/** What each level of a rubric is worth, the same for every sheet and homework. Rounds in class give no points. */
export type Points = { readonly [L in MarkLevel]: number }

/** Out of 100, which is what Moodle assumes of a column that an import creates. */
export const USUAL_POINTS: Points = { 'not-yet': 0, minimum: 60, target: 80, excellent: 100 }

export const POINTS_MAX = 1_000

/** A number from 0 to `most` as somebody typed it, with a point or a comma and up to two decimals; else null. */
export function readPoints(typed: string, most = POINTS_MAX): number | null {
  const points = /^\s*\d{1,4}([.,]\d{1,2})?\s*$/.test(typed) ? Number(typed.replace(',', '.')) : null
  return points !== null && points <= most ? points : null
}

export const pointsPossible = (points: Points): number => Math.max(...Object.values(points))

/** Null where nothing was handed in, or not marked yet. A mark counts until the next, though the piece has changed. */
export const pointsFor = (piece: HandedPiece | null | undefined, points: Points): number | null =>
  piece?.mark ? points[piece.mark.level] : null
