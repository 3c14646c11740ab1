import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { invariantName } from '#shared/describe/invariant-name.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { missions } from '#shared/missions/index.ts'
import { texts } from '#text/bots'
import { texts as listTexts } from '#text/fault-list'
import { texts as viewTexts } from '#text/instructor-view'
import { isMissing } from '../../helpers/needs.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, PHONE_VIEWPORT, setUpApp, SHORT_VIEWPORT } from '../browser.ts'
import { chooseFaults } from '../instructor/steps.ts'
import { tabTo } from '../puzzles/steps.ts'
import { showMistake } from '../replay/steps.ts'
import { hurryBots, list, openReplayWith, quickFault, waitForBots } from './steps.ts'

/** Longer than a whole run at the highest speed. */
const RUN = { timeout: 120_000 }

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name })

describe.skipIf(isMissing('chromium'))('a cluster of bots', () => {
  const app = setUpApp('bots')

  test('gives a stale read in six presses, and none with the correct rules', { timeout: 300_000 }, async () => {
    const invariant = invariantName(missions['replicated-log']!, 'linearizable')
    const page = await app.visit('/')
    await page.getByRole('link', { name: texts.title }).click()
    await list(page, texts.belief).selectOption('reads-alone')
    await chooseFaults(page, listTexts.sources.none.name)
    await page.getByText(texts.hints.awaitLeader).waitFor()
    // The speed only shortens the wait.
    await button(page, /^Speed/).click()
    await button(page, '4×').click()
    await page.getByText(texts.hints.inject({ invariant })).waitFor()
    await quickFault(page, 'Partition').click()
    await hurryBots(page)
    await page.locator('.live-incident', { hasText: /stale read/i }).waitFor(RUN)
    await page.getByText(texts.hints.cure).waitFor()
    const replay = await openReplayWith(button(page, texts.endAndReplay))
    await showMistake(replay)
    await replay.locator('.replay-account [data-part=decision]').waitFor()
    expect(await replay.locator('body').innerText()).not.toMatch(/student|score/i)
    await replay.close()
    const partition = await page.locator('.fault-effects b').innerText()

    await list(page, texts.belief).selectOption('')
    await page.getByText(texts.hints.repeating({ count: 1 })).waitFor()
    await page.locator('.live-incident').waitFor({ state: 'detached' })
    const cure = page.getByText(texts.comparison.notViolated.same)
    await cure.waitFor(RUN)
    const sentences = await cure.innerText()
    expect(sentences).toContain(`A run with a wrong belief violated “${invariant}” at`)
    expect(await page.locator('.fault-effects b').allInnerTexts()).toEqual([partition])
    expect(await page.locator('.safety-verdict').innerText()).toContain('Safe')
    await button(page, viewTexts.projection.start).click()
    await page.locator('.projector-cluster', { hasText: sentences }).waitFor()
  })

  test('shows a fault in every mission, and opens its replay', { timeout: 300_000 }, async () => {
    // From another mission with the same invariant, the first fault could go to the run that is being replaced.
    const page = await app.visit(`/bots#mission=${Object.keys(missions)[0]}&faults=none`)
    for (const { id } of Object.values(missions)) {
      await list(page, texts.mission).selectOption(id)
      await page.locator('.fault-effects').waitFor({ state: 'detached' })
      await page.locator(`[data-invariant="${Object.keys(missions[id]!.scoring.invariants)[0]}"]`).waitFor()
      await quickFault(page, 'Partition').click()
      await page.locator('.fault-label', { hasText: 'Partition' }).waitFor()
      const replay = await openReplayWith(button(page, texts.endAndReplay))
      await replay.getByText(`${topicHeading(id).name}, round 1`).waitFor()
      await replay.close()
    }
  })

  test('returns to the set-up before with Back, and keeps it through a reload', async () => {
    const page = await app.visit('/bots#mission=election')
    await list(page, texts.nodes).selectOption('3')
    await expect.poll(() => page.locator('.stage-label').count()).toBe(3)
    await page.reload()
    await expect.poll(() => page.locator('.stage-label').count()).toBe(3)
    await page.goBack()
    await expect.poll(() => page.locator('.stage-label').count()).toBe(5)
  })

  test('needs only a keyboard', async () => {
    const page = await app.visit('/bots#mission=election&faults=none')
    await waitForBots(page)
    await page.keyboard.press('Space')
    const paused = await page.getByText(/^Paused at/).innerText()
    await page.keyboard.press('s')
    await page.getByText(paused).waitFor({ state: 'detached' })
    await page.keyboard.press('c')
    await page.keyboard.press('Enter')
    await tabTo(page, button(page, /^Partition A$/))
    await page.keyboard.press('Enter')
    await page.locator('.fault-label').waitFor()
    await tabTo(page, list(page, texts.belief))
    await page.keyboard.press('ArrowDown')
    await page.getByText(texts.hints.repeating({ count: 1 })).waitFor()
    expect(await list(page, texts.belief).evaluate(element => element === document.activeElement)).toBe(true)
    expect(await findAxeViolations(page)).toEqual([])
  })

  test.each(['en', 'es'])('fits a laptop and a phone in the language %s', async language => {
    const page = await app.visit(`/bots?lang=${language}#mission=replicated-log&rules=commits-alone`)
    await waitForBots(page)
    await page.keyboard.press('Space')
    await page.locator('.frame-bottom .icon-step').waitFor()
    await expectLayoutFits(page, [LAPTOP_VIEWPORT, SHORT_VIEWPORT])
    await expectLayoutFits(page, [PHONE_VIEWPORT], false)
    await page.locator('.quick-fault').first().click()
    await page.locator('.fault-effects [data-fault=partition]').waitFor()
  })

  test('shows the cluster and its belief in its own tab if no projector view answers', async () => {
    const page = await app.visit('/bots#mission=replicated-log&rules=reads-alone&faults=none')
    await button(page, viewTexts.projection.start).click()
    await page.locator('.projector-cluster', { hasText: 'the bots believe' }).waitFor()
    await button(page, 'Partition').click()
    await button(page, viewTexts.projection.leave).click()
    await page.locator('.bots .fault-label').waitFor()
  })
})
