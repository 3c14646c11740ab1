import { expect, onTestFinished, test } from 'vitest'
import { createTestSession, FakeConnection } from '../harness/session.ts'
import { systemClock } from '#server/infra/clock.ts'

test('clusters after the eighth run a little later, by the same lag after a pause, and share their watermarks', async () => {
  let nowMs = 0
  const session = await createTestSession({ clock: { ...systemClock, now: () => nowMs } })
  onTestFinished(() => session.dispose())
  const instructor = await FakeConnection.instructor(session)
  await Promise.all(Array.from({ length: 17 * 3 }, (_, n) => FakeConnection.student(session, `Student ${n}`)))
  await instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 3 })
  await instructor.command({ kind: 'brief' })
  const times = () => [0, 7, 8, 16].map(index => session.round?.clusters[index]?.pace.simTimeAt(nowMs))

  await instructor.command({ kind: 'start', chaos: false })
  await session.log.settled()
  nowMs += 100
  expect(times()).toEqual([100, 100, 90, 10])
  await instructor.command({ kind: 'pause' })
  await instructor.command({ kind: 'resume' })
  nowMs += 100
  expect(times()).toEqual([200, 200, 190, 110])

  nowMs += 600
  const watermarks = async () =>
    (await session.store.read(session.id, {})).filter(({ body }) => JSON.stringify(body).includes('watermark'))
  await expect.poll(watermarks).toMatchObject([{ cluster: null }, { cluster: null }])
})
