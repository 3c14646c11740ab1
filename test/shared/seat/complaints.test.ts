import { describe, expect, test } from 'vitest'
import { addToTally, EMPTY_TALLY, RECENT_COMPLAINTS_MAX } from '#shared/seat/client-tally.ts'
import { visibleTo } from '#shared/seat/visibility.ts'
import { clockAt, createClock } from '#shared/sim/engine/clock.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ScriptContext } from '#shared/sim/model/workload.ts'
import { createHarness, probe } from '../sim/probe.ts'
import type { Harness } from '../sim/probe.ts'

const clock = createClock(500)
const complaint = { code: 'differs', values: { value: 7 } }

/** One client asks A, B and C, a second apart. From then on, it finds B's reply to contradict A's. */
const startCluster = (): Harness =>
  createHarness({
    player: 'bot',
    hasClients: true,
    mission: {
      workload: {
        script: ({ n, nodes }: ScriptContext) =>
          n > 3 ? null : { atMs: n * 1_000, node: nodes[n - 1]!, operation: { kind: 'ask' } },
        findAnomaly: ([first, harmed]) =>
          first && harmed ? { ...complaint, invariant: 'secret', harmed, evidence: [first] } : null,
      },
    },
  })

function seenAt(node: string) {
  const { sim, facts } = startCluster()
  sim.runUntil(30_000)
  return facts.flatMap(fact => visibleTo(fact, { node, clock }) ?? [])
}

const complaintsAt = (node: string) => seenAt(node).filter(({ kind }) => kind.startsWith('complain'))

describe('a complaint', () => {
  test('reaches each node involved once, on its clock, with only the client’s words', () => {
    const received = { kind: 'complaint-received', atMs: clockAt(clock, 3_000), complaint }
    expect(complaintsAt('A')).toEqual([{ ...received, wasServedHere: false }])
    expect(complaintsAt('B')).toEqual([{ ...received, wasServedHere: true }])
  })

  test('stays hidden from the other nodes', () => {
    expect(complaintsAt('C')).toEqual([])
  })

  test('takes only the request that went wrong off "served"', () => {
    const tallyAt = (node: string) =>
      seenAt(node).reduce((tally, fact) => addToTally(probe as unknown as Mission, tally, fact), EMPTY_TALLY)
    expect(tallyAt('A')).toMatchObject({ served: 1, complaints: { count: 1, recent: [{ complaint }] } })
    expect(tallyAt('B')).toMatchObject({ served: 0, complaints: { count: 1, recent: [{ complaint }] } })
  })

  test('stays in the tally, newest first, until too many have followed', () => {
    const [received] = complaintsAt('A')
    const timesMs = Array.from({ length: RECENT_COMPLAINTS_MAX + 1 }, (_, index) => index)
    const { complaints } = timesMs.reduce(
      (tally, atMs) => addToTally(probe as unknown as Mission, tally, { ...received!, atMs }),
      EMPTY_TALLY,
    )
    expect(complaints?.count).toBe(timesMs.length)
    expect(complaints?.recent.map(({ atMs }) => atMs)).toEqual(timesMs.slice(1).toReversed())
  })
})
