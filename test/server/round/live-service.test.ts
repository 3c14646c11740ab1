import { describe, expect, test } from 'vitest'
import type { ClassSession } from '#server/class/class-session.ts'
import { buildProjectorView } from '#server/http/projector.ts'
import { SERVICE_INTERVAL_MS } from '#shared/analysis/class-service.ts'
import { acceptChange } from '#shared/classroom/class-record.ts'
import { openSmallClass } from '../class/small-class.ts'

const serviceOf = (session: ClassSession) => buildProjectorView(session).service
const streakOf = (session: ClassSession) => serviceOf(session)?.streak

/** Resolves to the totals of a restarted class, as its projector view first shows them. */
async function firstServiceOf(session: ClassSession) {
  await expect.poll(() => serviceOf(session), { interval: 1 }).toBeDefined()
  return serviceOf(session)
}

/** Lets bots serve clients in three clusters. `doHarm` makes a student lead without votes. */
async function serveClients() {
  const small = await openSmallClass('round', { studentCount: 9 })
  const { session, clock, students, ada, run } = small
  for (const { id } of students) await run({ kind: 'bot', student: id, on: true })
  await run({ kind: 'speed', speed: 4 })
  await clock.advanceUntil('a streak', () => (streakOf(session)?.length ?? 0) > 0)
  async function doHarm(): Promise<void> {
    await run({ kind: 'bot', student: ada.id, on: false })
    await clock.advance(200)
    for (const kind of ['start-election', 'become-leader']) expect(await ada.act({ kind })).toBeNull()
  }
  return { ...small, doHarm }
}

describe('the streak in the projector view', () => {
  test('ends at a harmful mistake, but only at the next update, and names no cluster or node', async () => {
    const { session, clock, doHarm } = await serveClients()
    const before = serviceOf(session)
    await doHarm()
    await clock.advance(SERVICE_INTERVAL_MS - 1_500)
    expect(serviceOf(session)).toEqual(before)
    await clock.advance(2_000)
    const { service, clusters } = buildProjectorView(session)
    expect(service?.streak).toMatchObject({ harmCount: 1, lastViolated: expect.any(String) as string })
    expect(service?.streak?.record).toBeGreaterThanOrEqual(before!.served)
    expect(JSON.stringify(service)).not.toMatch(/[A-E]"|Heron|Plover|Curlew|Student/)
    expect(clusters).toMatchObject(clusters.map(() => ({ availability: null, result: null })))
  })

  test('is the same after a pause and a restart', async () => {
    const { session, clock, run, doHarm, restart } = await serveClients()
    await doHarm()
    await clock.advanceUntil('the harm', () => streakOf(session)?.harmCount === 1)
    await run({ kind: 'pause' })
    const before = serviceOf(session)
    expect(await firstServiceOf(await restart())).toEqual(before)
  })

  test('has the whole of the previous round as its record, also after a restart', async () => {
    const { session, clock, run, end, restart } = await serveClients()
    await clock.advance(SERVICE_INTERVAL_MS - 1_000)
    const shown = serviceOf(session)!.served
    await end()
    const served = session.scores.chartResults().reduce((sum, { availability }) => sum + availability.served, 0)
    expect(served).toBeGreaterThan(shown)
    await run({ kind: 'brief' }, { kind: 'start', chaos: false })
    expect((await firstServiceOf(await restart()))?.streak).toMatchObject({ length: 0, record: served })
  })

  test('is left out with two clusters', async () => {
    const { session } = await openSmallClass('round', { studentCount: 6 })
    expect(serviceOf(session)).toEqual({ served: 0, unserved: 0, streak: null })
  })

  test('is left out of a practice round, which sets no record', async () => {
    const { session, run, end } = await openSmallClass('briefing', { studentCount: 9 })
    await session.recordStore.change(record => acceptChange({ ...record, practiceRounds: [1] }))
    await run({ kind: 'start', chaos: false })
    expect(streakOf(session)).toBeNull()
    await end()
    expect(session.record.streaks).toBeUndefined()
  })

  test("gives way to each cluster's availability with live scores", async () => {
    const { session, run } = await openSmallClass('round')
    await run({ kind: 'scores', live: true })
    const { service, clusters } = buildProjectorView(session)
    expect([service, clusters[0]?.availability]).toEqual([undefined, { served: 0, ended: 0 }])
  })
})
