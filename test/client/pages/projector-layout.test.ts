import { describe, expect, test } from 'vitest'
import { layOutGrid, layOutRing, NAMED_CLUSTERS_MAX } from '#client/pages/projector/layout.ts'
import { CLUSTER_NAMES } from '#shared/classroom/form-clusters.ts'
import type { Point } from '#client/phaser/scene.ts'

/** The space between the lobby's header and footer on three projectors. */
const viewports = [
  { width: 1280, height: 375 },
  { width: 1366, height: 344 },
  { width: 1920, height: 540 },
]
type Circle = Point & { radiusPx: number }

const gapBetween = (a: Circle, b: Circle): number => Math.hypot(a.x - b.x, a.y - b.y) - a.radiusPx - b.radiusPx
/** Returns whether a circle overlaps a cluster's name. Bold glyphs are 0.6 times as wide as they are high. */
const touchesName = (circle: Circle, name: Point, heightPx: number): boolean =>
  Math.max(
    0,
    Math.abs(circle.x - name.x) -
      0.3 * heightPx * Math.max(...CLUSTER_NAMES.slice(0, NAMED_CLUSTERS_MAX).map(({ length }) => length)),
  ) **
    2 +
    Math.max(0, Math.abs(circle.y - name.y) - heightPx / 3) ** 2 <
  circle.radiusPx ** 2

describe('projector layout in the lobby', () => {
  test.each(viewports)("at $width px, no node is clipped or overlaps another node or its cluster's name", viewport => {
    const problems: string[] = []
    for (let clusters = 1; clusters <= NAMED_CLUSTERS_MAX; clusters++)
      for (let nodes = 3; nodes <= 7; nodes++) {
        const clusterLayouts = layOutGrid(clusters, viewport).map(place => {
          const { points, radiusPx, nameY } = layOutRing(nodes, place)
          return {
            name: { x: place.x, y: place.y + nameY },
            heightPx: Math.max(15, 0.8 * radiusPx),
            circles: points.map(({ x, y }) => ({ x: place.x + x, y: place.y + y, radiusPx })),
          }
        })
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
  })
})
