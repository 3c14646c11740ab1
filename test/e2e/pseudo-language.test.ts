// A language needs nothing but its directory, and all text on the screens comes from the catalogues. These tests add a
// pseudo-language without plain letters to a copy of the project, and look for words that still have them.

import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { CONFIRM_MS_MIN } from '#client/model/student/press-guard.ts'
import { CLUSTER_NAMES } from '#shared/classroom/cluster-names.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { DEMO_CODE } from '#shared/wire/demo.ts'
import { texts as demoText } from '#text/demo'
import { texts as sessionText } from '#text/session'
import { isMissing } from '../needs.ts'
import { expectOk, factsOf, joinAt, openClassAt, startRound, until } from '../server/harness/classroom.ts'
import type { TestPage } from '../server/harness/classroom.ts'
import { forEachOverlay } from '../shots/layout-problems.ts'
import { setUpApp } from './browser.ts'
import { viewOf } from './demo/steps.ts'
import { nextButton } from './instructor/steps.ts'
import { accent, buildWithPseudoLanguage, PSEUDO_LANGUAGE } from './language/pseudo-build.ts'
import { recordTexts, takeTexts, waitForCanvasText } from './language/screen-text.ts'
import { storeSeat } from './lesson/partitioned-class.ts'
import { newStrictPage } from './page-pool.ts'
import { pressUntil, waitForDebrief, waitForRound } from './student/steps.ts'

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

/** How much of each mission is played before its screens are read, in simulated time. */
const PLAYED_MS = 40_000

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

interface TestClass {
  code: string
  secret: string
  /** The token of the only student, who is node A. */
  token: string
  /** A second instructor, connected through the SDK. */
  control: TestPage
}

type Screens = Record<'student' | 'instructor' | 'projector', Page>

async function expectNoEnglish(screens: Screens, { code }: TestClass): Promise<void> {
  for (const [name, page] of Object.entries(screens)) expect.soft(await findEnglish(page, code), name).toEqual([])
}

/** Opens and closes every menu, drawer and dialog, so that their text is recorded. */
const openOverlays = (page: Page): Promise<void> =>
  forEachOverlay(page, new Set(), () => page.evaluate(() => new Promise(resolve => void setTimeout(resolve))))

describe.skipIf(isMissing('chromium'))('a language that is added as one directory', () => {
  let project: string
  beforeAll(() => {
    project = mkdtempSync(join(tmpdir(), 'netsplit-pseudo-project-'))
    return buildWithPseudoLanguage(project)
  })
  afterAll(() => rmSync(project, { recursive: true, force: true }))
  const app = setUpApp('pseudo-language', () => ({ dist: join(project, 'dist'), newSeed: () => 1 }))

  async function newRecordedPage(): Promise<Page> {
    const page = await newStrictPage(app.browser)
    await recordTexts(page.context(), UNTRANSLATED_ELEMENTS)
    return page
  }

  /** Opens a page until the test ends. `downloaded` collects the languages of its text files, and its workers'. */
  async function openPage(): Promise<{ page: Page; downloaded: Set<string> }> {
    const page = await newRecordedPage()
    onTestFinished(() => page.context().close())
    const downloaded = new Set<string>()
    page.context().on('request', request => {
      const language = /\/assets\/text\.([\w-]+)\./.exec(request.url())?.[1]
      if (language !== undefined) downloaded.add(language)
    })
    return { page, downloaded }
  }

  /** Opens each built page in a language, and yields its name once it shows text. */
  async function* visitEveryPage(page: Page, language: string): AsyncGenerator<string> {
    const files = readdirSync(join(project, 'dist')).filter(file => file.endsWith('.html'))
    expect(files).toContain('index.html')
    for (const name of files.map(file => basename(file, '.html'))) {
      // This page opens only as the frames of `demo`.
      if (name === 'demo-view') continue
      // Without a seat, `play` would go to the start page.
      const seat = name === 'play' ? `&code=${DEMO_CODE}#name=Ana` : ''
      await page.goto(`${app.served.url}/${name === 'index' ? '' : name}?lang=${language}${seat}`)
      await page.locator('#app > :not(.not-running)', { hasText: /\S/ }).first().waitFor({ state: 'attached' })
      if (name === 'demo') await waitForDemoViews(page)
      if (name === 'preflight') await waitForCanvasText(page)
      for (const frame of page.frames()) expect(await frame.getAttribute('html', 'lang'), name).toBe(language)
      // The style guide is for contributors, and its samples are English like the documents.
      if (name !== 'styleguide') yield name
    }
  }

  async function waitForDemoViews(page: Page): Promise<void> {
    await viewOf(page, 'student').locator('.decision-card').waitFor()
    await viewOf(page, 'instructor').locator('.stage-container').waitFor()
    await viewOf(page, 'projector').locator('.projector:not(.projector-notice)').waitFor()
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
    for await (const name of visitEveryPage(page, PSEUDO_LANGUAGE))
      expect.soft(await findEnglish(page), name).toEqual([])

    expect([...downloaded]).toEqual([PSEUDO_LANGUAGE])
  })

  test('leaves every page working in Spanish', async () => {
    const { page, downloaded } = await openPage()
    for await (const name of visitEveryPage(page, 'es'))
      expect.soft(await page.locator('#app').textContent(), name).toMatch(/\b(de|el|la|tu|una?)\b/i)
    expect([...downloaded]).toEqual(['es'])
  })

  test("appears in the question that the demo class's worker asks", async () => {
    const { page, downloaded } = await openPage()
    await page.goto(`${app.served.url}/demo?lang=${PSEUDO_LANGUAGE}`)
    await waitForDemoViews(page)
    await page.getByRole('button', { name: accent(demoText.steps.vote) }).click()
    await viewOf(page, 'student').getByText(accent('No node did')).waitFor()
    await viewOf(page, 'projector').getByText(accent('No node did')).waitFor()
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
    let screens: Screens
    beforeAll(async () => {
      screens = {
        student: await newRecordedPage(),
        instructor: await newRecordedPage(),
        projector: await newRecordedPage(),
      }
    })
    afterAll(() => Promise.all(Object.values(screens).map(page => page.context().close())))

    /** Opens a class with one student. */
    async function openClass(): Promise<TestClass> {
      const { code, secret } = await openClassAt(app.served.url, accent('Distributed systems'))
      const control = await joinAt(app.served.url, code, { role: 'instructor', secret })
      const student = await joinAt(app.served.url, code, { role: 'student', name: 'Ana' })
      const { token } = await student.first('welcome')
      await expectOk(control.command({ kind: 'stand-in', afterS: 0 }))
      return { code, secret, token, control }
    }

    async function showClass(opened: TestClass): Promise<void> {
      const { url } = app.served
      const { code, secret } = opened
      await Promise.all(Object.values(screens).map(page => page.goto(`${url}/healthz`)))
      await storeSeat(screens.student, opened)
      await Promise.all([
        screens.student.goto(`${url}/play?lang=${PSEUDO_LANGUAGE}&code=${code}`),
        screens.instructor.goto(`${url}/instructor?lang=${PSEUDO_LANGUAGE}#${code}.${secret}`),
        screens.projector.goto(`${url}/projector?lang=${PSEUDO_LANGUAGE}#${code}.${secret}`),
      ])
    }

    test('in a round with a partition, a warning and a violation, and in its debrief', async () => {
      const { student, instructor, projector } = screens
      const opened = await openClass()
      const { control } = opened
      await showClass(opened)
      await student.locator('.meet-node').waitFor()
      await startRound(control, 3, false, { mission: 'quorum-store', level: 'L2' })
      await expectOk(
        control.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['A'] }, durationMs: null }),
      )

      // Each of these options needs a quorum, which the student's node cannot reach.
      const wrongMove = '[data-option="reply-value"], [data-option="store"], [data-option="reply-ok"]'
      await pressUntil(student, wrongMove, '.is-warned')
      while (!factsOf(control, 0).some(fact => fact.kind === 'violated')) {
        expect(control.lobby.phase).toBe('round')
        await student.evaluate(selector => document.querySelector<HTMLElement>(selector)?.click(), wrongMove)
        await student.waitForTimeout(CONFIRM_MS_MIN)
      }
      await instructor.locator('.first-cause').waitFor()
      await expectOk(control.command({ kind: 'pause' }))
      await Promise.all([student, instructor].map(waitForCanvasText))
      await Promise.all([student, instructor].map(openOverlays))
      await expectNoEnglish(screens, opened)

      await expectOk(control.command({ kind: 'end' }))
      await waitForDebrief(student)
      await instructor.locator('.between-rounds').waitFor()
      await Promise.all([student, instructor].map(openOverlays))
      await pressUntil(student, '.debrief-buttons > :last-child', '.debrief-closing')
      await expectOk(control.command({ kind: 'show', slide: { kind: 'result', part: 'cause' } }))
      await nextButton(instructor).getByText(accent(sessionText.next.vote)).click()
      const option = await projector.locator('.cause-ballot span').first().innerText()
      await student.getByRole('button', { name: option }).click()
      await instructor.getByRole('button', { name: accent(sessionText.next.answer) }).click()
      await projector.locator('.projector-cause.is-answer').waitFor()
      await expectNoEnglish(screens, opened)

      await nextButton(instructor).getByText(accent(sessionText.results.story)).click()
      await projector.locator('.projector-story').waitFor()
      await expectNoEnglish(screens, opened)
    })

    describe('in a round of the mission', () => {
      const classes = new Map<Mission, TestClass>()

      async function playAndPause(mission: Mission): Promise<void> {
        const opened = await openClass()
        const { control } = opened
        classes.set(mission, opened)
        await startRound(control, mission.setup.nodes.defaultCount, true, { mission: mission.id, level: 'L2' })
        await until(mission.id, () => control.all('facts').some(({ nowMs }) => nowMs >= PLAYED_MS))
        await expectOk(control.command({ kind: 'pause' }))
      }
      // The rounds run at the same time, and without browsers.
      beforeAll(async () => void (await Promise.all(Object.values(missions).map(playAndPause))))

      test.each(Object.values(missions))('$id', async mission => {
        const opened = classes.get(mission)!
        await showClass(opened)
        await waitForRound(screens.student)
        await expectOk(opened.control.command({ kind: 'resume' }))
        await Promise.all([screens.student, screens.instructor].map(waitForCanvasText))
        await screens.instructor.locator('.stage-label').first().waitFor()
        await screens.projector.locator('.projector:not(.projector-notice)').waitFor()
        await expectOk(opened.control.command({ kind: 'pause' }))
        await expectNoEnglish(screens, opened)
      })
    })
  })
})
