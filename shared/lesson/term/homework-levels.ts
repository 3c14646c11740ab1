import { MARK_LEVELS } from '../../wire/work.ts'
import type { ClassWork, HandedPiece, MarkLevel } from '../../wire/work.ts'
import type { Found } from '../homework/result.ts'

/** Nobody reads a round that was played as homework: its level follows from what playing it again showed. */

/** From which score on, in percent, a round has each level. */
export type Thresholds = { readonly [L in Exclude<MarkLevel, 'not-yet'>]: number }

export const USUAL_THRESHOLDS: Thresholds = { minimum: 50, target: 75, excellent: 90 }

/**
 * The score is decision quality, which luck does not touch. Nobody gains by stopping after one good decision: the round
 * runs on, and what it asks is let pass. Null for a round that offered no decision: nothing to judge.
 */
export function levelOf({ offered, agreed }: Found, from: Thresholds): MarkLevel | null {
  if (offered === 0) return null
  const score = Math.round((100 * agreed) / offered)
  return MARK_LEVELS.findLast(level => level === 'not-yet' || score >= from[level]) ?? null
}

/** The work with a mark on each homework round that has none from an instructor. `from` null: as it is. */
export function withHomeworkLevels(work: ClassWork, from: Thresholds | null): ClassWork {
  if (from === null) return work
  const marked = (piece: HandedPiece): HandedPiece => {
    const { item, handed, mark } = piece
    // Our own server's word: no round is stored without it.
    const level = item.kind === 'round' && mark === null ? levelOf(handed.found as Found, from) : null
    return level === null ? piece : { ...piece, mark: { level, line: '', of: handed.n, atMs: handed.atMs } }
  }
  return { ...work, pieces: work.pieces.map(marked) }
}
