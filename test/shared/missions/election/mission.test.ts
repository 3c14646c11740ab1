import { describe, expect, test } from 'vitest'
import { warningFor } from '#shared/analysis/decisions/judge-move.ts'
import { faults } from '#shared/faults/index.ts'
import { election } from '#shared/missions/election/index.ts'
import { holdsLease, isVoteDelayed, leaseExpiresAtMs } from '#shared/missions/election/protocol.ts'
import type { Action, Message, Self } from '#shared/missions/election/state.ts'
import { missions } from '#shared/missions/index.ts'
import { majority } from '#shared/missions/kit/protocol.ts'
import { createSettings } from '#shared/recording/header.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { texts } from '#text/missions/election'
import { messageEvent, nodeA } from './node.ts'
import * as fc from 'fast-check'

const mission = missions['election'] as Mission

describe('the lease', () => {
  test('is valid exactly while a majority, including the leader, has acknowledged a heartbeat from the last 14 s', async () => {
    const acks = fc.dictionary(fc.constantFrom('B', 'C', 'D', 'E', 'F', 'G'), fc.integer({ min: 60_000, max: 100_000 }))
    await fc.assert(
      fc.property(
        fc.integer({ min: 3, max: 7 }),
        acks,
        fc.integer({ min: 60_000, max: 130_000 }),
        (nodes, given, clockMs) => {
          const ids = nodeIds(nodes)
          const known = Object.fromEntries(Object.entries(given).filter(([peer]) => ids.includes(peer)))
          const self = nodeA(nodes, { clockMs, memory: { role: 'leader', acks: known } })
          const fresh = 1 + Object.values(known).filter(sentMs => clockMs - sentMs < 14_000).length
          expect(holdsLease(self)).toBe(fresh * 2 > nodes)
          expect(majority(self) * 2 > nodes && (majority(self) - 1) * 2 <= nodes).toBe(true)
        },
      ),
      { seed: 1, numRuns: 2_000 },
    )
  })

  test('is held only by a leader with acknowledgements from a majority', () => {
    const acks = { B: 99_000, C: 99_000 }
    expect(holdsLease(nodeA(5, { memory: { role: 'leader', acks } }))).toBe(true)
    expect(holdsLease(nodeA(5, { memory: { role: 'candidate', acks } }))).toBe(false)
    expect(leaseExpiresAtMs(nodeA(5, { memory: { role: 'leader', acks: { B: 99_000 } } }))).toBeNull()
  })

  test('expires before the vote delay ends, at every help level', () => {
    for (const level of ['L0', 'L1', 'L2', 'L3'] as const) {
      const timings = election.setup.timings(level)
      expect(timings['leaseMs']).toBeLessThan(timings['voteDelayMs'] ?? 0)
      expect(timings['timeoutMinMs']).toBeGreaterThanOrEqual(timings['voteDelayMs'] ?? 0)
      // A lease must outlast a heartbeat interval plus a round trip, or it would expire between renewals.
      expect((timings['heartbeatIntervalMs'] ?? 0) + 2 * 2_500).toBeLessThan(timings['leaseMs'] ?? 0)
    }
  })
})

describe('a voter', () => {
  test('refuses to vote for 18 s after a heartbeat or a restart', () => {
    const afterHeartbeat = (agoMs: number): Self =>
      nodeA(5, { memory: { leader: { id: 'B', term: 0, atMs: 100_000 - agoMs } } })
    expect([
      isVoteDelayed(afterHeartbeat(17_999)),
      isVoteDelayed(afterHeartbeat(18_000)),
      isVoteDelayed(nodeA(5)),
    ]).toEqual([true, false, false])
    expect([
      isVoteDelayed(nodeA(5, { memory: { restartedAtMs: 90_000 } })),
      isVoteDelayed(nodeA(5, { memory: { restartedAtMs: 82_000 } })),
    ]).toEqual([true, false])
  })

  test.each<[string, Parameters<typeof nodeA>[1], Message, boolean]>([
    ['a higher term', { disk: { term: 2, votedFor: 'C' } }, { kind: 'request-vote', term: 3 }, true],
    ['its own term, not voted yet', { disk: { term: 3 } }, { kind: 'request-vote', term: 3 }, true],
    ['its own term, voted for the same', { disk: { term: 3, votedFor: 'B' } }, { kind: 'request-vote', term: 3 }, true],
    ['its own term, voted for another', { disk: { term: 3, votedFor: 'C' } }, { kind: 'request-vote', term: 3 }, false],
    ['an earlier term', { disk: { term: 3 } }, { kind: 'request-vote', term: 2 }, false],
    [
      'a higher term during the vote delay',
      { memory: { leader: { id: 'C', term: 0, atMs: 99_000 } } },
      { kind: 'request-vote', term: 3 },
      false,
    ],
  ])(
    'gets the same decision from the grant-vote rule and from `judge` on a RequestVote for %s',
    (_case, overrides, message, mayGrant) => {
      const self = nodeA(5, overrides)
      const event = messageEvent('B', message)
      expect(election.protocol.rules['grant-vote']?.when(self, event)).toBe(mayGrant)
      expect(election.protocol.judge(self, event, { kind: 'grant-vote', message: 1, durable: true }) === null).toBe(
        mayGrant,
      )
      expect(election.protocol.judge(self, event, { kind: 'deny-vote', message: 1 }) === null).toBe(!mayGrant)
      expect(election.protocol.judge(self, event, 'nothing') === null).toBe(!mayGrant)
    },
  )
})

describe('a button', () => {
  const warn = (self: Self, action: Action): string | null => warningFor(missions['election']!, self, action)
  const withRequest = (self: Self): Self => ({
    ...self,
    requests: [{ n: 1, operation: { kind: 'request', id: 1 }, atMs: 100_000, deadlineAtMs: 120_000 }],
  })
  const withMessage = (self: Self, from: string, body: Message): Self => ({
    ...self,
    inbox: [{ n: 1, from, body, atMs: 100_000, handled: false }],
  })

  test('warns before an action that violates the protocol', () => {
    const voted = withMessage(nodeA(5, { disk: { term: 3, votedFor: 'C' } }), 'B', { kind: 'request-vote', term: 3 })
    expect(warn(voted, { kind: 'grant-vote', message: 1, durable: true })).toContain(
      texts.mistakes.secondVote.warning({ firstChoice: 'C', term: 3 }),
    )
    expect(
      warn(withMessage(nodeA(5, { disk: { term: 3 } }), 'B', { kind: 'request-vote', term: 2 }), {
        kind: 'grant-vote',
        message: 1,
        durable: true,
      }),
    ).toContain(texts.mistakes.staleVote.warning({ term: 2 }))
    expect(warn(nodeA(5, { memory: { role: 'candidate', votes: ['A', 'B'] } }), { kind: 'become-leader' })).toContain(
      texts.mistakes.noMajority.warning({ votes: 2, majority: 3 }),
    )
    expect(warn(withRequest(nodeA(5)), { kind: 'serve', request: 1 })).toContain(texts.mistakes.notLeader.warning)
    expect(
      warn(nodeA(5, { memory: { leader: { id: 'B', term: 0, atMs: 99_000 } } }), {
        kind: 'start-election',
        durable: true,
      }),
    ).toContain(texts.mistakes.earlyElection.warning({ after: 'heartbeat' }))
    expect(warn(nodeA(5, { memory: { restartedAtMs: 99_000 } }), { kind: 'start-election', durable: true })).toContain(
      texts.mistakes.earlyElection.warning({ after: 'restart' }),
    )
  })

  test('does not warn before a correct action', () => {
    expect(
      warn(withMessage(nodeA(5), 'B', { kind: 'request-vote', term: 1 }), {
        kind: 'grant-vote',
        message: 1,
        durable: true,
      }),
    ).toBeNull()
    expect(
      warn(nodeA(5, { memory: { role: 'candidate', votes: ['A', 'B', 'C'] } }), { kind: 'become-leader' }),
    ).toBeNull()
    const { clockMs } = nodeA(5)
    expect(
      warn(withRequest(nodeA(5, { memory: { role: 'leader', acks: { B: clockMs, C: clockMs } } })), {
        kind: 'serve',
        request: 1,
      }),
    ).toBeNull()
    expect(warn(nodeA(5), { kind: 'start-election', durable: true })).toBeNull()
  })
})

describe('manual play', () => {
  interface ManualRound {
    sim: Simulation
    facts: Fact[]
    click(
      atMs: number,
      seat: number,
      action: { kind: string; message?: string; [field: string]: string | number | boolean | undefined },
    ): void
    violations(): Fact[]
  }
  /** Starts a round of three students at L0, with a constant latency of 2 s. */
  function startManualRound(): ManualRound {
    const facts: Fact[] = []
    const settings = {
      ...createSettings(mission, 1, 3, 300_000, 'L0', ['student', 'student', 'student']),
      hasClients: false,
      latency: { shape: 'constant' as const, ms: 2_000 },
    }
    const sim = startSimulation({ mission, faults, sink: fact => facts.push(fact) }, 1, settings)
    return {
      sim,
      facts,
      click: (atMs, seat, action) => sim.submit({ kind: 'act', atMs, seat, action }),
      violations: () => facts.filter(fact => fact.kind === 'violated'),
    }
  }

  test('elects a leader without violations when three students follow the protocol', () => {
    const { sim, click, violations } = startManualRound()
    click(20_000, 0, { kind: 'start-election' })
    click(24_000, 1, { kind: 'grant-vote', message: 'A>B ask-vote 1 #1' })
    click(28_000, 0, { kind: 'count-vote', message: 'B>A vote 1 #1' })
    click(29_000, 0, { kind: 'become-leader' })
    click(30_000, 0, { kind: 'heartbeat' })
    click(34_000, 1, { kind: 'ack-heartbeat', message: 'A>B heartbeat 1.1 #1' })
    click(38_000, 0, { kind: 'record-ack', message: 'B>A heartbeat-ack 1.1 #1' })
    expect(sim.self(0)).toMatchObject({
      disk: { term: 1, votedFor: 'A' },
      memory: { role: 'leader', votes: ['A', 'B'] },
    })
    expect(holdsLease(sim.self(0) as Self)).toBe(true)
    expect(sim.self(1)).toMatchObject({ disk: { term: 1, votedFor: 'A' }, memory: { role: 'follower' } })
    expect(violations()).toEqual([])
  })

  test('counts a duplicated vote once', () => {
    const vote: Message = { kind: 'vote', term: 1, granted: true }
    const self = nodeA(3, { memory: { votes: ['A'] } })
    self.inbox = [1, 2].map(n => ({ n, from: 'B', body: vote, atMs: 100_000, handled: false }))
    for (const message of [1, 2]) {
      const action: Action = { kind: 'count-vote', message }
      election.protocol.actions['count-vote'].perform(self, action, {} as never)
    }
    expect(self.memory.votes).toEqual(['A', 'B'])
  })

  test('ignores a late acknowledgement of a heartbeat with the same sequence number from an earlier term', () => {
    const { sim, click } = startManualRound()
    const fault = (atMs: number, type: string, params: object, durationMs: number): void =>
      sim.submit({
        kind: 'fault',
        atMs,
        id: `${type} ${atMs}`,
        type,
        params: params as { [name: string]: string },
        durationMs,
      })
    const elect = (atMs: number, term: number): void => {
      click(atMs, 0, { kind: 'start-election' })
      click(atMs + 3_000, 1, { kind: 'grant-vote', message: `A>B ask-vote ${term} #1` })
      click(atMs + 3_000, 2, { kind: 'grant-vote', message: `A>C ask-vote ${term} #1` })
      click(atMs + 6_000, 0, { kind: 'count-vote', message: `B>A vote ${term} #1` })
      click(atMs + 7_000, 0, { kind: 'become-leader' })
    }
    elect(20_000, 1)
    fault(
      29_000,
      'latency',
      { from: ['A'], to: ['C'], extraMs: 40_000, spreadMs: 0, share: 100, shape: 'constant', correlation: 0 },
      2_000,
    )
    click(30_000, 0, { kind: 'heartbeat' })
    fault(32_000, 'crash', { nodes: ['A'] }, 1_000)
    elect(60_000, 2)
    click(73_000, 2, { kind: 'ack-heartbeat', message: 'A>C heartbeat 1.1 #1' })
    // No heartbeat of term 2 reaches a peer.
    fault(73_500, 'one-way', { from: ['A'], to: ['B', 'C'] }, 20_000)
    click(74_000, 0, { kind: 'heartbeat' })
    click(76_000, 0, { kind: 'record-ack', message: 'C>A heartbeat-ack 2.1 #1' })
    expect(sim.self(0)).toMatchObject({ disk: { term: 2 }, memory: { role: 'leader', heartbeatSeq: 1, acks: {} } })
    expect(holdsLease(sim.self(0) as Self)).toBe(false)
  })

  test('sends nothing unless a student acts', () => {
    const { sim, facts } = startManualRound()
    sim.runUntil(200_000)
    expect(facts.filter(fact => fact.kind === 'sent' || fact.kind === 'acted')).toEqual([])
    expect(facts.filter(fact => fact.kind === 'timer').length).toBe(3)
  })

  test('reports a leader that counted a denial as a vote, at its first heartbeat', () => {
    const { click, violations } = startManualRound()
    click(20_000, 0, { kind: 'start-election' })
    click(24_000, 1, { kind: 'deny-vote', message: 'A>B ask-vote 1 #1' })
    click(28_000, 0, { kind: 'count-vote', message: 'B>A vote 1 #1' })
    click(29_000, 0, { kind: 'become-leader' })
    expect(violations()).toEqual([])
    click(30_000, 0, { kind: 'heartbeat' })
    expect(violations()).toMatchObject([
      { invariant: 'quorum-to-lead', values: { node: 'A', term: 1, count: 1, nodes: 3, majority: 2 } },
    ])
  })

  test('lets a student vote twice, and reports the violation', () => {
    const { click, violations } = startManualRound()
    click(20_000, 0, { kind: 'start-election' })
    click(20_000, 2, { kind: 'start-election' })
    click(24_000, 1, { kind: 'grant-vote', message: 'A>B ask-vote 1 #1' })
    click(25_000, 1, { kind: 'grant-vote', message: 'C>B ask-vote 1 #1' })
    click(30_000, 1, { kind: 'set-timeout', timeoutMs: 20_000 })
    expect(violations()).toMatchObject([
      { invariant: 'one-vote', values: { node: 'B', term: 1, first: 'A', second: 'C' } },
    ])
  })
})

describe('rules after manual actions', () => {
  /** Starts a round of three students, with a constant latency of 2 s. */
  function cluster(level: 'L2' | 'L3'): { sim: Simulation; leadersSince(fromMs: number): string[] } {
    const facts: Fact[] = []
    const settings = {
      ...createSettings(mission, 1, 3, 300_000, level, ['student', 'student', 'student']),
      hasClients: false,
      latency: { shape: 'constant' as const, ms: 2_000 },
    }
    const sim = startSimulation({ mission, faults, sink: fact => facts.push(fact) }, 1, settings)
    const leadersSince = (fromMs: number): string[] => [
      ...new Set(
        facts.flatMap(fact =>
          fact.kind === 'sent' && fact.body.kind === 'heartbeat' && fact.atMs >= fromMs ? [fact.node] : [],
        ),
      ),
    ]
    return { sim, leadersSince }
  }

  test('replace a partitioned leader even if the timeouts were set below the vote delay', () => {
    const { sim, leadersSince } = cluster('L3')
    sim.runUntil(70_000)
    const leader = sim.ids.find((_, seat) => (sim.self(seat) as Self).memory.role === 'leader') ?? ''
    expect(leader).not.toBe('')
    // The timeouts must differ: they are never redrawn, so equal ones would split the vote for ever.
    for (const seat of [0, 1, 2])
      sim.submit({ kind: 'act', atMs: 70_000, seat, action: { kind: 'set-timeout', timeoutMs: 10_000 + seat * 3_000 } })
    sim.submit({
      kind: 'fault',
      atMs: 71_000,
      id: 'cut',
      type: 'partition',
      params: { side: [leader] },
      durationMs: 200_000,
    })
    sim.runUntil(250_000)
    expect(leadersSince(80_000).filter(node => node !== leader)).toHaveLength(1)
  })

  test('make a bot lead when it replaces a candidate that already has a majority', () => {
    const { sim, leadersSince } = cluster('L2')
    sim.submit({ kind: 'act', atMs: 20_000, seat: 0, action: { kind: 'start-election' } })
    for (const seat of [1, 2])
      sim.submit({
        kind: 'act',
        atMs: 24_000,
        seat,
        action: { kind: 'grant-vote', message: `A>${'ABC'.charAt(seat)} ask-vote 1 #1` },
      })
    sim.runUntil(30_000)
    expect(sim.self(0)).toMatchObject({ memory: { role: 'candidate', votes: ['A', 'B', 'C'] } })
    sim.submit({ kind: 'seat', atMs: 30_000, seat: 0, playedBy: 'bot' })
    sim.runUntil(36_100)
    expect(sim.self(0)).toMatchObject({ disk: { term: 1 }, memory: { role: 'leader' } })
    expect(leadersSince(30_000)).toEqual(['A'])
  })
})
