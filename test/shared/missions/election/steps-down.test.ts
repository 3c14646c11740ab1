import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { createInvariantHarness } from '../invariant-harness.ts'
import type { InvariantHarness } from '../invariant-harness.ts'
import { ack, heartbeat, reply, requestVote } from './messages.ts'

const election = missions['election'] as Mission
const historyFor = (id: string, nodes = 5): InvariantHarness => createInvariantHarness(election, id, nodes)

describe('steps-down', () => {
  test('is violated by a node that still leads 10 s after it saw a higher term', () => {
    const history = historyFor('steps-down')
    const firstHeartbeat = history.send(1_000, 'A', 'C', heartbeat(3))
    const higherTerm = history.deliver(2_000, 'A', 'B', ack(4))
    history.advanceTo(11_999)
    expect(history.verdicts).toEqual([])
    history.advanceTo(12_000)
    expect(history.verdicts).toMatchObject([
      {
        atMs: 12_000,
        witness: [firstHeartbeat, higherTerm],
        values: { node: 'A', term: 3, higherTerm: 4, from: 'B' },
      },
    ])
  })

  test('costs a slow student no star, because the lease alone keeps replies safe', () => {
    const history = historyFor('steps-down')
    history.send(1_000, 'A', 'C', heartbeat(3))
    history.deliver(2_000, 'A', 'B', heartbeat(4))
    history.reply(3_000, 'A', reply(3))
    expect(history.verdicts).toEqual([])
    expect(election.scoring.invariants['steps-down']?.severity).toBe('liveness')
  })

  test('is violated by a leader that saw the higher term as a candidate', () => {
    const history = historyFor('steps-down')
    const candidacy = history.send(1_000, 'A', 'C', requestVote(3))
    const higherTerm = history.deliver(2_000, 'A', 'B', requestVote(5))
    const firstHeartbeat = history.send(4_000, 'A', 'C', heartbeat(3))
    history.advanceTo(13_999)
    expect(history.verdicts).toEqual([])
    history.advanceTo(14_000)
    expect(history.verdicts).toMatchObject([
      {
        witness: [candidacy, higherTerm, firstHeartbeat],
        values: { node: 'A', term: 3, higherTerm: 5, from: 'B' },
      },
    ])
  })

  test('holds if the higher term arrived before the candidacy, in an earlier candidacy, or before a crash', () => {
    const history = historyFor('steps-down')
    history.deliver(500, 'A', 'B', requestVote(5))
    history.send(1_000, 'A', 'C', requestVote(3))
    history.send(4_000, 'A', 'C', heartbeat(3))
    history.send(1_000, 'D', 'C', requestVote(3))
    history.deliver(2_000, 'D', 'B', requestVote(5))
    history.send(3_000, 'D', 'C', requestVote(6))
    history.send(4_000, 'D', 'C', heartbeat(6))
    history.send(1_000, 'E', 'C', requestVote(3))
    history.deliver(2_000, 'E', 'B', requestVote(5))
    history.crash(2_500, 'E')
    history.restart(3_000, 'E')
    history.send(4_000, 'E', 'C', heartbeat(3))
    history.advanceTo(60_000)
    expect(history.verdicts).toEqual([])
  })

  test('holds for a leader that ignores a RequestVote of a higher term', () => {
    const history = historyFor('steps-down')
    history.send(1_000, 'A', 'C', heartbeat(3))
    history.deliver(2_000, 'A', 'B', requestVote(4))
    history.reply(3_000, 'A', reply(3))
    history.advanceTo(60_000)
    expect(history.verdicts).toEqual([])
    // Any other message of that term still starts the countdown.
    history.deliver(61_000, 'A', 'D', ack(4))
    history.advanceTo(71_000)
    expect(history.verdicts).toHaveLength(1)
  })

  test('holds if a heartbeat that waited for an fsync is sent after the leader stepped down', () => {
    const history = historyFor('steps-down')
    history.send(1_000, 'A', 'C', heartbeat(3))
    history.deliver(2_000, 'A', 'B', heartbeat(4))
    history.act(2_500, 'A', { kind: 'adopt-term', message: 1, durable: true } as never)
    history.send(2_600, 'A', 'C', heartbeat(3, 2))
    history.deliver(9_000, 'A', 'B', heartbeat(5))
    history.advanceTo(60_000)
    expect(history.verdicts).toEqual([])
  })

  test.each(['step-down', 'start-election'])('holds if the leader takes the action %s in time', kind => {
    const history = historyFor('steps-down')
    history.send(1_000, 'A', 'C', heartbeat(3))
    history.deliver(2_000, 'A', 'B', heartbeat(4))
    history.act(11_999, 'A', { kind })
    history.advanceTo(60_000)
    expect(history.verdicts).toEqual([])
  })

  test('suspends the countdown while the leader is paused', () => {
    const history = historyFor('steps-down')
    history.send(1_000, 'A', 'C', heartbeat(3))
    history.deliver(2_000, 'A', 'B', heartbeat(4))
    history.pause(8_000, 'A')
    history.resume(50_000, 'A', 42_000)
    history.advanceTo(53_999)
    expect(history.verdicts).toEqual([])
    history.advanceTo(54_000)
    expect(history.verdicts).toHaveLength(1)
  })

  test.each(['grant-vote', 'adopt-term'])('does not count %s on a message of an old term as stepping down', kind => {
    const history = historyFor('steps-down')
    history.deliver(500, 'A', 'C', requestVote(2))
    history.send(1_000, 'A', 'C', heartbeat(3))
    history.deliver(2_000, 'A', 'B', heartbeat(4))
    history.act(3_000, 'A', { kind, message: 1 })
    history.send(4_000, 'A', 'C', heartbeat(3, 2))
    history.reply(5_000, 'A', reply(3))
    history.advanceTo(60_000)
    expect(history.verdicts.map(violation => violation.atMs)).toEqual([12_000])
  })

  test.each(['grant-vote', 'adopt-term'])('counts %s on a message of a higher term as stepping down', kind => {
    const history = historyFor('steps-down')
    history.send(1_000, 'A', 'C', heartbeat(3))
    history.deliver(2_000, 'A', 'B', requestVote(4))
    history.act(3_000, 'A', { kind, message: 1 })
    history.advanceTo(60_000)
    expect(history.verdicts).toEqual([])
  })

  test('holds for a crashed leader, for a follower, and for messages of the same or a lower term', () => {
    const history = historyFor('steps-down')
    history.send(1_000, 'A', 'C', heartbeat(3))
    history.deliver(2_000, 'A', 'B', heartbeat(4))
    history.crash(3_000, 'A')
    history.restart(4_000, 'A')
    history.deliver(5_000, 'B', 'C', heartbeat(9))
    history.send(1_000, 'D', 'C', heartbeat(5))
    history.deliver(6_000, 'D', 'B', ack(5))
    history.deliver(6_000, 'D', 'B', requestVote(4))
    history.advanceTo(60_000)
    expect(history.verdicts).toEqual([])
  })
})
