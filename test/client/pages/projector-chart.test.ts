import { describe, expect, test } from 'vitest'
import {
  CHART,
  chooseChartQuestion,
  minAddedFaultCount,
  layOutChart,
  PREVIOUS_RADIUS,
} from '#client/pages/projector/chart-layout.ts'
import type { ChartLayout } from '#client/pages/projector/chart-layout.ts'
import { NAMED_CLUSTERS_MAX } from '#client/pages/projector/layout.ts'
import { CLUSTERS_MAX } from '#shared/classroom/limits.ts'
import { CLUSTER_NAMES } from '#shared/classroom/form-clusters.ts'
import type { ClusterResult } from '#shared/classroom/stored-results.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import { sampleSize, seedsUpTo } from '../../helpers/sample-sizes.ts'

const result = (index: number, served: number, causes = 0, addedFaultCount = 0): ClusterResult => ({
  name: CLUSTER_NAMES[index]!,
  availability: { served, ended: 100 },
  safety: { causes, violations: 5 * causes, isExercised: true },
  addedFaultCount,
})

/** Lists the marks and labels that overlap, or leave the chart or their row. */
function findCollisions({ marks, rows, radius, fontSize }: ChartLayout): string[] {
  const square = (name: string, { x, y }: { x: number; y: number }, half: number) =>
    ({ name, left: x - half, right: x + half, top: y - half, bottom: y + half }) as const
  const boxes = marks.flatMap(mark => [
    square(mark.result.name, mark, radius),
    { name: `${mark.result.name}'s label`, ...mark.label, top: mark.y - fontSize / 2, bottom: mark.y + fontSize / 2 },
    // An earlier mark may lie under its own cluster's mark or label.
    ...(mark.previous === null || mark.previous.y === mark.y
      ? []
      : [square(`${mark.result.name} before`, mark.previous, Math.min(PREVIOUS_RADIUS, radius / 2))]),
  ])
  return [
    ...boxes.filter(({ left, right }) => left < 0 || right > CHART.width).map(({ name }) => `${name} is outside`),
    ...marks
      .filter(({ y, row }) => y - radius < rows[row]!.top || y + radius > rows[row]!.top + rows[row]!.height)
      .map(mark => `${mark.result.name} leaves its row`),
    ...boxes.flatMap((a, index) =>
      boxes
        .slice(index + 1)
        .filter(b => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
        .map(b => `${a.name} overlaps ${b.name}`),
    ),
  ]
}

describe('layOutChart', () => {
  test('puts a cluster with more causes lower, also within the last row', () => {
    const causes = [7, 3, 5, 3, 4]
    const { marks } = layOutChart(
      causes.map((count, index) => result(index, 90 - 15 * index, count)),
      [],
    )
    const heights = marks.map(({ y, result: { safety } }) => [safety.causes, y] as const)
    expect(heights.filter(([count, y]) => heights.some(([other, otherY]) => other < count && otherY >= y))).toEqual([])
  })

  test('chooses the row by root causes, with three or more in the last', () => {
    const { marks } = layOutChart([result(0, 90), result(1, 80, 1), result(2, 70, 2), result(3, 60, 7)], [])
    expect(marks.map(({ row }) => row)).toEqual([0, 1, 2, 3])
  })

  test.each([
    [48, 40],
    [60, 50],
    [100, 90],
    [0, 0],
  ])('starts the axis below a lowest result of %i at %i, and ends it at 100', (lowest, first) => {
    const { ticks } = layOutChart([result(0, lowest), result(1, 100)], [])
    expect([ticks[0]?.percent, ticks.at(-1)?.percent]).toEqual([first, 100])
  })

  test('extends the axis to the earlier round', () => {
    expect(layOutChart([result(0, 95)], [result(0, 35)]).ticks[0]?.percent).toBe(30)
  })

  test('adds a lane only when marks collide', () => {
    const countLanes = (...results: ClusterResult[]) => new Set(layOutChart(results, []).marks.map(({ y }) => y)).size
    expect([countLanes(result(0, 95), result(1, 45)), countLanes(result(0, 45), result(1, 45))]).toEqual([1, 2])
  })

  test("puts a name on the left, or on the right if the row's heading is in the way", () => {
    const { marks } = layOutChart([result(0, 90), result(1, 41, 1)], [])
    expect(marks.map(({ label }) => label.side)).toEqual(['left', 'right'])
  })

  test('draws an arrow from the earlier result of the cluster with the same name', () => {
    const { marks, rows, ticks } = layOutChart([result(0, 80), result(1, 60)], [result(2, 70), result(0, 50, 2)])
    const [improved, added] = marks
    expect(improved?.previous?.x).toBe(ticks.find(({ percent }) => percent === 50)?.x)
    expect(improved?.arrow?.from.y).toBeGreaterThan(rows[2]!.top)
    expect(improved?.arrow?.to.y).toBeLessThan(rows[1]!.top)
    expect(added).toMatchObject({ previous: null, arrow: null })
  })

  test("orders the lanes of a row so that an arrow from above passes no other cluster's label", () => {
    const { marks } = layOutChart([result(0, 69, 5), result(1, 69, 5)], [result(0, 73, 3), result(1, 64, 2)])
    const [withinRow, fromAbove] = marks
    expect(fromAbove?.y).toBeLessThan(withinRow!.y)
  })

  test('draws no arrow to a result that was not tested', () => {
    expect(layOutChart([{ ...result(0, 90), shortfall: 'away' }], [result(0, 50, 1)]).marks[0]?.previous).toBeNull()
  })

  test('draws no arrow for an unchanged result', () => {
    expect(layOutChart([result(0, 80)], [result(0, 80)]).marks[0]?.arrow).toBeNull()
  })

  test('flags the clusters that got more faults than the others, in either round', () => {
    const now = [result(0, 90, 0, 2), result(1, 80, 0, 1), result(2, 70, 0, 1)]
    const { marks } = layOutChart(now, [result(1, 80, 0, 3), result(2, 70, 0, 1)])
    expect(marks.map(({ hasExtraFaults }) => hasExtraFaults)).toEqual([true, true, false])
  })

  test('flags no cluster for a fault that all got in one round', () => {
    const [now, before] = [
      [result(0, 90), result(1, 80)],
      [result(0, 90, 0, 1), result(1, 80, 0, 1)],
    ]
    expect(layOutChart(now, before).marks.map(({ hasExtraFaults }) => hasExtraFaults)).toEqual([false, false])
    expect([now, before].map(minAddedFaultCount)).toEqual([0, 1])
  })

  test.each([
    [
      [96, 96, 85, 85, 93, 96, 86, 96],
      [90, 90, 88, 88, 88, 90, 91, 85],
    ],
    [
      [100, 0, 50],
      [0, 100, 51],
    ],
  ])('puts each label next to its own solid mark, and far from the others: %j', (now, before) => {
    const round = (percents: number[]) => percents.map((served, index) => result(index, served))
    const layout = layOutChart(round(now), round(before))
    expect(findCollisions(layout)).toEqual([])
    for (const { label, x, y } of layout.marks) {
      const gapTo = (centre: number): number => Math.max(label.left - centre, centre - label.right) - layout.radius
      const others = layout.marks.filter(other => other.y === y && other.x !== x)
      expect(gapTo(x)).toBeLessThan(15)
      expect(Math.min(...others.map(other => gapTo(other.x)))).toBeGreaterThan(45)
    }
  })

  test('names only the notable clusters of a large class, and counts all of them in bars', () => {
    const now = Array.from({ length: 60 }, (_, index) => result(index, index < 40 ? 84 : 95, Number(index >= 40)))
    now[5] = { ...now[5]!, safety: { ...now[5]!.safety, isLucky: true } }
    now[6] = { ...now[6]!, safety: { ...now[6]!.safety, isUnattended: true } }
    now[50] = result(50, 100, 1)
    const { marks, bars, ticks } = layOutChart(now, [result(9, 90, 2)])
    expect(new Set(marks.map(mark => now.indexOf(mark.result)))).toEqual(new Set([5, 6, 9, 50]))
    expect(bars).toMatchObject([
      { row: 0, count: 40, x: ticks.find(({ percent }) => percent === 80)?.x },
      { row: 1, count: 20, height: bars[0]!.height / 2 },
    ])
  })

  test.each([NAMED_CLUSTERS_MAX, CLUSTERS_MAX])(
    'keeps %i clusters apart and legible when all results are equal',
    length => {
      const round = (causes: number) => Array.from({ length }, (_, index) => result(index, 100, causes))
      const layout = layOutChart(round(0), round(1))
      expect(findCollisions(layout)).toEqual([])
      expect(layout.fontSize).toBeGreaterThanOrEqual(18)
    },
  )

  test.each(seedsUpTo(sampleSize({ test: 3, soak: 80 })))('lets nothing overlap in random classes, seed %i', seed => {
    for (let count = 1; count <= CLUSTERS_MAX; count++) {
      const round = (name: string) =>
        Array.from({ length: count }, (_, index) =>
          result(
            index,
            drawBetween(seed, `${name} served`, count, index, 55, 100),
            Math.max(0, drawBetween(seed, `${name} causes`, count, index, -3, 4)),
          ),
        )
      expect(findCollisions(layOutChart(round('now'), round('before')))).toEqual([])
    }
  })
})

test.each([
  ['none-safe', [result(0, 90, 1)], false],
  ['unsafe-served-most', [result(0, 90, 1), result(1, 80)], false],
  ['safe-served-fewer', [result(0, 90, 1), result(1, 80)], true],
  ['safe-served-fewer', [{ ...result(0, 90), shortfall: 'away' }, result(1, 80)], false],
  ['safe-served-all', [result(0, 100), result(1, 80)], true],
] as const)('chooseChartQuestion returns %s where that is true', (question, results, isCompared) => {
  expect(chooseChartQuestion(results, isCompared)).toBe(question)
})
