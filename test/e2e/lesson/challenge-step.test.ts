import type { Page } from 'playwright-core'
import { describe, expect, test, vi } from 'vitest'
import { ChallengeRunner } from '#server/class/challenge-runner.ts'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { texts as classText } from '#text/challenges/class'
import { texts as challengeText } from '#text/challenges/quorum-store'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { expectOk, startTestServer } from '../../server/harness/classroom.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { findLayoutProblems } from '../../shots/layout-problems.ts'
import { PHONE_VIEWPORT, setUpApp } from '../browser.ts'
import { nextButton, pressSpaceFor } from '../instructor/steps.ts'
import { joinByLink, openClass } from '../journeys/steps.ts'

const { next } = lessonPlanText
const nameOf = (readQuorum: number, writeQuorum: number): string => challengeText.setting({ readQuorum, writeQuorum })
const proposalsOf = (page: Page) => page.getByRole('list', { name: classText.proposals }).getByRole('listitem')
const sliderValues = (page: Page) =>
  page.getByRole('slider').evaluateAll(sliders => sliders.map(slider => (slider as HTMLInputElement).valueAsNumber))

async function propose(page: Page, readQuorum: number, writeQuorum: number): Promise<void> {
  await page.getByRole('slider', { name: challengeText.readQuorum }).fill(String(readQuorum))
  await page.getByRole('slider', { name: challengeText.writeQuorum }).fill(String(writeQuorum))
  await page.getByRole('button', { name: classText.propose, exact: true }).click()
  await proposalsOf(page)
    .filter({ hasText: nameOf(readQuorum, writeQuorum) })
    .waitFor()
}

describe('the challenge step of a lesson', () => {
  const app = setUpApp('challenge-step')

  test('runs what a majority backs, survives a reload and a restart, and breaks a tie at the close', async () => {
    const { code, secret, instructor: commands } = await openClass(app)
    const ada = await joinByLink(app, code, 'Ada')
    const ben = await joinByLink(app, code, 'Ben')
    const cy = await joinByLink(app, code, 'Cy')
    const students = [ada, ben, cy]
    await ben.setViewportSize(PHONE_VIEWPORT)
    await expectOk(commands.command({ kind: 'session', plan: firstLesson }))
    const step = firstLesson.steps.findIndex(({ kind }) => kind === 'challenge')
    await expectOk(commands.command({ kind: 'session-go', step: step - 1, cue: 0 }))
    const instructor = await app.visit(`/instructor#${code}.${secret}`)
    const projector = await app.visit(`/projector#${code}.${secret}`)
    async function checkScreens(phase: string): Promise<void> {
      for (const [name, page] of Object.entries({ instructor, projector, laptop: ada, phone: ben })) {
        expect.soft(await findLayoutProblems(page, page === projector), `${phase}, ${name}`).toEqual([])
        expect.soft(await findAxeViolations(page), `${phase}, ${name}`).toEqual([])
      }
    }
    await pressSpaceFor(instructor, next.challenge)
    await projector.getByText(challengeText.task).waitFor()

    // Two proposals conflict, and neither moves a classmate's sliders.
    await propose(ada, 3, 2)
    await propose(ben, 5, 1)
    await proposalsOf(cy).nth(1).waitFor()
    expect(await proposalsOf(cy).first().innerText()).toMatch(/1 of 2 votes\s+Proposed by Ada\. Votes: Ada\./)
    await ada.getByText('No vote yet: Cy.').waitFor()
    expect(await Promise.all(students.map(sliderValues))).toEqual([
      [3, 2],
      [5, 1],
      [3, 3],
    ])
    await cy.getByRole('button', { name: classText.show({ setting: nameOf(5, 1) }) }).press('Enter')
    expect(await sliderValues(cy)).toEqual([5, 1])
    await checkScreens('proposals')

    // A reload loses no vote, which then makes a majority.
    await ada.reload()
    await proposalsOf(ada).first().getByText('Votes: Ada (you).').waitFor()
    await cy.getByRole('button', { name: `${classText.back}: ${nameOf(3, 2)}` }).press('Enter')
    for (const page of students) await page.getByRole('heading', { name: 'Run 1 is unsafe.' }).waitFor()
    expect(await sliderValues(ben)).toEqual([3, 2])
    expect(await proposalsOf(ben).count()).toBe(0)
    await projector.locator('.challenge-complaint').waitFor()

    // A restart keeps that run, and the one that it cuts off does not count.
    const stalled = vi.spyOn(ChallengeRunner.prototype, 'run').mockReturnValueOnce(new Promise(() => {}))
    await propose(cy, 5, 5)
    await ben.getByRole('button', { name: `${classText.back}: ${nameOf(5, 5)}` }).click()
    await ada
      .getByRole('status')
      .getByText(classText.running({ setting: nameOf(5, 5) }))
      .waitFor()
    stalled.mockRestore()
    const { port } = app.served.running
    await app.served.stop()
    await ada.getByRole('status').getByText(classText.offline).waitFor()
    app.served = await startTestServer({ folder: app.folder, port })
    await cy.reload()
    for (const page of students) {
      await proposalsOf(page).waitFor({ state: 'detached' })
      await page.getByText(classText.rule({ needed: 2, total: 3 })).waitFor()
    }
    await cy.getByRole('heading', { name: 'Run 1 is unsafe.' }).waitFor()
    await ada.getByText(classText.failed).waitFor()
    await cy.getByText('2 runs left').waitFor()

    // In a tie nothing runs, until the close runs the earlier proposal.
    await propose(ben, 4, 2)
    await propose(ada, 2, 4)
    await projector.getByText('0 of 1 cluster met the goal').waitFor()
    await instructor.locator('.notes').getByText('0 of 1 are done.').waitFor()
    await pressSpaceFor(instructor, next.closeChallenge)
    for (const page of students) await page.getByRole('heading', { name: 'Run 2 meets the goal!' }).waitFor()
    await projector.getByText('1 of 1 cluster met the goal').waitFor()
    for (const page of [projector, ada]) await page.getByText(challengeText.note).waitFor()
    expect(await projector.locator('main').innerText()).not.toMatch(/Ada|Ben|Cy/)
    await checkScreens('closed')

    await pressSpaceFor(instructor, next.unsafeStory)
    const sentence = await instructor.locator('.read-aloud p').innerText()
    await projector.locator('.story-step-sentence', { hasText: sentence }).waitFor()
    await instructor.keyboard.press('ArrowLeft')
    await nextButton(instructor).filter({ hasText: next.unsafeStory }).waitFor()
  }, 180_000)
})
