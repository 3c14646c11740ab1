import { describe, expect, test } from 'vitest'
import { layOutScene } from '#client/phaser/layout.ts'
import { placePackets } from '#client/phaser/packet-layout.ts'
import { ENDING_MS } from '#client/phaser/packet-motion.ts'
import type { StagePacket, StagePartition } from '#client/phaser/scene.ts'
import { distancePx } from '#client/phaser/stroke.ts'

const layOut = (...partitions: StagePartition[]) =>
  layOutScene({ nodes: [...'ABCDE'].map(id => ({ id })), partitions }, { width: 790, height: 360 })
const partition = (oneWay: boolean): StagePartition => ({
  key: '',
  faultId: '',
  sides: [[...'AB'], [...'CDE']],
  oneWay,
  progress: 1,
})
const whole = layOut()
const { A, C } = whole.positions

/** A message from A to C, in flight from second 1 to second 2. */
const packet = (more: Partial<StagePacket> = {}): StagePacket => ({
  key: 'k',
  from: 'A',
  to: 'C',
  family: 'beat',
  label: 'heartbeat',
  hollow: false,
  departMs: 1_000,
  arriveMs: 2_000,
  fate: 'delivered',
  ...more,
})
const place = (packets: StagePacket[], nowMs: number, layout = whole, isReducedMotion = false) =>
  placePackets({ packets, nowMs }, layout, isReducedMotion)
const statesOf = (one: StagePacket, times: number[]) => times.map(nowMs => place([one], nowMs)[0]?.state)

describe('placePackets', () => {
  test('shows a message leave, travel and arrive', () => {
    expect(statesOf(packet(), [999, 1_000, 2_000, 2_100, 2_300])).toEqual([
      undefined,
      'moving',
      'moving',
      'arriving',
      undefined,
    ])
  })

  test('moves a message at constant speed, and clear of both nodes', () => {
    const [start, middle, end] = [1_000, 1_500, 2_000].map(nowMs => place([packet()], nowMs)[0]!)
    expect(distancePx(start!, middle!)).toBeCloseTo(distancePx(middle!, end!))
    expect(Math.min(distancePx(start!, A!), distancePx(end!, C!))).toBeGreaterThan(A!.r + whole.packetPx)
    expect(distancePx(end!, C!)).toBeLessThan(2 * C!.r)
  })

  test('crosses a lost message out on its way, and keeps the cross beyond its time of arrival', () => {
    const lost = packet({ fate: 'lost' })
    expect(statesOf(lost, [1_500, 1_600, 2_300, 2_001 + ENDING_MS])).toEqual([
      'moving',
      'dropped',
      'dropped',
      undefined,
    ])
    expect(place([lost], 2_300)[0]!.x).toBe(place([lost], 1_600)[0]!.x)
  })

  test('does not move a lost message back to before the place where its fault began', () => {
    const lost = packet({ fate: 'lost', endFractionMin: 0.8 })
    expect(place([lost], 2_000)[0]!.x).toBeCloseTo(place([packet()], 1_800)[0]!.x)
  })

  test.each([
    ['near', 1_000],
    ['far', 2_000],
  ] as const)('holds a message at the %s end of its track', (heldAt, sameAsMs) => {
    const { x, y } = place([packet()], sameAsMs)[0]!
    expect(place([packet({ heldAt, fate: 'kept', arriveMs: Infinity })], 9_000)).toMatchObject([
      { x, y, state: 'held' },
    ])
  })

  test('gives each direction its own track', () => {
    const [there, back] = place([packet(), packet({ from: 'C', to: 'A' })], 1_500)
    expect(distancePx(there!, back!)).toBeGreaterThan(1.4 * whole.packetPx)
  })

  test('merges only the messages that touch on a track', () => {
    const packets = [0, 20, 500].map(ms => packet({ departMs: 1_000 + ms, arriveMs: 2_000 + ms }))
    expect(place(packets, 1_700).map(placed => placed.packets.length)).toEqual([2, 1])
  })

  test('does not count a passing message among the lost ones', () => {
    expect(
      place([packet({ fate: 'lost' }), packet()], 1_560)
        .map(({ state }) => state)
        .toSorted(),
    ).toEqual(['dropped', 'moving'])
  })

  test('merges what one sender loses at a partition, on its side of the line', () => {
    const layout = layOut(partition(false))
    const placed = place(
      [...'CDE'].map(to => packet({ to, fate: 'lost' })),
      2_000,
      layout,
    )
    expect(placed).toMatchObject([{ state: 'dropped', packets: { length: 3 }, y: layout.positions['A']!.y }])
    expect(layout.divide!.line[0].x - placed[0]!.x).toBeGreaterThan(layout.packetPx)
    expect(layout.divide!.line[0].x - placed[0]!.x).toBeLessThan(3 * layout.packetPx)
  })

  test('lets only the open direction cross a one-way partition, even before a loss is known', () => {
    const layout = layOut(partition(true))
    const placed = place([packet(), packet({ from: 'C', to: 'A' })], 2_000, layout)
    expect(placed.map(({ x }) => x < layout.divide!.line[0].x)).toEqual([true, true])
  })

  test('does not move a message with reduced motion', () => {
    expect(place([packet()], 1_100, whole, true)).toEqual(place([packet()], 1_900, whole, true))
  })
})
