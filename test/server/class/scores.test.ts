import { gunzipSync } from 'node:zlib'
import { describe, expect, test, vi } from 'vitest'
import { acceptChange } from '#shared/classroom/class-record.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import { INITIAL_RESULT } from '../../shared/analysis/results.ts'
import { holdNext } from '../store/hold.ts'
import { addFacts, noticesOf, openSmallClass, OVERLOADED, spyPage } from './small-class.ts'

const LIVE = { kind: 'scores', live: true } as const

describe("a cluster's result", () => {
  test.each([
    ['shows only availability by default', {}, false, true, false],
    ['is public with live scores', {}, true, true, true],
    ['is never live in the second stage', { stage: 'unguided' }, true, true, false],
    ['shows nothing while roles are secret', { missionId: 'byzantine', clusterSize: 4 }, true, false, false],
  ] as const)('%s, and is public in the debrief', async (_title, setup, live, hasAvailability, isPublic) => {
    const { session, ada, run, end } = await openSmallClass('round', { setup })
    const visible = () => {
      const { availability, result } = session.scores.projectorView(0)
      return [availability !== null, result !== null, ada.received.result !== undefined]
    }
    await run({ kind: 'scores', live })
    await ada.rejoin()
    expect(visible()).toEqual([hasAvailability, isPublic, isPublic])
    await end()
    expect(visible()).toEqual([true, true, true])
  })

  test('is never live in a practice round', async () => {
    const { session, ada, run } = await openSmallClass('round')
    await session.recordStore.change(record => acceptChange({ ...record, practiceRounds: [1] }))
    await run(LIVE)
    expect(ada.received.result).toBeUndefined()
  })

  test('is gone in the next briefing', async () => {
    const { session, run } = await openSmallClass('debrief')
    await run(LIVE, { kind: 'brief' })
    expect(session.scores.projectorView(0)).toEqual({ availability: null, result: null })
  })

  test('is sent unchanged only to a new page or for a new round', async () => {
    const { session, ada, ben, run, end } = await openSmallClass('debrief')
    session.scores.sendToAll()
    await ada.rejoin()
    await run({ kind: 'brief' }, { kind: 'start', chaos: false })
    await end()
    expect([ada, ben].map(({ received }) => received.result?.length)).toEqual([3, 2])
  })

  test('goes to its own students, at most once a second', async () => {
    const { session, clock, students, run } = await openSmallClass('round', { studentCount: 4 })
    await run(LIVE)
    session.scores.sendLive(clock.now())
    vi.spyOn(session.round!.clusters[1]!, 'result').mockReturnValue(INITIAL_RESULT)
    const updatedAfter = (ms: number) => {
      session.scores.sendLive(clock.now() + ms)
      return students
        .filter(({ received }) => received.result?.at(-1) === INITIAL_RESULT)
        .map(({ id }) => seatOf(session.record, id)?.cluster)
    }
    expect([updatedAfter(999), updatedAfter(1_000)]).toEqual([[], [1, 1]])
  })

  test("counts the instructor's faults only once the round is over", async () => {
    const { session, run, end } = await openSmallClass('round')
    await run(
      { kind: 'pause' },
      { kind: 'fault', cluster: 0, type: 'partition', params: { side: ['A'] }, durationMs: 9_000 },
    )
    const planned = {
      kind: 'fault',
      id: 'plan0',
      type: 'partition',
      params: { side: ['B'] },
      durationMs: 9_000,
    } as const
    await session.round?.submit(session.round.clusters, atMs => ({ ...planned, atMs }), null)
    expect(session.scores.chartResults()).toMatchObject([{ addedFaultCount: 0 }])
    await end()
    expect(session.scores.chartResults()).toMatchObject([{ addedFaultCount: 1 }])
  })
})

describe('the end of a round', () => {
  test("sends each student only their own cluster's recording, and none before", async () => {
    const { session, instructor, ada, students, end } = await openSmallClass('round', { studentCount: 4 })
    await ada.rejoin()
    await end()
    await session.join({ role: 'student', name: 'Cy' }, spyPage())
    expect(instructor.received.recordings).toMatchObject([{ recordings: [{ cluster: 0 }, { cluster: 1 }] }])
    for (const { id, received } of students)
      expect(received.recordings).toMatchObject([{ recordings: [{ cluster: seatOf(session.record, id)?.cluster }] }])
  })

  test('caches all facts of a cluster, although those of another could not be stored', async () => {
    const { session, store, instructor, run, end } = await openSmallClass('round', { studentCount: 4 })
    await run({ kind: 'pause' })
    addFacts(session.round!.clusters[1]!, 401)
    holdNext(store, 'saveFacts').release(OVERLOADED)
    await end()
    const stored = await store.readFacts(session.record.playing!.clusters[1]!.recordingId)
    expect(JSON.parse(gunzipSync(stored!).toString())).toHaveLength(session.round!.clusters[1]!.facts.length)
    expect(noticesOf(instructor)).toEqual([])
  })
})
