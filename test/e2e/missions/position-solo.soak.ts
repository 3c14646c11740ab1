import { expect, test } from 'vitest'
import { countedInFigure8, mission } from '../../shared/missions/replicated-log/counting.ts'
import { setUpApp } from '../browser.ts'
import { resumeSoloRound } from '../student/resume-solo.ts'
import {
  advanceToOption,
  chooseMenuItem,
  chooseOption,
  resumeRound,
  leaveBriefing,
  waitForDebrief,
} from '../student/steps.ts'

const app = setUpApp('position-alone')

test('solo play seats the student at a chosen start position, which is in the URL and survives a reload', async () => {
  const page = await app.visit('/course#replicated-log')
  await page.getByRole('link', { name: 'Seven different logs' }).click()
  await leaveBriefing(page)
  await advanceToOption(page, 'grant-vote')
  expect(page.url()).toContain('position=figure-7')
  await page.reload()
  await resumeRound(page)
  await chooseMenuItem(page, 'End the round')
  await waitForDebrief(page)
  await page.getByRole('button', { name: 'Continue' }).click()
  await page.getByRole('heading', { name: /Who can be elected/ }).waitFor()
})

test('a student who committed the old entry in Figure 8 truncates it, and the debrief says so', async () => {
  const { recording, truncatedAtMs } = countedInFigure8()
  const page = await app.visit('/course')
  await resumeSoloRound(page, mission, recording, truncatedAtMs - 1)
  await resumeRound(page)
  await advanceToOption(page, 'truncate-and-accept')
  await chooseOption(page, 'truncate-and-accept')
  await page.locator('[data-option="truncate-and-accept"]').waitFor({ state: 'detached' })
  await chooseMenuItem(page, 'End the round')
  await waitForDebrief(page)
  await page.getByRole('button', { name: 'Continue' }).click()
  await page.getByText('Entry 2 was committed too early, and was overwritten.').waitFor()
  expect(await page.locator('.position-picture tr:has(.is-own) del').allTextContents()).toEqual(['2', '4'])
})
