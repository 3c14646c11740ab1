import { expect, test } from 'vitest'
import { paintFaultPreview } from '#client/phaser/layers/faults.ts'
import type { Palette } from '#client/phaser/palette.ts'
import { previewPartition } from '#client/model/faults/form.ts'
import { fogDensityAt } from '#client/phaser/fog.ts'
import { ARRIVE_ANIMATION_MS, DEPART_ANIMATION_MS, progressOnBoard } from '#client/phaser/packet-motion.ts'
import { isHardwareRenderer } from '#client/phaser/detect-webgl.ts'
import type { StagePacket } from '#client/phaser/scene.ts'
import { sidesOfLine } from '#client/phaser/stroke.ts'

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

const onBoard = (fate: StagePacket['fate'], nowMs: number, arriveMs = 2000, isReducedMotion = false) =>
  progressOnBoard({ fate, departMs: 1000, arriveMs } as StagePacket, nowMs, isReducedMotion)

test('an outgoing packet on a board looks the same whatever its fate', () => {
  for (const nowMs of [1000, 1300, 1000 + DEPART_ANIMATION_MS])
    expect(onBoard('fades', nowMs, 1100)).toEqual(onBoard('fades', nowMs, 60_000))
  expect(onBoard('fades', 1000 + DEPART_ANIMATION_MS)?.alpha).toBe(0)
  expect(onBoard('fades', 1001 + DEPART_ANIMATION_MS)).toBeNull()
})

test('an incoming packet on a board appears only on delivery, for the last fifth of the link', () => {
  expect(onBoard('arrives', 1999)).toBeNull()
  expect(onBoard('arrives', 2000)?.fraction).toBe(0.8)
  expect(onBoard('arrives', 2000 + ARRIVE_ANIMATION_MS)?.fraction).toBeCloseTo(1)
})

test('packets on a board do not move with reduced motion', () => {
  expect(onBoard('fades', 1100, 2000, true)?.fraction).toBe(onBoard('fades', 1500, 2000, true)?.fraction)
  expect(onBoard('arrives', 2100, 2000, true)).toBeNull()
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
