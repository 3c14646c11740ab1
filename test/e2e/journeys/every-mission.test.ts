import { describe, expect, test } from 'vitest'
import { scenarios } from '#shared/missions/index.ts'
import { sit } from '../../shared/reveal/students.ts'
import { fitsAt, low, site } from '../browser.ts'
import { takeUp } from '../student/played-so-far.ts'

// Each round is simulated beforehand and loaded paused, so the page never waits for the clock. Rounds played in real
// time are in test/e2e/missions/stories.

const ROUND_MS = 120_000
const SHOWN_MS = 50_000
/** Matches a value that was rendered without formatting. */
const RAW = /undefined|NaN|\[object/

describe('the mission', () => {
  const at = site('every-mission')

  test.each(Object.values(scenarios))('$id is drawn, fits a low screen, and shows its debrief', async mission => {
    const page = await at.visit('/healthz')
    const { recording } = sit(mission, { seed: 1, seats: [0], durationMs: ROUND_MS })
    await page.setViewportSize(low)
    await takeUp(page, mission, recording, SHOWN_MS)
    await page.locator('.stage canvas, .drawing svg').first().waitFor()
    await fitsAt(page, [low])
    expect(await page.locator('.play-round').innerText()).not.toMatch(RAW)
    await page.getByRole('button', { name: 'End', exact: true }).click()
    await page.locator('.reveal .result').waitFor({ state: 'attached' })
    expect(await page.locator('.reveal').textContent()).not.toMatch(RAW)
  })
})
