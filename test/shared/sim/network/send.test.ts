import { describe, expect, test } from 'vitest'
import { describeFaultRefusal } from '#shared/describe/faults.ts'
import { toGlobalMessageId } from '#shared/sim/engine/inbox.ts'
import type { Harness } from '../probe.ts'
import { createHarness } from '../probe.ts'

const all = ['A', 'B', 'C']
/** Sends `count` messages from A to B, one every 10 ms from 1 s on, and runs until 60 s. */
function sendMany(harness: Harness, count: number): void {
  for (let n = 0; n < count; n++) harness.act(1_000 + 10 * n, 0, { kind: 'say', to: 'B', text: 'x' })
  harness.sim.runUntil(60_000)
}

describe('message ids', () => {
  test('consist of sender, receiver, kind, subject and attempt', () => {
    const harness = createHarness()
    sendMany(harness, 2)
    harness.act(61_000, 0, { kind: 'say', to: 'C', text: 'x' })
    expect(harness.factsOfKind('sent').map(fact => fact.message)).toEqual([
      'A>B note x #1',
      'A>B note x #2',
      'A>C note x #1',
    ])
  })

  test('stay unique across a crash, because attempt counters survive it', () => {
    const harness = createHarness()
    harness.act(1_000, 0, { kind: 'say', to: 'B', text: 'x' })
    harness.fault(2_000, 'c', 'crash', { nodes: ['A'] }, 100)
    harness.act(3_000, 0, { kind: 'say', to: 'B', text: 'x' })
    expect(harness.factsOfKind('sent').map(fact => fact.message)).toEqual(['A>B note x #1', 'A>B note x #2'])
  })
})

describe('a partition', () => {
  test('drops messages sent across it or arriving during it, and no others', () => {
    const harness = createHarness()
    harness.act(950, 0, { kind: 'say', to: 'B', text: 'x' })
    harness.fault(1_000, 'cut', 'partition', { side: ['A'] }, 500)
    harness.act(1_100, 0, { kind: 'say', to: 'B', text: 'y' })
    harness.act(1_100, 1, { kind: 'say', to: 'C', text: 'y' })
    harness.act(1_450, 1, { kind: 'say', to: 'A', text: 'z' })
    harness.act(1_500, 0, { kind: 'say', to: 'B', text: 'z' })
    harness.sim.runUntil(3_000)
    expect(harness.factsOfKind('lost').map(fact => [fact.message, fact.reason, fact.atMs])).toEqual([
      ['A>B note x #1', 'cut', 1_050],
      ['A>B note y #1', 'cut', 1_100],
      ['B>A note z #1', 'cut', 1_450],
    ])
    expect(harness.factsOfKind('delivered').map(fact => fact.message)).toEqual(['B>C note y #1', 'A>B note z #1'])
  })

  test('does not affect a message in flight if it heals before the arrival', () => {
    const harness = createHarness()
    harness.act(1_000, 0, { kind: 'say', to: 'B', text: 'x' })
    harness.fault(1_010, 'cut', 'partition', { side: ['A'] }, 20)
    harness.sim.runUntil(3_000)
    expect(harness.factsOfKind('delivered').map(fact => fact.atMs)).toEqual([1_100])
  })

  test('drops only one direction if it is one-way', () => {
    const harness = createHarness()
    harness.fault(1_000, 'cut', 'one-way', { from: ['A'], to: ['B'] }, null)
    harness.act(1_100, 0, { kind: 'say', to: 'B', text: 'x' })
    harness.act(1_100, 1, { kind: 'say', to: 'A', text: 'x' })
    harness.sim.runUntil(3_000)
    expect(harness.factsOfKind('lost').map(fact => [fact.from, fact.to])).toEqual([['A', 'B']])
    expect(harness.factsOfKind('delivered').map(fact => [fact.from, fact.node])).toEqual([['B', 'A']])
  })

  test("appears in a loss's `because`, not in its `before`", () => {
    const harness = createHarness()
    harness.fault(1_000, 'cut', 'partition', { side: ['A'] }, null)
    harness.act(1_100, 0, { kind: 'say', to: 'B', text: 'x' })
    const [start, lost] = [harness.factsOfKind('fault-started')[0], harness.factsOfKind('lost')[0]]
    expect(lost).toMatchObject({ because: [start?.n], before: [harness.factsOfKind('sent')[0]?.n] })
  })
})

describe('loss, duplication and latency', () => {
  test('two loss faults drop their shares independently', () => {
    const harness = createHarness()
    harness.fault(0, 'a', 'loss', { from: all, to: all, share: 20 }, null)
    harness.fault(0, 'b', 'loss', { from: all, to: all, share: 50 }, null)
    sendMany(harness, 2_000)
    // 60% of 2000; six standard deviations are 131.
    expect(Math.abs(harness.factsOfKind('lost').length - 1_200)).toBeLessThan(131)
  })

  test('100% loss drops everything on its links and nothing on others', () => {
    const harness = createHarness()
    harness.fault(0, 'a', 'loss', { from: ['A'], to: ['C'], share: 100 }, null)
    sendMany(harness, 200)
    expect(harness.factsOfKind('lost')).toEqual([])
    harness.act(61_000, 0, { kind: 'say', to: 'C', text: 'x' })
    expect(harness.factsOfKind('lost')).toHaveLength(1)
  })

  test('copies have independent latencies, and there are at most four', () => {
    const harness = createHarness({ latency: { shape: 'uniform', minMs: 100, maxMs: 900 } })
    for (let n = 0; n < 6; n++) harness.fault(0, `d${n}`, 'duplicate', { from: all, to: all, share: 100 }, null)
    sendMany(harness, 20)
    const sent = harness.factsOfKind('sent')
    expect(sent.every(fact => fact.arrivals.length === 4)).toBe(true)
    expect(sent.some(fact => new Set(fact.arrivals).size > 1)).toBe(true)
    expect(harness.factsOfKind('delivered')).toHaveLength(80)
  })

  test('removing one duplication fault does not change the copies of another', () => {
    const latenciesWith = (...ids: string[]): number[][] => {
      const harness = createHarness({ latency: { shape: 'uniform', minMs: 100, maxMs: 900 } })
      for (const id of ids) harness.fault(0, id, 'duplicate', { from: all, to: all, share: 100 }, null)
      sendMany(harness, 50)
      return harness.factsOfKind('sent').map(fact => [...fact.arrivals])
    }
    const [both, second, none] = [latenciesWith('d', 'e'), latenciesWith('e'), latenciesWith()]
    expect(second).toEqual(both.map(([original, , copy]) => [original, copy]))
    expect(none).toEqual(both.map(([original]) => [original]))
  })

  test('each copy is a separate inbox message that can be answered on its own', () => {
    const harness = createHarness()
    harness.fault(0, 'd', 'duplicate', { from: all, to: all, share: 100 }, null)
    harness.act(1_000, 1, { kind: 'say', to: 'A', text: 'x' })
    harness.sim.runUntil(2_000)
    const node = harness.sim.world.nodes[0]
    if (node === undefined) throw new Error('the first node is gone')
    expect(node.self.inbox.map(({ n }) => toGlobalMessageId(node, n))).toEqual([
      'B>A note x #1',
      'B>A note x #1 copy 1',
    ])
    harness.act(3_000, 0, { kind: 'answer', message: toGlobalMessageId(node, 2) ?? '' })
    expect(harness.sim.self(0).inbox.map(message => message.handled)).toEqual([false, true])
    // The fact has the message id that both copies share.
    expect(harness.factsOfKind('acted').at(-1)?.message).toBe('B>A note x #1')
  })

  test('a lost message has no copies', () => {
    const harness = createHarness()
    harness.fault(0, 'd', 'duplicate', { from: all, to: all, share: 100 }, null)
    harness.fault(0, 'l', 'loss', { from: all, to: all, share: 100 }, null)
    sendMany(harness, 10)
    expect(harness.factsOfKind('lost').map(fact => [fact.copy, fact.reason])).toEqual(
      Array.from({ length: 10 }, () => [0, 'loss']),
    )
  })

  test('extra latencies add up, each for its share of the messages', () => {
    const harness = createHarness()
    harness.fault(
      0,
      'a',
      'latency',
      { from: ['A'], to: ['B'], extraMs: 1_000, spreadMs: 0, share: 100, shape: 'constant', correlation: 0 },
      null,
    )
    harness.fault(
      0,
      'b',
      'latency',
      { from: ['A'], to: ['B'], extraMs: 7_000, spreadMs: 0, share: 50, shape: 'constant', correlation: 0 },
      null,
    )
    sendMany(harness, 400)
    const times = harness.factsOfKind('sent').map(fact => fact.arrivals[0])
    expect(new Set(times)).toEqual(new Set([1_100, 8_100]))
    expect(Math.abs(times.filter(ms => ms === 8_100).length - 200)).toBeLessThan(60)
  })

  test('a faster message overtakes a slower one: links are not FIFO', () => {
    const harness = createHarness({ latency: { shape: 'uniform', minMs: 100, maxMs: 5_000 } })
    sendMany(harness, 50)
    const order = harness.factsOfKind('delivered').map(fact => Number(fact.message.split('#')[1]))
    expect(order).not.toEqual(order.toSorted((a, b) => a - b))
  })
})

describe('faults', () => {
  test.each([
    ['an unknown kind', 'earthquake', {}, 1_000],
    ['a kind from the prototype', 'constructor', {}, 1_000],
    ['a node that is not there', 'crash', { nodes: ['Z'] }, 1_000],
    ['no node', 'crash', { nodes: [] }, 1_000],
    ['a node twice', 'crash', { nodes: ['A', 'A'] }, 1_000],
    ['all nodes on one side', 'partition', { side: all }, 1_000],
    ['a parameter too many', 'crash', { nodes: ['A'], more: 1 }, 1_000],
    ['no parameters', 'crash', null, 1_000],
    ['a share above 100', 'loss', { from: all, to: all, share: 101 }, 1_000],
    ['a share of text', 'loss', { from: all, to: all, share: '5' }, 1_000],
    ['a crash without end', 'crash', { nodes: ['A'] }, null],
    ['a crash too long', 'crash', { nodes: ['A'] }, 30_001],
    ['no time at all', 'crash', { nodes: ['A'] }, 0],
    ['half a millisecond', 'crash', { nodes: ['A'] }, 1.5],
  ])('refuses %s with an error message and changes nothing', (_what, type, params, durationMs) => {
    const harness = createHarness()
    harness.fault(1_000, 'f', type, params, durationMs)
    expect(harness.factsOfKind('fault-refused')).toHaveLength(1)
    expect(
      harness
        .factsOfKind('fault-refused')
        .map(({ reason }) => describeFaultRefusal(reason))
        .join(),
    ).toMatch(/^\w.* .*\.$/)
    expect(harness.facts).toHaveLength(1)
    expect(harness.sim.world.faults).toEqual([])
  })

  test('refuses a duplicate id and a thirty-third active fault', () => {
    const harness = createHarness()
    for (let n = 0; n < 33; n++) harness.fault(1_000, `f${n}`, 'loss', { from: all, to: all, share: 1 }, null)
    harness.fault(1_000, 'f1', 'loss', { from: all, to: all, share: 1 }, null)
    expect(harness.factsOfKind('fault-refused').map(fact => fact.fault)).toEqual(['f32', 'f1'])
  })

  test('heal ends one fault and halt ends all, and a stale end time does not affect a reused id', () => {
    const harness = createHarness()
    harness.fault(1_000, 'f', 'partition', { side: ['A'] }, 5_000)
    harness.fault(1_000, 'g', 'pause', { nodes: ['B'] }, 5_000)
    harness.sim.submit({ kind: 'heal', atMs: 2_000, id: 'f' })
    harness.sim.submit({ kind: 'heal', atMs: 2_000, id: 'nothing' })
    harness.fault(3_000, 'f', 'partition', { side: ['C'] }, 60_000)
    harness.sim.runUntil(10_000)
    expect(harness.sim.world.faults.map(fault => fault.id)).toEqual(['f'])
    harness.fault(11_000, 'h', 'crash', { nodes: ['B'] }, 5_000)
    harness.sim.submit({ kind: 'halt', atMs: 12_000 })
    expect(harness.sim.world.faults).toEqual([])
    expect(harness.factsOfKind('fault-ended').map(fact => [fact.fault, fact.atMs, fact.healed])).toEqual([
      ['f', 2_000, true],
      ['g', 6_000, false],
      ['f', 12_000, true],
      ['h', 12_000, true],
    ])
    expect(harness.sim.world.nodes.every(node => node.isUp && node.pausedAtMs === null)).toBe(true)
  })
})
