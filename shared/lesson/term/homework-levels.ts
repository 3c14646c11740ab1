import { MARK_LEVELS } from '../../wire/work.ts'
import type { ClassWork, HandedPiece, MarkLevel } from '../../wire/work.ts'
import type { Found } from '../homework/result.ts'

/** Grades homework rounds automatically, from the result of replaying them. */

/** The minimum score for each level, in percent. */
export type Thresholds = { readonly [L in Exclude<MarkLevel, 'not-yet'>]: number }

export const DEFAULT_THRESHOLDS: Thresholds = { minimum: 50, target: 75, excellent: 90 }

/**
 * Grades a round by decision quality, which does not depend on chance. Stopping after one good decision does not help,
 * because the round continues and later offers count as ignored. Returns null if the round offered no decisions.
 */
export function levelOf({ offered, agreed }: Found, from: Thresholds): MarkLevel | null {
  if (offered === 0) return null
  const score = Math.round((100 * agreed) / offered)
  return MARK_LEVELS.findLast(level => level === 'not-yet' || score >= from[level]) ?? null
}

/** Adds an automatic grade to each homework round that no instructor has graded. Null `thresholds` turns this off. */
export function withHomeworkLevels(work: ClassWork, from: Thresholds | null): ClassWork {
  if (from === null) return work
  const marked = (piece: HandedPiece): HandedPiece => {
    const { item, handed, mark } = piece
    // The server computes `checkResult` for every stored round, so the cast is safe.
    const level = item.kind === 'round' && mark === null ? levelOf(handed.found as Found, from) : null
    return level === null ? piece : { ...piece, mark: { level, line: '', of: handed.n, atMs: handed.atMs } }
  }
  return { ...work, pieces: work.pieces.map(marked) }
}
