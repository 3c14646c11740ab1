import { describe, expect, test } from 'vitest'
import { playWithStudents } from '../../shared/debrief/students.ts'
import { expectLayoutFits, PHONE_VIEWPORT, SHORT_VIEWPORT, setUpApp, TABLET_VIEWPORT } from '../browser.ts'
import { resumeSoloRound } from '../student/resume-solo.ts'
import { chooseMenuItem, waitForCanvas, waitForDebrief } from '../student/steps.ts'
import { isMissing } from '../../needs.ts'
import { sampleMissions } from '../../missions.ts'

// Each round is simulated beforehand and loaded paused, so the page never waits for the clock. Rounds played in real
// time are in test/e2e/missions/stories.

const ROUND_MS = 120_000
const RESUME_AT_MS = 50_000
/** Matches a value that was rendered without formatting. */
const UNFORMATTED_VALUE = /undefined|NaN|\[object/
const VIEWPORTS = [SHORT_VIEWPORT, TABLET_VIEWPORT, PHONE_VIEWPORT]

describe.skipIf(isMissing('headless'))('the mission', () => {
  const app = setUpApp('every-mission')

  test.each(sampleMissions('election'))('$id fits small screens, in its round and its debrief', async mission => {
    const page = await app.visit('/healthz')
    const { recording } = playWithStudents(mission, { seed: 1, seats: [0], durationMs: ROUND_MS })
    await page.setViewportSize(SHORT_VIEWPORT)
    await resumeSoloRound(page, mission, recording, RESUME_AT_MS)
    await waitForCanvas(page)
    await expectLayoutFits(page, VIEWPORTS)
    expect(await page.locator('.play-screen').innerText()).not.toMatch(UNFORMATTED_VALUE)
    await chooseMenuItem(page, 'End the round')
    await waitForDebrief(page)
    await expectLayoutFits(page, VIEWPORTS)
    expect(await page.locator('.debrief-screen').textContent()).not.toMatch(UNFORMATTED_VALUE)
  })
})
