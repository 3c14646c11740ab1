// Tries every attack on every puzzle.

import { describe, expect, test } from 'vitest'
import { encodeMove } from '#shared/puzzles/moves.ts'
import { drawAttack } from '#shared/puzzles/picture.ts'
import { isOffered, runAttack } from '#shared/puzzles/run.ts'
import { soakCases } from '../../helpers/sample-sizes.ts'
import { findDisagreements } from './disagreements.ts'
import { puzzleCases } from './games.ts'
import { findAllWins, findShortestAttacks } from './solver.ts'

describe.each(soakCases(puzzleCases, 12))('the puzzle $id', ({ game, fixed, previous }) => {
  const { attack, budget } = game.puzzle

  test('has no shorter attack than the stored one', () =>
    expect(findShortestAttacks(game, attack.length).wins[0]).toHaveLength(attack.length))

  test('explains every win within the budget, in agreement with its picture', () => {
    for (const win of findAllWins(game))
      expect(findDisagreements(game, drawAttack(game, win.attack)), win.attack.map(encodeMove).join(', ')).toEqual([])
  })

  if (previous !== undefined)
    test('stops every shortest attack on the puzzle before it', () => {
      const { wins } = findShortestAttacks(previous, previous.puzzle.attack.length)
      expect(
        wins.filter(
          win =>
            runAttack(
              game,
              win.filter(move => isOffered(game, move)),
            ).isWon,
        ),
      ).toEqual([])
    })

  if (fixed !== undefined)
    test('survives every attack within the budget after the fix', () =>
      expect(findShortestAttacks(fixed, budget).wins).toEqual([]))
})
