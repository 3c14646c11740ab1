import { describe, expect, test } from 'vitest'
import { scenarios } from '#shared/missions/index.ts'
import { done } from '../../server/harness/classroom.ts'
import { needs } from '../../needs.ts'
import { barriers } from '../../shots/axe.ts'
import { fitsAt, laptop, low, site } from '../browser.ts'
import { SHORTCUT_GUARD_MS } from '#client/model/student/selection.ts'
import { annAt } from './ann.ts'
import { sit } from '../../shared/reveal/students.ts'
import { takeUp } from './played-so-far.ts'

describe.skipIf(needs('chromium'))("the student's debrief", () => {
  const at = site('reveal', () => ({ newSeed: () => 1 }))
  const ann = annAt(at)

  test('in a class, settles a bet that survived a reload, and interrupts a retry for a question', async () => {
    const { page, instructor } = await ann('heartbeat')
    await done(instructor.command({ kind: 'stand-in', afterS: 0 }))
    await done(
      instructor.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['A'] }, durationMs: null }),
    )
    await done(instructor.command({ kind: 'speed', speed: 4 }))
    await page.locator('.bet').getByText('Dead, slow, or cut off?').waitFor()
    await done(instructor.command({ kind: 'pause' }))
    await page.waitForTimeout(SHORTCUT_GUARD_MS)
    await page.keyboard.press('z')
    await page.getByText('Your bet: “Cut off”.').waitFor()
    await page.reload()
    await page.locator('.dock').waitFor()
    await done(instructor.command({ kind: 'end' }))
    await page.getByRole('heading', { name: 'They were not gone. You were.' }).waitFor()
    expect(await page.locator('.settled-bets li').innerText()).toContain('“Cut off” was right.')
    await page.locator('.reveal:not(.is-lifting)').waitFor()
    await fitsAt(page, [low, laptop])
    expect(await barriers(page)).toEqual([])
    await page.keyboard.press('1')
    await page.getByRole('button', { name: 'Pause' }).waitFor()
    await done(instructor.command({ kind: 'ask', text: 'Could anybody have known?', options: ['Yes', 'No'] }))
    await page.getByText('Your instructor asks').waitFor()
  })

  test('in solo play, opens what-if at the mistake and compares a retry with the first attempt', async () => {
    const mission = scenarios['heartbeat']!
    const page = await at.visit('/solo')
    await takeUp(page, mission, sit(mission, { seed: 1, seats: [0], slips: 4, durationMs: 120_000 }).recording, 120_000)
    await page
      .locator('.reveal:not(.is-lifting)')
      .getByText(/\d+ of 100 tries/)
      .waitFor()
    expect(await page.locator('.reveal .moment-list li').count()).toBe(3)
    const earned = await page.locator('.result strong').innerText()
    const opened = page.context().waitForEvent('page')
    await page.keyboard.press('3')
    await (await opened).locator('.what-if').waitFor()
    await (await opened).close()
    await page.keyboard.press('1')
    await page.locator('.dock').waitFor()
    await page.reload()
    await page.getByRole('button', { name: 'End', exact: true }).click()
    await page.getByText(`before: ${earned}`).waitFor()
  })
})
