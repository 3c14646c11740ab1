import { describe, expect, test } from 'vitest'
import { cuePositionsOf } from '#shared/lesson/plans/cues.ts'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { texts as betweenText } from '#text/between-rounds'
import { texts as homeText } from '#text/class-home'
import { texts as viewText } from '#text/instructor-view'
import { texts as controlText } from '#text/lesson-controls'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { isMissing } from '../../helpers/needs.ts'
import { createTestClass, expectOk, until } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { setUpApp } from '../browser.ts'
import { nextButton } from '../instructor/steps.ts'

const { next, results } = lessonPlanText
/** Long steps spare the pages most updates, but the server takes a longer one for a stall. */
const STEP_MS = 250

describe.skipIf(isMissing('chromium'))('a clicker', () => {
  const clock = new TestClock()
  const app = setUpApp('clicker', () => ({ clock }))

  test('runs the first lesson with Page Down alone, pressed in each tab in turn', async () => {
    const { opened, instructor, students } = await createTestClass(app.served.url, 1)
    const { links } = await instructor.first('instructorWelcome')
    const view = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    const projector = await view.context().newPage()
    await projector.goto(`${app.served.url}/projector#${opened.code}.${links?.projector}`)
    await projector.locator('.projector-code-letters').waitFor()
    // Playwright never hides a tab, so this one is told that it is hidden, and gets no more frames.
    await view.evaluate(() => {
      Object.defineProperty(document, 'hidden', { value: true })
      window.requestAnimationFrame = () => 0
    })

    let pressCount = 0
    const press = () => (pressCount++ % 2 === 0 ? projector : view).keyboard.press('PageDown')
    const offering = (label: string) => nextButton(view).filter({ hasText: label })
    async function pressFor(...labels: string[]): Promise<void> {
      for (const label of labels) {
        await offering(label).waitFor()
        await press()
      }
    }
    async function pressThroughStory(label: string): Promise<void> {
      await pressFor(label)
      await projector.locator('.projector-story').waitFor()
      let sentence = await view.locator('.read-aloud p').innerText()
      while (await view.getByText(betweenText.story.end).isHidden()) {
        await press()
        sentence = await view.locator('.read-aloud p', { hasNotText: sentence }).innerText()
      }
    }
    async function pressToProject(...selectors: string[]): Promise<void> {
      for (const selector of selectors) {
        await press()
        await Promise.all([view, projector].map(page => page.locator(selector).waitFor()))
      }
    }
    async function play(durationMs = Infinity): Promise<void> {
      await until('the round to run', () => instructor.lobby.phase === 'round' && !instructor.lobby.paused)
      for (let ms = 0; ms < durationMs && instructor.lobby.phase === 'round'; ms += STEP_MS) await clock.tick(STEP_MS)
    }

    const puzzle = [next.puzzle, next.attack, next.predict, next.uncover]
    await pressFor(...puzzle, ...puzzle, next.brief, next.practice)
    await play()
    await pressFor(next.start)
    // The question about the partition is due by then.
    await play(140_000)
    await view.getByRole('button', { name: controlText.poll.button }).waitFor()
    await press()
    await pressFor(next.votes, next.answer, viewText.bar.resume)
    await play()
    await pressFor(lessonPlanText.screens.answer, results.chart, results.cause, next.vote, next.answer)
    await pressThroughStory(results.story)
    await pressToProject('[data-card=silence]', '[data-card=quorum]')
    await pressFor(next.brief, next.start)
    await play()
    await view.locator('.projector-chart').waitFor()
    await pressToProject('[data-card=cap]', '.slide-sheet')
    await pressFor(next.challenge)
    await students[0]!.first('challenge')
    await expectOk(students[0]!.propose('quorum-store', 1, { readQuorum: 3, writeQuorum: 2 }))
    await pressFor(next.closeChallenge)
    await pressThroughStory(next.unsafeStory)
    await pressFor(lessonPlanText.cues.mistakes, lessonPlanText.cues.home, next.end)
    await offering(homeText.start).waitFor()

    const visited = instructor.all('session').map(({ running }) => running?.at)
    expect(visited).toEqual(expect.arrayContaining(cuePositionsOf(firstLesson)))
  }, 180_000)
})
