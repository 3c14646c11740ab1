import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { court as courtOf } from '../court.ts'
import type { Court } from '../court.ts'

/** For each invariant: the smallest history that violates it, and similar histories that do not. */
const heartbeat = missions['heartbeat'] as Mission
const court = (id: string, nodes = 2): Court => courtOf(heartbeat, id, nodes)
const beat = (n = 1): { kind: 'beat'; beat: number } => ({ kind: 'beat', beat: n })
const suspect = (peer: string): { kind: 'suspect'; peer: string } => ({ kind: 'suspect', peer })

describe('strong-completeness', () => {
  test('is violated 30 s after an undetected crash, with the crash as witness', () => {
    const history = court('strong-completeness')
    const crash = history.crashes(10_000, 'B')
    history.wait(39_999)
    expect(history.verdicts).toEqual([])
    history.wait(40_000)
    expect(history.verdicts).toMatchObject([
      {
        atMs: 40_000,
        witness: [crash],
        sentence: 'B crashed at 0:10, and 30 s later A still believed that it was alive.',
      },
    ])
  })

  test('counts from a heartbeat that arrives after the crash, and includes it in the witness', () => {
    const history = court('strong-completeness')
    const crash = history.crashes(10_000, 'B')
    const heard = history.hears(14_000, 'A', 'B', beat())
    history.wait(43_999)
    expect(history.verdicts).toEqual([])
    history.wait(44_000)
    expect(history.verdicts).toMatchObject([
      {
        witness: [crash, heard],
        sentence:
          'B crashed at 0:10, its last heartbeat reached A at 0:14, and 30 s later A still believed that it was alive.',
      },
    ])
  })

  test('is violated even if the peer has restarted, while the observer has not heard from it', () => {
    const history = court('strong-completeness')
    history.crashes(10_000, 'B')
    history.restarts(38_000, 'B')
    history.wait(60_000)
    expect(history.verdicts).toHaveLength(1)
  })

  test('holds if the observer suspects in time, hears the restarted peer, crashes or is paused', () => {
    const suspects = court('strong-completeness')
    suspects.crashes(10_000, 'B')
    suspects.does(39_000, 'A', suspect('B'))
    const heard = court('strong-completeness')
    heard.crashes(10_000, 'B')
    heard.restarts(15_000, 'B')
    heard.hears(20_000, 'A', 'B', beat())
    const crashed = court('strong-completeness')
    crashed.crashes(10_000, 'B')
    crashed.crashes(20_000, 'A')
    const paused = court('strong-completeness')
    paused.crashes(10_000, 'B')
    paused.pauses(12_000, 'A')
    paused.wakes(13_000, 'A', 1_000)
    const before = court('strong-completeness')
    before.pauses(5_000, 'A')
    before.crashes(10_000, 'B')
    before.wakes(12_000, 'A', 7_000)
    for (const history of [suspects, heard, crashed, paused, before]) {
      history.wait(100_000)
      expect(history.verdicts).toEqual([])
    }
  })

  test('checks each observer separately', () => {
    const history = court('strong-completeness', 3)
    history.crashes(10_000, 'C')
    history.does(25_000, 'A', suspect('C'))
    history.wait(60_000)
    expect(history.verdicts.map(({ sentence }) => sentence)).toEqual([
      'C crashed at 0:10, and 30 s later B still believed that it was alive.',
    ])
  })
})

describe('accuracy-returns', () => {
  test('is violated when a suspicion outlasts a heartbeat by 10 s, with both as witness', () => {
    const history = court('accuracy-returns')
    const suspicion = history.does(20_000, 'A', suspect('B'))
    const heard = history.hears(25_000, 'A', 'B', beat())
    history.wait(34_999)
    expect(history.verdicts).toEqual([])
    history.wait(35_000)
    expect(history.verdicts).toMatchObject([
      {
        witness: [suspicion, heard],
        sentence: 'A suspected B at 0:20, then received its heartbeat, and 10 s later still suspected it.',
      },
    ])
  })

  test('does not count time during which the observer is paused', () => {
    const history = court('accuracy-returns')
    history.does(20_000, 'A', suspect('B'))
    history.hears(25_000, 'A', 'B', beat())
    history.pauses(30_000, 'A')
    history.wakes(60_000, 'A', 30_000)
    history.wait(64_999)
    expect(history.verdicts).toEqual([])
    history.wait(65_000)
    expect(history.verdicts).toHaveLength(1)
  })

  test('ignores overtaken and duplicate heartbeats', () => {
    const history = court('accuracy-returns')
    history.hears(5_000, 'A', 'B', beat(2))
    history.does(20_000, 'A', suspect('B'))
    history.hears(25_000, 'A', 'B', beat(1))
    history.hears(26_000, 'A', 'B', beat(2))
    history.wait(60_000)
    expect(history.verdicts).toEqual([])
    history.hears(61_000, 'A', 'B', beat(3))
    history.wait(71_000)
    expect(history.verdicts).toHaveLength(1)
  })

  test('holds for a suspicion without a heartbeat, one retracted in time, and one erased by a crash', () => {
    const silent = court('accuracy-returns')
    silent.hears(5_000, 'A', 'B', beat())
    silent.does(20_000, 'A', suspect('B'))
    const retracted = court('accuracy-returns')
    retracted.does(20_000, 'A', suspect('B'))
    retracted.hears(25_000, 'A', 'B', beat())
    retracted.does(34_000, 'A', { kind: 'trust', letter: 1 } as { kind: 'trust' })
    const crashed = court('accuracy-returns')
    crashed.does(20_000, 'A', suspect('B'))
    crashed.hears(25_000, 'A', 'B', beat())
    crashed.crashes(30_000, 'A')
    for (const history of [silent, retracted, crashed]) {
      history.wait(100_000)
      expect(history.verdicts).toEqual([])
    }
  })
})

describe('accuracy-returns for a crashed peer', () => {
  test('ignores late heartbeats of a crashed peer, and applies again once the restarted peer is heard', () => {
    const history = court('accuracy-returns')
    history.does(20_000, 'A', suspect('B'))
    history.hears(25_000, 'A', 'B', beat(1))
    history.crashes(30_000, 'B')
    history.hears(31_000, 'A', 'B', beat(2))
    history.restarts(60_000, 'B')
    history.wait(64_000)
    expect(history.verdicts).toEqual([])
    history.hears(64_000, 'A', 'B', beat(1))
    history.wait(73_999)
    expect(history.verdicts).toEqual([])
    history.wait(74_000)
    expect(history.verdicts).toHaveLength(1)
  })
})

describe('suspicion-earned', () => {
  test('is violated by a suspicion within 12 s of a heartbeat, with both as witness', () => {
    const history = court('suspicion-earned')
    history.hears(3_000, 'A', 'B', beat(1))
    const heard = history.hears(9_000, 'A', 'B', beat(2))
    const suspicion = history.does(20_900, 'A', suspect('B'))
    expect(history.verdicts).toMatchObject([
      {
        witness: [heard, suspicion],
        sentence: 'A suspected B only 11.9 s after receiving its heartbeat. A gap of up to 12 s is normal.',
      },
    ])
  })

  test('counts from the last fresh heartbeat, not from an overtaken one', () => {
    const history = court('suspicion-earned')
    history.hears(9_000, 'A', 'B', beat(2))
    history.hears(20_000, 'A', 'B', beat(1))
    history.does(21_000, 'A', suspect('B'))
    expect(history.verdicts).toEqual([])
  })

  test('allows earlier suspicion of a peer with a shorter interval, and demands no longer wait for a longer one', () => {
    const intervalOf = (intervalMs: number) => ({ kind: 'set-interval', intervalMs }) as { kind: 'set-interval' }
    const often = court('suspicion-earned')
    often.does(1_000, 'B', intervalOf(2_000))
    often.hears(9_000, 'A', 'B', beat())
    often.does(17_000, 'A', suspect('B'))
    expect(often.verdicts).toEqual([])
    const seldom = court('suspicion-earned')
    seldom.does(1_000, 'B', intervalOf(12_000))
    seldom.hears(9_000, 'A', 'B', beat())
    seldom.does(21_000, 'A', suspect('B'))
    expect(seldom.verdicts).toEqual([])
  })

  test('holds at 12 s, for a peer never heard or already suspected, and after the observer has crashed', () => {
    const late = court('suspicion-earned')
    late.hears(9_000, 'A', 'B', beat())
    late.does(21_000, 'A', suspect('B'))
    late.hears(22_000, 'A', 'B', beat(2))
    late.does(23_000, 'A', suspect('B'))
    const never = court('suspicion-earned')
    never.does(1_000, 'A', suspect('B'))
    const forgot = court('suspicion-earned')
    forgot.hears(9_000, 'A', 'B', beat())
    forgot.crashes(10_000, 'A')
    forgot.restarts(11_000, 'A')
    forgot.does(12_000, 'A', suspect('B'))
    for (const history of [late, never, forgot]) expect(history.verdicts).toEqual([])
  })
})
