import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { playWithStudents } from '../../shared/debrief/students.ts'
import { expectLayoutFits, SHORT_VIEWPORT, setUpApp } from '../browser.ts'
import { resumeSoloRound } from '../student/resume-solo.ts'

// Each round is simulated beforehand and loaded paused, so the page never waits for the clock. Rounds played in real
// time are in test/e2e/missions/stories.

const ROUND_MS = 120_000
const RESUME_AT_MS = 50_000
/** Matches a value that was rendered without formatting. */
const UNFORMATTED_VALUE = /undefined|NaN|\[object/

describe('the mission', () => {
  const app = setUpApp('every-mission')

  test.each(Object.values(missions))('$id is drawn, fits a low screen, and shows its debrief', async mission => {
    const page = await app.visit('/healthz')
    const { recording } = playWithStudents(mission, { seed: 1, seats: [0], durationMs: ROUND_MS })
    await page.setViewportSize(SHORT_VIEWPORT)
    await resumeSoloRound(page, mission, recording, RESUME_AT_MS)
    await page.locator('.stage canvas, .drawing svg').first().waitFor()
    await expectLayoutFits(page, [SHORT_VIEWPORT])
    expect(await page.locator('.play-round').innerText()).not.toMatch(UNFORMATTED_VALUE)
    await page.getByRole('button', { name: 'End', exact: true }).click()
    await page.locator('.summary .result').waitFor({ state: 'attached' })
    expect(await page.locator('.summary').textContent()).not.toMatch(UNFORMATTED_VALUE)
  })
})
