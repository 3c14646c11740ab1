import type { Page } from 'playwright-core'
import { describe, expect, onTestFinished, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { isMissing } from '../../needs.ts'
import { expectOk, until } from '../../server/harness/classroom.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, SHORT_VIEWPORT, setUpApp, visit } from '../browser.ts'
import { setUpFlakyStudent, waitUntilSeated, describeFirstSeat } from './flaky-student.ts'
import { startRoundWithDefaultPlan } from './resume-solo.ts'
import {
  advanceToOption,
  decisionOption,
  electionButton,
  startElection,
  startSoloRound,
  waitForBoard,
  waitForRound,
} from './steps.ts'

/** Simulates ten minutes of laptop sleep, during which no timer or event fires. Requires a fake clock. */
const sleep = (page: Page): Promise<void> => page.clock.fastForward('10:00')

describe.skipIf(isMissing('chromium'))('a paused node', () => {
  const app = setUpApp('asleep', () => ({ newSeed: () => 1, gracePeriodMs: 1_000 }))
  const joinAnn = setUpFlakyStudent(app)

  test('keeps an action pending across a disconnect and a reload, and performs it once on resume', async () => {
    const { page, instructor } = await joinAnn()
    const overlay = page.locator('.asleep')
    const screen = (): Promise<string[]> => page.locator('.live-board .sr-only, .decision-head').allTextContents()
    await expectOk(
      instructor.command({ kind: 'fault', cluster: 0, type: 'pause', params: { nodes: ['A'] }, durationMs: 25_000 }),
    )
    await overlay.getByText('A is paused, and does not know it.').waitFor()
    const last = await screen()
    const soFar = await overlay.locator('.asleep-time b').innerText()
    await expect.poll(() => overlay.locator('.asleep-time b').innerText()).not.toBe(soFar)
    expect(await screen()).toEqual(last)
    await expectOk(instructor.command({ kind: 'speed', speed: 0.25 }))
    await electionButton(page).press('Enter')
    await page.keyboard.press('y')
    const pressAgain = async (): Promise<void> => {
      await overlay.getByText('You pressed: Start an election').waitFor()
      await electionButton(page).press('Enter')
    }
    await pressAgain()
    await page.context().setOffline(true)
    await page.getByText('Your network is gone').first().waitFor()
    await page.context().setOffline(false)
    await pressAgain()
    await page.reload()
    await pressAgain()
    await expectLayoutFits(page, [SHORT_VIEWPORT, LAPTOP_VIEWPORT])
    expect(await findAxeViolations(page)).toEqual([])
    await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
    await page.getByText(/Only its clock tells: 25\ss are gone\. You were right\./).waitFor()
    await instructor.first('facts', ({ facts }) => facts.some(({ kind }) => kind === 'resumed'))
    const facts = instructor.all('facts').flatMap(update => update.facts)
    expect(facts.filter(fact => fact.kind === 'acted' && fact.rule === null)).toMatchObject([
      { action: { kind: 'start-election' }, atMs: facts.find(({ kind }) => kind === 'resumed')?.atMs },
    ])
  })

  test('restores a solo round, paused, after a reload', async () => {
    const page = await app.visit('/solo?mission=election&seed=1')
    await startSoloRound(page)
    await startElection(page)
    await page.reload()
    await page.getByText('The round is paused.').waitFor()
    await waitForBoard(page, 'You are a candidate')
  })

  test('keeps an action pending while the laptop sleeps and a bot has the seat, and performs it once', async () => {
    const { page, proxy, instructor } = await joinAnn()
    const facts = () => instructor.all('facts').flatMap(update => update.facts)
    await page.clock.install()
    await page.reload()
    await waitForRound(page)
    await expectOk(
      instructor.command({ kind: 'fault', cluster: 0, type: 'pause', params: { nodes: ['A'] }, durationMs: 15_000 }),
    )
    await page.locator('.asleep').waitFor()
    await expectOk(instructor.command({ kind: 'speed', speed: 0.25 }))
    await electionButton(page).press('Enter')
    await page.getByText('You pressed').waitFor()
    proxy.goOffline()
    await until('the bot', () => describeFirstSeat(instructor) === 'Ann A away bot')
    await sleep(page)
    proxy.goOnline()
    await waitUntilSeated(instructor)
    await page.getByText('Your network is gone', { exact: true }).waitFor({ state: 'detached' })
    await page.getByText('You pressed: Start an election').waitFor()
    await electionButton(page).press('Enter')
    await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
    const { atMs } = await until('the end of the pause', () => facts().find(({ kind }) => kind === 'resumed'))
    await page.locator('.asleep').waitFor({ state: 'detached' })
    expect(facts().filter(fact => fact.kind === 'acted' && fact.rule === null)).toMatchObject([
      { action: { kind: 'start-election' }, atMs },
    ])
  })

  test('does not advance a solo round while the laptop sleeps, and performs the pending action once', async () => {
    // A fake clock cannot be uninstalled, so do not use a pooled page.
    const page = await visit(app.browser, 'about:blank')
    const overlay = page.locator('.asleep')
    onTestFinished(() => page.context().close())
    const fastForwardUntil = async (isPaused: boolean): Promise<void> => {
      while ((await overlay.isVisible()) !== isPaused) await page.clock.fastForward(3_000)
    }
    await page.clock.install()
    await page.goto(`${app.served.url}/healthz`)
    // With this seed the fault plan pauses A. At L0, heartbeats are sent only by hand.
    await startRoundWithDefaultPlan(page, missions['heartbeat']!, { seed: 1, level: 'L0', durationMs: 600_000 })
    await fastForwardUntil(true)
    await advanceToOption(page, 'heartbeat')
    await decisionOption(page, 'heartbeat').click()
    await overlay.getByText('You pressed').waitFor()
    await sleep(page)
    await page.keyboard.press('1')
    expect(await overlay.getByText('You pressed').count()).toBe(1)
    await expect.poll(() => overlay.locator('.asleep-time b').innerText()).toMatch(/^[12]?\d\ss$/)
    await fastForwardUntil(false)
    // The page saves its recording when it unloads.
    await page.reload()
    const saved = await page.evaluate(() => sessionStorage.getItem('netsplit-practice'))
    expect(saved?.match(/"kind":"heartbeat"/g)).toHaveLength(1)
  })
})
