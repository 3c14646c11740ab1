import { expect, test } from 'vitest'
import { labelWidthPxOf, layoutNodes, sidesOfLine } from '#client/phaser/layout.ts'
import { paintFaultPreview } from '#client/phaser/layers/faults.ts'
import type { Palette } from '#client/phaser/palette.ts'
import { previewPartition } from '#client/model/faults/form.ts'
import { fogDensityAt } from '#client/phaser/fog.ts'
import {
  ARRIVE_ANIMATION_MS,
  DEPART_ANIMATION_MS,
  FADE_FRACTION,
  packetPoseAt,
  fractionAtLine,
} from '#client/phaser/packet-motion.ts'
import { isHardwareRenderer } from '#client/phaser/detect-webgl.ts'
import type { StageNode, StagePacket } from '#client/phaser/scene.ts'

const node = (id: string): StageNode => ({
  id,
  shape: 'circle',
  selected: false,
  fill: 'empty',
  isLeader: false,
  badge: null,
  state: 'ok',
  ring: null,
  labelLines: [],
})
const sizes = [
  [726, 540],
  [540, 340],
  [360, 300],
] as const

test.each([3, 5, 7, 9])('%i nodes stay on the stage and do not overlap', count => {
  for (const [width, height] of sizes) {
    const spots = Object.values(
      layoutNodes(
        {
          nodes: Array.from({ length: count }, (_, index) => node('ABCDEFGJK'.charAt(index))),
        },
        width,
        height,
      ),
    )
    expect(spots).toHaveLength(count)
    for (const [index, a] of spots.entries()) {
      expect(a.x - a.r).toBeGreaterThanOrEqual(0)
      expect(a.x + a.r).toBeLessThanOrEqual(width)
      expect(a.y - a.r).toBeGreaterThanOrEqual(0)
      expect(a.y + a.r).toBeLessThanOrEqual(height)
      for (const b of spots.slice(index + 1)) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(a.r + b.r)
    }
  }
})

test.each([6, 7])("none of %i nodes is under another's label on a laptop's stage", count => {
  const spots = Object.values(layoutNodes({ nodes: [...'ABCDEFG'.slice(0, count)].map(id => ({ id })) }, 790, 366))
  const label = { width: 120, height: 60 }
  const covered = spots
    .filter(({ labelSide }) => labelSide === undefined)
    .flatMap(({ x, y, r }) =>
      spots.filter(
        other => Math.abs(other.x - x) < label.width / 2 + r && other.y > y && other.y - r < y + r + label.height,
      ),
    )
  expect(covered).toEqual([])
})

const square = {
  A: { x: 10, y: 10, r: 5 },
  B: { x: 90, y: 10, r: 5 },
  C: { x: 90, y: 90, r: 5 },
  D: { x: 10, y: 90, r: 5 },
}

test('a drawn line splits the nodes into two sides, or gives null if it separates none', () => {
  expect(sidesOfLine(square, { x: 50, y: 0 }, { x: 50, y: 100 })).toEqual([
    ['B', 'C'],
    ['A', 'D'],
  ])
  expect(sidesOfLine(square, { x: 200, y: 0 }, { x: 200, y: 100 })).toBeNull()
})

test('previews a partition with distinct rings per side and an arrow per direction', () => {
  const aim = previewPartition(['A', 'D'], ['A', 'B', 'C', 'D'])
  expect(aim.sides).toEqual([
    ['A', 'D'],
    ['B', 'C'],
  ])
  expect(aim.links).toHaveLength(8)
  const rings: string[] = []
  const arrowheads: number[] = []
  let dash: readonly number[] = []
  let at = ''
  const context = {
    setLineDash: (next: readonly number[]) => {
      dash = next
    },
    beginPath: () => {
      at = ''
    },
    moveTo: () => undefined,
    lineTo: () => undefined,
    closePath: () => undefined,
    fill: () => arrowheads.push(1),
    arc: (x: number, y: number) => {
      at = Object.entries(square).find(([, spot]) => spot.x === x && spot.y === y)?.[0] ?? ''
    },
    stroke: () => {
      if (at !== '') rings.push(`${at} ${dash.length === 0 ? 'whole' : 'broken'}`)
    },
  }
  paintFaultPreview(context as unknown as CanvasRenderingContext2D, aim, square, { fault: '' } as Palette)
  expect(rings.toSorted()).toEqual(['A whole', 'B broken', 'C broken', 'D whole'])
  expect(arrowheads).toHaveLength(8)
})

const from = { x: 0, y: 0, r: 10 }
const to = { x: 240, y: 0, r: 10 }
const packet = (fate: StagePacket['fate'], arriveMs = 2000): StagePacket => ({
  key: 'k',
  from: 'A',
  to: 'B',
  family: 'beat',
  label: 'heartbeat',
  hollow: false,
  departMs: 1000,
  arriveMs,
  fate,
})
const poseAt = (fate: StagePacket['fate'], nowMs: number, arriveMs = 2000, reduced = false) =>
  packetPoseAt(packet(fate, arriveMs), nowMs, from, to, reduced, { x: 0, y: 0, alpha: 0, angle: 0 })

test('a delivered packet moves at constant speed from edge to edge', () => {
  expect(poseAt('delivered', 999)).toBeNull()
  expect(poseAt('delivered', 1000)?.x).toBe(20)
  expect(poseAt('delivered', 1500)?.x).toBe(120)
  expect(poseAt('delivered', 2000)?.x).toBe(220)
  expect(poseAt('delivered', 2001)).toBeNull()
})

test('a packet that is held at a large node stays clear of it and of its ring', () => {
  const receiver = { x: 400, y: 0, r: 30 }
  const held = { ...packet('delivered'), heldAt: 'far' } as const
  const pose = packetPoseAt(held, 1500, from, receiver, false, { x: 0, y: 0, alpha: 0, angle: 0 })
  const [ringPx, halfPacketPx] = [8, 17]
  expect(receiver.x - pose!.x).toBeGreaterThan(receiver.r + ringPx + halfPacketPx)
})

test('an outgoing packet looks the same whatever its fate', () => {
  for (const nowMs of [1000, 1300, 1000 + DEPART_ANIMATION_MS])
    expect(poseAt('fades', nowMs, 1100)).toEqual(poseAt('fades', nowMs, 60_000))
  expect(poseAt('fades', 1000 + DEPART_ANIMATION_MS)?.alpha).toBe(0)
  expect(poseAt('fades', 1001 + DEPART_ANIMATION_MS)).toBeNull()
})

test('an incoming packet appears only on delivery, for the last fifth of the link', () => {
  expect(poseAt('arrives', 1999)).toBeNull()
  expect(poseAt('arrives', 2000)?.x).toBe(180)
  expect(poseAt('arrives', 2000 + ARRIVE_ANIMATION_MS)?.x).toBeCloseTo(220)
})

test('a lost packet never reaches the other side', () => {
  expect(poseAt('lost', 1990)?.x).toBeCloseTo(20 + 200 * FADE_FRACTION)
  expect(poseAt('lost', 2000)?.alpha).toBeCloseTo(0)
})

test('packets do not move with reduced motion', () => {
  expect(poseAt('fades', 1100, 2000, true)?.x).toBe(poseAt('fades', 1500, 2000, true)?.x)
  expect(poseAt('arrives', 2100, 2000, true)).toBeNull()
})

test('fog density is 0 in a clearing, 1 far away, and increases in between', () => {
  const clearing = [{ x: 0, y: 0, innerPx: 50, outerPx: 150 }]
  expect(fogDensityAt(clearing, 10, 0)).toBe(0)
  expect(fogDensityAt(clearing, 151, 0)).toBe(1)
  expect(fogDensityAt(clearing, 120, 0)).toBeGreaterThan(fogDensityAt(clearing, 90, 0))
  expect(fogDensityAt([], 0, 0)).toBe(1)
})

test("distinguishes software from hardware WebGL by the renderer's name", () => {
  expect(isHardwareRenderer('ANGLE (Google, Vulkan 1.3.0 (SwiftShader Device), SwiftShader driver)')).toBe(false)
  expect(isHardwareRenderer('llvmpipe (LLVM 15.0.6, 256 bits)')).toBe(false)
  expect(isHardwareRenderer('ANGLE (Intel, Mesa Intel(R) UHD Graphics 620)')).toBe(true)
})

test('a packet lost to a partition ends at its line, only if it crosses it', () => {
  const a = { x: 100, y: 100, r: 30 }
  const b = { x: 700, y: 100, r: 30 }
  const partitionLine = [
    { x: 300, y: 0 },
    { x: 300, y: 600 },
  ] as const
  const lossX = (sender: typeof a, receiver: typeof a) => {
    const share = fractionAtLine(sender, receiver, partitionLine, 20)
    return share === null
      ? null
      : packetPoseAt(
          {
            key: '',
            from: 'A',
            to: 'B',
            family: 'beat',
            label: 'heartbeat',
            hollow: false,
            departMs: 0,
            arriveMs: 1000,
            fate: 'lost',
          },
          900,
          sender,
          receiver,
          false,
          { x: 0, y: 0, alpha: 0, angle: 0 },
          share,
        )?.x
  }
  expect(lossX(a, b)).toBeCloseTo(280)
  expect(lossX(b, a)).toBeCloseTo(320)
  expect(lossX(a, { x: 250, y: 400, r: 30 })).toBeNull()
})

test('a label is no wider than the distance to a node at the same height', () => {
  const at = (x: number, y: number) => ({ x, y, r: 20 })
  const positions = { A: at(100, 50), B: at(190, 55), C: at(110, 150) }
  expect([positions.A, positions.C].map(own => labelWidthPxOf(own, positions))).toEqual([90, Infinity])
})
