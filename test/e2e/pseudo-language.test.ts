// A language needs nothing but its directory, and all text on the screens comes from the catalogues. These tests add a
// pseudo-language without plain letters to a copy of the project, and look for words that still have them.

import { readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Page } from 'playwright-core'
import { beforeAll, describe, expect, test } from 'vitest'
import { CLUSTER_NAMES } from '#shared/classroom/form-clusters.ts'
import { missions } from '#shared/missions/index.ts'
import { DEMO_CODE } from '#shared/wire/demo.ts'
import type { CreatedClass } from '#shared/wire/messages.ts'
import { texts as demoText } from '#text/demo'
import { textsIn as joinTextIn } from '#text/join'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { closeLater, temporaryFolder } from '../helpers/cleanup.ts'
import { isMissing } from '../helpers/needs.ts'
import { expectOk, joinAt, openClassAt, removeStudentAt, startRound } from '../server/harness/classroom.ts'
import type { TestPage } from '../server/harness/classroom.ts'
import { TestClock } from '../server/harness/clock.ts'
import { forEachOverlay } from '../shots/layout-problems.ts'
import { launchForSimulation, setUpApp, WAIT_MS } from './browser.ts'
import { waitForRun } from './challenges/steps.ts'
import { followTour, viewOf } from './demo/steps.ts'
import { nextButton } from './instructor/steps.ts'
import { accent, buildWithPseudoLanguage, PSEUDO_LANGUAGE } from './language/pseudo-build.ts'
import { recordTexts, takeTexts, waitForCanvasText } from './language/screen-text.ts'
import { newPage } from './page-pool.ts'
import { pressUntil, waitForCanvas, waitForDebrief } from './student/steps.ts'

/** Words that are the same in every language. Single letters, such as the names of nodes, are not words. */
const UNTRANSLATED_WORDS = new Set([
  // The product, and each language's name for itself.
  'Netsplit',
  'English',
  // The whole class must call a cluster by one name, whatever each student's language.
  ...CLUSTER_NAMES,
  // A typed name, keys on the keyboard and a unit's symbol.
  'Ana',
  'Esc',
  'Tab',
  'ms',
])
/** The logo, and the authors and titles of papers. */
const UNTRANSLATED_ELEMENTS = '.wordmark-text, .readings-source, .card-notes li:has(cite)'
/** The server's address, which is recognised by its port. */
const ADDRESS = /\S+:\d{4,5}\S*/g
/** A badge or a chart may join the names of nodes, as in AC. */
const JOINED_NODES = /^[A-I]+$/
const PLAIN_WORD = /(?<!\p{L})[a-z][a-z_]+(?!\p{L})/giu

/** How much of each mission is played before its screens are read, at speed 4. */
const PLAYED_MS = 10_000

/** Returns each text with an English word that has appeared on a page since the last call. */
async function findEnglish(page: Page, classCode = DEMO_CODE): Promise<string[]> {
  return (await takeTexts(page)).flatMap(({ text, place }) => {
    const words = text.replaceAll(ADDRESS, '').match(PLAIN_WORD) ?? []
    const english = words.filter(
      word => !UNTRANSLATED_WORDS.has(word) && !JOINED_NODES.test(word) && !classCode.includes(word),
    )
    return english.length === 0 ? [] : [`${english.join(' ')} (${place}): ${text}`]
  })
}

/** Opens and closes every menu, drawer and dialog, so that their text is recorded. */
const openOverlays = (page: Page): Promise<void> =>
  forEachOverlay(page, new Set(), () => page.evaluate(() => new Promise(resolve => void setTimeout(resolve))))

describe.skipIf(isMissing('chromium'))('a language that is added as one directory', () => {
  let project: string
  beforeAll(() => {
    project = temporaryFolder('pseudo-project')
    return buildWithPseudoLanguage(project)
  }, 300_000)
  const clock = new TestClock()
  const app = setUpApp('pseudo-language', () => ({ clock, dist: join(project, 'dist'), newSeed: () => 1 }))

  async function newRecordedPage(browser = app.browser): Promise<Page> {
    const page = await newPage(browser)
    closeLater(() => page.context().close())
    await recordTexts(page.context(), UNTRANSLATED_ELEMENTS)
    return page
  }

  /** Opens a page until the test ends. `downloaded` collects the languages of its text files, and its workers'. */
  async function openPage(browser = app.browser): Promise<{ page: Page; downloaded: Set<string> }> {
    const page = await newRecordedPage(browser)
    const downloaded = new Set<string>()
    page.context().on('request', request => {
      const language = /\/assets\/text\.([\w-]+)\./.exec(request.url())?.[1]
      if (language !== undefined) downloaded.add(language)
    })
    return { page, downloaded }
  }

  async function waitForDemoViews(page: Page): Promise<void> {
    await viewOf(page, 'instructor').locator('.stage-container').waitFor()
    await viewOf(page, 'student').locator('.decision-card').waitFor({ state: 'attached' })
    await viewOf(page, 'projector').locator('.projector:not(.projector-notice)').waitFor({ state: 'attached' })
  }

  test('is offered on the start page', async () => {
    const { page } = await openPage()
    await page.goto(app.served.url)
    await page.locator(`button[lang="${PSEUDO_LANGUAGE}"]`).click()
    await page.getByLabel(accent('Type the code')).waitFor()
    expect(await findEnglish(page)).toEqual([])
  })

  test('appears on every page, which downloads no other language', async () => {
    const { page, downloaded } = await openPage()
    const files = readdirSync(join(project, 'dist')).filter(file => file.endsWith('.html'))
    expect(files).toContain('index.html')
    for (const name of files.map(file => basename(file, '.html'))) {
      // The demo has its own test. The style guide is for contributors, and its samples are English like the documents.
      if (['demo', 'demo-view', 'styleguide'].includes(name)) continue
      // Without a seat or a mission, these two would go to another page.
      const rest = { play: `&code=${DEMO_CODE}#name=Ana`, challenge: '&mission=quorum-store' }[name] ?? ''
      await page.goto(`${app.served.url}/${name === 'index' ? '' : name}?lang=${PSEUDO_LANGUAGE}${rest}`)
      await page.locator('#app > :not(.not-running)', { hasText: /\S/ }).first().waitFor({ state: 'attached' })
      if (name === 'challenge') await waitForRun(page)
      if (name === 'bots') await page.locator('.stage-label').first().waitFor()
      if (name === 'preflight') await waitForCanvasText(page)
      expect(await page.getAttribute('html', 'lang'), name).toBe(PSEUDO_LANGUAGE)
      expect.soft(await findEnglish(page), name).toEqual([])
    }
    expect([...downloaded]).toEqual([PSEUDO_LANGUAGE])
  })

  test('leaves Spanish working', async () => {
    const { page, downloaded } = await openPage()
    await page.goto(`${app.served.url}/?lang=es`)
    await page.getByLabel(joinTextIn('es').codeLabel).waitFor()
    expect([...downloaded]).toEqual(['es'])
  })

  test('appears in the demo class, and in the story that its worker builds', async () => {
    const { page, downloaded } = await openPage(await launchForSimulation())
    page.setDefaultTimeout(2 * WAIT_MS)
    await page.goto(`${app.served.url}/demo?lang=${PSEUDO_LANGUAGE}`)
    await waitForDemoViews(page)
    for (const frame of page.frames()) expect(await frame.getAttribute('html', 'lang')).toBe(PSEUDO_LANGUAGE)
    const { skip, violation } = demoText
    for (const name of ['Partition', 'Play node', skip, violation.next, skip]) await followTour(page, accent(name))
    await viewOf(page, 'projector').locator('[data-kind=what-if]').waitFor()
    expect(await findEnglish(page)).toEqual([])
    expect([...downloaded]).toEqual([PSEUDO_LANGUAGE])
  })

  test('reveals English that is planted in HTML, SVG, an attribute, a canvas or the title', async () => {
    const { page } = await openPage()
    await page.goto(`${app.served.url}/missing?lang=${PSEUDO_LANGUAGE}`)
    await page.evaluate(() => {
      document.body.innerHTML = '<p aria-label="one" title="two">three</p><svg><text>four</text></svg>'
      document.createElement('canvas').getContext('2d')?.fillText('five', 0, 0)
      document.title = 'six'
    })
    const words = (await findEnglish(page)).map(finding => finding.split(' ')[0])
    expect(new Set(words)).toEqual(new Set(['one', 'two', 'three', 'four', 'five', 'six']))
  })

  describe('leaves no English on the screens of a class', () => {
    let opened: CreatedClass
    let code: string
    /** A second instructor, connected through the SDK. */
    let control: TestPage
    /** Node A. */
    let student: Page
    let instructor: Page
    let projector: Page
    beforeAll(async () => {
      async function open(path: string, rest: string): Promise<Page> {
        const page = await newRecordedPage()
        await page.goto(`${app.served.url}${path}?lang=${PSEUDO_LANGUAGE}${rest}`)
        return page
      }
      opened = await openClassAt(app.served.url, accent('Distributed systems'))
      code = opened.code
      control = await joinAt(app.served.url, code, { role: 'instructor', secret: opened.secret })
      await expectOk(control.command({ kind: 'stand-in', afterS: 0 }))
      student = await open('/play', `&code=${code}#name=Ana`)
      instructor = await open('/instructor', `#${code}.${opened.secret}`)
      projector = await open('/projector', `#${code}.${opened.secret}`)
      await student.locator('.meet-node').waitFor()
    })

    async function expectNoEnglish(): Promise<void> {
      for (const [name, page] of Object.entries({ student, instructor, projector }))
        expect.soft(await findEnglish(page, code), name).toEqual([])
    }

    test('in a round with a partition, a warning and a violation, and in its debrief', async () => {
      const peers: TestPage[] = []
      for (const name of ['Ben', 'Chen'])
        peers.push(await joinAt(app.served.url, code, { role: 'student', name: accent(name) }))
      closeLater(async () => {
        for (const peer of peers) await removeStudentAt(app.served.url, opened, (await peer.first('welcome')).student)
      })
      await startRound(control, 3, false, { level: 'L1' })
      // Two leaders in one term are a violation, and the student is warned against voting for both.
      for (const kind of ['start-election', 'become-leader']) {
        for (const peer of peers) await expectOk(peer.act({ kind }))
        await clock.advance(100)
      }
      await clock.advance(1_000)
      await expectOk(
        control.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['A'] }, durationMs: null }),
      )
      await clock.advance(100)
      await pressUntil(student, '[data-option="grant-vote"]', '.is-warned')
      await instructor.locator('.live-incident').waitFor()
      await expectOk(control.command({ kind: 'pause' }))
      await Promise.all([student, instructor].map(waitForCanvasText))
      await Promise.all([student, instructor].map(openOverlays))
      await expectNoEnglish()

      await expectOk(control.command({ kind: 'end' }))
      await student.locator('.debrief-cluster').waitFor()
      await expectNoEnglish()
      await waitForDebrief(student)
      await instructor.locator('.between-rounds').waitFor()
      await Promise.all([student, instructor].map(openOverlays))
      await pressUntil(student, '.debrief-buttons > :last-child', '.debrief-closing')
      await expectOk(control.command({ kind: 'show', slide: { kind: 'result', part: 'cause' } }))
      await nextButton(instructor).getByText(accent(lessonPlanText.next.vote)).click()
      const option = await projector.locator('.ballot span').first().innerText()
      await student.getByRole('button', { name: option }).click()
      await instructor.getByRole('button', { name: accent(lessonPlanText.next.answer) }).click()
      await projector.locator('.projector-vote.is-answer').waitFor()
      await expectNoEnglish()

      await nextButton(instructor).getByText(accent(lessonPlanText.results.story)).click()
      await projector.locator('.projector-story').waitFor()
      await expectNoEnglish()
    })

    test('in a challenge, before and after its close', async () => {
      const missionId = 'quorum-store'
      const peer = await joinAt(app.served.url, code, { role: 'student', name: accent('Ben') })
      closeLater(async () => {
        await expectOk(control.command({ kind: 'show', slide: null }))
        await removeStudentAt(app.served.url, opened, (await peer.first('welcome')).student)
      })
      await expectOk(control.command({ kind: 'show', slide: { kind: 'challenge', missionId } }))
      await expectOk(peer.propose(missionId, 1, { readQuorum: 3, writeQuorum: 2 }))
      await student.locator('.class-ballot li').waitFor()
      await Promise.all([student, projector].map(page => page.locator('.challenge-mark').first().waitFor()))
      await nextButton(instructor).getByText(accent(lessonPlanText.next.closeChallenge)).click()
      await student.locator('.challenge-complaint').waitFor()
      await projector.locator('.challenge-plot .challenge-mark.is-won').waitFor()
      await expectNoEnglish()
    })

    test.each(Object.values(missions))('in a round of $id', async ({ id, setup }) => {
      await startRound(control, setup.nodes.defaultCount, true, { mission: id, level: 'L2' })
      closeLater(async () => {
        await expectOk(control.command({ kind: 'end' }))
        await Promise.all([
          student.locator('.debrief-screen').waitFor(),
          projector.locator('.projector-chart').waitFor(),
        ])
      })
      await clock.advance(PLAYED_MS)
      await expectOk(control.command({ kind: 'pause' }))
      await student.locator('.round-timer .is-paused').waitFor()
      await instructor.locator('.stage[aria-busy="false"] .stage-label').first().waitFor()
      await projector.locator('.projector-timer').waitFor()
      await waitForCanvas(student)
      await Promise.all([student, instructor].map(waitForCanvasText))
      await expectNoEnglish()
    })
  })
})
