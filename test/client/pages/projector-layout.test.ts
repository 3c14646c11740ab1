import { describe, expect, test } from 'vitest'
import { countFittingSentences, layOutGrid, layOutRing, layOutArc, cellScale } from '#client/pages/projector/layout.ts'
import type { GridCell, Point } from '#client/pages/projector/layout.ts'
import { CLUSTERS_MAX } from '#shared/classroom/limits.ts'
import { CLUSTER_NAMES } from '#shared/classroom/names.ts'

/** The space between the header and footer on three projectors, in the lobby and during a round. */
const viewports = {
  lobby: [
    { width: 1280, height: 375 },
    { width: 1366, height: 344 },
    { width: 1920, height: 540 },
  ],
  round: [
    { width: 1280, height: 560 },
    { width: 1366, height: 524 },
    { width: 1920, height: 820 },
  ],
}
type Circle = Point & { radiusPx: number }

const gapBetween = (a: Circle, b: Circle): number => Math.hypot(a.x - b.x, a.y - b.y) - a.radiusPx - b.radiusPx
/** Returns whether a circle overlaps a cluster's name. Bold glyphs are 0.6 times as wide as they are high. */
const touchesName = (circle: Circle, name: Point, heightPx: number): boolean =>
  Math.max(0, Math.abs(circle.x - name.x) - 0.3 * heightPx * Math.max(...CLUSTER_NAMES.map(({ length }) => length))) **
    2 +
    Math.max(0, Math.abs(circle.y - name.y) - heightPx / 3) ** 2 <
  circle.radiusPx ** 2

describe.each(['lobby', 'round'] as const)('projector layout in the %s', phase => {
  test.each(viewports[phase])(
    "at $width px, no node is clipped or overlaps another node or its cluster's name",
    viewport => {
      const problems: string[] = []
      for (let clusters = 1; clusters <= CLUSTERS_MAX; clusters++)
        for (let nodes = 3; nodes <= 7; nodes++) {
          const places = layOutGrid(clusters, viewport, phase === 'lobby' ? 1 : undefined)
          const clusterLayouts: { name: Point; heightPx: number; circles: Circle[] }[] = places.map(
            (place: GridCell) => {
              if (phase === 'lobby') {
                const { points, radiusPx, nameY } = layOutRing(nodes, place)
                return {
                  name: { x: place.x, y: place.y + nameY },
                  heightPx: Math.max(15, 0.8 * radiusPx),
                  circles: points.map(({ x, y }) => ({ x: place.x + x, y: place.y + y, radiusPx })),
                }
              }
              const { points, radiusPx, height } = layOutArc(nodes, place)
              const heightPx = Math.max(18, 28 * cellScale(place))
              // During a round, a cluster's content is centred in its cell.
              const top =
                place.y - (height + 1.35 * (heightPx + Math.max(32, 64 * cellScale(place))) + 28 * cellScale(place)) / 2
              return {
                name: { x: place.x, y: top + height + 0.6 * heightPx },
                heightPx,
                circles: points.map(({ x, y }) => ({ x: place.x + x, y: top + y, radiusPx })),
              }
            },
          )
          const all = clusterLayouts.flatMap(({ circles }) => circles)
          expect(all).toHaveLength(clusters * nodes)
          const isOff = ({ x, y, radiusPx }: Circle): boolean =>
            Math.min(x, y, viewport.width - x, viewport.height - y) < radiusPx
          const covers = (circle: Circle, index: number): boolean =>
            all.some((other, otherIndex) => otherIndex > index && gapBetween(circle, other) <= 0) ||
            clusterLayouts.some(
              ({ name, heightPx, circles }) => circles.includes(circle) && touchesName(circle, name, heightPx),
            )
          if (all.some((circle, index) => isOff(circle) || covers(circle, index)))
            problems.push(`${clusters} clusters of ${nodes}`)
        }
      expect(problems).toEqual([])
    },
  )
})

test('fits seven violations for a single cluster and one for each of twelve', () => {
  const sentences = Array.from({ length: 7 }, () => 'B voted for A in term 1, and then for C in the same term.')
  const fittingCount = (clusters: number): number =>
    countFittingSentences(sentences, layOutGrid(clusters, { width: 1366, height: 580 })[0] ?? { width: 0, height: 0 })
  expect([fittingCount(1), fittingCount(12)]).toEqual([7, 1])
  expect(fittingCount(8)).toBeGreaterThan(1)
})
