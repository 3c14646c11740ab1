import { describe, expect, test } from 'vitest'
import { encodeMove } from '#shared/puzzles/moves.ts'
import { AttackedSimulation } from '#shared/puzzles/run.ts'
import { memoize } from '../../../helpers/memoize.ts'
import { byTier } from '../../../helpers/sample-sizes.ts'
import { attackOf, gameWith } from '../../puzzles/games.ts'
import { findAllWins } from '../../puzzles/solver.ts'

/** Much longer than a crash can last in a round. */
const LONG_RUN_MS = 100_000

const game = gameWith('in-doubt', { invariant: 'atomicity' })

const wins = memoize(() =>
  [...findAllWins(game, byTier({ test: 1, soak: game.puzzle.budget }))].map(({ attack }) => ({
    moves: attack.map(encodeMove).join(', '),
    ...new AttackedSimulation(game, attack).runUntil(LONG_RUN_MS).toRun(),
  })),
)

describe('the puzzle that blocks two-phase commit', () => {
  test('runs the correct protocol', () => expect(game.settings.beliefs).toEqual({}))

  test('is won by one crash of the coordinator, between its prepare and its decision', () =>
    expect(wins().flatMap(({ attack, moves }) => (attack.length === 1 ? moves : []))).toEqual(
      [1_400, 2_400, 3_400, 4_400].map(atMs => `crash B ${atMs}`),
    ))

  test('keeps atomicity in every win', () => {
    for (const { facts, moves } of wins())
      expect(
        facts.filter(({ kind }) => kind === 'violated'),
        moves,
      ).toEqual([])
  })

  test('stays blocked in every win, although each bank hears from the other', () => {
    for (const { isWon, facts, moves } of wins()) {
      const links = facts.flatMap(fact => (fact.kind === 'delivered' ? `${fact.from}>${fact.node}` : []))
      expect(links, moves).toEqual(expect.arrayContaining(['A>C', 'C>A']))
      expect(isWon, moves).toBe(true)
    }
  })

  test.each([
    ['knows the decision', attackOf('drop B>C commit T1 #1', 'crash B 5400')],
    ['has not voted', attackOf('drop B>A prepare T1 #1', 'crash B 1400')],
  ])('blocks neither bank if one %s', (_case, attack) => {
    const { metAtMs } = new AttackedSimulation(game, attack).runUntil(LONG_RUN_MS).toRun()
    expect(metAtMs).toEqual([null, null])
  })
})
