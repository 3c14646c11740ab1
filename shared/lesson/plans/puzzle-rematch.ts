// The two runs that a class compares in a puzzle step: an attack that wins, and its rematch, in which one thing has
// changed so that it loses. This module loads all puzzles, so import it on demand.

import type { ShownAttack } from '../../classroom/questions/question.ts'
import { loadGame } from '../../puzzles/game.ts'
import type { Game } from '../../puzzles/game.ts'
import { encodeMove, isNodeMove } from '../../puzzles/moves.ts'
import type { Attack } from '../../puzzles/moves.ts'
import type { Series } from '../../puzzles/puzzle.ts'
import { findPuzzle, findSeries } from '../../puzzles/registry.ts'
import { checkAttack, decodeOffered, runAttack, startTimesOf, withoutNeedlessMoves } from '../../puzzles/run.ts'
import type { ServerError } from '../../wire/errors.ts'

export interface PuzzleGames {
  series: Series
  original: Game
  /** The puzzle with the real fix. If no setting is safe, its sequel, or else `original`. */
  patched: Game
}

export const hasPuzzle = (id: string): boolean => findPuzzle(id) !== undefined

/** Loads a puzzle with its old and its new rules. Resolves to null if the id is unknown. */
export async function loadPuzzleGames(id: string): Promise<PuzzleGames | null> {
  const series = findSeries(id)
  const puzzle = findPuzzle(id)
  if (series === undefined || puzzle === undefined) return null
  const index = series.puzzles.indexOf(puzzle)
  const next = series.fixed[index] ?? series.puzzles[index + 1]
  const original = await loadGame(puzzle)
  return { series, original, patched: next === undefined ? original : await loadGame(next) }
}

/** Replays an untrusted attack. Resolves to null if it wins the puzzle, and otherwise to the reason why not. */
export async function verifyWin(id: string, codes: readonly string[]): Promise<ServerError | null> {
  const puzzle = findPuzzle(id)
  if (puzzle === undefined) return { code: 'content-not-found' }
  const checked = checkAttack(await loadGame(puzzle), codes)
  if (!checked.ok) return { code: checked.error }
  return checked.run.isWon ? null : { code: 'attack-fails' }
}

/**
 * Returns the codes of the attack to project: a student's without its needless moves, or else the stored one. A win
 * that an earlier version counted may no longer be one.
 */
export function chooseAttack(game: Game, codes: readonly string[] = []): string[] {
  const { attack, isWon } = runAttack(game, decodeOffered(game, codes))
  return (isWon ? withoutNeedlessMoves(game, attack) : game.puzzle.attack).map(encodeMove)
}

/** Returns the closest attack that loses: one whose fault starts at another instant, or else one with a move less. */
export function weakenAttack(game: Game, attack: Attack): Attack {
  const shifted = attack.flatMap((move, index) =>
    isNodeMove(move)
      ? startTimesOf(game.puzzle.setup).map(atMs => ({
          byMs: Math.abs(atMs - move.atMs),
          moves: attack.with(index, { ...move, atMs }),
        }))
      : [],
  )
  const closest = shifted
    .filter(({ moves }) => new Set(moves.map(encodeMove)).size === moves.length)
    .toSorted((a, b) => a.byMs - b.byMs)
    .find(({ moves }) => !runAttack(game, moves).isWon)
  return closest?.moves ?? attack.slice(0, -1)
}

/** Returns the rules and the moves of the run that the class predicts. */
export function rematchOf({ original, patched }: PuzzleGames, shown: ShownAttack): { game: Game; attack: Attack } {
  const game = shown.weakened === undefined ? patched : original
  return { game, attack: decodeOffered(game, shown.weakened ?? shown.attack) }
}
