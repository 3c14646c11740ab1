import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { court } from '../court.ts'
import type { Court } from '../court.ts'
import { ack, heartbeat, reply, requestVote } from './messages.ts'

const election = missions['election'] as Mission
const historyFor = (id: string, nodes = 5): Court => court(election, id, nodes)

describe('steps-down', () => {
  test('is violated by a node that still leads 10 s after it saw a higher term', () => {
    const history = historyFor('steps-down')
    const firstHeartbeat = history.says(1_000, 'A', 'C', heartbeat(3))
    const higherTerm = history.hears(2_000, 'A', 'B', ack(4))
    history.wait(11_999)
    expect(history.verdicts).toEqual([])
    history.wait(12_000)
    expect(history.verdicts).toMatchObject([
      {
        atMs: 12_000,
        witness: [firstHeartbeat, higherTerm],
        sentence: 'A had received term 4 from B, but still led term 3 10 s later.',
      },
    ])
  })

  test('is violated at once by a leader that serves a request after it saw a higher term', () => {
    const history = historyFor('steps-down')
    const firstHeartbeat = history.says(1_000, 'A', 'C', heartbeat(3))
    const higherTerm = history.hears(2_000, 'A', 'B', heartbeat(4))
    const served = history.answers(3_000, 'A', reply(3))
    expect(history.verdicts).toMatchObject([
      {
        witness: [firstHeartbeat, higherTerm, served],
        sentence: 'A had received term 4 from B, but still served a request as leader of term 3.',
      },
    ])
  })

  test('is violated by a leader that saw the higher term as a candidate', () => {
    const history = historyFor('steps-down')
    const candidacy = history.says(1_000, 'A', 'C', requestVote(3))
    const higherTerm = history.hears(2_000, 'A', 'B', requestVote(5))
    const firstHeartbeat = history.says(4_000, 'A', 'C', heartbeat(3))
    history.wait(13_999)
    expect(history.verdicts).toEqual([])
    history.wait(14_000)
    expect(history.verdicts).toMatchObject([
      {
        witness: [candidacy, higherTerm, firstHeartbeat],
        sentence: 'A had received term 5 from B, but still led term 3 10 s later.',
      },
    ])
    const secondHistory = historyFor('steps-down')
    const secondCandidacy = secondHistory.says(1_000, 'A', 'C', requestVote(3))
    const secondHigherTerm = secondHistory.hears(2_000, 'A', 'B', requestVote(5))
    const secondHeartbeat = secondHistory.says(4_000, 'A', 'C', heartbeat(3))
    const served = secondHistory.answers(5_000, 'A', reply(3))
    expect(secondHistory.verdicts).toMatchObject([
      { witness: [secondCandidacy, secondHigherTerm, secondHeartbeat, served] },
    ])
  })

  test('holds if the higher term arrived before the candidacy, in an earlier candidacy, or before a crash', () => {
    const history = historyFor('steps-down')
    history.hears(500, 'A', 'B', requestVote(5))
    history.says(1_000, 'A', 'C', requestVote(3))
    history.says(4_000, 'A', 'C', heartbeat(3))
    history.says(1_000, 'D', 'C', requestVote(3))
    history.hears(2_000, 'D', 'B', requestVote(5))
    history.says(3_000, 'D', 'C', requestVote(6))
    history.says(4_000, 'D', 'C', heartbeat(6))
    history.says(1_000, 'E', 'C', requestVote(3))
    history.hears(2_000, 'E', 'B', requestVote(5))
    history.crashes(2_500, 'E')
    history.restarts(3_000, 'E')
    history.says(4_000, 'E', 'C', heartbeat(3))
    history.wait(60_000)
    expect(history.verdicts).toEqual([])
  })

  test('holds for a leader that ignores a RequestVote of a higher term', () => {
    const history = historyFor('steps-down')
    history.says(1_000, 'A', 'C', heartbeat(3))
    history.hears(2_000, 'A', 'B', requestVote(4))
    history.answers(3_000, 'A', reply(3))
    history.wait(60_000)
    expect(history.verdicts).toEqual([])
    // Any other message of that term still starts the countdown.
    history.hears(61_000, 'A', 'D', ack(4))
    history.wait(71_000)
    expect(history.verdicts).toHaveLength(1)
  })

  test('holds if a heartbeat that waited for an fsync is sent after the leader stepped down', () => {
    const history = historyFor('steps-down')
    history.says(1_000, 'A', 'C', heartbeat(3))
    history.hears(2_000, 'A', 'B', heartbeat(4))
    history.does(2_500, 'A', { kind: 'adopt-term', letter: 1, durable: true } as never)
    history.says(2_600, 'A', 'C', heartbeat(3, 2))
    history.hears(9_000, 'A', 'B', heartbeat(5))
    history.wait(60_000)
    expect(history.verdicts).toEqual([])
  })

  test.each(['step-down', 'stand'])('holds if the leader takes the action %s in time', kind => {
    const history = historyFor('steps-down')
    history.says(1_000, 'A', 'C', heartbeat(3))
    history.hears(2_000, 'A', 'B', heartbeat(4))
    history.does(11_999, 'A', { kind })
    history.wait(60_000)
    expect(history.verdicts).toEqual([])
  })

  test('suspends the countdown while the leader is paused', () => {
    const history = historyFor('steps-down')
    history.says(1_000, 'A', 'C', heartbeat(3))
    history.hears(2_000, 'A', 'B', heartbeat(4))
    history.pauses(8_000, 'A')
    history.wakes(50_000, 'A', 42_000)
    history.wait(53_999)
    expect(history.verdicts).toEqual([])
    history.wait(54_000)
    expect(history.verdicts).toHaveLength(1)
  })

  test.each(['grant', 'adopt-term'])('does not count %s on a message of an old term as stepping down', kind => {
    const history = historyFor('steps-down')
    history.hears(500, 'A', 'C', requestVote(2))
    history.says(1_000, 'A', 'C', heartbeat(3))
    history.hears(2_000, 'A', 'B', heartbeat(4))
    history.does(3_000, 'A', { kind, letter: 1 })
    history.says(4_000, 'A', 'C', heartbeat(3, 2))
    history.answers(5_000, 'A', reply(3))
    history.wait(60_000)
    expect(history.verdicts.map(violation => violation.atMs)).toEqual([5_000, 12_000])
  })

  test.each(['grant', 'adopt-term'])('counts %s on a message of a higher term as stepping down', kind => {
    const history = historyFor('steps-down')
    history.says(1_000, 'A', 'C', heartbeat(3))
    history.hears(2_000, 'A', 'B', requestVote(4))
    history.does(3_000, 'A', { kind, letter: 1 })
    history.wait(60_000)
    expect(history.verdicts).toEqual([])
  })

  test('holds for a reply in the higher term, and for a reply from a node that never led', () => {
    const history = historyFor('steps-down')
    history.says(1_000, 'A', 'C', heartbeat(3))
    history.hears(2_000, 'A', 'B', ack(4))
    history.answers(3_000, 'A', reply(4))
    history.does(3_000, 'A', { kind: 'step-down' })
    history.hears(2_000, 'E', 'B', ack(4))
    history.answers(4_000, 'E', reply(3))
    expect(history.verdicts).toEqual([])
  })

  test('holds for a crashed leader, for a follower, and for messages of the same or a lower term', () => {
    const history = historyFor('steps-down')
    history.says(1_000, 'A', 'C', heartbeat(3))
    history.hears(2_000, 'A', 'B', heartbeat(4))
    history.crashes(3_000, 'A')
    history.restarts(4_000, 'A')
    history.hears(5_000, 'B', 'C', heartbeat(9))
    history.says(1_000, 'D', 'C', heartbeat(5))
    history.hears(6_000, 'D', 'B', ack(5))
    history.hears(6_000, 'D', 'B', requestVote(4))
    history.wait(60_000)
    expect(history.verdicts).toEqual([])
  })
})
