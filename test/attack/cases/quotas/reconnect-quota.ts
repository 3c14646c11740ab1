import { createTestClass, joinAt, until } from '../../../server/harness/classroom.ts'
import type { TestPage } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { studentJoinOptions } from '../../raw-socket.ts'

/** A student's rate limit. */
const BURST_SIZE = 60
const PER_SECOND = 20
const CONNECTIONS = 8

/** Sends a full burst of pings and returns how many were served. */
async function burst(page: TestPage): Promise<number> {
  for (let n = 0; n < BURST_SIZE; n++) page.room.send('ping', { n })
  await until('all answers', () => page.all('pong').length + page.all('nack').length === BURST_SIZE)
  return page.all('pong').length
}

export const reconnectQuota: Attack = {
  description: 'a student comes back on one line after the other, for a new allowance of messages',
  async run({ target: { url } }) {
    const {
      opened,
      students: [eve, ada],
    } = await createTestClass(url, 2)
    const { token } = await eve!.first('welcome')
    const startedAtMs = performance.now()
    let served = 0
    for (let n = 0; n < CONNECTIONS; n++)
      served += await burst(await joinAt(url, opened.code, studentJoinOptions('Eve', token)))
    const allowed = BURST_SIZE + (PER_SECOND * (performance.now() - startedAtMs)) / 1_000
    assertBlocked(served <= allowed, `${served} messages were served, where ${allowed.toFixed(0)} are allowed`)
    assertBlocked((await burst(ada!)) === BURST_SIZE, 'a classmate at the same address paid for it')
    return `${served} of ${CONNECTIONS * BURST_SIZE} were served, as on one line`
  },
}
