import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import type { Cue } from '#shared/classroom/session/plan.ts'
import { missionLesson } from '#shared/lesson/sessions/presets.ts'
import { isMissing } from '../../needs.ts'
import { expectOk, joinAt, until } from '../../server/harness/classroom.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { setUpApp } from '../browser.ts'
import { nextButton, pressSpaceFor, stepThroughStory } from '../instructor/steps.ts'
import { openClass, startIdleRound } from './steps.ts'

const waitForStep = (page: Page, kind: string): Promise<void> =>
  page.locator(`.projector-story [data-kind=${kind}] .sequence-figure svg`).first().waitFor()

const waitForStepNumber = (page: Page, n: number): Promise<void> =>
  page.getByRole('img', { name: `Step ${n} of` }).waitFor()

describe.skipIf(isMissing('headless'))('the story on the projector', () => {
  const app = setUpApp('story')

  /** Ends a round of two clusters, in the first of which node A led without votes. `cues` follow it in a lesson. */
  async function endRoundWithViolation(cues?: Cue[]) {
    const opened = await openClass(app)
    const { code, secret, instructor } = opened
    const culprit = await joinAt(app.served.url, code, { role: 'student', name: 'Ada' })
    for (const name of ['Ben', 'Cy']) await joinAt(app.served.url, code, { role: 'student', name })
    await startIdleRound(app, opened)
    if (cues !== undefined) {
      const steps = [{ kind: 'play', minutes: 10, cues: [{ kind: 'round', minutes: 5 }, ...cues] }] as const
      await expectOk(instructor.command({ kind: 'session', plan: { ...missionLesson('election'), steps } }))
    }
    await expectOk(culprit.act({ kind: 'start-election' }))
    await expectOk(culprit.act({ kind: 'become-leader' }))
    await until('the violation', () => instructor.all('clusterResult').some(({ causes }) => causes?.length))
    await expectOk(instructor.command({ kind: 'end' }))
    return (page: 'instructor' | 'projector') => app.visit(`/${page}#${code}.${secret}`)
  }

  async function vote(page: Page): Promise<void> {
    for (const label of ['Who caused it?', 'Start the vote', 'Show the answer']) await pressSpaceFor(page, label)
  }

  test('leads from the end of a round through the vote and the story to its what-if, with Space alone', async () => {
    const visit = await endRoundWithViolation()
    const [page, projector] = [await visit('instructor'), await visit('projector')]
    await projector.locator('.projector-chart').waitFor()
    await vote(page)
    const answer = await projector.locator('.is-answer h1').innerText()

    const kinds = await stepThroughStory(page, projector, 'Next round')
    expect(kinds.join(' ')).toMatch(/knowledge decision .*harm what-if$/)
    expect(await projector.locator('h1').innerText()).toBe(answer)
    expect(await projector.locator('.story-step-sentence').innerText()).toMatch(/^Had A /)
    await page.locator('.frame-bottom', { hasText: 'What is different this time?' }).waitFor()
    expect(await projector.locator('main').innerText()).not.toMatch(/Ada|Heron/)
    expect(await findAxeViolations(projector)).toEqual([])

    await Promise.all([page.reload(), projector.reload()])
    await waitForStep(projector, 'what-if')
    await pressSpaceFor(page, 'Next round')
    await projector.locator('.projector-briefing').waitFor()
  })

  test("offers another cluster's story only after the vote", async () => {
    const page = await (await endRoundWithViolation())('instructor')
    const project = page.getByRole('button', { name: 'Project its story' })
    await page.locator('.cluster-row', { hasNotText: 'Heron' }).click()
    await page.locator('.cluster-summary').click()
    expect(await project.count()).toBe(0)
    await vote(page)
    await project.click()
    await page.locator('.projector-story h1', { hasText: 'No safety violation' }).waitFor()
    await pressSpaceFor(page, 'The rule')
    await waitForStep(page, 'rule')
  })

  test('goes on with the lesson and back into the story, on one screen', async () => {
    const visit = await endRoundWithViolation([
      { kind: 'result', part: 'chart' },
      { kind: 'result', part: 'story' },
      { kind: 'terms' },
    ])
    const page = await visit('instructor')
    await stepThroughStory(page, page, 'The terms')
    await page.keyboard.press('w')
    await page.locator('.one-screen footer', { hasText: 'The terms' }).waitFor()
    await page.keyboard.press('Space')
    await page.locator('.slide-terms').waitFor()
    for (const kind of ['what-if', 'harm']) {
      await page.keyboard.press('ArrowLeft')
      await waitForStep(page, kind)
    }
  })

  test('follows the answer in a saved plan that does not list it', async () => {
    const results = (['chart', 'cause', 'answer'] as const).map((part): Cue => ({ kind: 'result', part }))
    const page = await (await endRoundWithViolation([...results, { kind: 'terms' }]))('instructor')
    await vote(page)
    await pressSpaceFor(page, 'The story')
    await page.getByRole('button', { name: 'Skip the rest of the story' }).waitFor()
    await page.keyboard.press('ArrowLeft')
    await nextButton(page).filter({ hasText: 'The story' }).waitFor()
    expect(await stepThroughStory(page, page, 'The terms')).toContain('what-if')
  })

  test("obeys the projector's own keys, and stays at its step after a reload", async () => {
    const projector = await (await endRoundWithViolation())('projector')
    for (const screen of ['.projector-chart', '.is-question', '.is-answer', '.projector-story']) {
      await projector.locator(screen).waitFor()
      await projector.keyboard.press('Space')
    }
    await projector.reload()
    await waitForStepNumber(projector, 2)
    await projector.keyboard.press('PageUp')
    await waitForStepNumber(projector, 1)
  })
})
