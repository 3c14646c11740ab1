import type { Browser } from 'playwright-core'
import { expectOk, joinAt, openClassAt, until } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import { measureFrameRate, heapMb, openPage } from './browser.ts'
import type { PageSession } from './browser.ts'

/** Measures the student page and the instructor view during a round. */

const CLUSTERS = 12
const CLUSTER_SIZE = 7
const MEASURE_MS = 8_000

export interface RoundFrameRates {
  student: { perSecond: number }
  instructorView: { perSecond: number }
  clusters: number
}

/**
 * Measures frame rates in a class of twelve clusters. One student uses a browser page and the others are SDK clients.
 */
export async function measureRoundFrameRates(browser: Browser, url: string): Promise<RoundFrameRates> {
  const { code, secret } = await openClassAt(url, 'Bench')
  const instructor = await joinAt(url, code, { role: 'instructor', secret, device: 'bench' })
  for (let n = 1; n < CLUSTERS * CLUSTER_SIZE; n++) await joinAt(url, code, { role: 'student', name: `Student ${n}` })
  await expectOk(instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: CLUSTER_SIZE }))
  const visit = await openPage(browser, null)
  await visit.page.goto(`${url}/?code=${code}`)
  await visit.page.getByRole('button', { name: 'Join the class' }).click()
  await visit.page.waitForURL(/\/play/)
  await expectOk(instructor.command({ kind: 'brief' }))
  await expectOk(instructor.command({ kind: 'start', chaos: true }))
  await until('the round', () => instructor.lobby.phase === 'round')
  await visit.page.locator('.live-board-canvas canvas').waitFor()
  await visit.page.waitForTimeout(5_000)
  const student = await measureFrameRate(visit.page, MEASURE_MS)
  await visit.context.close()

  const instructorPage = await openPage(browser, null)
  await instructorPage.page.goto(`${url}/instructor#${code}.${secret}`)
  await instructorPage.page.locator('.stage-container canvas').waitFor()
  await instructorPage.page.waitForTimeout(5_000)
  const instructorView = await measureFrameRate(instructorPage.page, MEASURE_MS)
  await instructorPage.context.close()
  return { student, instructorView, clusters: CLUSTERS }
}

/** Returns the simulated times that the instructor has received. */
const simulatedTimesMs = (instructor: TestPage): number[] => instructor.all('times').map(({ nowMs }) => nowMs[0] ?? 0)

export interface HeapSamples {
  minutes: number
  student: readonly number[]
  instructorView: readonly number[]
}

/**
 * Samples the heaps of a student page and the instructor view during a round at top speed: every ten simulated minutes,
 * and one minute before `minutes` have passed.
 */
export async function measureHeapGrowth(browser: Browser, url: string, minutes: number): Promise<HeapSamples> {
  const { code, secret } = await openClassAt(url, 'Bench memory')
  const instructor = await joinAt(url, code, { role: 'instructor', secret, device: 'bench' })
  await joinAt(url, code, { role: 'student', name: 'Student 1' })
  const student = await openPage(browser, null)
  await student.page.goto(`${url}/?code=${code}`)
  await student.page.getByRole('button', { name: 'Join the class' }).click()
  await student.page.waitForURL(/\/play/)
  await expectOk(instructor.command({ kind: 'set-up', missionId: 'election', level: 'L3', clusterSize: 5, minutes: 7 }))
  await expectOk(instructor.command({ kind: 'brief' }))
  await expectOk(instructor.command({ kind: 'start', chaos: true }))
  await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
  await student.page.locator('.live-board-canvas canvas').waitFor()
  const instructorView = await openPage(browser, null)
  await instructorView.page.goto(`${url}/instructor#${code}.${secret}`)
  await instructorView.page.locator('.stage-container canvas').waitFor()
  const samples: { student: number[]; instructorView: number[] } = { student: [], instructorView: [] }
  const sample = async (name: 'student' | 'instructorView', visit: PageSession): Promise<void> => {
    samples[name].push(await heapMb(visit.cdp))
  }
  const sampleMinutes = [...Array.from({ length: minutes / 10 }, (_, index) => index * 10), minutes - 1]
  for (const minute of sampleMinutes) {
    await until(
      `minute ${minute}`,
      () => (simulatedTimesMs(instructor).at(-1) ?? 0) >= minute * 60_000,
      minutes * 60_000,
    )
    instructor.clearReceived()
    await sample('student', student)
    await sample('instructorView', instructorView)
  }
  if (instructor.lobby.phase !== 'round') throw new Error('the round ended before its memory was measured')
  await student.context.close()
  await instructorView.context.close()
  return { minutes, ...samples }
}
