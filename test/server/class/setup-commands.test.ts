import { describe, expect, test } from 'vitest'
import { lobbyFields } from '#server/class/lobby.ts'
import { planOfChoice } from '#shared/chaos/fault-choice.ts'
import { isRandomPlan, randomStepsForLap } from '#shared/chaos/repeat-plan.ts'
import type { RoundSetup } from '#shared/classroom/class-record.ts'
import { missions } from '#shared/missions/index.ts'
import { findOutage } from '#shared/outages/index.ts'
import { makePlan, partitionStep } from '../harness/chaos.ts'
import { noticesOf, openSmallClass } from './small-class.ts'

const setUp = (change: Partial<RoundSetup>) =>
  ({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 3, keepsBriefing: true, ...change }) as const
const OUTAGE = { kind: 'outage', id: 'cloudflare-2020' } as const
const RAFT = { missionId: 'replicated-log', clusterSize: 5 }

describe('an outage in a single round', () => {
  test('sets the mission, the size, the parameters and the faults, and the round remembers it', async () => {
    const { session, run } = await openSmallClass('lobby', {
      setup: { ...RAFT, clusterSize: 3, chosen: { preVote: 1 } },
    })
    await run(OUTAGE, { kind: 'brief' }, { kind: 'start', chaos: true })
    expect(session.record.playing).toMatchObject({ setup: RAFT, outage: OUTAGE.id, plan: findOutage(OUTAGE.id)?.plan })
    expect(session.record.setup.chosen).toEqual({})
  })

  test('stays when a parameter cures it, and goes when the size changes', async () => {
    const { session, run } = await openSmallClass('lobby')
    await run(OUTAGE, setUp({ ...RAFT, chosen: { preVote: 1 } }))
    expect(session.record.outage).toBe(OUTAGE.id)
    await run(setUp({ ...RAFT, clusterSize: 3 }))
    expect([session.record.outage, session.record.plan]).toEqual([undefined, undefined])
  })

  test.each(['dynamodb-2015', 'unknown'])('is refused if it is not for a class: %s', async id =>
    expect(await (await openSmallClass('lobby')).command({ kind: 'outage', id })).toBe('content-not-found'),
  )
})

describe('a chosen plan, when the settings change', () => {
  test('moves to another mission in which it fits', async () => {
    const { session, run } = await openSmallClass('lobby')
    const plan = makePlan([partitionStep(0)], { missionId: 'election' })
    await run({ kind: 'plan', plan }, setUp(RAFT), { kind: 'brief' }, { kind: 'start', chaos: true })
    expect(session.record.playing?.plan?.steps).toEqual(plan.steps)
  })

  test.each([
    ['names a missing node', { params: { side: ['E'] } }, {}],
    ['waits for a leader in vain', { when: { kind: 'leader', forMs: 0 } }, { missionId: 'quorum-store' }],
  ] as const)("gives way to the mission's with a notice if it %s", async (_, step, change) => {
    const { session, instructor, run } = await openSmallClass('lobby', { setup: { clusterSize: 5 } })
    await run({ kind: 'plan', plan: makePlan([partitionStep(0, step)], { missionId: 'election' }) }, setUp(change))
    expect(instructor.received.plan?.at(-1)).toEqual({ plan: null })
    expect([session.record.plan, noticesOf(instructor)]).toEqual([undefined, ['faults-reset']])
  })

  test('is drawn again if it is random', async () => {
    const { session, run } = await openSmallClass('lobby')
    const plan = makePlan(randomStepsForLap(missions['election']!, 7, 3), { seed: 7 })
    await run({ kind: 'plan', plan }, setUp(RAFT))
    expect(isRandomPlan(session.record.plan!, missions[RAFT.missionId]!, 5)).toBe(true)
  })
})

describe('a briefing', () => {
  test('goes on in the same seats when a parameter changes', async () => {
    const { session, run } = await openSmallClass('briefing', { setup: RAFT })
    await run({ kind: 'move', student: session.record.students[0]!.id, cluster: 0, seat: 4 })
    const { clusters } = session.record
    await run(setUp({ ...RAFT, chosen: { preVote: 1 } }))
    expect(session.record).toMatchObject({ phase: 'briefing', clusters, setup: { chosen: { preVote: 1 } } })
  })

  test('goes on in new clusters when an outage needs another size', async () => {
    const { session, run } = await openSmallClass('briefing')
    await run(OUTAGE)
    expect([session.record.phase, session.record.clusters[0]?.seats.length]).toEqual(['briefing', 5])
  })

  test("tells the students' pages at once that the round lacks the mission's faults", async () => {
    const { session, run } = await openSmallClass('briefing')
    const published: boolean[] = []
    session.events = { changed: () => void published.push(lobbyFields(session).lacksMissionFaults), gone: () => {} }
    await run({ kind: 'plan', plan: planOfChoice('none') }, { kind: 'plan', plan: null })
    expect(published).toEqual([true, false])
  })
})
