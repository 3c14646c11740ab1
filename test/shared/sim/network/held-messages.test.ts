import { describe, expect, test } from 'vitest'
import { LINK_BUFFER_MAX, REORDER_WAIT_MS_MAX } from '#shared/sim/model/limits.ts'
import { createHarness } from '../probe.ts'
import type { Harness } from '../probe.ts'

const link = { from: ['A'], to: ['B'] }
const reorder = { ...link, share: 100, gap: 1 }

function arrivalsOf({ sim, factsOfKind }: Harness): string[] {
  sim.runUntil(60_000)
  return factsOfKind('delivered').map(({ message, atMs }) => `${message} at ${atMs}`)
}

describe('a hold', () => {
  test('releases its messages in order when the last of two overlapping ones ends', () => {
    const harness = createHarness()
    harness.fault(0, 'short', 'hold', link, 3_000)
    harness.fault(0, 'long', 'hold', link, 5_000)
    for (const text of ['y', 'x']) harness.act(1_000, 0, { kind: 'say', to: 'B', text })
    expect(arrivalsOf(harness)).toEqual(['A>B note y #1 at 5000', 'A>B note x #1 at 5000'])
    expect(harness.factsOfKind('released')).toHaveLength(2)
  })

  test('drops what exceeds the buffer of one link, and still holds messages on others', () => {
    const { sim, act, fault, factsOfKind } = createHarness()
    fault(0, 'h', 'hold', { from: ['A', 'C'], to: ['B', 'C'] }, null)
    for (let n = 0; n <= LINK_BUFFER_MAX; n++) act(1_000, 0, { kind: 'say', to: 'B', text: 'x' })
    act(2_000, 0, { kind: 'say', to: 'C', text: 'x' })
    act(2_000, 2, { kind: 'say', to: 'B', text: 'x' })
    sim.runUntil(3_000)
    expect(factsOfKind('lost')).toMatchObject([{ message: `A>B note x #${LINK_BUFFER_MAX + 1}`, reason: 'overflow' }])
  })
})

describe('a reordered message that is due at 1100 ms', () => {
  test.each([
    ['waits a limited time to be overtaken', null, 1_100 + REORDER_WAIT_MS_MAX],
    ['is released when the fault ends', 5_000, 5_000],
    ['is not held if the fault ended while it was in flight', 1_050, 1_100],
  ])('%s', (_, durationMs, arrivalMs) => {
    const harness = createHarness()
    harness.fault(0, 'o', 'reorder', reorder, durationMs)
    harness.act(1_000, 0, { kind: 'say', to: 'B', text: 'x' })
    expect(arrivalsOf(harness)).toEqual([`A>B note x #1 at ${arrivalMs}`])
  })

  test('is not overtaken by a message on another link', () => {
    const harness = createHarness()
    harness.fault(0, 'o', 'reorder', reorder, 5_000)
    harness.act(1_000, 0, { kind: 'say', to: 'B', text: 'x' })
    harness.act(2_000, 0, { kind: 'say', to: 'C', text: 'x' })
    harness.act(3_000, 2, { kind: 'say', to: 'B', text: 'x' })
    expect(arrivalsOf(harness).at(-1)).toBe('A>B note x #1 at 5000')
  })
})
