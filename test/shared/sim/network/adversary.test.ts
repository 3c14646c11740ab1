import { describe, expect, test } from 'vitest'
import type { AdversaryContext, AdversaryVerdict } from '#shared/sim/model/adversary.ts'
import { ADVERSARY_HOLD_MS_MAX } from '#shared/sim/model/limits.ts'
import { createHarness } from '../probe.ts'
import type { Harness } from '../probe.ts'

const DUE_MS = 1_100

/** Sends one message from A to B, past an adversary with this strategy. */
function sendPast(
  adversary: (message: AdversaryContext) => AdversaryVerdict,
  limit: { adversaryHoldMsMax?: number } = {},
): Harness {
  const harness = createHarness({ mission: { faults: { adversary, ...limit } } })
  harness.fault(0, 'f', 'adversary', { from: ['A'], to: ['B'] }, null)
  harness.act(1_000, 0, { kind: 'say', to: 'B', text: 'x' })
  return harness
}

function arrivalTimesMs(harness: Harness): number[] {
  harness.sim.runUntil(100_000)
  return harness.factsOfKind('delivered').flatMap(({ from, atMs }) => (from === 'A' ? atMs : []))
}

describe('the adversary', () => {
  test('can hold a message until another node’s state changes', () => {
    const harness = sendPast(({ cluster }) => (cluster.nodes[2]?.isUp ? 'hold' : 'deliver'))
    harness.fault(5_000, 'c', 'crash', { nodes: ['C'] }, 10_000)
    expect(arrivalTimesMs(harness)).toEqual([5_100])
  })

  test('is recorded as the cause of a hold and of a loss', () => {
    const harness = sendPast(({ heldMs }) => (heldMs < 3_000 ? 'hold' : 'drop'))
    expect(arrivalTimesMs(harness)).toEqual([])
    const because = harness.factsOfKind('fault-started').map(({ n }) => n)
    expect(harness.factsOfKind('held')).toMatchObject([{ atMs: DUE_MS, why: 'adversary', because }])
    expect(harness.factsOfKind('lost')).toMatchObject([{ atMs: DUE_MS + 3_000, reason: 'adversary', because }])
  })

  test('cannot hold a message for ever', () => {
    expect(arrivalTimesMs(sendPast(() => 'hold'))).toEqual([DUE_MS + ADVERSARY_HOLD_MS_MAX])
  })

  test('holds a message for longer if its mission allows that', () => {
    expect(arrivalTimesMs(sendPast(() => 'hold', { adversaryHoldMsMax: 90_000 }))).toEqual([DUE_MS + 90_000])
  })

  test('releases its messages when it is healed', () => {
    const harness = sendPast(() => 'hold')
    harness.sim.submit({ kind: 'heal', atMs: 4_500, id: 'f' })
    expect(arrivalTimesMs(harness)).toEqual([4_500])
  })
})
