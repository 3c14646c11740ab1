import { describe, expect, test } from 'vitest'
import { rangeOf, targetAt, touchSize, valueAfterDrag, valueAfterKey } from '#client/phaser/board/gestures.ts'
import type { Slider } from '#client/phaser/board/gestures.ts'
import { fitBoard } from '#client/phaser/board/fit.ts'
import { alphaNearNodes, fractionBetweenRims } from '#client/phaser/board/motion.ts'
import { fadeInAlpha, fadeOutAlpha, moveTo, pointOnArc } from '#client/phaser/board/motion.ts'
import { positionAt, restingAt, TRANSITION_MS } from '#client/phaser/board/motion.ts'
import { fogDensityAt } from '#client/phaser/fog.ts'
import { COMPACT_BOARD, WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import { nodeMark } from '#shared/sim/model/view/shapes.ts'

describe('fitBoard', () => {
  test.each([
    ['a laptop', 1366, 532, WIDE_BOARD, 1],
    ['a small laptop', 1024, 400, WIDE_BOARD, 0.75],
    ['a phone', 390, 420, COMPACT_BOARD, 1],
    ['an upright tablet', 820, 640, COMPACT_BOARD, 2],
    ['a phone on its side', 500, 288, COMPACT_BOARD, 0.9],
  ])('fits %s', (_, width, height, size, scale) => {
    expect(fitBoard(width, height)).toEqual({ size, scale: expect.closeTo(scale) })
  })

  test('prefers the compact board if the text of the wide one is too small for the font size setting', () => {
    expect(fitBoard(1024, 400, 1.5).size).toBe(COMPACT_BOARD)
  })
})

describe('the movement of a mark', () => {
  const movement = moveTo(restingAt([0, 0]), [100, 40], 1_000)

  test('ends at its target after one transition', () => {
    expect(positionAt(movement, 1_000)).toEqual([0, 0])
    expect(positionAt(movement, 1_000 + TRANSITION_MS - 20)[0]).toBeLessThan(100)
    expect(positionAt(movement, 1_000 + TRANSITION_MS)).toEqual([100, 40])
  })

  test('does not restart when the same target is drawn again', () => {
    expect(moveTo(movement, [100, 40], 1_050)).toBe(movement)
  })

  test('continues from where it is, at a constant speed, when it is redirected', () => {
    const [x] = positionAt(movement, 1_050)
    const redirected = moveTo(movement, [200, 40], 1_050)
    expect(positionAt(redirected, 1_050)[0]).toBe(x)
    expect(positionAt(redirected, 1_050 + TRANSITION_MS / 2)[0]).toBeCloseTo((x + 200) / 2)
  })
})

describe('a packet near a node', () => {
  const marks = [nodeMark('A', [100, 100], { size: WIDE_BOARD, names: {} }, { state: 'own' })]
  const alphaAt = (x: number, width: number): number => alphaNearNodes(marks, [x, 100], [width, 20], WIDE_BOARD)

  test('is invisible wherever it would touch the letter, and opaque outside the circle', () => {
    expect([100, 115, 130, 142].map(x => alphaAt(x, 40))).toEqual([0, 0, 0, 1])
  })

  test('hides a long label whose centre is far from the node', () => {
    expect(alphaAt(160, 120)).toBe(0)
  })

  test('starts and ends at the rims, or in the middle between close neighbours', () => {
    expect([0, 1].map(progress => fractionBetweenRims([0, 0], [160, 0], progress, 40))).toEqual([0.25, 0.75])
    expect([0, 1].map(progress => fractionBetweenRims([0, 0], [50, 0], progress, 40))).toEqual([0.5, 0.5])
  })
})

test('a cross-fade always has one opaque image', () => {
  expect([0, 0.25, 0.5, 0.75, 1].map(progress => [fadeOutAlpha(progress), fadeInAlpha(progress)].join())).toEqual([
    '1,0',
    '1,0.5',
    '1,1',
    '0.5,1',
    '0,1',
  ])
})

describe('pointOnArc', () => {
  test('joins two marks by the same upward arc in both directions', () => {
    expect(pointOnArc([100, 300], [500, 300], 1, WIDE_BOARD)).toEqual([500, 300])
    expect(pointOnArc([100, 300], [500, 300], 0.5, WIDE_BOARD)).toEqual([300, 250])
    expect(pointOnArc([500, 300], [100, 300], 0.5, WIDE_BOARD)).toEqual([300, 250])
  })

  test('stays on the board between marks at its edge', () => {
    expect(pointOnArc([30, 30], [1300, 30], 0.5, WIDE_BOARD)[1]).toBeGreaterThan(0)
    expect(pointOnArc([370, 20], [370, 300], 0.5, COMPACT_BOARD)[0]).toBeLessThan(COMPACT_BOARD.width)
  })
})

describe('a slider', () => {
  const range = { value: 20, min: 10, max: 40, step: 2, pxPerStep: 30 }
  const slider: Slider = {
    kind: 'slide',
    label: 'Timeout',
    valueText: '20 s',
    size: [44, 44],
    name: 'timeout',
    ...range,
  }

  test('follows a drag in whole steps, within its range', () => {
    expect([-14, -16, 60, 900, -900].map(byPx => valueAfterDrag(slider, 20, byPx))).toEqual([20, 18, 24, 40, 10])
  })

  test('grows with the right and the up arrow', () => {
    const keys = ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown', 'Home', 'End', '1']
    expect(keys.map(key => valueAfterKey(slider, 20, key))).toEqual([18, 22, 22, 18, 10, 40, null])
  })

  test('has a track from its minimum to its maximum', () => {
    expect(rangeOf(slider, 20)).toEqual([-150, 300])
  })
})

test('a touch area is at least 44 CSS pixels on a board that is scaled down', () => {
  expect(touchSize([200, 20], 0.5)).toEqual([200, 88])
})

test('a drop chooses the nearer of two overlapping targets, and none outside them', () => {
  const targets = [0, 60].map(x => ({ at: [x, 0] as const, size: [100, 100] as const }))
  expect(targetAt(targets, [40, 0])).toBe(targets[1])
  expect(targetAt(targets, [40, 51])).toBeUndefined()
})

test('a rectangular clearing reaches further into the corners than an elliptical one', () => {
  const clearing = { x: 0, y: 0, innerPx: 100, outerPx: 120 }
  expect(fogDensityAt([clearing], 90, 90)).toBe(1)
  expect(fogDensityAt([{ ...clearing, isRectangular: true }], 90, 90)).toBe(0)
})
