import { classOf, joinAt, until } from '../../../server/harness/classroom.ts'
import type { TestPage } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { studentAs } from '../../raw-line.ts'

/** A student's rate limit. */
const AT_ONCE = 60
const PER_SECOND = 20
const LINES = 8

/** Sends a full burst of pings and returns how many were served. */
async function burst(page: TestPage): Promise<number> {
  for (let n = 0; n < AT_ONCE; n++) page.room.send('ping', { n })
  await until('all answers', () => page.all('pong').length + page.all('nack').length === AT_ONCE)
  return page.all('pong').length
}

export const comingBack: Attack = {
  tried: 'a student comes back on one line after the other, for a new allowance of messages',
  async run({ victim: { url } }) {
    const {
      opened,
      students: [eve, ada],
    } = await classOf(url, 2)
    const { token } = await eve!.first('welcome')
    const beganMs = performance.now()
    let served = 0
    for (let n = 0; n < LINES; n++) served += await burst(await joinAt(url, opened.code, studentAs('Eve', token)))
    const allowed = AT_ONCE + (PER_SECOND * (performance.now() - beganMs)) / 1_000
    foiled(served <= allowed, `${served} messages were served, where ${allowed.toFixed(0)} are allowed`)
    foiled((await burst(ada!)) === AT_ONCE, 'a classmate at the same address paid for it')
    return `${served} of ${LINES * AT_ONCE} were served, as on one line`
  },
}
