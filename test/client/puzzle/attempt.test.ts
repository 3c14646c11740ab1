import { beforeEach, describe, expect, test, vi } from 'vitest'
import { loadPuzzleProgress } from '#client/storage/progress.ts'
import { formatAddress, parseAddress } from '#client/model/puzzle/address.ts'
import { Attempt } from '#client/model/puzzle/attempt.ts'
import type { Opening } from '#client/model/puzzle/attempt.ts'
import { layoutSequence } from '#client/model/sequence/layout.ts'
import { SMALL_FONT, textWidth, truncateLabel } from '#client/model/sequence/geometry.ts'
import { encodeMove, isNodeMove } from '#shared/puzzles/moves.ts'
import type { MessageMove, Move, NodeMove } from '#shared/puzzles/moves.ts'
import { drawAttack } from '#shared/puzzles/picture.ts'
import { attackOf, gameWith } from '../../shared/puzzles/games.ts'

const toB: MessageMove = { tool: 'drop', message: 'A>B store A1 #1' }
const toC: MessageMove = { tool: 'drop', message: 'A>C store A1 #1' }
const ackOfB: MessageMove = { tool: 'drop', message: 'B>A stored A1 #1' }
const partition: NodeMove = { tool: 'partition', node: 'B', atMs: 9_400 }
const game = gameWith('stale-read', { tools: { drop: 0, partition: 2_000 } })

const open = (opening: Opening = { from: 'saved' }): Attempt => new Attempt(game, opening)
const stars = (): number => loadPuzzleProgress('stale-read').stars

const stored = new Map<string, string>()
beforeEach(() => {
  stored.clear()
  vi.stubGlobal('localStorage', { getItem: (key: string) => stored.get(key) ?? null, setItem: stored.set.bind(stored) })
})

describe('an attempt', () => {
  test('takes a move back when it is made again', () => {
    const attempt = open()
    for (const move of [toB, toB]) attempt.toggle(move)
    expect(attempt.attack).toEqual([])
  })

  test('refuses a second traitor, and says so', () => {
    const attempt = new Attempt(gameWith('late-order'), { from: 'saved' })
    attempt.toggle({ tool: 'lie', message: 'B>A order 1 #1' })
    attempt.toggle({ tool: 'delay', message: 'D>A relay 1 #1' })
    expect([attempt.attack, attempt.notice.value]).toEqual([attackOf('lie B>A order 1 #1'), 'secondTraitor'])
  })

  test('refuses a second tool on one message, and says so', () => {
    const attempt = new Attempt(gameWith('stale-read', { tools: { drop: 0, delay: 2_000 } }), { from: 'saved' })
    for (const tool of ['drop', 'delay'] as const) attempt.toggle({ ...toB, tool })
    expect([attempt.attack, attempt.notice.value]).toEqual([[toB], 'sameMessage'])
  })

  test('refuses a move beyond the budget, and says so', () => {
    const attempt = open()
    attempt.add(partition)
    for (const move of [toB, toC]) attempt.toggle(move)
    expect([attempt.attack, attempt.notice.value]).toEqual([[partition, toB], 'outOfMoves'])
  })

  test('gives back a move whose message is no longer sent, says so, and Undo restores it', () => {
    const attempt = open()
    for (const move of [ackOfB, toB]) attempt.toggle(move)
    expect([attempt.attack, attempt.notice.value]).toEqual([[toB], 'removed'])
    attempt.undo()
    expect(attempt.attack).toEqual([ackOfB])
  })

  test('keeps a move whose message disappears only during a drag', () => {
    const attempt = open()
    attempt.toggle(ackOfB)
    attempt.add(partition)
    attempt.drag(partition, 400)
    expect(attempt.picture.value.run.attack).toHaveLength(1)
    attempt.drag(partition, 7_400)
    attempt.endDrag()
    expect(attempt.attack).toEqual([ackOfB, { ...partition, atMs: 7_400 }])
  })

  test('keeps an old attack that has used up the budget', () => {
    const attempt = open({ from: 'old', codes: [toB, partition].map(encodeMove), isBorrowed: false })
    attempt.toggle(toC)
    expect([attempt.attack, attempt.notice.value]).toEqual([[toB, partition], 'outOfMoves'])
  })

  test('keeps the useful moves when a hint places one, and removes the others', () => {
    const attempt = new Attempt(gameWith('second-opinion'), { from: 'saved' })
    for (const move of [toC, ackOfB]) attempt.toggle(move)
    attempt.takeHint()
    attempt.takeHint()
    expect(attempt.attack).toEqual([toB, toC])
  })

  test('passes on to its sequel only the moves that its win needs', () => {
    const attempt = open()
    for (const move of [toB, toC]) attempt.toggle(move)
    expect(new Attempt(gameWith('second-opinion'), attempt.sequelOpening).attack).toEqual([toC])
  })

  test('does not inherit an attack that already wins', () =>
    expect([open({ from: 'old', codes: [encodeMove(toC)], isBorrowed: false }).attack, stars()]).toEqual([[], 0]))

  test('takes back an inherited attack with Undo', () => {
    const attempt = open({ from: 'old', codes: [encodeMove(toB)], isBorrowed: false })
    attempt.undo()
    expect(attempt.attack).toEqual([])
  })

  test('opens where it was left', () => {
    open().toggle(toB)
    expect(open().attack).toEqual([toB])
  })

  test.each(['{', 'null', '{"stale-read":{"attempt":[7,"nonsense"],"stars":"many"}}'])(
    'opens empty if the storage holds %s',
    text => {
      stored.set('netsplit-puzzles', text)
      expect([open().attack, stars()]).toEqual([[], 0])
    },
  )

  test('keeps the saved attempt if the address is damaged', () => {
    open().toggle(toB)
    const attempt = open({ from: 'address', codes: ['drop A>C sto'] })
    expect([attempt.addressError, attempt.attack]).toEqual(['unknown-move', [toB]])
  })
})

describe('the stars', () => {
  test('are two for a longer attack, and three once it is shortest', () => {
    const attempt = open()
    for (const move of [toB, toC]) attempt.toggle(move)
    expect(stars()).toBe(2)
    attempt.toggle(toB)
    expect(stars()).toBe(3)
    attempt.toggle(toB)
    expect(stars()).toBe(3)
  })

  test('are not reduced by an old attack that the win does not need', () => {
    const attempt = open({ from: 'old', codes: [encodeMove(toB)], isBorrowed: false })
    attempt.toggle(toC)
    expect([attempt.attack, stars()]).toEqual([[toC], 3])
  })

  test('are not reduced by the sentence of the hint', () => {
    const attempt = open()
    attempt.takeHint()
    attempt.toggle(toC)
    expect(stars()).toBe(3)
  })

  test('are at most two after a hint has placed a move, even in a later attempt', () => {
    const attempt = open()
    attempt.takeHint()
    attempt.takeHint()
    expect([attempt.attack, stars()]).toEqual([[toC], 2])
    attempt.clear()
    open().toggle(toC)
    expect(stars()).toBe(2)
  })

  test('are not given for an attack from a link until it is cleared', () => {
    const attempt = open({ from: 'address', codes: [encodeMove(toC)] })
    attempt.toggle(toB)
    expect(attempt.merits).toBeNull()
    attempt.clear()
    attempt.undo()
    expect(stars()).toBe(0)
    attempt.toggle(toC)
    expect(stars()).toBe(3)
  })

  const openLink = (...moves: Move[]): Attempt => open({ from: 'address', codes: moves.map(encodeMove) })
  const openSequel = (opening: Opening): Attempt => new Attempt(gameWith('second-opinion'), opening)

  test('are given for the player’s own solution of the sequel to an attack from a link', () => {
    openSequel(openLink(toC).sequelOpening).toggle(toB)
    expect([stars(), loadPuzzleProgress('second-opinion').stars]).toEqual([0, 3])
  })

  test('are given in that sequel after a reload', () => {
    const codes = openSequel(openLink(toC).sequelOpening).attack.map(encodeMove)
    openSequel({ from: 'address', codes }).toggle(toB)
    expect(loadPuzzleProgress('second-opinion').stars).toBe(3)
  })

  test('are given for an attempt at the sequel that was begun before the link, which leaves it alone', () => {
    openSequel({ from: 'saved' }).toggle(toB)
    const sequel = openSequel(openLink(toC).sequelOpening)
    expect(sequel.attack).toEqual([toB])
    sequel.toggle(toC)
    expect(loadPuzzleProgress('second-opinion').stars).toBe(3)
  })

  test.each([
    ['undone', (attempt: Attempt) => attempt.undo()],
    ['removed', (attempt: Attempt) => attempt.remove(toC)],
  ])('are given once the moves of a link are %s', (_, takeBack) => {
    const attempt = openLink(toC)
    takeBack(attempt)
    attempt.toggle(toC)
    expect(stars()).toBe(3)
  })

  test('are given for a win that needs no move of the link', () => {
    const attempt = openLink(toB)
    attempt.toggle(toC)
    expect([attempt.attack, stars()]).toEqual([[toC], 3])
  })

  test('are not given when Undo brings back the attack of a link', () => {
    const attempt = openLink(toC)
    attempt.remove(toC)
    attempt.undo()
    expect([attempt.attack, stars()]).toEqual([[toC], 0])
  })

  test('are not given for dragging the fault of a link', () => {
    const gcPause = gameWith('gc-pause')
    const pause = gcPause.puzzle.attack.find(isNodeMove)!
    const early = { ...pause, atMs: 400 }
    const attempt = new Attempt(gcPause, { from: 'address', codes: [encodeMove(early)] })
    attempt.drag(early, pause.atMs)
    attempt.endDrag()
    expect([attempt.picture.value.run.isWon, attempt.merits]).toEqual([true, null])
  })

  test('stay with the player’s own attack after a reload', () => {
    open().toggle(toC)
    expect(open({ from: 'address', codes: [encodeMove(toC)] }).merits).toEqual({ isShortest: true, isUnaided: true })
  })
})

test('an address holds a puzzle, its fix and an attack', () =>
  expect(parseAddress(formatAddress({ id: 'stale-read', isFixed: true }, [toC, partition]))).toEqual({
    id: 'stale-read',
    isFixed: true,
    codes: [encodeMove(toC), encodeMove(partition)],
  }))

test.each([
  ['holds $100 now', 'holds $10…', 'holds…'],
  ['leader, term 3', 'leader, te…', 'leader…'],
  ['suspects B', 'suspe…', ''],
  ['x=100', 'x=…', ''],
  ['x = 1000', 'x = 1…', ''],
])('the state "%s" keeps only whole words that say something in the room of "%s"', (label, room, shown) =>
  expect(truncateLabel({ label }, textWidth(room))).toBe(shown),
)

test.each([
  ['[0,0,1] holds s…', '[0,0,1] holds…'],
  ['[0,0,1] h…', '[0,0,1]'],
  ['[0,…', ''],
])('a short label is shown whole or not at all in the room of "%s"', (room, shown) =>
  expect(truncateLabel({ label: '[0,0,1] holds shipment', shortLabel: '[0,0,1]' }, textWidth(room))).toBe(shown),
)

test('a bar that is slightly too short for its state has smaller text', () => {
  const { diagram } = drawAttack(gameWith('no-write-back'), [])
  const [first] = layoutSequence(diagram, { width: 1366, height: 412 }).lanes[0]!.states
  expect(first).toMatchObject({ label: 'x=100', font: SMALL_FONT, labelBox: expect.any(Object) as object })
})

test('an edit moves neither the lanes nor the time axis', () => {
  const frameOf = (...codes: string[]) => {
    const { lanes, axis, scale } = layoutSequence(drawAttack(game, attackOf(...codes)).diagram, {
      width: 1360,
      height: 440,
    })
    return { lanes: lanes.map(({ box }) => box), axis, scale }
  }
  expect(frameOf('partition B 400', encodeMove(toC))).toEqual(frameOf())
})
