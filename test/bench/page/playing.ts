import type { Browser } from 'playwright-core'
import { done, joinAt, openAt, until } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import { framesOf, heapMb, open } from './browser.ts'
import type { Visit } from './browser.ts'

/** Measures the student page and the instructor view during a round. */

const CLUSTERS = 12
const SIZE = 7
const WATCHED_MS = 8_000

export interface Played {
  student: { perSecond: number; worstGapMs: number }
  instructorView: { perSecond: number; worstGapMs: number }
  clusters: number
}

/**
 * Measures frame rates in a class of twelve clusters. One student uses a browser page and the others are SDK clients.
 */
export async function playing(browser: Browser, url: string): Promise<Played> {
  const { code, secret } = await openAt(url, 'Bench')
  const instructor = await joinAt(url, code, { role: 'host', secret, device: 'bench' })
  for (let n = 1; n < CLUSTERS * SIZE; n++) await joinAt(url, code, { role: 'student', name: `Student ${n}` })
  await done(instructor.command({ kind: 'set-up', scenario: 'election', level: 'L2', clusterSize: SIZE }))
  const visit = await open(browser, null)
  await visit.page.goto(`${url}/?code=${code}`)
  await visit.page.getByRole('button', { name: 'Join the class' }).click()
  await visit.page.waitForURL(/\/play/)
  await done(instructor.command({ kind: 'brief' }))
  await done(instructor.command({ kind: 'start', chaos: true }))
  await until('the round', () => instructor.lobby.phase === 'round')
  await visit.page.locator('.stage-host canvas').waitFor()
  await visit.page.waitForTimeout(5_000)
  const student = await framesOf(visit.page, WATCHED_MS)
  await visit.context.close()

  const above = await open(browser, null)
  await above.page.goto(`${url}/host#${code}.${secret}`)
  await above.page.locator('.stage-host canvas').waitFor()
  await above.page.waitForTimeout(5_000)
  const instructorView = await framesOf(above.page, WATCHED_MS)
  await above.context.close()
  return { student, instructorView, clusters: CLUSTERS }
}

/** Returns the simulated times that the instructor has received. */
const times = (instructor: TestPage): number[] => instructor.all('times').map(({ nowMs }) => nowMs[0] ?? 0)

export interface Memory {
  minutes: number
  student: readonly number[]
  cockpit: readonly number[]
}

/**
 * Samples the heaps of a student page and the instructor view during a round at top speed: every ten simulated minutes,
 * and one minute before `minutes` have passed.
 */
export async function memory(browser: Browser, url: string, minutes: number): Promise<Memory> {
  const { code, secret } = await openAt(url, 'Bench memory')
  const instructor = await joinAt(url, code, { role: 'host', secret, device: 'bench' })
  await joinAt(url, code, { role: 'student', name: 'Student 1' })
  const student = await open(browser, null)
  await student.page.goto(`${url}/?code=${code}`)
  await student.page.getByRole('button', { name: 'Join the class' }).click()
  await student.page.waitForURL(/\/play/)
  await done(instructor.command({ kind: 'set-up', scenario: 'election', level: 'L3', clusterSize: 5, minutes: 7 }))
  await done(instructor.command({ kind: 'brief' }))
  await done(instructor.command({ kind: 'start', chaos: true }))
  await done(instructor.command({ kind: 'speed', speed: 4 }))
  await student.page.locator('.stage-host canvas').waitFor()
  const instructorView = await open(browser, null)
  await instructorView.page.goto(`${url}/host#${code}.${secret}`)
  await instructorView.page.locator('.stage-host canvas').waitFor()
  const taken: { student: number[]; cockpit: number[] } = { student: [], cockpit: [] }
  const sample = async (name: 'student' | 'cockpit', visit: Visit): Promise<void> => {
    taken[name].push(await heapMb(visit.cdp))
  }
  const marks = [...Array.from({ length: minutes / 10 }, (_, at) => at * 10), minutes - 1]
  for (const mark of marks) {
    await until(`minute ${mark}`, () => (times(instructor).at(-1) ?? 0) >= mark * 60_000, minutes * 60_000)
    instructor.forget()
    await sample('student', student)
    await sample('cockpit', instructorView)
  }
  if (instructor.lobby.phase !== 'round') throw new Error('the round ended before its memory was measured')
  await student.context.close()
  await instructorView.context.close()
  return { minutes, ...taken }
}
