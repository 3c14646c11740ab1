import type { Exercise } from '../../classroom/exercises.ts'
import type { Handed } from '../../wire/work.ts'

/** What a lecturer is told of a round that was handed in as homework. It loads no simulation. */

/** What playing it again showed. The server keeps this beside the piece, so that it outlives an update of the game. */
export type Found = {
  earned: number
  /** Decision quality, as in `SeatQuality`. */
  offered: number
  agreed: number
  /** The one thing that is the student's word: when a code says that it was made, in ms since 1970. */
  madeAtMs: number
}

/**
 * `in-time` and `late` are certain. `said-in-time`: a code that was put in after the last day, and says that it was
 * made before. The lecturer knows when the mail came; the server does not.
 */
export type Lateness = { is: 'in-time' } | { is: 'said-in-time' } | { is: 'late'; byMs: number }

export interface HomeworkResult extends Found {
  par: Exercise['par']
  lateness: Lateness
}

function latenessOf(dueAtMs: number, { by, atMs }: Pick<Handed, 'by' | 'atMs'>, madeAtMs: number): Lateness {
  if (atMs <= dueAtMs) return { is: 'in-time' }
  if (by === 'student') return { is: 'late', byMs: atMs - dueAtMs }
  return madeAtMs <= dueAtMs ? { is: 'said-in-time' } : { is: 'late', byMs: Math.min(atMs, madeAtMs) - dueAtMs }
}

/** The result of the latest hand-in of an exercise's round (`roundItemOf`). */
export function resultOf({ dueAtMs, par }: Exercise, handed: Pick<Handed, 'by' | 'atMs' | 'found'>): HomeworkResult {
  // Our own server's word: no round is stored without it.
  const found = handed.found as Found
  return { ...found, par, lateness: latenessOf(dueAtMs, handed, found.madeAtMs) }
}
