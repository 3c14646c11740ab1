import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import type { ClassWork } from '#shared/wire/work.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { isMissing } from '../../helpers/needs.ts'
import { takeProblems } from '../../helpers/screen-problems.ts'
import { createTestClass, expectOk, factsOf, openClassAt } from '../../server/harness/classroom.ts'
import { httpRequest } from '../../server/harness/played-class.ts'
import { REPO_ROOT } from '../../helpers/repo-root.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { setUpApp } from '../browser.ts'
import { leaveDuringLoad } from './spoiled-visit.ts'
import { buildWatchedDist } from './watched-dist.ts'
import { openWebKit } from './webkit.ts'
import type { WebKit } from './webkit.ts'
import { createExpectText, expectDebrief, playFullRound } from './whole-round.ts'

async function openForTest(): Promise<WebKit> {
  const browser = await openWebKit()
  closeLater(() => browser.close())
  return browser
}

describe.skipIf(isMissing('webkit'))('WebKit', () => {
  const clock = new TestClock()
  const app = setUpApp('webkit', () => ({ clock, dist: buildWatchedDist() }))

  test('reports a planted error and its banner', async () => {
    const browser = await openWebKit()
    await browser.goto(`${app.served.url}/${(await openClassAt(app.served.url)).code}`)
    await createExpectText(browser)('.join-found b')
    await browser.evaluate('delete String.prototype.normalize')
    await browser.click('[type="submit"]')
    await expect.poll(() => browser.read('.trouble')).toContain('normalize')
    await browser.close()
    expect(takeProblems().toSorted().join()).toMatch(/^Error banner.*Page error.*normalize/)
  })

  test('plays a class round from joining to the handed-in worksheet, in Spanish', async () => {
    const { url } = app.served
    const { opened, instructor } = await createTestClass(url, 0)
    const browser = await openForTest()
    const screenshotDir = join(REPO_ROOT, '.cache', 'shots', 'webkit')
    mkdirSync(screenshotDir, { recursive: true })
    const expectText = createExpectText(browser, screenshotDir)
    await browser.goto(`${url}/${opened.code}?lang=es`)
    await expectText('.join-found b')
    await browser.click('[type="submit"]')
    await expectText('.practise')
    await expectOk(instructor.command({ kind: 'stand-in', afterS: 0 }))
    await expectOk(instructor.command({ kind: 'set-up', missionId: 'quorum-store', level: 'L2', clusterSize: 5 }))
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectText('.briefing')
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    await expectOk(
      instructor.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['B'] }, durationMs: null }),
    )
    await expectText('.live-board-canvas canvas')
    await clock.advanceUntil('work for the student', () =>
      factsOf(instructor, 0).some(({ kind, node }) => kind === 'delivered' && node === 'A'),
    )
    await expectText('[data-ready] .decision-option', /./, () => clock.advance(500))
    const makeMove = async (): Promise<boolean> => {
      await browser.press('1')
      await clock.advance(100)
      return factsOf(instructor, 0).some(fact => fact.kind === 'acted' && fact.node === 'A' && fact.rule === null)
    }
    await expect.poll(makeMove, { interval: 500 }).toBe(true)
    await expectOk(instructor.command({ kind: 'end' }))
    await clock.advance(100)
    await expectDebrief(browser)
    await expectText('.work-link')

    await browser.goto(await browser.read('.work-link', 'href'))
    await expectText('main textarea')
    await browser.click('main textarea')
    await browser.press('x')
    const handIn = async (): Promise<boolean> => {
      const { body } = await httpRequest<ClassWork>(url, `/api/classes/${opened.code}/work`, { keys: [opened.secret] })
      if (body.pieces.length > 0) return true
      // The button asks once more, because the worksheet is incomplete.
      await browser.click('.ws-hand-in button')
      return false
    }
    await expect.poll(handIn, { interval: 1_000 }).toBe(true)
    await expectText('main')
  })

  test('shows the practice, replay, projector view and instructor view', async () =>
    playFullRound(await openForTest(), app.served.url, clock))

  test.each([
    ['its script', /\/projector-.{8}\.js/, 1],
    ['a lazy file', /\/stored-story-.{8}\.js/, 2],
  ])('leaves a page without an error while it loads %s', async (_name, file, nth) =>
    leaveDuringLoad(app, clock, await openForTest(), file, nth),
  )

  test('opens the pages that need no class, in Spanish, where every text is a download', async () => {
    const browser = await openForTest()
    const expectText = createExpectText(browser)
    for (const page of ['course', 'cards', 'lab', 'puzzles', 'sheet', 'homework', 'privacy', 'preflight', 'demo']) {
      await browser.goto(`${app.served.url}/${page}?lang=es`)
      await expectText(`html:has(script[src*="/${page}-"]) #app h1`)
    }
    await expectText('iframe')
    await browser.goto(`${app.served.url}/bots?lang=es`)
    await expectText('.bots .stage-label')
    await browser.goto(`${app.served.url}/challenge?mission=quorum-store&lang=es`)
    await expectText('.challenge-objectives .is-missed')
  })
})
