import { describe, expect, test } from 'vitest'
import { createPrediction, describePrediction, loadBallot } from '#shared/lesson/plans/puzzle-prediction.ts'
import { chooseAttack, loadPuzzleGames } from '#shared/lesson/plans/puzzle-rematch.ts'
import { encodeMove } from '#shared/puzzles/moves.ts'
import { drawAttack } from '#shared/puzzles/picture.ts'
import { puzzles } from '#shared/puzzles/registry.ts'
import type { SequenceDiagram } from '#shared/sim/model/view/sequence.ts'
import { byTier } from '../../../helpers/sample-sizes.ts'
import { attackOf, gameWith } from '../../puzzles/games.ts'
import { findAllWins } from '../../puzzles/solver.ts'

const DROP_TO_B = 'drop A>B store A1 #1'
const DROP_TO_C = 'drop A>C store A1 #1'
const TRIES_ALL_SHORTEST_WINS = byTier({ test: false, soak: true })

async function predict(id: string, codes?: readonly string[], seed = 1) {
  const games = (await loadPuzzleGames(id))!
  const { puzzle, options, right } = createPrediction(games, chooseAttack(games.original, codes), seed)
  const described = describePrediction(games, puzzle, options)
  return { ...described, games, shown: puzzle, position: right.option, answer: described.options[right.option]! }
}

async function expectAgreement(id: string, codes: readonly string[]): Promise<void> {
  const { games, shown, options, answer, result, covered, uncovered } = await predict(id, codes)
  const { condition: index, atMs = Infinity } = shown.subject!
  const condition = (shown.weakened ? games.original : games.patched).puzzle.setup.conditions[index]!
  function read({ requests, lanes }: SequenceDiagram): { label: string; fromMs: number } {
    if ('node' in condition) {
      const state = lanes.find(({ node }) => node === condition.node)!.states.findLast(({ fromMs }) => fromMs <= atMs)!
      return { ...state, label: state.label || 'node is down' }
    }
    const { reply, toMs } = requests[condition.client]!
    return reply !== null && toMs <= atMs
      ? { label: reply, fromMs: toMs }
      : { label: 'no reply', fromMs: uncovered.toMs }
  }
  const now = read(uncovered)
  const before = read(drawAttack(games.original, attackOf(...shown.attack)).diagram)
  const where = codes.join(', ')
  expect(answer, where).toBe(now.label)
  expect(
    options.filter(option => option !== answer),
    where,
  ).toContain(before.label)
  expect(new Set(options).size, where).toBe(options.length)
  expect(result.replaceAll(/[“”]/g, ''), where).toContain(`${now.label} instead of ${before.label}`)
  expect(covered.untilMs, where).toBeLessThan('node' in condition ? Math.max(now.fromMs, before.fromMs) : now.fromMs)
}

describe('the projected attack', () => {
  test.each([
    ['has no needless move', [DROP_TO_B, DROP_TO_C]],
    ['is the stored one if nobody has won', undefined],
    ['is the stored one if a counted attack no longer wins', [DROP_TO_B]],
  ])('%s', (_title, codes) => expect(chooseAttack(gameWith('stale-read'), codes)).toEqual([DROP_TO_C]))
})

describe('a prediction', () => {
  test.each(puzzles)('about $id asks for a covered change, and agrees with both diagrams', async ({ id, attack }) => {
    const wins = TRIES_ALL_SHORTEST_WINS ? findAllWins(gameWith(id), attack.length) : [{ attack }]
    for (const win of wins) await expectAgreement(id, win.attack.map(encodeMove))
  })

  test('asks directly, with concrete answers', async () => {
    const { text, options, answer } = await predict('stale-read')
    expect([text, options.toSorted(), answer]).toEqual([
      'What does the read return now?',
      ['100', '200', 'no reply'],
      '200',
    ])
  })

  test('has its right answer in any position', async () => {
    const predictions = await Promise.all(Array.from({ length: 12 }, (_, seed) => predict('stale-read', [], seed)))
    expect(new Set(predictions.map(({ position }) => position))).toEqual(new Set([0, 1, 2]))
  })

  test.each(['no-write-back', 'unfinished-write'])('about %s shows the write-back that it explains', async id => {
    for (const { attack } of findAllWins(gameWith(id), gameWith(id).puzzle.attack.length)) {
      const { uncovered } = await predict(id, attack.map(encodeMove))
      const { fromMs, toMs } = uncovered.requests[1]!
      const duringRead = uncovered.messages.filter(({ sentMs }) => fromMs < sentMs && sentMs < toMs)
      expect(
        duringRead.map(({ label }) => label),
        attack.map(encodeMove).join(),
      ).toContain('store 200')
    }
  })

  test('shows what a fault does to the first messages', async () => {
    const { diagram, untilMs } = (await predict('no-write-back')).covered
    expect(diagram.messages.filter(({ endMs }) => endMs <= untilMs).map(({ fate }) => fate)).toEqual(['lost', 'lost'])
  })

  test('asks for the final state if the harm lasts', async () =>
    expect((await predict('half-transfer')).answer).toContain('committed'))

  test('asks about the write if the fix leaves the read as it was', async () =>
    expect((await predict('second-opinion')).result).toContain('“write x=200” gets no reply instead of “OK”'))

  test('waits for a reply that comes after the end of the puzzle', async () =>
    expect((await predict('gc-pause')).answer).toBe('ticket 102'))

  test('betrays a late reply neither by the covered axis nor by its node', async () => {
    const { covered, uncovered } = await predict('early-ack')
    expect(covered.diagram.toMs).toBeLessThan(uncovered.toMs)
    expect([covered.diagram, uncovered].map(({ requests }) => requests[0]?.node)).toEqual(['A', 'B'])
  })

  test('does not offer the right answer in a second order', async () =>
    expect((await predict('free-tea')).options.filter(option => option.includes('tea $8'))).toHaveLength(1))

  test('moves the fault if no rules stop the attack', async () =>
    expect((await predict('longer-timeout')).shown.weakened).toEqual([expect.stringMatching(/^pause A/)]))

  test('of version 1.1 keeps the words in which it was asked', async () =>
    expect(await loadBallot({ id: 'stale-read', attack: [DROP_TO_C] }, ['none', 'only-1', 'several'])).toEqual({
      text: 'Which parts of the goal fail now?',
      options: ['None: the attack still works', 'Only “The read returns 100”', 'Both parts'],
    }))
})
