import { describe, expect, test } from 'vitest'
import { goalSpanOf, placeLabels, shareOfMetric } from '#client/model/challenge/plot-layout.ts'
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

describe('placeLabels', () => {
  const point = (x: number, y: number) => ({ x, y, lines: ['ten letter'] })

  test('moves a label to the left of its point at the right edge', () => {
    const [box] = placeLabels([point(30, 10)], PLOT)
    expect(box!.left + box!.width).toBeLessThan(29)
  })

  test('does not cover a neighbouring point', () => {
    const [box] = placeLabels([point(10, 10), point(13, 10)], PLOT)
    expect(box!.left + box!.width).toBeLessThan(10)
  })

  test('leaves out the labels that find no room, but never the first', () => {
    const everywhere = { left: 0, top: 0, ...PLOT }
    expect(placeLabels([point(10, 10), point(20, 5)], PLOT, [everywhere])).toEqual([expect.any(Object), null])
  })
})
