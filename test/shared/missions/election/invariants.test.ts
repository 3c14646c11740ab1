import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { createInvariantHarness } from '../invariant-harness.ts'
import type { InvariantHarness } from '../invariant-harness.ts'
import { ack, heartbeat, reply, requestVote, vote } from './messages.ts'

// For each invariant: the smallest histories that violate it, with their witnesses, and similar ones that do not.

const election = missions['election'] as Mission
const historyFor = (id: string, nodes = 5): InvariantHarness => createInvariantHarness(election, id, nodes)

describe('one-vote', () => {
  test('is violated by two votes in one term, and names both', () => {
    const history = historyFor('one-vote')
    const first = history.send(1_000, 'C', 'A', vote(3))
    history.send(1_500, 'C', 'B', vote(2))
    const second = history.send(2_000, 'C', 'B', vote(3))
    expect(history.verdicts).toMatchObject([
      { witness: [first, second], values: { node: 'C', term: 3, first: 'A', second: 'B' } },
    ])
  })

  test('is violated by a second vote after a crash', () => {
    const history = historyFor('one-vote')
    const first = history.send(1_000, 'C', 'A', vote(3))
    history.crash(2_000, 'C')
    history.restart(3_000, 'C')
    const second = history.send(4_000, 'C', 'B', vote(3))
    expect(history.verdicts).toMatchObject([{ witness: [first, second] }])
  })

  test('is violated by a candidate that also votes for another node', () => {
    const history = historyFor('one-vote')
    const first = history.send(1_000, 'C', 'A', requestVote(3))
    const second = history.send(2_000, 'C', 'B', vote(3))
    expect(history.verdicts).toMatchObject([
      { witness: [first, second], values: { node: 'C', term: 3, first: 'C', second: 'B' } },
    ])
  })

  test('holds for repeated votes, denials, and votes of other terms or nodes', () => {
    const history = historyFor('one-vote')
    history.send(1_000, 'C', 'A', vote(3))
    history.send(2_000, 'C', 'A', vote(3))
    history.send(2_000, 'C', 'B', vote(3, false))
    history.send(3_000, 'C', 'B', vote(4))
    history.send(3_000, 'D', 'B', vote(3))
    history.send(3_000, 'C', 'B', heartbeat(3))
    expect(history.verdicts).toEqual([])
  })

  test('counts a vote that the network loses', () => {
    const history = historyFor('one-vote')
    history.send(1_000, 'C', 'A', vote(3), [])
    history.send(2_000, 'C', 'B', vote(3), [])
    expect(history.verdicts).toHaveLength(1)
  })

  test('reports each double vote once', () => {
    const history = historyFor('one-vote')
    history.send(1_000, 'C', 'A', vote(3))
    for (const atMs of [2_000, 3_000, 4_000]) history.send(atMs, 'C', 'B', vote(3))
    history.send(5_000, 'C', 'D', vote(3))
    expect(history.verdicts.map(violation => violation.values)).toEqual([
      { node: 'C', term: 3, first: 'A', second: 'B' },
      { node: 'C', term: 3, first: 'A', second: 'D' },
    ])
  })
})

describe('quorum-to-lead', () => {
  test('is violated by a leader with two of five votes, and names the voters', () => {
    const history = historyFor('quorum-to-lead')
    const voteArrived = history.deliver(1_000, 'A', 'C', vote(3))
    const firstHeartbeat = history.send(2_000, 'A', 'B', heartbeat(3))
    expect(history.verdicts).toMatchObject([
      {
        witness: [voteArrived, firstHeartbeat],
        values: { node: 'A', term: 3, count: 2, nodes: 5, majority: 3, voters: ['A', 'C'] },
      },
    ])
  })

  test('counts the own vote of a candidate, but not of a follower that sends a heartbeat', () => {
    const history = historyFor('quorum-to-lead')
    history.send(1_000, 'A', 'B', requestVote(3))
    history.send(1_500, 'B', 'A', vote(3))
    history.send(2_000, 'A', 'C', heartbeat(3))
    history.send(2_000, 'B', 'C', heartbeat(3))
    expect(history.verdicts.map(({ values }) => values['voters'])).toEqual([['A'], []])
  })

  test('ignores duplicate votes, denials, and votes for another term or candidate', () => {
    const history = historyFor('quorum-to-lead')
    history.deliver(1_000, 'A', 'C', vote(3))
    history.deliver(1_100, 'A', 'C', vote(3))
    history.deliver(1_200, 'A', 'D', vote(3, false))
    history.deliver(1_300, 'A', 'D', vote(2))
    history.deliver(1_400, 'B', 'D', vote(3))
    history.send(2_000, 'A', 'B', heartbeat(3))
    expect(history.verdicts).toMatchObject([
      { values: { node: 'A', term: 3, count: 2, nodes: 5, majority: 3, voters: ['A', 'C'] } },
    ])
  })

  test('accepts two of three votes as a majority, but not two of four', () => {
    for (const [nodes, violations] of [
      [4, 1],
      [3, 0],
    ] as const) {
      const history = historyFor('quorum-to-lead', nodes)
      history.deliver(1_000, 'A', 'C', vote(3))
      history.send(2_000, 'A', 'B', heartbeat(3))
      expect(history.verdicts).toHaveLength(violations)
    }
  })

  test('holds if three of five votes arrive before the first heartbeat', () => {
    const history = historyFor('quorum-to-lead')
    history.deliver(1_000, 'A', 'C', vote(3))
    history.deliver(1_000, 'A', 'D', vote(3))
    history.send(1_000, 'A', 'B', heartbeat(3))
    history.send(1_000, 'A', 'C', heartbeat(3))
    history.deliver(1_500, 'A', 'E', vote(3))
    history.reply(2_000, 'A', reply(3))
    expect(history.verdicts).toEqual([])
  })

  test('ignores a vote that is still in flight at the first heartbeat', () => {
    const history = historyFor('quorum-to-lead', 3)
    history.send(900, 'C', 'A', vote(3))
    history.send(1_000, 'A', 'B', heartbeat(3))
    history.deliver(1_100, 'A', 'C', vote(3))
    expect(history.verdicts).toHaveLength(1)
  })
})

describe('election-safety', () => {
  test('is violated when a second node sends a heartbeat in the same term', () => {
    const history = historyFor('election-safety')
    const first = history.send(1_000, 'A', 'C', heartbeat(3))
    expect(history.verdicts).toEqual([])
    const last = history.send(2_000, 'B', 'C', heartbeat(3))
    expect(history.verdicts).toMatchObject([{ witness: [first, last], values: { term: 3, first: 'A', second: 'B' } }])
  })

  test('holds for leaders of different terms, for other messages of the term, and for a leader that restarts', () => {
    const history = historyFor('election-safety')
    history.send(1_000, 'A', 'C', heartbeat(3))
    history.send(1_000, 'B', 'C', heartbeat(4))
    history.send(1_000, 'B', 'A', ack(3))
    history.send(1_000, 'B', 'A', requestVote(3))
    history.crash(2_000, 'A')
    history.restart(3_000, 'A')
    history.send(4_000, 'A', 'C', heartbeat(3, 2))
    expect(history.verdicts).toEqual([])
  })
})

describe('term-monotonic', () => {
  test('is violated by a node that sends a lower term after a crash', () => {
    const history = historyFor('term-monotonic')
    const high = history.send(1_000, 'A', 'C', requestVote(5))
    history.crash(2_000, 'A')
    history.restart(3_000, 'A')
    const low = history.send(4_000, 'A', 'C', ack(4))
    expect(history.verdicts).toMatchObject([{ witness: [high, low], values: { node: 'A', term: 4, highestTerm: 5 } }])
  })

  test('is violated by a node that serves a request in a lower term than it has sent', () => {
    const history = historyFor('term-monotonic')
    const high = history.send(1_000, 'A', 'C', vote(5))
    const low = history.reply(2_000, 'A', reply(4))
    expect(history.verdicts).toMatchObject([{ witness: [high, low], values: { node: 'A', term: 4, highestTerm: 5 } }])
  })

  test('holds as long as no single node lowers its term', () => {
    const history = historyFor('term-monotonic')
    history.send(1_000, 'A', 'C', requestVote(5))
    history.send(2_000, 'B', 'C', requestVote(4))
    history.send(3_000, 'A', 'C', heartbeat(5))
    history.send(3_000, 'A', 'C', heartbeat(7))
    history.deliver(4_000, 'A', 'B', requestVote(2))
    expect(history.verdicts).toEqual([])
  })
})

describe('leader-serves', () => {
  test('is the only invariant that a follower violates by serving a request', () => {
    const violated = Object.keys(election.scoring.invariants).filter(id => {
      const history = historyFor(id, 3)
      history.send(500, 'A', 'B', requestVote(1))
      history.send(600, 'B', 'A', vote(1))
      history.deliver(700, 'A', 'B', vote(1))
      history.act(800, 'A', { kind: 'become-leader' })
      history.send(800, 'A', 'B', heartbeat(1))
      history.reply(2_000, 'B', reply(1))
      return history.verdicts.length > 0
    })
    expect(violated).toEqual(['leader-serves'])
  })

  test('holds for a leader in its own term, but not before its election or in a later term', () => {
    const history = historyFor('leader-serves')
    history.send(500, 'A', 'B', requestVote(2))
    const asCandidate = history.reply(600, 'A', reply(2))
    history.send(700, 'A', 'B', requestVote(3))
    history.act(800, 'A', { kind: 'become-leader' })
    history.reply(900, 'A', reply(3))
    const asFollower = history.reply(2_000, 'A', reply(4))
    expect(history.verdicts.map(({ witness }) => witness)).toEqual([[asCandidate], [asFollower]])
  })
})

describe('no-stale-serve', () => {
  test('is violated by a leader that serves a request after its successor has, and names both', () => {
    const history = historyFor('no-stale-serve')
    history.reply(500, 'A', reply(3))
    const later = history.reply(1_000, 'B', reply(4))
    history.reply(1_500, 'B', reply(4))
    const stale = history.reply(2_000, 'A', reply(3))
    expect(history.verdicts).toMatchObject([
      {
        witness: [later, stale],
        values: { node: 'A', term: 3, laterTerm: 4, leader: 'B' },
      },
    ])
  })

  test('holds if the old leader serves a request before its successor does', () => {
    const history = historyFor('no-stale-serve')
    history.send(500, 'B', 'C', heartbeat(4))
    history.reply(1_000, 'A', reply(3))
    history.reply(1_001, 'B', reply(4))
    expect(history.verdicts).toEqual([])
  })
})

describe('leader-returns', () => {
  /** Gives A a lease in a cluster of three: it sends a heartbeat at `atMs`, and B acknowledges it. */
  const grantLease = (history: InvariantHarness, atMs: number, term: number, seq: number): void => {
    history.send(atMs, 'A', 'B', heartbeat(term, seq))
    history.deliver(atMs + 3_000, 'A', 'B', ack(term, seq))
  }

  test('is violated if no leader holds a lease within 240 s after the last heal and the arrival of older messages', () => {
    const history = historyFor('leader-returns', 3)
    history.startFault(10_000, 'f')
    const sent = history.send(19_000, 'B', 'C', requestVote(1), [26_000])
    const healed = history.endFault(20_000, 'f')
    history.advanceTo(284_999)
    expect(history.verdicts).toEqual([])
    history.advanceTo(285_000)
    expect(history.verdicts).toMatchObject([
      {
        witness: [sent, healed],
        values: { sinceMs: 45_000 },
      },
    ])
  })

  test('counts from the arrival of a message that was held back, and uses its release as the only witness', () => {
    const history = historyFor('leader-returns', 3)
    history.startFault(10_000, 'f')
    history.endFault(20_000, 'f')
    history.send(20_000, 'B', 'C', requestVote(1), [20_000])
    const released = history.emit(20_000, {
      kind: 'released',
      node: null,
      message: 'x',
      from: 'B',
      to: 'C',
      copy: 0,
      inMs: 30_000,
      before: [],
      because: [],
    })
    history.advanceTo(290_000)
    expect(history.verdicts).toMatchObject([
      {
        atMs: 290_000,
        witness: [released],
        values: { sinceMs: 50_000 },
      },
    ])
  })

  test('holds when a majority acknowledges a heartbeat in time', () => {
    const history = historyFor('leader-returns', 3)
    history.startFault(10_000, 'f')
    history.endFault(20_000, 'f')
    grantLease(history, 200_000, 2, 1)
    history.advanceTo(600_000)
    expect(history.verdicts).toEqual([])
  })

  test('applies to the first election of a round', () => {
    const history = historyFor('leader-returns', 3)
    history.send(200_000, 'A', 'B', heartbeat(1))
    history.advanceTo(240_000)
    expect(history.verdicts).toMatchObject([
      {
        atMs: 240_000,
        witness: [],
        values: { sinceMs: 0 },
      },
    ])
  })

  test('ignores a lease that expires before the cluster is stable', () => {
    const history = historyFor('leader-returns', 3)
    grantLease(history, 10_000, 1, 1)
    history.startFault(14_000, 'f')
    history.send(15_000, 'B', 'C', requestVote(2), [30_000])
    history.endFault(16_000, 'f')
    history.advanceTo(285_000)
    expect(history.verdicts).toMatchObject([{ atMs: 285_000 }])
  })

  test('accepts a lease that is still valid when the cluster becomes stable, unless its holder has crashed', () => {
    for (const [crashed, violations] of [
      [false, 0],
      [true, 1],
    ] as const) {
      const history = historyFor('leader-returns', 3)
      grantLease(history, 10_000, 1, 1)
      history.startFault(14_000, 'f')
      if (crashed) history.crash(14_500, 'A')
      history.endFault(16_000, 'f')
      history.send(17_000, 'C', 'B', requestVote(2))
      history.advanceTo(600_000)
      expect(history.verdicts).toHaveLength(violations)
    }
  })

  test('does not apply while a fault is active, and restarts its deadline after each heal', () => {
    const history = historyFor('leader-returns', 3)
    history.startFault(10_000, 'f')
    history.startFault(15_000, 'g')
    history.endFault(20_000, 'f')
    history.advanceTo(400_000)
    history.endFault(400_000, 'g')
    history.startFault(500_000, 'h')
    history.advanceTo(800_000)
    expect(history.verdicts).toEqual([])
    history.endFault(800_000, 'h')
    history.advanceTo(1_040_000)
    expect(history.verdicts).toHaveLength(1)
  })

  test('does not count duplicate, late or wrong-term acknowledgements towards a lease', () => {
    const history = historyFor('leader-returns', 5)
    history.startFault(10_000, 'f')
    history.endFault(20_000, 'f')
    history.send(30_000, 'A', 'B', heartbeat(2, 1))
    history.deliver(33_000, 'A', 'B', ack(2, 1))
    history.deliver(33_000, 'A', 'B', ack(2, 1))
    history.deliver(34_000, 'A', 'C', ack(1, 1))
    history.deliver(44_001, 'A', 'C', ack(2, 1))
    history.advanceTo(600_000)
    expect(history.verdicts).toHaveLength(1)
  })
})
