import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { CAPTION_PX, layOutScene } from '#client/phaser/layout.ts'
import { LABEL_LINE_PX } from '#client/phaser/node-labels.ts'
import type { Point, SceneLayout, StagePartition } from '#client/phaser/scene.ts'
import { listTracks, PACKET_HALF_WIDTH } from '#client/phaser/tracks.ts'

const IDS = [...'ABCDEFGHJ']
const partition = (first: string[], second: string[], oneWay = false): StagePartition => ({
  key: first.join(),
  faultId: first.join(),
  sides: [first, second],
  oneWay,
  progress: 1,
})

function layOut(count: number, isolated: number, width: number, height: number) {
  const ids = IDS.slice(0, count)
  const partitions = isolated > 0 ? [partition(ids.slice(0, isolated), ids.slice(isolated))] : []
  return layOutScene({ nodes: ids.map(id => ({ id })), partitions, quorumSize: 3 }, { width, height })
}

/** Any stage from a phone's to a wall's, with partitions, one-way partitions and bridges in any combination. */
const anyStage = fc.integer({ min: 3, max: 9 }).chain(count => {
  const ids = IDS.slice(0, count)
  const anyPartition = fc
    .tuple(fc.shuffledSubarray(ids, { minLength: count - 1 }), fc.integer({ min: 1, max: count - 2 }), fc.boolean())
    .map(([some, at, oneWay]) => partition(some.slice(0, at), some.slice(at), oneWay))
  return fc.record({
    scene: fc.record({
      nodes: fc.constant(ids.map(id => ({ id }))),
      partitions: fc.array(anyPartition, { maxLength: 2 }),
      quorumSize: fc.option(fc.constant(3), { nil: undefined }),
    }),
    size: fc.record({ width: fc.integer({ min: 320, max: 1400 }), height: fc.integer({ min: 200, max: 700 }) }),
  })
})

function boxesOf({ positions, labels }: SceneLayout) {
  return Object.entries(labels).map(([id, { x, y, width, lines }]) => {
    const [left, top] = [positions[id]!.x + x, positions[id]!.y + y]
    return { id, left, top, right: left + width, bottom: top + lines * LABEL_LINE_PX }
  })
}
type Box = ReturnType<typeof boxesOf>[number]

const distanceTo = (box: Box, { x, y }: Point) =>
  Math.hypot(Math.max(box.left - x, 0, x - box.right), Math.max(box.top - y, 0, y - box.bottom))
const distanceToSegment = (box: Box, a: Point, b: Point) =>
  Math.min(
    ...Array.from({ length: 101 }, (_, n) =>
      distanceTo(box, { x: a.x + ((b.x - a.x) * n) / 100, y: a.y + ((b.y - a.y) * n) / 100 }),
    ),
  )

describe('layOutScene', () => {
  test('puts no label on another, a node, a track, a partition line or a caption, or outside the stage', async () => {
    const property = fc.property(anyStage, ({ scene, size }) => {
      const layout = layOutScene(scene, size)
      const boxes = boxesOf(layout)
      const tracks = listTracks(layout)
      const floor = size.height - (layout.hasCaptions ? CAPTION_PX : 0)
      const covering = boxes.filter(
        box =>
          Math.min(box.left, box.top, size.width - box.right, floor - box.bottom) < 0 ||
          boxes.some(
            b => b !== box && box.left < b.right && b.left < box.right && box.top < b.bottom && b.top < box.bottom,
          ) ||
          Object.values(layout.positions).some(node => distanceTo(box, node) < node.r * 1.25) ||
          tracks.some(({ start, end }) => distanceToSegment(box, start, end) < layout.packetPx * PACKET_HALF_WIDTH) ||
          layout.partitionLines.some(({ line }) => distanceToSegment(box, ...line) < 17),
      )
      expect(covering).toEqual([])
    })
    await fc.assert(property, { seed: 119, numRuns: 150 })
  })

  test('keeps the nodes on the stage and apart', async () => {
    const property = fc.property(anyStage, ({ scene, size }) => {
      const nodes = Object.values(layOutScene(scene, size).positions)
      for (const [index, a] of nodes.entries()) {
        expect(Math.min(a.x, a.y, size.width - a.x, size.height - a.y)).toBeGreaterThanOrEqual(a.r)
        for (const b of nodes.slice(index + 1)) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(2 * a.r)
      }
    })
    await fc.assert(property, { seed: 119, numRuns: 150 })
  })

  test.each([
    ['a laptop', 790, 305, 7, 1],
    ['a laptop', 790, 305, 5, 2],
    ['a laptop with a table of replicas', 540, 305, 7, 1],
    ['a projector', 450, 225, 7, 1],
    ['a phone', 360, 280, 6, 1],
  ])(
    'on %s (%i by %i) gives each of up to %i nodes a label of at least %i lines',
    (_name, width, height, max, lines) => {
      const short: string[] = []
      for (let count = 3; count <= max; count++)
        for (let isolated = 0; isolated <= count / 2; isolated++) {
          const { labels } = layOut(count, isolated, width, height)
          for (const id of IDS.slice(0, count))
            if (!(labels[id] && labels[id].lines >= lines && labels[id].width >= 64))
              short.push(`${id} of ${count}, ${isolated} isolated`)
        }
      expect(short).toEqual([])
    },
  )
})
