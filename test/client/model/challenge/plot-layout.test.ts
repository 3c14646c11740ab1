import { describe, expect, test } from 'vitest'
import {
  goalSpanOf,
  placeGoalName,
  placeLabels,
  separateMarks,
  shareOfMetric,
} from '#client/model/challenge/plot-layout.ts'
import type { GoalMetric } from '#shared/challenges/challenge.ts'

const latency: GoalMetric = { title: '', unit: 'ms', objective: { atMost: 15 }, ticks: [10, 15, 30] }
const served: GoalMetric = { title: '', unit: 'percent', objective: { atLeast: 80 }, ticks: [0, 80, 100] }
const PLOT = { width: 30, height: 20 }

describe('an axis of the plot', () => {
  test.each([
    [20, 0.5],
    [0, 0],
    [900, 1],
  ])('places %i at %d', (value, share) => expect(shareOfMetric(latency, value)).toBe(share))

  test('places a missing value at the end that is farthest from the goal', () =>
    expect([shareOfMetric(latency, null), shareOfMetric(served, null)]).toEqual([1, 0]))

  test('has its goal on the side that the objective allows', () =>
    expect([goalSpanOf(latency), goalSpanOf(served)]).toEqual([
      [0, 0.25],
      [0.8, 1],
    ]))
})

describe('placeGoalName', () => {
  const goal = { left: 0, top: 10, right: 10, bottom: 20 }
  const place = (...marks: { x: number; y: number }[]) => placeGoalName('Goal, if safe', goal, marks, PLOT)

  test('puts the name on the edge of the plot', () => expect(place()!.top).toBeGreaterThan(18))

  test('moves the name away from a mark', () => expect(place({ x: 5, y: 19 })).toMatchObject({ left: 0, top: 10 }))

  test('leaves out a name that finds no room', () => expect(place({ x: 5, y: 19 }, { x: 5, y: 10 })).toBeNull())
})

describe('placeLabels', () => {
  const point = (x: number, y: number) => ({ x, y, lines: ['ten letter'] })

  test('moves a label to the left of its point at the right edge', () => {
    const [box] = placeLabels([point(30, 10)], PLOT)
    expect(box!.right).toBeLessThan(29)
  })

  test('does not cover a neighbouring point', () => {
    const [box] = placeLabels([point(10, 10), point(13, 10)], PLOT)
    expect(box!.right).toBeLessThan(10)
  })

  test("keeps a label off the goal's outline", () => {
    const [box] = placeLabels([point(10, 10)], PLOT, [], 1, [{ left: 0, top: 0, right: 13, bottom: 20 }])
    expect(box!.right).toBeLessThan(10)
  })

  test('covers an obstacle rather than its own mark in a narrow plot', () => {
    const obstacles = [0, 12].map(top => ({ left: 0, top, right: 6, bottom: top + 8.5 }))
    const [box] = placeLabels([point(3, 10)], { width: 6, height: 20 }, obstacles)
    expect(Math.abs((box!.top + box!.bottom) / 2 - 10)).toBeGreaterThan(1.5)
  })

  test('leaves out the labels that find no room, but never the first', () => {
    const everywhere = { left: 0, top: 0, right: PLOT.width, bottom: PLOT.height }
    expect(placeLabels([point(10, 10), point(20, 5)], PLOT, [everywhere])).toEqual([expect.any(Object), null])
  })
})

describe('placeLabels with leader lines', () => {
  test('leads no line through the mark beside its own', () => {
    const [box] = placeLabels(
      [
        { x: 10, y: 10, lines: ['unsafe'] },
        { x: 11, y: 10, lines: [] },
      ],
      PLOT,
      [{ left: 0, top: 9, right: 9, bottom: 11 }],
      2,
    )
    expect(box!.left).toBeLessThan(10)
  })

  test('labels all of seven points that nearly coincide', () => {
    const crowd = Array.from({ length: 7 }, (_, index) => ({ x: 15 + index / 10, y: 12, lines: ['R = 3', 'Heron'] }))
    const plot = { width: 32, height: 24 }
    expect(placeLabels(crowd, plot)).toContain(null)
    expect(placeLabels(crowd, plot, [], crowd.length)).not.toContain(null)
  })
})

describe('separateMarks', () => {
  const marks = [
    { x: 5, y: 5 },
    { x: 5.5, y: 5 },
    { x: 20, y: 5 },
  ]

  test('moves only a mark that covers an earlier one, to a place that is allowed', () => {
    const [first, second, third] = separateMarks(marks, (_, { x }) => x <= 5.5)
    expect([first, third]).toEqual([marks[0], marks[2]])
    expect(second!.x).toBeLessThanOrEqual(5.5)
    expect(Math.hypot(second!.x - 5, second!.y - 5)).toBeGreaterThanOrEqual(2)
  })

  test('leaves a mark that may stand nowhere else', () => expect(separateMarks(marks, () => false)).toEqual(marks))
})
