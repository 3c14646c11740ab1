// The question of a lesson's puzzle step. Everybody knows that a winning attack wins, so the attack is run against new
// rules, and the class predicts which conditions of the goal then fail. This module loads all puzzles, so import it on
// demand.

import { texts } from '#text/puzzle-step'
import { loadGame } from '../../puzzles/game.ts'
import { encodeMove } from '../../puzzles/moves.ts'
import { formatPuzzleText } from '../../puzzles/puzzle.ts'
import type { Puzzle, Series } from '../../puzzles/puzzle.ts'
import { findPuzzle, findSeries } from '../../puzzles/registry.ts'
import { checkAttack, decodeOffered, runAttack } from '../../puzzles/run.ts'
import type { ServerError } from '../../wire/errors.ts'
import type { QuestionView } from '../../wire/question.ts'
import type { Prediction } from './puzzle-step.ts'

/** Replays an untrusted attack. Resolves to null if it wins the puzzle, and otherwise to the reason why not. */
export async function verifyWin(id: string, codes: readonly string[]): Promise<ServerError | null> {
  const puzzle = findPuzzle(id)
  if (puzzle === undefined) return { code: 'content-not-found' }
  const checked = checkAttack(await loadGame(puzzle), codes)
  if (!checked.ok) return { code: checked.error }
  return checked.run.isWon ? null : { code: 'attack-fails' }
}

export interface Rematch {
  series: Series
  original: Puzzle
  /** The puzzle with the real fix. If no setting is safe, its sequel, or else the puzzle itself. */
  patched: Puzzle
}

/** Returns a puzzle with the rules against which an attack on it is run again. Null if the id is unknown. */
export function findRematch(id: string): Rematch | null {
  const series = findSeries(id)
  const original = findPuzzle(id)
  if (series === undefined || original === undefined) return null
  const index = series.puzzles.indexOf(original)
  return { series, original, patched: series.fixed[index] ?? series.puzzles[index + 1] ?? original }
}

const onlyCode = (condition: number): string => `only-${condition}`

/** Builds the question about an attack, or without one, about the puzzle's shortest attack. */
export async function createPrediction({ original, patched }: Rematch, codes?: readonly string[]): Promise<Prediction> {
  const puzzle = { id: original.id, attack: codes ?? original.attack.map(encodeMove) }
  const game = await loadGame(patched)
  const { metAtMs } = runAttack(game, decodeOffered(game, puzzle.attack))
  const failed = metAtMs.flatMap((atMs, index) => (atMs === null ? onlyCode(index) : []))
  const options = ['none', ...metAtMs.map((_, index) => onlyCode(index)), ...(metAtMs.length > 1 ? ['several'] : [])]
  const outcome = failed.length > 1 ? 'several' : (failed[0] ?? 'none')
  return { puzzle, options, right: { option: options.indexOf(outcome), why: '' } }
}

/** Returns the question with sentences in the page's language in place of its codes. */
export function describePrediction<Q extends Pick<QuestionView, 'text' | 'options' | 'puzzle'>>(question: Q): Q {
  const patched = findRematch(question.puzzle?.id ?? '')?.patched
  const conditions = patched?.setup.conditions.map(({ text }) => formatPuzzleText(patched, text)) ?? []
  const count = conditions.length
  const describe = (code: string): string => {
    const condition = conditions.find((_, index) => onlyCode(index) === code)
    if (condition !== undefined) return texts.options.only({ condition, count })
    return code === 'none' ? texts.options.none({ count }) : texts.options.several({ count })
  }
  return { ...question, text: texts.question({ count }), options: question.options.map(describe) }
}
