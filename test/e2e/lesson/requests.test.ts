// A tunnel limits the requests of a whole class, so each student may make only a few. Each test prints its figures.

import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { conceptsLecture, firstLesson, lessonOfClass, missionLesson } from '#shared/lesson/plans/presets.ts'
import { topics } from '#shared/lesson/topics.ts'
import type { CreatedClass } from '#shared/wire/messages.ts'
import type { PersonalLinks } from '#shared/wire/work.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { isMissing } from '../../helpers/needs.ts'
import { sampleCases } from '../../helpers/sample-sizes.ts'
import { createTestClass, startTestServer } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { httpRequest } from '../../server/harness/played-class.ts'
import { setUpApp } from '../browser.ts'
import { newContext, PHONE_VIEWPORT } from '../page-pool.ts'
import { BlockingProxy } from '../student/blocking-proxy.ts'
import { countLesson } from './counted-lesson.ts'
import { waitUntilIdle } from './instant-network.ts'

const REQUESTS_MAX = { firstVisit: 30, laterVisit: 10, roundEnd: 5 }
const LESSON_MS_MAX = 5 * 60_000

/** `url` is the student's address of the server, and `serverUrl` the instructor's. */
type Entrance = (page: Page, where: CreatedClass & { url: string; serverUrl: string }) => Promise<void>

/** Leaves a page once it has loaded. The next page would repeat a download that the navigation had cancelled. */
async function leaveBy(page: Page, selector: string): Promise<void> {
  await page.locator(selector).waitFor()
  await waitUntilIdle(page)
  await page.locator(selector).click()
}

async function submitJoinForm(page: Page): Promise<void> {
  await page.locator('.join-found b').waitFor()
  await leaveBy(page, '[type="submit"]')
}

const ENTRANCES = {
  // A wide window loads the start page's picture, unless the student types at once.
  async 'a typed code'(page, { url, code }) {
    await page.goto(url)
    await page.locator('.join-round .stage-container canvas').waitFor()
    await page.keyboard.type(code)
    await submitJoinForm(page)
  },
  async 'the QR code'(page, { url, code }) {
    await page.setViewportSize(PHONE_VIEWPORT)
    await page.goto(`${url}/?code=${code}`)
    await submitJoinForm(page)
  },
  async 'a personal link'(page, { url, serverUrl, code, secret }) {
    const [path, keys] = [`/api/classes/${code}/work`, [secret]]
    const people = [{ key: 'ana@school.example', name: 'Ana' }]
    await httpRequest(serverUrl, `${path}/list`, { keys, method: 'POST', body: { people } })
    const { links } = (await httpRequest<PersonalLinks>(serverUrl, `${path}/links`, { keys })).body
    await page.goto(`${url}/sheet?class=${code}#name=Ana&seat=${links[0]?.token}`)
    await leaveBy(page, '.identity-home .button-primary')
  },
} satisfies Record<string, Entrance>

interface Visit {
  plan: LessonPlan
  language: string
  entrance: keyof typeof ENTRANCES
  isLate?: boolean
}

const lessons = [...topics.filter(({ hasMission }) => hasMission).map(lessonOfClass), conceptsLecture]
const visits: Visit[] = [
  { plan: missionLesson('sharding'), language: 'es', entrance: 'a personal link', isLate: true },
  ...lessons.flatMap((plan): Visit[] => [
    { plan, language: 'en', entrance: 'a typed code' },
    { plan, language: 'es', entrance: 'a typed code' },
    { plan, language: 'es', entrance: 'the QR code', isLate: true },
    { plan, language: 'en', entrance: 'a personal link' },
  ]),
]

const titleOf = ({ plan, language, entrance, isLate }: Visit): string =>
  `${plan.ready} ${plan.mission.missionId} in ${language}, by ${entrance}${isLate ? ' in mid-round' : ''}`

describe.skipIf(isMissing('chromium'))('a student with an empty cache', { timeout: LESSON_MS_MAX }, () => {
  const app = setUpApp('requests')

  /** Returns a function that attends a lesson in a new class, always with the same browser and server. */
  async function createStudent({ language }: Visit) {
    const clock = new TestClock()
    // A server limits how many classes one address opens.
    const server = await startTestServer({ clock })
    const proxy = await BlockingProxy.start(server.url, 'open')
    const context = await newContext(app.browser, { locale: language })
    closeLater(() => context.close().then(() => (proxy.stop(), server.stop())))
    return async function attend(visit: Visit, requestsMax: number): Promise<void> {
      const { opened, instructor } = await createTestClass(server.url, 0)
      const page = await context.newPage()
      const join = () => ENTRANCES[visit.entrance](page, { ...opened, url: proxy.url, serverUrl: server.url })
      const bytesBefore = proxy.bytesSent
      const { all, afterRounds } = await countLesson({ ...visit, instructor, clock, proxy, page, join })
      const kb = Math.round((proxy.bytesSent - bytesBefore) / 1_024)
      const counts = afterRounds.map(({ length }) => length).join(' and ')
      process.stdout.write(`${titleOf(visit)}: ${all.length} requests, ${kb} KB, ${counts} after a round\n`)
      expect(all.slice(requestsMax), all.join('\n')).toEqual([])
      expect(all.filter(path => path.includes('/text.') && !path.includes(`/text.${language}.`))).toEqual([])
      expect(afterRounds.at(-1)?.join()).toContain('/api/recordings/')
      for (const requests of afterRounds) {
        expect(requests.slice(REQUESTS_MAX.roundEnd), requests.join('\n')).toEqual([])
        expect(
          requests.filter(path => path.includes('/assets/debrief-')),
          'not fetched in advance',
        ).toEqual([])
      }
    }
  }

  for (const visit of sampleCases(visits, 2, 4))
    test(`stays within the limits in ${titleOf(visit)}`, async () => {
      const attend = await createStudent(visit)
      await attend(visit, REQUESTS_MAX.firstVisit)
    })

  for (const missionId of sampleCases(['heartbeat'], 0))
    test(`requests little more in a later lesson of ${missionId}`, async () => {
      const visit: Visit = { plan: firstLesson, language: 'en', entrance: 'a typed code' }
      const attend = await createStudent(visit)
      await attend(visit, REQUESTS_MAX.firstVisit)
      await attend({ ...visit, plan: missionLesson(missionId) }, REQUESTS_MAX.laterVisit)
    })
})
