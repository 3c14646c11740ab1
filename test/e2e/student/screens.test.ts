// What only a browser shows of a student's screens in a class: layout, focus, and a frozen tab. Their logic is tested
// in test/pages/student.

import { describe, expect, test, vi } from 'vitest'
import type { Page } from 'playwright-core'
import { WebSocket } from 'ws'
import { missions } from '#shared/missions/index.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { texts as commonText } from '#text/common'
import { texts as playText } from '#text/play'
import { texts as debriefText } from '#text/student-debrief'
import { closeLater } from '../../helpers/cleanup.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, PHONE_VIEWPORT, setUpApp, SHORT_VIEWPORT, visit } from '../browser.ts'
import { isMissing } from '../../helpers/needs.ts'
import { replay } from '../../helpers/recordings.ts'
import { createTestClass, expectOk, factsOf, until } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { findLayoutProblems, forEachScreen } from '../../shots/layout-problems.ts'
import { playSoloRound } from '../../shots/solo-rounds.ts'
import { BlockingProxy } from './blocking-proxy.ts'
import { resumeSoloRound } from './resume-solo.ts'
import {
  electionButton,
  openCoach,
  continueToClosing,
  skipCoach,
  skipCoachButton,
  waitForCanvas,
  waitForDebrief,
  waitForRound,
} from './steps.ts'

const lowScreens = [SHORT_VIEWPORT, { width: 1024, height: 600 }]
const isMove = (fact: Fact): boolean => fact.kind === 'acted' && fact.rule === null

/** Returns the elements that need scrolling. */
const overflowing = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    [...document.querySelectorAll('*')]
      .filter(element => {
        const style = getComputedStyle(element)
        const scrolls = element === document.documentElement || /auto|scroll/.test(style.overflowY + style.overflowX)
        return (
          scrolls && (element.scrollHeight > element.clientHeight + 1 || element.scrollWidth > element.clientWidth + 1)
        )
      })
      .map(element => element.className || element.tagName),
  )

async function fits(page: Page): Promise<void> {
  for (const size of lowScreens) {
    await page.setViewportSize(size)
    await page.evaluate(
      () =>
        new Promise(resolve => {
          requestAnimationFrame(() => requestAnimationFrame(resolve))
        }),
    )
    expect(await overflowing(page)).toEqual([])
  }
  await page.setViewportSize(LAPTOP_VIEWPORT)
}

describe.skipIf(isMissing('chromium'))("a student's screens", () => {
  const clock = new TestClock()
  const app = setUpApp('student-screens', () => ({ clock, newSeed: () => 1 }))

  /** Opens a class in which Ada plays A. */
  async function joinClass(missionId: string, options: { position?: string } = {}) {
    const { opened, instructor } = await createTestClass(app.served.url, 0)
    const command = async (next: InstructorCommand): Promise<void> => {
      await expectOk(instructor.command(next))
      await clock.advance(100)
    }
    closeLater(() => instructor.command({ kind: 'pause' }))
    await command({ kind: 'set-up', missionId, level: 'L2', clusterSize: 5, minutes: 10, ...options })
    const page = await app.visit(`/play?code=${opened.code}#name=Ada`)
    await page.locator('.meet-node').waitFor()
    async function start(): Promise<void> {
      if (instructor.lobby.phase === 'lobby') await command({ kind: 'brief' })
      await command({ kind: 'start', chaos: false })
      await waitForRound(page)
    }
    return { ...opened, instructor, page, command, start }
  }

  test('need no scrolling on a low screen, from the lobby to the debrief', async () => {
    const { page, command, start } = await joinClass('election')
    const crashed = page.getByRole('heading', { name: playText.crashed })
    await fits(page)
    await command({ kind: 'brief' })
    for (const step of [() => skipCoachButton(page).waitFor(), openCoach, skipCoach, start]) {
      await step(page)
      await fits(page)
    }
    await clock.advance(30_000)
    await waitForCanvas(page)
    await fits(page)
    await command({ kind: 'fault', cluster: 0, type: 'crash', params: { nodes: ['A'] }, durationMs: 30_000 })
    await crashed.waitFor()
    await fits(page)
    await command({ kind: 'end' })
    await waitForDebrief(page)
    await fits(page)
    await continueToClosing(page)
    await expect.poll(() => page.locator('.debrief-questions li').count()).toBe(3)
  })

  test("show the time of the server's test clock, however much real time passes", async () => {
    const { page, start } = await joinClass('election')
    await start()
    const timer = page.getByRole('timer')
    await page.waitForTimeout(2_500)
    expect(await timer.textContent()).toMatch(/^0:00 /)
    await clock.advance(10_000)
    await timer.filter({ hasNotText: /^0:00 / }).waitFor()
  })

  test('show a complaint and a pause without covering or moving the board and the card', async () => {
    const mission = missions['truetime']!
    const { recording } = playSoloRound(mission, { seed: 1, durationMs: 120_000, mistakePercent: 50 })
    const node = NODE_IDS[recording.header.settings.playedBy.indexOf('student')]
    const complaint = replay(recording).facts.find(fact => fact.kind === 'complaint-received' && fact.node === node)!
    const page = await app.visit('/healthz')
    await resumeSoloRound(page, mission, recording, complaint.atMs + 1)
    await waitForCanvas(page)
    const measure = () =>
      Promise.all(['.play-board-content', '.decision-card'].map(part => page.locator(part).boundingBox()))
    const screens = [LAPTOP_VIEWPORT, PHONE_VIEWPORT, { width: 320, height: 568 }]
    const withComplaint: unknown[] = []
    await forEachScreen(page, screens, async () => {
      const { y, height } = (await page.locator('.complaint p').boundingBox())!
      const [board, card] = await measure()
      expect(y + height <= board!.y || y >= board!.y + board!.height).toBe(true)
      expect([await findLayoutProblems(page), await page.locator('.play-notices').innerText()]).toEqual([[], ''])
      withComplaint.push([board, card])
    })
    await page.locator('.complaint button').dispatchEvent('click')
    await page.locator('.complaint p').waitFor({ state: 'detached' })
    await forEachScreen(page, screens, async () => expect(await measure()).toEqual(withComplaint.shift()))
  })

  test('show a lost connection above a crash, without covering it', async () => {
    const { page, command, start } = await joinClass('election')
    await start()
    await waitForCanvas(page)
    await command({ kind: 'fault', cluster: 0, type: 'crash', params: { nodes: ['A'] }, durationMs: 30_000 })
    const crashed = page.getByRole('heading', { name: playText.crashed })
    await crashed.waitFor()
    await page.context().setOffline(true)
    const banner = (await page
      .getByRole('alert')
      .filter({ hasText: playText.gone({ node: 'A' }) })
      .boundingBox())!
    expect(banner.y + banner.height).toBeLessThanOrEqual((await crashed.boundingBox())!.y)
    await page.context().setOffline(false)
  })

  test('fit the last seconds of a round, and lose no screen to keys that are held past its end', async () => {
    const mission = missions['heartbeat']!
    const { recording } = playSoloRound(mission, { seed: 1, durationMs: 120_000, mistakePercent: 50 })
    const page = await app.visit('/healthz')
    await resumeSoloRound(page, mission, recording, 119_500)
    await waitForCanvas(page)
    await page.locator('.round-timer .is-ending').waitFor()
    await forEachScreen(page, [LAPTOP_VIEWPORT, PHONE_VIEWPORT], async () =>
      expect(await findLayoutProblems(page)).toEqual([]),
    )
    await page.locator('.play-resume').click()
    await page.locator('.time-call').waitFor()
    // Playwright marks every further press of a key that is down as a repeat.
    const repeatKeys = async (): Promise<void> => {
      for (const key of ['1', 'Enter', 'Space']) await page.keyboard.down(key)
    }
    await repeatKeys()
    const screen = page.locator('.debrief-screen')
    const step = await screen.getAttribute('data-step')
    const headings = await screen.locator('h2').allTextContents()
    await repeatKeys()
    for (const key of ['1', 'Enter', 'Space']) await page.keyboard.up(key)
    expect([await screen.getAttribute('data-step'), await screen.locator('h2').allTextContents()]).toEqual([
      step,
      headings,
    ])
  })

  test('have a form for an action that needs a number, cancelled by Escape and submitted by Enter', async () => {
    const { page, instructor, start } = await joinClass('heartbeat')
    await start()
    const field = page.locator('.action-form input:focus')
    await page.getByRole('button', { name: 'Change your heartbeat interval' }).press('Enter')
    // The slider starts at the current interval.
    expect(await field.inputValue()).toBe('6000')
    await page.keyboard.press('Escape')
    await page.locator('.action-form').waitFor({ state: 'detached' })
    // The focus is back on the button that opened the form.
    await page.keyboard.press('Enter')
    await field.press('ArrowRight')
    await page.keyboard.press('Enter')
    await expect
      .poll(() => clock.advance(100).then(() => factsOf(instructor, 0).filter(isMove)))
      .toMatchObject([{ action: { kind: 'set-interval', intervalMs: 7_000 } }])
  })

  test('retain the seat while the tab is frozen', async () => {
    const { page, instructor, start } = await joinClass('election')
    await start()
    await waitForCanvas(page)
    const cdp = await page.context().newCDPSession(page)
    await cdp.send('Page.setWebLifecycleState', { state: 'frozen' })
    // The server closes a silent connection before its fifth ping.
    const ping = vi.spyOn(WebSocket.prototype, 'ping')
    closeLater(() => ping.mockRestore())
    await until(
      'five pings',
      () => ping.mock.contexts.filter((socket, _, [first]) => socket === first).length >= 5,
      60_000,
    )
    expect(instructor.lobby.here).toBe(1)
    await cdp.send('Page.setWebLifecycleState', { state: 'active' })
    await electionButton(page).click()
    expect(await page.getByText(playText.backAgain).count()).toBe(0)
  })

  test.each([
    ['crdt', 'heal'],
    ['crdt', 'last-seat'],
    ['replicated-log', 'figure-8'],
  ])('fit the round and the debrief of %s from the start position %s', async (missionId, position) => {
    const { page, command, start } = await joinClass(missionId, { position })
    await start()
    await clock.advance(15_000)
    await command({ kind: 'pause' })
    await page.locator('.round-timer .is-paused').waitFor()
    await expectLayoutFits(page, [LAPTOP_VIEWPORT, SHORT_VIEWPORT])
    expect(await findAxeViolations(page)).toEqual([])
    await command({ kind: 'end' })
    await waitForDebrief(page)
    await expectLayoutFits(page, [PHONE_VIEWPORT], false)
    await expectLayoutFits(page, [SHORT_VIEWPORT])
    await page.getByRole('button', { name: debriefText.continue }).click()
    await expectLayoutFits(page, [SHORT_VIEWPORT])
  })

  test('explain a blocked network accessibly', async () => {
    const { opened } = await createTestClass(app.served.url, 0)
    const proxy = await BlockingProxy.start(app.served.url, 'refused')
    closeLater(() => proxy.stop())
    const page = await visit(app.browser, `${proxy.url}/play?code=${opened.code}#name=Ada`)
    closeLater(() => page.context().close())
    await page.getByRole('heading', { name: commonText.blocked.title }).waitFor()
    expect(await findAxeViolations(page)).toEqual([])
  })
})
