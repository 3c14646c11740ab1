import type { Page } from 'playwright-core'
import { describe, expect, onTestFinished, test } from 'vitest'
import { loadChallenge } from '#shared/challenges/registry.ts'
import { findSeries } from '#shared/puzzles/registry.ts'
import { texts as challengeText } from '#text/challenges/page'
import { texts as joinText } from '#text/join'
import { texts as soloText } from '#text/solo'
import { isMissing } from '../../helpers/needs.ts'
import { setUpApp } from '../browser.ts'
import { runSetting } from '../challenges/steps.ts'
import { chooseMenuItem, leaveBriefing, waitForCanvas } from '../student/steps.ts'
import { newContext } from '../page-pool.ts'

/** Presses Continue, which must say what comes next, and be on screen without scrolling. */
async function continueTo(page: Page, note: string): Promise<void> {
  const button = page.locator('.continue', { hasText: `Continue ${note}` })
  await button.waitFor()
  const { y, height } = (await button.boundingBox())!
  expect(y >= 0 && y + height <= page.viewportSize()!.height, `"${note}" is on screen`).toBe(true)
  await button.click()
}

/** Breaks each puzzle of the series that is on screen, and continues to its ending. */
async function breakSeries(page: Page, firstId: string): Promise<void> {
  const { puzzles, fixed } = findSeries(firstId)!
  for (const [index, puzzle] of puzzles.entries()) {
    if (index > 0) await continueTo(page, 'Break the next version')
    await page.getByRole('heading', { name: puzzle.text.title, exact: true }).waitFor()
    await page.getByRole('button', { name: 'Hint' }).click()
    const place = page.getByRole('button', { name: /^Add (a|the next) fault/ })
    while (await place.isVisible()) await place.click()
  }
  if (fixed.length > 0) await continueTo(page, 'See the fix')
  await continueTo(page, 'What is this called?')
}

async function finishDebrief(page: Page): Promise<void> {
  await page.locator('.debrief-screen').waitFor()
  while (!(await page.locator('.continue').isVisible()))
    await page.locator('.debrief-buttons > :last-child').press('Enter')
}

/** Gives up the round, which then earns no star and waits for no clock. */
async function giveUpRound(page: Page): Promise<void> {
  await continueTo(page, 'Play the node')
  await leaveBriefing(page)
  await waitForCanvas(page)
  await chooseMenuItem(page, soloText.end)
  await finishDebrief(page)
}

/** Runs the solution of a topic's challenge, and opens its closing question. */
async function winChallenge(page: Page, topicId: string): Promise<void> {
  const challenge = (await loadChallenge(topicId))!
  await continueTo(page, 'Challenge')
  await runSetting(page, challenge, challenge.solution)
  await continueTo(page, challengeText.toQuestion)
}

const titleOf = (id: string): string => findSeries(id)!.puzzles[0]!.text.title

describe.skipIf(isMissing('headless'))('somebody who learns alone', () => {
  const app = setUpApp('course')

  async function walkTwoTopics(viewport: { width: number; height: number }): Promise<void> {
    const context = await newContext(app.browser, { viewport })
    onTestFinished(() => context.close())
    // A round's seed is random.
    await context.addInitScript(() => {
      let state = 1
      Math.random = () => (state = (state * 48_271) % 0x7fff_ffff) / 0x7fff_ffff
    })
    const page = await context.newPage()
    await page.goto(app.served.url)
    await page.getByRole('link', { name: joinText.solo }).click()
    await breakSeries(page, 'stale-read')
    await continueTo(page, titleOf('no-write-back'))
    await breakSeries(page, 'no-write-back')
    await giveUpRound(page)
    await winChallenge(page, 'quorum-store')
    await continueTo(page, `Failure detection: ${titleOf('false-suspicion')}`)
    await breakSeries(page, 'false-suspicion')
    await continueTo(page, titleOf('no-forgiveness'))
    await breakSeries(page, 'no-forgiveness')
    await giveUpRound(page)
    await winChallenge(page, 'heartbeat')
    await page.locator('.continue', { hasText: 'Logical clocks' }).waitFor()
    await page.goto(app.served.url)
    await page.getByRole('link', { name: joinText.solo }).click()
    await page.getByRole('link', { name: /Failure detection.*4 of 5/ }).waitFor()
    await continueTo(page, titleOf('last-write-wins'))
  }

  test('continues through two topics on a laptop', () => walkTwoTopics({ width: 1366, height: 768 }))

  test('continues through two topics on a phone', { tags: 'slow' }, () => walkTwoTopics({ width: 375, height: 553 }))

  test.each([
    { path: '/', selector: '.join-form > .button, .join-alone a', count: 2 },
    { path: '/course', selector: '.course-topics a, .continue', count: 16 },
  ])('sees all choices of $path on the first screen of a phone', async ({ path, selector, count }) => {
    const context = await newContext(app.browser, { viewport: { width: 375, height: 553 } })
    onTestFinished(() => context.close())
    const page = await context.newPage()
    for (const language of ['en', 'es']) {
      await page.goto(`${app.served.url}${path}?lang=${language}`)
      await page.waitForSelector(selector)
      const boxes = await Promise.all((await page.locator(selector).all()).map(choice => choice.boundingBox()))
      expect(boxes.filter(box => box && box.x + box.width <= 375 && box.y + box.height <= 553)).toHaveLength(count)
    }
  })

  test('sees the last step of the two longest topics on a laptop without scrolling', async () => {
    const context = await newContext(app.browser, { viewport: { width: 1366, height: 768 } })
    onTestFinished(() => context.close())
    const page = await context.newPage()
    for (const [topicId, lastItem] of Object.entries({ 'quorum-store': '/challenge', 'replicated-log': 'figure-8e' })) {
      await page.goto(`${app.served.url}/course?lang=es#${topicId}`)
      const { y, height } = (await page.locator(`.course-step a[href*="${lastItem}"]`).boundingBox())!
      expect(y + height).toBeLessThan(768)
    }
  })

  test('finds the progress that version 1.1 saved, and continues by keyboard', async () => {
    const page = await app.visit('/')
    await page.evaluate(() => {
      const moves = ['drop A>C store A1 #1']
      localStorage['netsplit-puzzles'] = JSON.stringify({
        'stale-read': { attempt: moves, win: moves, stars: 3, wasHelped: false },
      })
      localStorage['netsplit-played'] = 'quorum-store:2:1:3'
    })
    await page.goto(`${app.served.url}/solo`, { waitUntil: 'commit' })
    await page.getByRole('link', { name: /Quorums.*3 of 6/ }).waitFor()
    for (const key of ['Tab', 'Enter']) await page.keyboard.press(key)
    await page.waitForURL(/puzzle=second-opinion/)
  })
})
