import { matchMaker } from '@colyseus/core'
import { expect, test } from 'vitest'
import { createTestClass, startTestServer } from '../harness/classroom.ts'
import { httpRequest } from '../harness/played-class.ts'

const HOUR_S = 3_600

test('a server shuts down without waiting for a student who is about to connect', async () => {
  const server = await startTestServer()
  const { code } = (await createTestClass(server.url, 0)).opened
  matchMaker.getLocalRoomById(code).seatReservationTimeout = HOUR_S
  const reservation = { method: 'POST', body: { role: 'student', name: 'Ana' } }
  expect(await httpRequest(server.url, `/matchmake/joinById/${code}`, reservation)).toMatchObject({ status: 200 })
  let isStopped = false
  void server.stop().then(() => (isStopped = true))
  await expect.poll(() => isStopped).toBe(true)
})
