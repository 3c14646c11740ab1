import { describe, expect, test } from 'vitest'
import { texts as betweenText } from '#text/between-rounds'
import { texts as faultText } from '#text/faults'
import { texts } from '#text/instructor'
import { texts as replayText } from '#text/replay'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { isMissing } from '../../helpers/needs.ts'
import { joinAt } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { leadWithoutMajority } from '../../server/harness/large-class.ts'
import { drawPartition, setUpApp } from '../browser.ts'
import { endRound, healButton, invariantRow, pauseRound, waitForStage } from '../instructor/round-steps.ts'
import { chooseSingleRound } from '../instructor/steps.ts'

describe.skipIf(isMissing('headless'))('an instructor', () => {
  const clock = new TestClock()
  const app = setUpApp('instructor', () => ({ clock }))

  test('opens a class, sees a violation, draws a partition, and shows the replay in full screen', async () => {
    const page = await app.visit('/instructor')
    const press = (name: string) => page.getByRole('button', { name }).click()
    await page.getByRole('radio', { name: /^No/ }).check()
    await press(texts.open.button)
    await chooseSingleRound(page, 'election')
    const student = await joinAt(app.served.url, new URL(page.url()).hash.slice(1), { role: 'student', name: 'Ana' })
    await press(lessonPlanText.next.brief)
    await press(lessonPlanText.next.start)
    await waitForStage(page)
    await leadWithoutMajority(student)
    await clock.advance(2_000)
    await invariantRow(page, 'quorum-to-lead', 'broken').waitFor()
    await pauseRound(page)
    await drawPartition(page)
    await healButton(page, faultText.types.partition.title).waitFor()
    await endRound(page)

    await page.locator('.between-rounds .cluster-row').click()
    await page.goto(
      app.served.url + (await page.getByRole('link', { name: betweenText.openReplay }).getAttribute('href')),
    )
    await page.locator('.lanes-bar.is-fault').first().waitFor()
    await press(replayText.projector.start)
    await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(true)
  })
})
