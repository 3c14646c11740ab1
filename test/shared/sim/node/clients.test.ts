import { expect, test } from 'vitest'
import { REDIRECTS_MAX } from '#shared/sim/model/limits.ts'
import { bench, probe } from '../probe.ts'
import type { Bench } from '../probe.ts'

/**
 * The probe's client sends a request one second after the last one ended, and times out after 5 s. Once it has tried
 * every node, it returns to the one that last answered.
 */
const lastRequest = (one: Bench): string => {
  const found = one.of('requested').at(-1)
  if (found === undefined) throw new Error('nobody asked')
  return found.request
}

test('an unanswered request expires exactly at its deadline and is removed from its node', () => {
  const one = bench({ customers: true })
  one.sim.runUntil(6_500)
  const [request, expired] = [one.of('requested')[0], one.of('expired')[0]]
  expect(expired).toMatchObject({ request: 'c0/1', node: request?.node, atMs: request?.deadlineAtMs, local: 1 })
  expect((request?.deadlineAtMs ?? 0) - (request?.atMs ?? 0)).toBe(5_000)
  expect(one.sim.world.nodes.map(node => node.self.requests.length)).toEqual([0, 0, 0])
})

test('a reply ends the request, and after trying every node the client stays with the last', () => {
  const one = bench({ customers: true, by: 'bot' })
  one.sim.runUntil(60_000)
  const replied = one.of('replied')
  expect(replied.length).toBeGreaterThan(10)
  expect(new Set(replied.slice(0, 3).map(fact => fact.node))).toEqual(new Set(one.sim.ids))
  expect(new Set(replied.slice(2).map(fact => fact.node)).size).toBe(1)
  expect(replied.every(fact => fact.tookMs === 0)).toBe(true)
  expect(one.of('expired')).toEqual([])
  expect(new Set(replied.map(fact => fact.request)).size).toBe(replied.length)
})

test('the round-robin order does not depend on whether requests were answered', () => {
  const request = (by: 'bot' | 'student'): string[] => {
    const one = bench({
      customers: true,
      by,
      nodes: 5,
      mission: { workload: { ...probe.workload, stickyPercent: 50 } },
    })
    one.sim.runUntil(300_000)
    return one.of('requested').map(({ node }) => node)
  }
  const [answered, ignored] = [request('bot'), request('student')]
  const both = Math.min(answered.length, ignored.length)
  expect(both).toBeGreaterThan(40)
  const moved = Array.from({ length: both }, (_, n) => n).filter(n => answered[n] !== answered[n - 1])
  expect(moved.map(n => answered[n])).toEqual(moved.map(n => ignored[n]))
  expect(answered.filter((node, n) => node === answered[n - 1]).length).toBeGreaterThan(both / 4)
})

test('a reply that waits for an fsync beyond the deadline is never delivered', () => {
  const one = bench({ customers: true, syncMs: 10_000 })
  one.sim.runUntil(2_000)
  const seat = one.sim.ids.indexOf(one.of('requested')[0]?.node ?? '')
  one.act(2_100, seat, { kind: 'write', value: 5, to: one.sim.ids[(seat + 1) % 3] ?? '', durable: true })
  one.act(2_200, seat, { kind: 'serve', request: 'c0/1' })
  one.sim.runUntil(13_000)
  expect(one.of('acted').map(fact => fact.action.kind)).toEqual(['write', 'serve'])
  expect(one.of('stored')).toHaveLength(1)
  expect(one.of('replied')).toEqual([])
  expect(one.of('expired')[0]).toMatchObject({ request: 'c0/1' })
})

test('a redirected request keeps its deadline and follows the redirect causally', () => {
  const one = bench({ customers: true })
  one.sim.runUntil(2_000)
  const first = one.of('requested')[0]
  const seat = one.sim.ids.indexOf(first?.node ?? '')
  const to = one.sim.ids[(seat + 1) % 3] ?? ''
  one.act(3_000, seat, { kind: 'pass', request: 'c0/1', to })
  one.sim.runUntil(3_050)
  const [redirected, second] = [one.of('redirected')[0], one.of('requested')[1]]
  expect(second).toMatchObject({ node: to, hop: 1, request: 'c0/1', deadlineAtMs: first?.deadlineAtMs, atMs: 3_050 })
  expect(second?.before).toContain(redirected?.n)
  expect(one.sim.self(seat).requests).toEqual([])
})

test('a redirect loop ends with an `unreached` fact after the maximum number of hops', () => {
  const one = bench({ customers: true })
  one.sim.runUntil(2_000)
  for (let n = 0; n <= REDIRECTS_MAX; n++) {
    const at = one.of('requested').at(-1)?.node ?? ''
    const seat = one.sim.ids.indexOf(at)
    one.act(2_100 + 100 * n, seat, { kind: 'pass', request: 'c0/1', to: one.sim.ids[(seat + 1) % 3] ?? '' })
    one.sim.runUntil(2_160 + 100 * n)
  }
  expect(one.of('redirected')).toHaveLength(REDIRECTS_MAX + 1)
  expect(one.of('unreached')).toMatchObject([{ request: 'c0/1', node: null }])
  expect(Object.keys(one.of('unreached')[0] ?? {}).toSorted()).toEqual([
    'atMs',
    'because',
    'before',
    'customer',
    'kind',
    'n',
    'node',
    'request',
    'to',
  ])
  one.sim.runUntil(10_000)
  expect(lastRequest(one)).not.toBe('c0/1')
})

test('a request to a crashed node fails, blaming the crash, and the client tries again later', () => {
  const one = bench({ customers: true })
  one.fault(0, 'c', 'crash', { nodes: ['A', 'B', 'C'] }, 4_500)
  one.sim.runUntil(8_000)
  expect(one.of('unreached').map(fact => fact.atMs)).toEqual([1_000, 2_000, 3_000, 4_000])
  expect(one.of('unreached')[0]?.because).toEqual([one.of('fault-started')[0]?.n])
  expect(one.of('requested')[0]).toMatchObject({ request: 'c0/5', atMs: 5_000 })
})

test('a request at a node that crashes expires without any node observing it', () => {
  const one = bench({ customers: true })
  one.sim.runUntil(2_000)
  const node = one.of('requested')[0]?.node ?? ''
  one.fault(2_000, 'c', 'crash', { nodes: [node] }, 1_000)
  one.sim.runUntil(7_000)
  expect(one.of('expired')).toMatchObject([
    { request: 'c0/1', node: null, local: null, before: [one.of('requested')[0]?.n] },
  ])
})

test('a request to a paused node is handled on resume, unless it has expired', () => {
  for (const [pauseMs, handled] of [
    [3_000, true],
    [7_000, false],
  ] as const) {
    const one = bench({ customers: true })
    one.fault(500, 'p', 'pause', { nodes: ['A', 'B', 'C'] }, pauseMs)
    one.sim.runUntil(500 + pauseMs)
    expect(one.of('requested').some(fact => fact.request === 'c0/1')).toBe(handled)
    expect(one.of('expired').some(fact => fact.request === 'c0/1')).toBe(!handled)
  }
})

test('a request to a paused node has one fact for its start and one for its acceptance', () => {
  const one = bench({ customers: true })
  one.fault(500, 'p', 'pause', { nodes: ['A', 'B', 'C'] }, 3_000)
  one.sim.runUntil(3_500)
  const [request, requested] = [one.of('asked')[0], one.of('requested')[0]]
  expect(request).toMatchObject({
    atMs: 1_000,
    node: null,
    request: 'c0/1',
    customer: 0,
    to: requested?.node,
    operation: requested?.operation,
    deadlineAtMs: requested?.deadlineAtMs,
    before: [],
  })
  // The node learns of the request only now, but the earlier fact still precedes this one in the client's session.
  expect(requested).toMatchObject({
    atMs: 3_500,
    before: expect.arrayContaining([request?.n]) as unknown,
    because: [request?.n],
  })
  expect(one.of('asked')).toHaveLength(1)
})

test('the expiry of a request that was never accepted follows its start fact', () => {
  const one = bench({ customers: true })
  one.fault(500, 'p', 'pause', { nodes: ['A', 'B', 'C'] }, 30_000)
  one.sim.runUntil(10_000)
  expect(one.of('expired')[0]).toMatchObject({ node: null, local: null, before: [one.of('asked')[0]?.n] })
})

test('a request to a healthy node has no separate start fact', () => {
  const one = bench({ customers: true })
  one.sim.runUntil(60_000)
  expect(one.of('requested').length).toBeGreaterThan(5)
  expect(one.of('asked')).toEqual([])
})

test('a pending request that expires during a pause is removed on resume', () => {
  const one = bench({ customers: true })
  one.sim.runUntil(2_000)
  const seat = one.sim.ids.indexOf(one.of('requested')[0]?.node ?? '')
  one.fault(2_000, 'p', 'pause', { nodes: [one.sim.ids[seat] ?? ''] }, 10_000)
  one.sim.runUntil(11_999)
  expect(one.sim.world.nodes[seat]?.self.requests.map(request => request.n)).toEqual([1])
  one.sim.runUntil(12_000)
  expect(one.sim.world.nodes[seat]?.self.requests.some(request => request.n === 1)).toBe(false)
  expect(one.of('expired')[0]).toMatchObject({ request: 'c0/1', node: null })
})

test('a deadline is in true time, so a clock jump during a pause does not move it', () => {
  for (const [byMs, pauseMs, waits] of [
    [-20_000, 10_000, false],
    [20_000, 1_000, true],
  ] as const) {
    const one = bench({ customers: true })
    one.sim.runUntil(2_000)
    const seat = one.sim.ids.indexOf(one.of('requested')[0]?.node ?? '')
    const nodes = [one.sim.ids[seat] ?? '']
    one.fault(2_000, 'p', 'pause', { nodes }, pauseMs)
    one.fault(2_500, 'b', 'clock-bump', { nodes, byMs }, null)
    one.sim.runUntil(2_000 + pauseMs)
    expect(one.sim.self(seat).requests.some(({ n }) => n === 1)).toBe(waits)
    one.sim.runUntil(14_000)
    expect(one.of('expired')[0]).toMatchObject({ request: 'c0/1', atMs: 6_000, node: waits ? nodes[0] : null })
  }
})

test('a timer that waits for no pending requests fires when the last one expires', () => {
  const { sim, of } = bench({
    customers: true,
    mission: { timers: self => ({ ring: self.requests.length > 0 ? null : 13_000 }) },
  })
  sim.runUntil(6_500)
  const request = of('requested')[0]?.node
  expect(of('timer').map(fact => [fact.node, fact.atMs])).toEqual([
    ...sim.ids.filter(id => id !== request).map(id => [id, 3_000]),
    [request, 6_000],
  ])
})
