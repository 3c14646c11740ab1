import { statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as rest } from 'node:timers/promises'
import { classOf, done, joinAt, startRound, until } from '../../../server/harness/classroom.ts'
import { LONG_PLAN } from '../../../server/harness/long-plan.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

/** Twelve clusters, each of which records every plan. Plans are sent within the rate limit. */
const STUDENTS = 36
const PLANS = 600
const SEND_EVERY_MS = 55
const STORED_MB_MAX = 16

export const fullDisk: Attack = {
  tried: 'a class sends long plans, each in place of the one before, and again after a restart',
  long: true,
  async run({ another }) {
    const first = await another()
    const { opened, instructor } = await classOf(first.url, STUDENTS)
    await startRound(instructor, 3)
    await done(instructor.command(LONG_PLAN))
    for (let n = 0; n < PLANS; n++) {
      instructor.forget()
      await Promise.all([instructor.command(LONG_PLAN), rest(SEND_EVERY_MS)])
    }
    await first.end()
    const storedMb = statSync(join(first.folder, 'netsplit.sqlite')).size / 1_000_000
    foiled(storedMb < STORED_MB_MAX, `${storedMb.toFixed(0)} MB were stored`)
    const { url } = await another(first.folder)
    const back = await joinAt(url, opened.code, { role: 'host', secret: opened.secret })
    await until('the round', () => Boolean(back.lobby.whyPaused))
    const answer = await back.command(LONG_PLAN)
    foiled(!answer.ok, 'a restart renewed the quota')
    await done(back.command({ kind: 'resume' }))
    return `${storedMb.toFixed(0)} MB were stored, and the round went on: "${answer.reason}"`
  },
}
