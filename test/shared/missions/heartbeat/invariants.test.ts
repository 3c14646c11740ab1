import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { createInvariantHarness as courtOf } from '../invariant-harness.ts'
import type { InvariantHarness } from '../invariant-harness.ts'

/** For each invariant: the smallest history that violates it, and similar histories that do not. */
const mission = missions['heartbeat'] as Mission
const court = (id: string, nodes = 2): InvariantHarness => courtOf(mission, id, nodes)
const heartbeat = (n = 1): { kind: 'heartbeat'; seq: number } => ({ kind: 'heartbeat', seq: n })
const suspect = (peer: string): { kind: 'suspect'; peer: string } => ({ kind: 'suspect', peer })

describe('strong-completeness', () => {
  test('is violated 40 s after an undetected crash, with the crash as witness', () => {
    const history = court('strong-completeness')
    const crash = history.crash(10_000, 'B')
    history.advanceTo(49_999)
    expect(history.verdicts).toEqual([])
    history.advanceTo(50_000)
    expect(history.verdicts).toMatchObject([
      {
        atMs: 50_000,
        witness: [crash],
        values: { node: 'A', peer: 'B', crashedAtMs: 10_000, heartbeatAtMs: null, withinMs: 40_000 },
      },
    ])
  })

  test('counts from a heartbeat that arrives after the crash, and includes it in the witness', () => {
    const history = court('strong-completeness')
    const crash = history.crash(10_000, 'B')
    const heard = history.deliver(14_000, 'A', 'B', heartbeat())
    history.advanceTo(53_999)
    expect(history.verdicts).toEqual([])
    history.advanceTo(54_000)
    expect(history.verdicts).toMatchObject([
      {
        witness: [crash, heard],
        values: { node: 'A', peer: 'B', crashedAtMs: 10_000, heartbeatAtMs: 14_000, withinMs: 40_000 },
      },
    ])
  })

  test('is violated even if the peer has restarted, while the observer has not heard from it', () => {
    const history = court('strong-completeness')
    history.crash(10_000, 'B')
    history.restart(38_000, 'B')
    history.advanceTo(60_000)
    expect(history.verdicts).toHaveLength(1)
  })

  test('holds if the observer suspects in time, hears the restarted peer, crashes or is paused', () => {
    const suspects = court('strong-completeness')
    suspects.crash(10_000, 'B')
    suspects.act(49_000, 'A', suspect('B'))
    const heard = court('strong-completeness')
    heard.crash(10_000, 'B')
    heard.restart(15_000, 'B')
    heard.deliver(20_000, 'A', 'B', heartbeat())
    const crashed = court('strong-completeness')
    crashed.crash(10_000, 'B')
    crashed.crash(20_000, 'A')
    const paused = court('strong-completeness')
    paused.crash(10_000, 'B')
    paused.pause(12_000, 'A')
    paused.resume(13_000, 'A', 1_000)
    const before = court('strong-completeness')
    before.pause(5_000, 'A')
    before.crash(10_000, 'B')
    before.resume(12_000, 'A', 7_000)
    for (const history of [suspects, heard, crashed, paused, before]) {
      history.advanceTo(100_000)
      expect(history.verdicts).toEqual([])
    }
  })

  test('does not take a job or a result for a heartbeat', () => {
    const history = court('strong-completeness')
    history.crash(10_000, 'B')
    history.restart(20_000, 'B')
    const job = { kind: 'job', job: 100, attempt: 1 }
    history.deliver(30_000, 'A', 'B', job)
    history.advanceTo(50_000)
    expect(history.verdicts).toHaveLength(1)
  })

  test('checks each observer separately', () => {
    const history = court('strong-completeness', 3)
    history.crash(10_000, 'C')
    history.act(25_000, 'A', suspect('C'))
    history.advanceTo(60_000)
    expect(history.verdicts.map(({ values }) => values)).toEqual([
      { node: 'B', peer: 'C', crashedAtMs: 10_000, heartbeatAtMs: null, withinMs: 40_000 },
    ])
  })
})

describe('accuracy-returns', () => {
  test('is violated when a suspicion outlasts a heartbeat by 20 s, with both as witness', () => {
    const history = court('accuracy-returns')
    const suspicion = history.act(20_000, 'A', suspect('B'))
    const heard = history.deliver(25_000, 'A', 'B', heartbeat())
    history.advanceTo(44_999)
    expect(history.verdicts).toEqual([])
    history.advanceTo(45_000)
    expect(history.verdicts).toMatchObject([
      {
        witness: [suspicion, heard],
        values: { node: 'A', peer: 'B', suspectedAtMs: 20_000, withinMs: 20_000 },
      },
    ])
  })

  test('does not count time during which the observer is paused', () => {
    const history = court('accuracy-returns')
    history.act(20_000, 'A', suspect('B'))
    history.deliver(25_000, 'A', 'B', heartbeat())
    history.pause(30_000, 'A')
    history.resume(60_000, 'A', 30_000)
    history.advanceTo(74_999)
    expect(history.verdicts).toEqual([])
    history.advanceTo(75_000)
    expect(history.verdicts).toHaveLength(1)
  })

  test('ignores overtaken and duplicate heartbeats', () => {
    const history = court('accuracy-returns')
    history.deliver(5_000, 'A', 'B', heartbeat(2))
    history.act(20_000, 'A', suspect('B'))
    history.deliver(25_000, 'A', 'B', heartbeat(1))
    history.deliver(26_000, 'A', 'B', heartbeat(2))
    history.advanceTo(60_000)
    expect(history.verdicts).toEqual([])
    history.deliver(61_000, 'A', 'B', heartbeat(3))
    history.advanceTo(81_000)
    expect(history.verdicts).toHaveLength(1)
  })

  test('holds for a suspicion without a heartbeat, one retracted in time, and one erased by a crash', () => {
    const silent = court('accuracy-returns')
    silent.deliver(5_000, 'A', 'B', heartbeat())
    silent.act(20_000, 'A', suspect('B'))
    const retracted = court('accuracy-returns')
    retracted.act(20_000, 'A', suspect('B'))
    retracted.deliver(25_000, 'A', 'B', heartbeat())
    retracted.act(44_000, 'A', { kind: 'trust', message: 1 } as { kind: 'trust' })
    const crashed = court('accuracy-returns')
    crashed.act(20_000, 'A', suspect('B'))
    crashed.deliver(25_000, 'A', 'B', heartbeat())
    crashed.crash(30_000, 'A')
    for (const history of [silent, retracted, crashed]) {
      history.advanceTo(100_000)
      expect(history.verdicts).toEqual([])
    }
  })
})

describe('accuracy-returns for a crashed peer', () => {
  test('ignores late heartbeats of a crashed peer, and applies again once the restarted peer is heard', () => {
    const history = court('accuracy-returns')
    history.act(20_000, 'A', suspect('B'))
    history.deliver(25_000, 'A', 'B', heartbeat(1))
    history.crash(30_000, 'B')
    history.deliver(31_000, 'A', 'B', heartbeat(2))
    history.restart(60_000, 'B')
    history.advanceTo(64_000)
    expect(history.verdicts).toEqual([])
    history.deliver(64_000, 'A', 'B', Object.assign(heartbeat(1), { generation: 70_000 }))
    history.advanceTo(83_999)
    expect(history.verdicts).toEqual([])
    history.advanceTo(84_000)
    expect(history.verdicts).toHaveLength(1)
  })
})

describe('suspicion-earned', () => {
  test('is violated by a suspicion within 12 s of a heartbeat, with both as witness', () => {
    const history = court('suspicion-earned')
    history.deliver(3_000, 'A', 'B', heartbeat(1))
    const heard = history.deliver(9_000, 'A', 'B', heartbeat(2))
    const suspicion = history.act(20_900, 'A', suspect('B'))
    expect(history.verdicts).toMatchObject([
      {
        witness: [heard, suspicion],
        values: { node: 'A', peer: 'B', silenceMs: 11_900, silenceMinMs: 12_000 },
      },
    ])
  })

  test('counts from the last fresh heartbeat, not from an overtaken one', () => {
    const history = court('suspicion-earned')
    history.deliver(9_000, 'A', 'B', heartbeat(2))
    history.deliver(20_000, 'A', 'B', heartbeat(1))
    history.act(21_000, 'A', suspect('B'))
    expect(history.verdicts).toEqual([])
  })

  test('allows earlier suspicion of a peer with a shorter interval, and demands no longer wait for a longer one', () => {
    const intervalOf = (intervalMs: number) => ({ kind: 'set-interval', intervalMs }) as { kind: 'set-interval' }
    const often = court('suspicion-earned')
    often.act(1_000, 'B', intervalOf(2_000))
    often.deliver(9_000, 'A', 'B', heartbeat())
    often.act(17_000, 'A', suspect('B'))
    expect(often.verdicts).toEqual([])
    const seldom = court('suspicion-earned')
    seldom.act(1_000, 'B', intervalOf(12_000))
    seldom.deliver(9_000, 'A', 'B', heartbeat())
    seldom.act(21_000, 'A', suspect('B'))
    expect(seldom.verdicts).toEqual([])
  })

  test('holds at 12 s, for a peer never heard or already suspected, and after the observer has crashed', () => {
    const late = court('suspicion-earned')
    late.deliver(9_000, 'A', 'B', heartbeat())
    late.act(21_000, 'A', suspect('B'))
    late.deliver(22_000, 'A', 'B', heartbeat(2))
    late.act(23_000, 'A', suspect('B'))
    const never = court('suspicion-earned')
    never.act(1_000, 'A', suspect('B'))
    const forgot = court('suspicion-earned')
    forgot.deliver(9_000, 'A', 'B', heartbeat())
    forgot.crash(10_000, 'A')
    forgot.restart(11_000, 'A')
    forgot.act(12_000, 'A', suspect('B'))
    for (const history of [late, never, forgot]) expect(history.verdicts).toEqual([])
  })
})
