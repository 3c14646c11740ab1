import { describe, expect, test } from 'vitest'
import { decodeMove, encodeMove } from '#shared/puzzles/moves.ts'
import { drawAttack } from '#shared/puzzles/picture.ts'
import type { PuzzleTimer } from '#shared/puzzles/puzzle.ts'
import { checkAttack, runAttack } from '#shared/puzzles/run.ts'
import { findNearMiss } from '#shared/puzzles/verdict.ts'
import { CLOCK_START_MS } from '#shared/sim/model/limits.ts'
import { findDisagreements } from './disagreements.ts'
import { attackOf, gameWith, puzzleCases } from './games.ts'
import { findShortestAttacks } from './solver.ts'

const DROP_TO_B = 'drop A>B store A1 #1'
const DROP_TO_C = 'drop A>C store A1 #1'
const staleRead = gameWith('stale-read')

describe('the code of a move', () => {
  test.each([DROP_TO_B, 'delay B>A beat 3 #12', 'clock-back C 400'])('%s is decoded and encoded again', code =>
    expect(encodeMove(decodeMove(code)!)).toBe(code),
  )

  test.each(['', 'drop', 'drop A 400', 'pause A>B store A1 #1', 'pause A -1', 'constructor A 400', 'drop A>C sto'])(
    'is not "%s"',
    code => expect(decodeMove(code)).toBeNull(),
  )
})

describe('a traitor', () => {
  const falseRelay = gameWith('false-relay')

  test('is named on its lane, and its lie is drawn with the false content', () => {
    const { lanes, messages } = drawAttack(falseRelay, attackOf('lie D>C relay 1 #1')).diagram
    expect(lanes.filter(({ role }) => role === 'traitor')).toMatchObject([{ node: 'D' }])
    expect(messages.filter(({ isLie }) => isLie)).toMatchObject([{ from: 'D', to: 'C', label: 'retreat' }])
  })

  test('meets no condition with its own reply', () =>
    expect(drawAttack(falseRelay, attackOf('lie A>C relay 1 #1')).ticks).toMatchObject([
      { isMet: false, miss: 'Node A is the traitor, so it does not count.' },
      { isMet: true },
    ]))

  test.each(['lie', 'delay'])('gets no help from another node’s %s in an untrusted attack', tool =>
    expect(checkAttack(gameWith('late-order'), ['lie B>C order 1 #1', `${tool} D>C relay 1 #1`])).toEqual({
      ok: false,
      error: 'unknown-move',
    }),
  )
})

describe('an attack', () => {
  const arrivalOf = (game: typeof staleRead, code: string) =>
    runAttack(game, attackOf(code)).facts.find(fact => fact.kind === 'delivered' && fact.message === 'A>C store A1 #1')
      ?.atMs

  test('delays a message by the size of the tool, on top of its link’s latency', () =>
    expect(arrivalOf(gameWith('stale-read', { tools: { delay: 5_000 } }), 'delay A>C store A1 #1')).toBe(
      1_000 + 3_000 + 5_000,
    ))

  test('loses a move whose message an earlier move prevents', () =>
    expect(runAttack(staleRead, attackOf('drop B>A stored A1 #1', DROP_TO_B)).attack).toEqual(attackOf(DROP_TO_B)))

  test('gives the same run in any order of its moves', () => {
    const game = gameWith('stale-read', { tools: { pause: 3_000 } })
    const attack = attackOf('pause C 2400', 'pause B 2400', 'pause A 400')
    expect(runAttack(game, attack.toReversed()).facts).toEqual(runAttack(game, attack).facts)
  })
})

describe('the end of the diagram', () => {
  const short = gameWith('second-opinion', { durationMs: 12_000 })

  test('moves past a harm that comes later', () =>
    expect(drawAttack(short, short.puzzle.attack)).toMatchObject({ run: { isWon: true }, diagram: { toMs: 16_000 } }))

  test('leaves room after a state that wins at the last moment', () => {
    const { diagram } = drawAttack(gameWith('longer-timeout'), attackOf('pause A 11400'))
    expect(diagram.toMs).toBe(35_000)
    expect(diagram.messages).toContainEqual(expect.objectContaining({ from: 'A', label: 'result' }))
  })

  test('lets a delay of both writes win half-fence', () => {
    const codes = ['delay A>C write 1 101 #1', 'delay D>C write 2 101 #1']
    expect(checkAttack(gameWith('half-fence'), codes)).toMatchObject({ ok: true, run: { isWon: true, endMs: 39_000 } })
  })

  test('moves as far under the fix', () => {
    const { game, fixed } = puzzleCases.find(({ id }) => id === 'half-fence')!
    const attack = attackOf('delay A>C write 1 101 #1', 'delay D>C write 2 101 #1')
    expect(runAttack(game, attack).endMs).toBeGreaterThan(game.puzzle.setup.durationMs)
    expect(drawAttack(fixed!, attack).diagram.toMs).toBe(runAttack(game, attack).endMs)
  })

  test('stays if the attack fails anyway, and the later reply is named', () => {
    const { diagram, ticks } = drawAttack(short, [])
    expect([diagram.toMs, ticks[1]?.miss]).toEqual([12_000, 'The reply comes after the diagram ends. It is “200”.'])
  })

  test('gives no win for a state that must last and does not', () => {
    const { state } = staleRead.puzzle.setup.labels
    const game = gameWith('stale-read', {
      tools: { drop: 0, delay: 20_000 },
      conditions: [
        { text: '', label: '100', node: 'C', atEnd: true, isReached: self => state(self, self.disk).label === 'x=100' },
      ],
    })
    expect(runAttack(game, attackOf(DROP_TO_C)).isWon).toBe(true)
    expect(runAttack(game, attackOf('delay A>C store A1 #1'))).toMatchObject({ isWon: false, endMs: 25_000 })
  })

  test('offers no move on a message that is due after the duration', () => {
    const late = runAttack(short, short.puzzle.attack).messages.at(-1)!
    expect(checkAttack(short, [DROP_TO_B, DROP_TO_C, `drop ${late.message}`]).ok).toBe(false)
  })
})

test('draws a reply that is still in flight at the end', () => {
  const { messages } = drawAttack(gameWith('unclean-election'), []).diagram
  expect(messages.at(-1)).toMatchObject({ from: 'C', to: 'A', label: 'ack', fate: 'in-flight' })
})

describe('a near miss', () => {
  const game = gameWith('gc-pause')

  test.each([
    ['pause A 5400', 'early'],
    ['pause A 10400', 'late'],
    ['pause A 8400', undefined],
    ['pause A 20400', undefined],
    ['pause B 8400', undefined],
  ])('of %s is %s', (code, timing) => expect(findNearMiss(game, runAttack(game, attackOf(code)))?.timing).toBe(timing))
})

describe('an untrusted attack', () => {
  const game = gameWith('stale-read', { tools: { drop: 0, pause: 3_000 } })

  test.each([
    ['too-many-moves', [DROP_TO_B, DROP_TO_C, 'pause A 400']],
    ['unknown-move', ['nonsense']],
    ['unknown-move', ['delay A>C store A1 #1']],
    ['unknown-move', ['pause D 400']],
    ['unknown-move', ['pause A 401']],
    ['move-without-effect', ['pause A 400', 'pause A 400']],
    ['move-without-effect', ['drop A>C store A7 #1']],
    ['move-without-effect', ['drop A>C query A1 #1']],
  ])('is refused with %s: %j', (error, codes) => expect(checkAttack(game, codes)).toEqual({ ok: false, error }))
})

describe('the picture of an attack', () => {
  test('says which reply a client got instead', () =>
    expect(drawAttack(staleRead, []).ticks.map(({ miss }) => miss)).toEqual([null, 'Right now, the reply is “200”.']))

  test('says that a reply came too late', () => {
    const { ticks } = drawAttack(gameWith('stale-read', { tools: { pause: 12_000 } }), attackOf('pause A 400'))
    expect(ticks[0]).toMatchObject({ isMet: false, miss: '“OK” comes 1.4 s too late, after “read x” has begun.' })
  })

  test('says that a state came too late', () => {
    const { ticks } = drawAttack(gameWith('no-forgiveness'), attackOf('partition B 24400'))
    expect(ticks).toMatchObject([
      { isMet: false, miss: '“ignores A, C” comes 5.5 s too late, after “send invoice” has begun.' },
    ])
  })

  test('has a request to a node that is down', () => {
    const { diagram } = drawAttack(gameWith('stale-read', { tools: { restart: 2_000 } }), attackOf('restart C 10400'))
    expect(diagram.requests[1]).toMatchObject({ node: 'C', fromMs: 11_000, reply: 'node is down' })
  })

  test('ends a message that a partition stops within that partition', () => {
    const { diagram } = drawAttack(
      gameWith('stale-read', { tools: { partition: 2_000 } }),
      attackOf('partition C 3400'),
    )
    expect(diagram.messages.find(({ to }) => to === 'C')).toMatchObject({ fate: 'lost', endMs: 3_400 })
  })

  describe('with a timer', () => {
    const timerUntil = (limitMs: number): PuzzleTimer => ({
      node: 'B',
      label: 'timeout',
      read: () => ({ dueMs: CLOCK_START_MS + limitMs, limitMs }),
    })
    const runsOf = (limitMs: number, ...codes: string[]) =>
      drawAttack(
        gameWith('stale-read', { timers: [timerUntil(limitMs)], tools: { 'clock-back': 3_000 } }),
        attackOf(...codes),
      ).diagram.lanes[1]?.timers?.[0]?.runs

    test('shows it expire at an instant without any event', () =>
      expect(runsOf(8_500)).toEqual([{ fromMs: 0, toMs: 8_500, elapsedMs: [0, 8_500], limitMs: 8_500 }]))

    test('shows it gain time when the clock is set back', () =>
      expect(runsOf(8_500, 'clock-back B 5400')).toMatchObject([
        { toMs: 5_400, elapsedMs: [0, 5_400] },
        { toMs: 11_500, elapsedMs: [2_400, 8_500] },
      ]))

    test('marks a run that a clock has made longer than its limit', () =>
      expect(runsOf(8_500, 'clock-back B 1400')?.map(run => run.isStretched)).toEqual([undefined, true]))

    test('begins a lease’s line at the request from which it counts', () =>
      expect(drawAttack(gameWith('gc-pause'), []).diagram.lanes[3]?.timers?.[0]?.runs).toEqual([
        { fromMs: 14_000, toMs: 24_000, elapsedMs: [0, 10_000], limitMs: 12_000 },
      ]))

    test('says how close it came to expiring', () =>
      expect(drawAttack(gameWith('false-suspicion'), []).ticks[1]?.miss).toBe(
        'Node A is silent for only 6 s. B suspects it after 15 s.',
      ))
  })
})

describe('the check of a picture', () => {
  const { labels } = staleRead.puzzle.setup
  const checkWith = (changes: Partial<typeof labels>): string[] => {
    const game = gameWith('stale-read', { labels: { ...labels, ...changes } })
    return findDisagreements(game, drawAttack(game, []))
  }

  test('reports a change of state whose message is hidden', () =>
    expect(checkWith({ hides: () => true })).toContain('B changes to "x=200" at 3000 ms without a drawn cause'))

  const fine = {
    at: { node: 'C', atMs: 11_000 },
    flaw: staleRead.puzzle.setup.rules[0]!,
    text: { moment: '', harm: 'C' },
  }

  test.each([
    ['has no explanation', undefined],
    ['nothing is drawn', { ...fine, at: { node: 'C', atMs: 9_000 } }],
    ['none of the rules', { ...fine, flaw: 'Another rule' }],
    ['does not name C', { ...fine, text: { moment: '', harm: 'One node' } }],
    ['which is not drawn', { ...fine, text: { moment: '', harm: 'C lacks “store 300”' } }],
  ])('reports a win with "%s"', (problem, explanation) => {
    const game = { ...staleRead, puzzle: { ...staleRead.puzzle, explain: () => explanation } }
    expect(findDisagreements(game, drawAttack(game, game.puzzle.attack))).toEqual([expect.stringContaining(problem)])
  })

  test('reports a reply that looks like the wanted one', () =>
    expect(checkWith({ reply: () => '100' })).toContain('the diagram contradicts "The read returns 100"'))
})

describe('the search', () => {
  test('finds the same attacks as trying all pairs of moves in any order', () => {
    const game = gameWith('second-opinion', { tools: { drop: 0, delay: 11_000 } })
    const movesAfter = (codes: string[]): string[] =>
      runAttack(game, attackOf(...codes)).messages.flatMap(({ message }) => [`drop ${message}`, `delay ${message}`])
    const pairs = movesAfter([]).flatMap(first => movesAfter([first]).map(second => [first, second].toSorted()))
    const wins = pairs.filter(pair => {
      const checked = checkAttack(game, pair)
      return checked.ok && checked.run.isWon
    })
    const found = findShortestAttacks(game, 2).wins.map(attack => attack.map(encodeMove).toSorted().join())
    expect(found.toSorted()).toEqual([...new Set(wins.map(String))].toSorted())
    expect(found.length).toBeGreaterThan(1)
  })
})

test('a losing diagram grows until a waiting node has its outcome', () => {
  const { run, ticks } = drawAttack(gameWith('lost-decision'), attackOf('power-cut C 6400'))
  expect(run).toMatchObject({ isWon: false, endMs: 18_400 })
  expect(ticks[1]?.miss).toContain('$130 · committed')
})
