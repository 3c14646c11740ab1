import { describe, expect, test } from 'vitest'
import { BACKLOG_MAX, CLIENT_HISTORY_MAX, PENDING_REQUESTS_MAX, REDIRECTS_MAX } from '#shared/sim/model/limits.ts'
import type { ScriptContext, ScriptedRequest } from '#shared/sim/model/workload.ts'
import { createHarness } from '../probe.ts'
import type { Harness, MissionOverrides } from '../probe.ts'

/** The probe's client sends a request one second after the last one ended, and times out after 5 s. */
const lastRequest = (harness: Harness): string => {
  const fact = harness.factsOfKind('requested').at(-1)
  if (fact === undefined) throw new Error('nobody asked')
  return fact.request
}

test('an unanswered request expires exactly at its deadline and is removed from its node', () => {
  const harness = createHarness({ hasClients: true })
  harness.sim.runUntil(6_500)
  const [request, expired] = [harness.factsOfKind('requested')[0], harness.factsOfKind('expired')[0]]
  expect(expired).toMatchObject({ request: 'c0/1', node: request?.node, atMs: request?.deadlineAtMs, local: 1 })
  expect((request?.deadlineAtMs ?? 0) - (request?.atMs ?? 0)).toBe(5_000)
  expect(harness.sim.world.nodes.map(node => node.self.requests.length)).toEqual([0, 0, 0])
})

test('a reply ends the request, and the client goes on to the next node', () => {
  const harness = createHarness({ hasClients: true, player: 'bot' })
  harness.sim.runUntil(60_000)
  const replied = harness.factsOfKind('replied')
  expect(replied.length).toBeGreaterThan(10)
  expect(new Set(replied.slice(0, 3).map(fact => fact.node))).toEqual(new Set(harness.sim.ids))
  expect(replied.slice(3).map(fact => fact.node)).toEqual(replied.slice(0, -3).map(fact => fact.node))
  expect(replied.every(fact => fact.tookMs === 0)).toBe(true)
  expect(harness.factsOfKind('expired')).toEqual([])
  expect(new Set(replied.map(fact => fact.request)).size).toBe(replied.length)
})

test('the round-robin order does not depend on whether requests were answered', () => {
  const request = (player: 'bot' | 'student'): string[] => {
    const harness = createHarness({ hasClients: true, player, nodes: 5 })
    harness.sim.runUntil(300_000)
    return harness.factsOfKind('requested').map(({ node }) => node)
  }
  const [answered, ignored] = [request('bot'), request('student')]
  expect(ignored.length).toBeGreaterThan(40)
  expect(answered.slice(0, ignored.length)).toEqual(ignored)
})

test('a reply that waits for an fsync beyond the deadline is never delivered', () => {
  const harness = createHarness({ hasClients: true, syncMs: 10_000 })
  harness.sim.runUntil(2_000)
  const seat = harness.sim.ids.indexOf(harness.factsOfKind('requested')[0]?.node ?? '')
  harness.act(2_100, seat, { kind: 'write', value: 5, to: harness.sim.ids[(seat + 1) % 3] ?? '', durable: true })
  harness.act(2_200, seat, { kind: 'serve', request: 'c0/1' })
  harness.sim.runUntil(13_000)
  expect(harness.factsOfKind('acted').map(fact => fact.action.kind)).toEqual(['write', 'serve'])
  expect(harness.factsOfKind('stored')).toHaveLength(1)
  expect(harness.factsOfKind('replied')).toEqual([])
  expect(harness.factsOfKind('expired')[0]).toMatchObject({ request: 'c0/1' })
})

test('a redirected request keeps its deadline and follows the redirect causally', () => {
  const harness = createHarness({ hasClients: true })
  harness.sim.runUntil(2_000)
  const first = harness.factsOfKind('requested')[0]
  const seat = harness.sim.ids.indexOf(first?.node ?? '')
  const to = harness.sim.ids[(seat + 1) % 3] ?? ''
  harness.act(3_000, seat, { kind: 'pass', request: 'c0/1', to })
  harness.sim.runUntil(3_050)
  const [redirected, second] = [harness.factsOfKind('redirected')[0], harness.factsOfKind('requested')[1]]
  expect(second).toMatchObject({ node: to, hop: 1, request: 'c0/1', deadlineAtMs: first?.deadlineAtMs, atMs: 3_050 })
  expect(second?.before).toContain(redirected?.n)
  expect(harness.sim.self(seat).requests).toEqual([])
})

test('a redirect loop ends with an `unreachable` fact after the maximum number of hops', () => {
  const harness = createHarness({ hasClients: true })
  harness.sim.runUntil(2_000)
  for (let n = 0; n <= REDIRECTS_MAX; n++) {
    const nodeId = harness.factsOfKind('requested').at(-1)?.node ?? ''
    const seat = harness.sim.ids.indexOf(nodeId)
    harness.act(2_100 + 100 * n, seat, { kind: 'pass', request: 'c0/1', to: harness.sim.ids[(seat + 1) % 3] ?? '' })
    harness.sim.runUntil(2_160 + 100 * n)
  }
  expect(harness.factsOfKind('redirected')).toHaveLength(REDIRECTS_MAX + 1)
  expect(harness.factsOfKind('unreachable')).toMatchObject([{ request: 'c0/1', node: null }])
  expect(Object.keys(harness.factsOfKind('unreachable')[0] ?? {}).toSorted()).toEqual([
    'atMs',
    'because',
    'before',
    'client',
    'kind',
    'n',
    'node',
    'request',
    'to',
  ])
  harness.sim.runUntil(10_000)
  expect(lastRequest(harness)).not.toBe('c0/1')
})

test('a request to a crashed node fails, blaming the crash, and the client tries again later', () => {
  const harness = createHarness({ hasClients: true })
  harness.fault(0, 'c', 'crash', { nodes: ['A', 'B', 'C'] }, 4_500)
  harness.sim.runUntil(8_000)
  expect(harness.factsOfKind('unreachable').map(fact => fact.atMs)).toEqual([1_000, 2_000, 3_000, 4_000])
  expect(harness.factsOfKind('unreachable')[0]?.because).toEqual([harness.factsOfKind('fault-started')[0]?.n])
  expect(harness.factsOfKind('requested')[0]).toMatchObject({ request: 'c0/5', atMs: 5_000 })
})

test('a request at a node that crashes expires without any node observing it', () => {
  const harness = createHarness({ hasClients: true })
  harness.sim.runUntil(2_000)
  const node = harness.factsOfKind('requested')[0]?.node ?? ''
  harness.fault(2_000, 'c', 'crash', { nodes: [node] }, 1_000)
  harness.sim.runUntil(7_000)
  expect(harness.factsOfKind('expired')).toMatchObject([
    { request: 'c0/1', node: null, local: null, before: [harness.factsOfKind('requested')[0]?.n] },
  ])
})

test('a request to a paused node is handled on resume, unless it has expired', () => {
  for (const [pauseMs, handled] of [
    [3_000, true],
    [7_000, false],
  ] as const) {
    const harness = createHarness({ hasClients: true })
    harness.fault(500, 'p', 'pause', { nodes: ['A', 'B', 'C'] }, pauseMs)
    harness.sim.runUntil(500 + pauseMs)
    expect(harness.factsOfKind('requested').some(fact => fact.request === 'c0/1')).toBe(handled)
    expect(harness.factsOfKind('expired').some(fact => fact.request === 'c0/1')).toBe(!handled)
  }
})

test('a request to a paused node has one fact for its start and one for its acceptance', () => {
  const harness = createHarness({ hasClients: true })
  harness.fault(500, 'p', 'pause', { nodes: ['A', 'B', 'C'] }, 3_000)
  harness.sim.runUntil(3_500)
  const [request, requested] = [harness.factsOfKind('asked')[0], harness.factsOfKind('requested')[0]]
  expect(request).toMatchObject({
    atMs: 1_000,
    node: null,
    request: 'c0/1',
    client: 0,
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
  expect(harness.factsOfKind('asked')).toHaveLength(1)
})

test('the expiry of a request that was never accepted follows its start fact', () => {
  const harness = createHarness({ hasClients: true })
  harness.fault(500, 'p', 'pause', { nodes: ['A', 'B', 'C'] }, 30_000)
  harness.sim.runUntil(10_000)
  expect(harness.factsOfKind('expired')[0]).toMatchObject({
    node: null,
    local: null,
    before: [harness.factsOfKind('asked')[0]?.n],
  })
})

test('a request to a healthy node has no separate start fact', () => {
  const harness = createHarness({ hasClients: true })
  harness.sim.runUntil(60_000)
  expect(harness.factsOfKind('requested').length).toBeGreaterThan(5)
  expect(harness.factsOfKind('asked')).toEqual([])
})

test('a pending request that expires during a pause is removed on resume', () => {
  const harness = createHarness({ hasClients: true })
  harness.sim.runUntil(2_000)
  const seat = harness.sim.ids.indexOf(harness.factsOfKind('requested')[0]?.node ?? '')
  harness.fault(2_000, 'p', 'pause', { nodes: [harness.sim.ids[seat] ?? ''] }, 10_000)
  harness.sim.runUntil(11_999)
  expect(harness.sim.world.nodes[seat]?.self.requests.map(request => request.n)).toEqual([1])
  harness.sim.runUntil(12_000)
  expect(harness.sim.world.nodes[seat]?.self.requests.some(request => request.n === 1)).toBe(false)
  expect(harness.factsOfKind('expired')[0]).toMatchObject({ request: 'c0/1', node: null })
})

test('a deadline is in true time, so a clock jump during a pause does not move it', () => {
  for (const [byMs, pauseMs, isPending] of [
    [-20_000, 10_000, false],
    [20_000, 1_000, true],
  ] as const) {
    const harness = createHarness({ hasClients: true })
    harness.sim.runUntil(2_000)
    const seat = harness.sim.ids.indexOf(harness.factsOfKind('requested')[0]?.node ?? '')
    const nodes = [harness.sim.ids[seat] ?? '']
    harness.fault(2_000, 'p', 'pause', { nodes }, pauseMs)
    harness.fault(2_500, 'b', 'clock-bump', { nodes, byMs }, null)
    harness.sim.runUntil(2_000 + pauseMs)
    expect(harness.sim.self(seat).requests.some(({ n }) => n === 1)).toBe(isPending)
    harness.sim.runUntil(14_000)
    expect(harness.factsOfKind('expired')[0]).toMatchObject({
      request: 'c0/1',
      atMs: 6_000,
      node: isPending ? nodes[0] : null,
    })
  }
})

test('a timer that waits for no pending requests fires when the last one expires', () => {
  const { sim, factsOfKind } = createHarness({
    hasClients: true,
    mission: { protocol: { timers: self => ({ ring: self.requests.length > 0 ? null : 13_000 }) } },
  })
  sim.runUntil(6_500)
  const request = factsOfKind('requested')[0]?.node
  expect(factsOfKind('timer').map(fact => [fact.node, fact.atMs])).toEqual([
    ...sim.ids.filter(id => id !== request).map(id => [id, 3_000]),
    [request, 6_000],
  ])
})

test('a client with a schedule sends at its fixed times, and skips those at which it still waits', () => {
  const requestTimes = (player: 'bot' | 'student'): number[] => {
    const workload = { schedule: () => ({ firstAtMs: 2_500, periodMs: 3_000 }) }
    const harness = createHarness({ hasClients: true, player, mission: { workload } })
    harness.sim.runUntil(12_000)
    return harness.factsOfKind('requested').map(({ atMs }) => atMs)
  }
  expect(requestTimes('bot')).toEqual([2_500, 5_500, 8_500, 11_500])
  expect(requestTimes('student')).toEqual([2_500, 8_500])
})

describe('a client of node A that sends its first request at 1 s', () => {
  const nodes = ['A']
  const start = (workload: MissionOverrides['workload'] = {}, options: Parameters<typeof createHarness>[0] = {}) =>
    createHarness({ hasClients: true, mission: { workload: { homeSeat: () => 0, ...workload } }, ...options })

  test('does not take a late reply for the reply to its next request', () => {
    const { sim, act, factsOfKind } = start({}, { syncMs: 6_000 })
    act(2_000, 0, { kind: 'write', value: 5, to: 'B' })
    act(2_000, 0, { kind: 'serve', request: 'c0/1' })
    sim.runUntil(12_000)
    expect(factsOfKind('expired').map(({ request }) => request)).toEqual(['c0/1', 'c0/2'])
  })

  test("has its deadline shown on the node's clock, also after a wait in the backlog", () => {
    const { sim, fault } = start({}, { clockOffsetsMs: [700, 0, 0] })
    fault(500, 'p', 'pause', { nodes }, 2_500)
    sim.runUntil(3_000)
    const { clockMs, requests } = sim.self(0)
    expect(requests).toMatchObject([{ atMs: clockMs, deadlineAtMs: clockMs + 3_000 }])
  })

  test('gives up when the node crashes, if the mission lets it detect that', () => {
    const { fault, factsOfKind } = start({ detectsCrashes: true })
    fault(1_500, 'b', 'crash', { nodes: ['B'] }, 1_000)
    fault(2_000, 'a', 'crash', { nodes }, 1_000)
    expect(factsOfKind('expired')).toMatchObject([{ request: 'c0/1', atMs: 2_000, node: null }])
  })

  test('gets no second start fact when it is redirected to a paused node', () => {
    const { sim, act, fault, factsOfKind } = start()
    fault(500, 'p', 'pause', { nodes: ['B'] }, 2_500)
    act(2_000, 0, { kind: 'pass', request: 'c0/1', to: 'B' })
    sim.runUntil(3_000)
    expect(factsOfKind('asked')).toEqual([])
    expect(factsOfKind('requested')[1]).toMatchObject({ node: 'B', atMs: 3_000, hop: 1, because: [] })
  })

  test('is turned away if the node has too many pending requests', () => {
    const { sim, factsOfKind } = start({ clientCount: () => PENDING_REQUESTS_MAX + 1 })
    sim.runUntil(1_000)
    expect([factsOfKind('requested').length, factsOfKind('unreachable').length]).toEqual([PENDING_REQUESTS_MAX, 1])
  })

  test('is turned away if the backlog is full', () => {
    const { sim, act, fault, factsOfKind } = start()
    fault(500, 'p', 'pause', { nodes }, 5_000)
    for (let n = 0; n < BACKLOG_MAX; n++) act(600, 0, { kind: 'mark' })
    sim.runUntil(1_000)
    expect(factsOfKind('unreachable')).toMatchObject([{ request: 'c0/1', to: 'A', because: [] }])
  })

  test('sends the latest session that a reply gave it', () => {
    const sessions: unknown[] = []
    const given = [7, null, 8]
    const { sim } = start(
      {
        sessionFrom: () => given.shift() ?? null,
        operation: (_client, _n, _rng, session) => {
          sessions.push(session)
          return { kind: 'ask' }
        },
      },
      { player: 'bot' },
    )
    sim.runUntil(4_000)
    expect(sessions).toEqual([null, 7, 7, 8])
  })

  test('remembers only its latest requests', () => {
    const { sim } = start({}, { player: 'bot' })
    sim.runUntil((CLIENT_HISTORY_MAX + 1) * 1_000)
    expect(sim.world.clients[0]?.history.map(({ n }) => n)).toEqual(
      Array.from({ length: CLIENT_HISTORY_MAX }, (_, index) => index + 2),
    )
  })

  describe('and finds its second reply to contradict the first', () => {
    const findAnomaly: NonNullable<MissionOverrides['workload']>['findAnomaly'] = ([first, harmed]) =>
      first?.n === 1 && harmed ? { code: 'differs', values: {}, invariant: 'some', harmed, evidence: [first] } : null

    test.each(['crash', 'pause'])('complains once, and only after the end of a %s', type => {
      const { sim, fault, factsOfKind } = start({ findAnomaly }, { player: 'bot' })
      fault(2_500, 'f', type, { nodes }, 10_000)
      sim.runUntil(20_000)
      expect(factsOfKind('complaint-received')).toMatchObject([{ node: 'A', atMs: 13_000, wasServedHere: true }])
    })

    test('does not count as served if that request timed out', () => {
      const { sim, factsOfKind } = start({ findAnomaly })
      sim.runUntil(13_000)
      expect(factsOfKind('complaint-received')).toMatchObject([{ wasServedHere: false }])
    })
  })
})

describe('a scripted client', () => {
  const operation = { kind: 'ask' }

  function startScript(script: (context: ScriptContext) => ScriptedRequest | null, player: 'bot' | 'student' = 'bot') {
    const harness = createHarness({ hasClients: true, player, mission: { workload: { script } } })
    const requests = () => harness.factsOfKind('requested').map(({ atMs, node }) => `${node} at ${atMs}`)
    return { ...harness, requests }
  }

  test('follows a reply with a request at another node, and stops when the script ends', () => {
    const { sim, requests } = startScript(({ n, nowMs, previous }) => {
      if (previous === null) return { atMs: 2_000, node: 'B', operation }
      return n === 2 && previous.node === 'B' && previous.reply !== null
        ? { atMs: nowMs + 500, node: 'C', operation }
        : null
    })
    sim.runUntil(60_000)
    expect(requests()).toEqual(['B at 2000', 'C at 2500'])
  })

  test('learns that a request timed out', () => {
    const seen: ScriptContext['previous'][] = []
    const { sim } = startScript(({ previous }) => {
      seen.push(previous)
      return previous === null ? { atMs: 1_000, node: 'A', operation } : null
    }, 'student')
    sim.runUntil(60_000)
    expect(seen).toEqual([null, { n: 1, node: 'A', operation, reply: null, startedMs: 1_000, endedMs: 6_000 }])
  })

  test('is told which nodes are neither crashed nor partitioned away', () => {
    const reachable: string[] = []
    const harness = startScript(({ n, reachableFrom }) => {
      reachable.push(reachableFrom('A').join(''))
      return n < 3 ? { atMs: n * 2_000, node: 'A', operation } : null
    })
    harness.fault(1_000, 'p', 'partition', { side: ['B'] }, 2_000)
    harness.fault(3_500, 'c', 'crash', { nodes: ['C'] }, 10_000)
    harness.sim.runUntil(10_000)
    expect(reachable).toEqual(['BC', 'C', 'B'])
  })

  test.each([
    ['A', 'B'],
    ['B', 'A'],
  ])('is told that B is out of reach if only the link from %s to %s is down', (from, to) => {
    let reachable: readonly string[] = []
    const harness = startScript(({ n, reachableFrom }) => {
      reachable = reachableFrom('A')
      return n === 1 ? { atMs: 2_000, node: 'A', operation } : null
    })
    harness.fault(1_000, 'p', 'one-way', { from: [from], to: [to] }, null)
    harness.sim.runUntil(2_000)
    expect(reachable).toEqual(['C'])
  })

  test('lets time pass when it retries a crashed node at once', () => {
    const harness = startScript(() => ({ atMs: 1_000, node: 'A', operation }))
    harness.fault(500, 'c', 'crash', { nodes: ['A'] }, 10_000)
    harness.sim.runUntil(1_002)
    expect(harness.factsOfKind('unreachable').map(({ atMs }) => atMs)).toEqual([1_000, 1_001, 1_002])
  })
})
