// What holds for every puzzle, without a search. search.soak.ts has the rest.

import { describe, expect, test } from 'vitest'
import { findUnlabelled, layoutOverview, layoutSequence } from '#client/model/sequence/layout.ts'
import type { Game } from '#shared/puzzles/game.ts'
import { encodeMove } from '#shared/puzzles/moves.ts'
import { drawAttack } from '#shared/puzzles/picture.ts'
import { formatPuzzleText } from '#shared/puzzles/puzzle.ts'
import { puzzles } from '#shared/puzzles/registry.ts'
import { checkAttack, isOffered, replyTo, runAttack } from '#shared/puzzles/run.ts'
import { findOverlaps, listLabels } from '../../client/model/sequence/examples.ts'
import { tierOf } from '../../helpers/missions.ts'
import { sampleSize } from '../../helpers/sample-sizes.ts'
import { findDisagreements } from './disagreements.ts'
import { puzzleCases } from './games.ts'
import { playAtRandom, randomWinShare } from './solver.ts'

/** The figure's least size on a screen of 1366x768. */
const LAPTOP = { width: 1360, height: 380 }
/** The same on a screen of 375x553. */
const PHONE = { width: 375, height: 310 }
/** The same on screens of 390x844 and 320x568. */
const TALL_PHONE = { width: 390, height: 560 }
const NARROW_PHONE = { width: 320, height: 280 }
/** A short phone labels every arrow of a diagram with at most this many. */
const SPARSE_MESSAGES_MAX = 12
const RANDOM_WINS_MAX = 0.2
/** The first puzzles teach the page, so a guess may win them. */
const EASY_COUNT = 3

describe('the puzzles', () => {
  test('are at least 24, with distinct ids and titles', () => {
    expect(puzzles.length).toBeGreaterThanOrEqual(24)
    expect(new Set(puzzles.map(({ id }) => id)).size).toBe(puzzles.length)
    expect(new Set(puzzles.map(({ text }) => text.title)).size).toBe(puzzles.length)
  })
})

describe.each(puzzleCases)('the puzzle $id', ({ id, series, game, fixed, previous }) => {
  const { puzzle } = game
  const games = fixed === undefined ? [game] : [game, fixed]

  test('is not won, and answers every client, if it is left alone', () => {
    for (const one of games) {
      const { isWon, facts } = runAttack(one, [])
      expect(isWon).toBe(false)
      expect(facts.filter(({ kind }) => kind === 'violated')).toEqual([])
      for (const client of one.puzzle.setup.requests.keys())
        expect(replyTo(facts, client), `client ${client}`).toBeDefined()
    }
  })

  test('is won by its stored attack, of which every move is needed', () => {
    expect(checkAttack(game, puzzle.attack.map(encodeMove))).toMatchObject({ ok: true, run: { isWon: true } })
    for (const index of puzzle.attack.keys())
      expect(runAttack(game, puzzle.attack.toSpliced(index, 1)).isWon).toBe(false)
  })

  test('offers one or two tools', () => expect([1, 2]).toContain(Object.keys(puzzle.setup.tools).length))

  if (previous !== undefined)
    test('shows the attack on the puzzle before it failing', () => {
      const { attack } = previous.puzzle
      expect(attack.filter(move => !isOffered(game, move))).toEqual([])
      expect(runAttack(game, attack)).toMatchObject({ isWon: false, attack })
    })

  if (fixed !== undefined)
    test('is not won by its stored attack after the fix', () =>
      expect(runAttack(fixed, puzzle.attack).isWon).toBe(false))

  test('has a patch exactly if it is a sequel', () =>
    expect(puzzle.text.patch === undefined).toBe(previous === undefined))

  test('has all the numbers that its texts mention', () => {
    for (const { puzzle: one } of games) {
      const { rules, legend, conditions } = one.setup
      const ending = one.isFixed || fixed === undefined ? [series.ending.fix, series.ending.why] : []
      const { goal, hint, patch = '' } = one.text
      const own = one.isFixed ? [goal] : [goal, hint, patch]
      for (const text of [...rules, legend, ...conditions.map(condition => condition.text), ...own, ...ending])
        expect(formatPuzzleText(one, text)).not.toMatch(/undefined|NaN/)
    }
  })

  test('has a label on every arrow on a phone, before each move of the attack', () => {
    const size = { ...PHONE, messageCount: runAttack(game, []).messages.length }
    for (const count of puzzle.attack.keys())
      expect(findUnlabelled(layoutSequence(drawAttack(game, puzzle.attack.slice(0, count)).diagram, size))).toEqual([])
  })

  test('opens on a tall phone with a label on every arrow, and takes its whole height', () => {
    const layout = layoutOverview(drawAttack(game, []).diagram, TALL_PHONE)
    expect(findUnlabelled(layout)).toEqual([])
    expect(layout.height * layout.scale).toBeCloseTo(TALL_PHONE.height)
  })

  test('has no text that covers another or leaves the figure, before and after the attack', () => {
    for (const attack of [[], puzzle.attack]) {
      const { diagram } = drawAttack(game, attack)
      const overviews = [TALL_PHONE, NARROW_PHONE].map(size => layoutOverview(diagram, size))
      for (const layout of [layoutSequence(diagram, LAPTOP), ...overviews]) {
        expect(findOverlaps(layout)).toEqual([])
        const labels = listLabels({ ...layout, ticks: [] })
        expect(labels.filter(({ box }) => box.left < layout.left - 4 || box.right > layout.width)).toEqual([])
      }
    }
  })

  if (runAttack(game, []).messages.length <= SPARSE_MESSAGES_MAX)
    test('has a label on every arrow when it opens fitted to a phone', () =>
      expect(findUnlabelled(layoutOverview(drawAttack(game, []).diagram, PHONE))).toEqual([]))

  test('labels the decisive moment when the solved diagram is fitted to a phone', () => {
    const { marks } = layoutOverview(drawAttack(game, puzzle.attack).diagram, PHONE)
    expect(marks.find(({ mark }) => mark.kind === 'mistake')?.label).toBeTruthy()
  })

  test('has a label on every arrow on a laptop, before and after the attack', () => {
    for (const one of games)
      for (const attack of [[], puzzle.attack])
        expect(findUnlabelled(layoutSequence(drawAttack(one, attack).diagram, LAPTOP))).toEqual([])
  })

  test(
    'has a picture that agrees with the verdict, and draws the cause of every change',
    tierOf(puzzle.missionId),
    () => {
      const check = (one: Game, attack: typeof puzzle.attack): void =>
        expect(findDisagreements(one, drawAttack(one, attack)), attack.map(encodeMove).join(', ')).toEqual([])
      for (const one of games) {
        check(one, puzzle.attack)
        const lastRuns = playAtRandom(one, sampleSize({ test: 40, soak: 100 })).map(runs => runs.at(-1)!)
        for (const { attack } of new Set(lastRuns)) check(one, attack)
      }
    },
  )

  if (puzzles.findIndex(other => other.id === id) >= EASY_COUNT)
    test('is rarely won at random', { tags: 'slow' }, () => {
      // 100 plays settle most puzzles: one above the limit shows half the limit less than once in 100 times.
      const estimate = randomWinShare(game, 100)
      expect(estimate <= RANDOM_WINS_MAX / 2 ? estimate : randomWinShare(game, 500)).toBeLessThanOrEqual(
        RANDOM_WINS_MAX,
      )
    })
})
