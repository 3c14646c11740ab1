import { statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { createTestClass, expectOk, joinAt, startRound, until } from '../../../server/harness/classroom.ts'
import { LONG_PLAN } from '../../../server/harness/long-plan.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

/** Twelve clusters, each of which records every plan. Plans are sent within the rate limit. */
const STUDENTS = 36
const PLANS = 600
const SEND_EVERY_MS = 55
const STORED_MB_MAX = 16

export const fullDisk: Attack = {
  description: 'a class sends long plans, each in place of the one before, and again after a restart',
  isSlow: true,
  async run({ startServer }) {
    const first = await startServer()
    const { opened, instructor } = await createTestClass(first.url, STUDENTS)
    await startRound(instructor, 3)
    await expectOk(instructor.command(LONG_PLAN))
    for (let n = 0; n < PLANS; n++) {
      instructor.clearReceived()
      await Promise.all([instructor.command(LONG_PLAN), sleep(SEND_EVERY_MS)])
    }
    await first.end()
    const storedMb = statSync(join(first.folder, 'netsplit.sqlite')).size / 1_000_000
    assertBlocked(storedMb < STORED_MB_MAX, `${storedMb.toFixed(0)} MB were stored`)
    const { url } = await startServer({ folder: first.folder })
    const rejoined = await joinAt(url, opened.code, { role: 'instructor', secret: opened.secret })
    await until('the round', () => Boolean(rejoined.lobby.pauseReason))
    const response = await rejoined.command(LONG_PLAN)
    assertBlocked(!response.ok, 'a restart renewed the quota')
    await expectOk(rejoined.command({ kind: 'resume' }))
    return `${storedMb.toFixed(0)} MB were stored, and the round went on: "${response.reason}"`
  },
}
