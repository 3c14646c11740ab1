import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { missionLesson } from '#shared/lesson/plans/presets.ts'
import { texts } from '#text/bots'
import { texts as viewTexts } from '#text/instructor-view'
import { texts as lessonTexts } from '#text/lesson-plans'
import { texts as projectorTexts } from '#text/projector'
import { texts as slideTexts } from '#text/slides'
import { isMissing } from '../../helpers/needs.ts'
import { createTestClass, expectOk } from '../../server/harness/classroom.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, setUpApp, SHORT_VIEWPORT } from '../browser.ts'
import { nextButton } from '../instructor/steps.ts'

const RETRIES: BotSetup = { missionId: 'exactly-once', rules: 'new-key', faults: 'none' }
const BELIEF = 'A retry is a new request, so it gets a new key.'

const lessonWith = (bots?: BotSetup): LessonPlan => ({
  ...missionLesson('election'),
  steps: [
    { kind: 'demo', minutes: 4, cues: [{ kind: 'demo', ...(bots && { bots }) }] },
    { kind: 'concepts', minutes: 1, cues: [{ kind: 'text', title: 'Afterwards', markdown: '' }] },
  ],
})

const pictureOf = (page: Page) => page.locator('.projector-cluster')
const partition = (page: Page) =>
  page
    .getByRole('button', { name: /^Partition/ })
    .first()
    .click()
const partitionedPictureOf = (page: Page) => page.locator('.projector-cluster.has-fault')

describe.skipIf(isMissing('chromium'))('the lesson step "A cluster of bots"', () => {
  const app = setUpApp('bots-step')

  async function openStep(plan: LessonPlan) {
    const { opened, instructor } = await createTestClass(app.served.url, 0)
    const { links } = await instructor.first('instructorWelcome')
    await expectOk(instructor.command({ kind: 'session', plan }))
    const view = await app.visit(`/instructor?renderer=canvas#${opened.code}.${opened.secret}`)
    const projectorPath = `/projector?renderer=canvas#${opened.code}.${links?.projector}`
    async function openTab(url = app.served.url + projectorPath): Promise<Page> {
      const tab = await view.context().newPage()
      await tab.goto(url)
      return tab
    }
    return {
      view,
      instructor,
      projectorPath,
      openTab,
      viewUrl: `${app.served.url}/instructor#${opened.code}.${opened.secret}`,
    }
  }

  test('projects its stored set-up without a press, pauses with Space, and moves on with a clicker', async () => {
    const { view, openTab } = await openStep(lessonWith(RETRIES))
    await view.getByText(texts.unfollowed).waitFor()
    const projector = await openTab()
    await pictureOf(projector).getByText(BELIEF).waitFor()
    await view.getByText(texts.unfollowed).waitFor({ state: 'detached' })
    await partition(view)
    await partitionedPictureOf(projector).waitFor()
    await projector.keyboard.press('Space')
    await projector.getByText(projectorTexts.cluster.paused).waitFor()
    await nextButton(view).getByText(viewTexts.bar.resume).waitFor()
    await expectLayoutFits(view, [SHORT_VIEWPORT, LAPTOP_VIEWPORT])
    await projector.keyboard.press('PageDown')
    await projector.getByRole('heading', { name: 'Afterwards' }).waitFor()
    await projector.keyboard.press('PageUp')
    await pictureOf(projector).getByText(projectorTexts.cluster.noFault).waitFor()
  })

  test('plays the choices that were made in the editor', async () => {
    const { opened } = await createTestClass(app.served.url, 1)
    const view = await app.visit(`/instructor?renderer=canvas#${opened.code}.${opened.secret}`)
    const { edit, cues } = lessonTexts
    await view.getByRole('button', { name: edit.open }).click()
    await view.getByText(edit.addCue).click()
    await view.getByRole('button', { name: cues.demo }).click()
    const field = (name: string) => view.locator('.bots-fields').getByRole('combobox', { name })
    await field(texts.mission).selectOption({ label: 'Retries' })
    await field(texts.belief).selectOption({ label: texts.misconception({ statement: BELIEF }) })
    await view.getByRole('button', { name: edit.start }).click()
    await nextButton(view).getByText(cues.demo).click()
    await view.getByRole('button', { name: texts.restart }).waitFor()
    expect(await field(texts.belief).locator(':checked').textContent()).toContain(BELIEF)
  })

  test('plays the slide of an earlier version, also after a reload', async () => {
    const { view, openTab } = await openStep(lessonWith())
    const projector = await openTab()
    const picture = pictureOf(projector).getByText(texts.caption.correct({ mission: 'Leader election' }))
    await picture.waitFor()
    await partition(view)
    await partitionedPictureOf(projector).waitFor()
    await view.reload()
    await partitionedPictureOf(projector).waitFor({ state: 'detached' })
    await picture.waitFor()
  })

  test('keeps its run through one-screen mode, and pauses it for a vote', async () => {
    const { view, instructor } = await openStep(lessonWith(RETRIES))
    await partition(view)
    await view.keyboard.press('w')
    await partitionedPictureOf(view).waitFor()
    await expectOk(instructor.command({ kind: 'ask', text: 'Twice?', options: ['Yes', 'No'] }))
    await pictureOf(view).waitFor({ state: 'detached' })
    await expectOk(instructor.command({ kind: 'dismiss' }))
    await partitionedPictureOf(view).getByText(projectorTexts.cluster.paused).waitFor()
    await view.keyboard.press('Space')
    await view.getByText(projectorTexts.cluster.paused).waitFor({ state: 'detached' })
    await view.keyboard.press('w')
    await view.locator('.fault-label').waitFor()
  })

  test('leaves the projector to the visible tab when a hidden one starts later', async () => {
    const { view, openTab, viewUrl } = await openStep(lessonWith(RETRIES))
    const projector = await openTab()
    await partition(view)
    await partitionedPictureOf(projector).waitFor()
    // Later tests reuse the context, and a hidden page draws no stage.
    await using _script = await view
      .context()
      .addInitScript(() => Object.defineProperty(document, 'hidden', { value: true }))
    const hidden = await openTab(viewUrl)
    await hidden.locator('.stage-twin').waitFor({ state: 'attached' })
    await hidden.getByRole('button', { name: viewTexts.projection.start }).waitFor()
    await partitionedPictureOf(projector).waitFor()
  })

  test('tells a projector view in another browser how to show the cluster', async () => {
    const { projectorPath } = await openStep(lessonWith(RETRIES))
    const projector = await app.visit(projectorPath)
    await projector.getByText(slideTexts.bots.elsewhere).waitFor()
    expect(await projector.locator('main').innerText()).toContain(slideTexts.bots.title({ mission: 'Retries' }))
  })
})
