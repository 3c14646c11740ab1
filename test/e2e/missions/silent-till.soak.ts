import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { playWithStudents } from '../../shared/review/debrief/students.ts'
import { setUpApp } from '../browser.ts'
import { resumeSoloRound } from '../student/resume-solo.ts'
import { resumeRound } from '../student/steps.ts'

const app = setUpApp('silent-till')

/** With this seed, the till answers its last waiting client at this time, and then hears nothing for 25 s. */
const SILENCE = { seed: 6, fromMs: 41_000 }

test('a till that hears nothing is offered a bet before its next client request', async () => {
  const mission = missions['exactly-once']!
  const { recording } = playWithStudents(mission, { seed: SILENCE.seed, seats: [0], durationMs: 120_000 })
  const page = await app.visit('/solo')
  await resumeSoloRound(page, mission, recording, SILENCE.fromMs)
  await resumeRound(page)
  await page.locator('[data-card^="bet"]').waitFor()
  expect(await page.locator('.queue-stack:enabled').count()).toBe(0)
})
