// The layout of the instructor view in states and at sizes that the tour of all screens does not reach.
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { labelledFaults } from '#shared/describe/faults.ts'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { texts as betweenText } from '#text/between-rounds'
import { texts } from '#text/instructor'
import { texts as studentText } from '#text/students'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { isMissing } from '../../helpers/needs.ts'
import { sampleCases } from '../../helpers/sample-sizes.ts'
import { createTestClass, expectOk, factsOf, startRound } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { leadWithoutMajority } from '../../server/harness/large-class.ts'
import { startGuidedRound } from '../../server/harness/lesson.ts'
import { findLayoutProblems } from '../../shots/layout-problems.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, setUpApp, SHORT_VIEWPORT } from '../browser.ts'
import { openPausedRound } from './paused-round.ts'
import { healButton, openFault, showSection, waitForStage } from './round-steps.ts'
import { pressSpaceFor, visibleControls } from './steps.ts'

const SMALL_VIEWPORT = { width: 1024, height: 600 }
const SIZES = [LAPTOP_VIEWPORT, SHORT_VIEWPORT, SMALL_VIEWPORT]
const CONTROLS_MAX = { lobby: 16, round: 29, debrief: 17 }
const ALL = [...'ABCDE']

/** Returns the elements that need scrolling. */
const overflowing = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    [...document.querySelectorAll('*')]
      .filter(element => {
        const style = getComputedStyle(element)
        const scrolls = element === document.documentElement || /auto|scroll/.test(style.overflowY + style.overflowX)
        return (
          scrolls && (element.scrollHeight > element.clientHeight + 1 || element.scrollWidth > element.clientWidth + 1)
        )
      })
      .map(element => element.className || element.tagName),
  )

async function expectFewControls(page: Page, screen: keyof typeof CONTROLS_MAX, ...others: string[]): Promise<void> {
  const controls = [...(await visibleControls(page)), ...others]
  expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(CONTROLS_MAX[screen])
}

async function expectNoScrolling(page: Page): Promise<void> {
  for (const size of [SHORT_VIEWPORT, LAPTOP_VIEWPORT]) {
    await page.setViewportSize(size)
    await expect.poll(() => overflowing(page)).toEqual([])
  }
}

describe.skipIf(isMissing('chromium'))('the layout of the instructor view', () => {
  const clock = new TestClock()
  const app = setUpApp('instructor-layout', () => ({ clock }))

  test('has few controls for eight clusters in the lobby, and with a fault and a violation', async () => {
    const { opened, instructor, students } = await createTestClass(app.served.url, 40)
    const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    await page.getByText(texts.activities.print).waitFor()
    await expectFewControls(page, 'lobby')

    await expectOk(instructor.command({ kind: 'session', plan: firstLesson }))
    await startGuidedRound(instructor, firstLesson, true)
    const params = { from: ALL, to: ALL, share: 100 }
    await expectOk(instructor.command({ kind: 'fault', cluster: null, type: 'loss', params, durationMs: null }))
    // A student acknowledges a write that no other replica has received.
    const { node, local: request } = await clock.advanceUntil('a write', () =>
      factsOf(instructor, 0)
        .filter(fact => fact.kind === 'requested')
        .find(({ operation }) => 'value' in operation),
    )
    const seat = instructor.lobby.clusters[0]?.seats.find(item => item.node === node)
    const student = students.find(item => item.all('welcome')[0]?.student === seat?.student)!
    await expectOk(student.act({ kind: 'store', request, durable: true }))
    await expectOk(student.act({ kind: 'reply-ok', request }))
    await clock.advanceUntil('the violation', () =>
      instructor.all('clusterResult').some(({ incidents }) => incidents?.length),
    )
    await page.locator('.live-incident').waitFor()
    await healButton(page, 'Drop 100%').waitFor()
    // The stage is one tab stop, and counts as one control.
    await expectFewControls(page, 'round', 'the stage')
    expect(await overflowing(page)).not.toContain('cluster-list')
    await expectOk(instructor.command({ kind: 'pause' }))
  })

  test('has few controls for eight clusters in the vote of a debrief', async () => {
    const { opened, instructor, students } = await createTestClass(app.served.url, 24)
    await startRound(instructor, 3, false, { mission: 'quorum-store', level: 'L2' })
    await expectOk(instructor.command({ kind: 'end' }))
    await clock.advanceUntil('the end', () => instructor.all('recordings')[0])
    const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    for (const label of [lessonPlanText.results.cause, lessonPlanText.next.vote]) await pressSpaceFor(page, label)
    const { question } = await instructor.first('question', message => message.question !== null)
    for (const [index, { room }] of students.entries()) {
      const option = (question!.correctAnswer!.option + (index % 2)) % 3
      room.send('answer', { seq: 100, question: question?.n, option, confidence: null })
    }
    await page.getByText(betweenText.areRight({ right: 12, total: 24 })).waitFor()
    await page.getByRole('button', { name: lessonPlanText.next.answerNow }).waitFor()
    expect(await page.locator('.cluster-row').count()).toBe(8)
    await expectFewControls(page, 'debrief')
  })

  test('needs no scrolling to confirm that a student is removed', async () => {
    const { opened } = await createTestClass(app.served.url, 3)
    const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    await page.locator('.seating').getByText('Student 2').click()
    await page.getByRole('button', { name: studentText.remove.button, exact: true }).click()
    await expectNoScrolling(page)
  })

  test('needs no scrolling in a round, and keeps the size of the stage when Advanced is on', async () => {
    const { page } = await openPausedRound(app, { studentCount: 1 })
    await expectNoScrolling(page)
    const before = await page.locator('.stage').boundingBox()
    await showSection(page, 'metrics')
    expect(await page.locator('.stage').boundingBox()).toEqual(before)
  })

  test.each([
    ['en', 'All clusters are paused.'],
    ['es', 'Clústeres en pausa.'],
  ])(
    'says that the round is paused beside its last event and Next event, at every size (%s)',
    async (language, text) => {
      const { page, whileRunning } = await openPausedRound(app, { mission: 'replicated-log' })
      await whileRunning(() => clock.advance(10_000))
      await page.goto(page.url().replace('?', `?lang=${language}&`))
      await showSection(page, 'faults')
      await page.locator('.stage-event').waitFor()
      for (const size of SIZES) {
        await expectLayoutFits(page, [size])
        expect(await page.getByText(text).isVisible(), `${size.width}x${size.height}`).toBe(true)
      }
    },
  )

  test('fits faults and metrics with 44 px hit areas despite a long title, a plan and a lesson', async () => {
    const { page, whileRunning } = await openPausedRound(app, {
      studentCount: 2,
      mission: 'quorum-store',
      hasFaultPlan: true,
    })
    await whileRunning(() => clock.advance(3_000))
    await showSection(page, 'lesson')
    await page.getByRole('button', { name: 'Lessons', exact: true }).click()
    await page.getByRole('button', { name: /^Start: First lesson/ }).click()
    await page.locator('.session-strip [aria-current="step"]').waitFor()
    for (const language of ['en', 'es']) {
      if (language === 'es') await page.goto(page.url().replace('?', '?lang=es&'))
      await waitForStage(page)
      for (const section of ['metrics', 'faults'] as const) {
        await showSection(page, section)
        await expectLayoutFits(page, SIZES)
      }
    }
    // The per-node buttons, at the size where they are smallest.
    await openFault(page, 'loss')
    await page.locator('.nodes-field select').first().selectOption('these')
    await page.locator('.node-chips').waitFor()
    await expect.poll(() => findLayoutProblems(page, true)).toEqual([])
    await page.evaluate(() => {
      const sheet = new CSSStyleSheet()
      sheet.replaceSync('.node-chips button::after { content: none; }')
      document.adoptedStyleSheets.push(sheet)
    })
    const problems = await findLayoutProblems(page, true)
    expect(
      problems.filter(problem => problem.startsWith('reaches less than 44 px')),
      'without their reach they are found',
    ).toHaveLength(5)
  })

  test('keeps the incident and availability in view on a small screen', async () => {
    const { page, students, whileRunning } = await openPausedRound(app, { studentCount: 5 })
    await page.setViewportSize(SMALL_VIEWPORT)
    await whileRunning(() => leadWithoutMajority(students[0]!).then(() => clock.advance(1_000)))
    await page.locator('.live-incident').waitFor()
    const boxOf = async (selector: string) => (await page.locator(selector).boundingBox())!
    const incident = await boxOf('.live-incident')
    const footer = await boxOf('.safety-footer')
    expect(incident.y + incident.height).toBeLessThanOrEqual(footer.y)
    expect(footer.y + footer.height).toBeLessThanOrEqual((await boxOf('.frame-bottom')).y)
    const more = page.locator('.safety-more')
    expect(await more.count()).toBe(0)
    await page.setViewportSize({ ...SMALL_VIEWPORT, height: SMALL_VIEWPORT.height - 50 })
    await more.click()
    await page.locator('.safety-panel').evaluate(panel => panel.scrollTo(0, panel.scrollHeight))
    await more.waitFor({ state: 'detached' })
  })

  test("keeps every node's log in view on a small screen with Advanced on", async () => {
    const { page, whileRunning } = await openPausedRound(app, { mission: 'replicated-log' })
    await whileRunning(() => clock.advance(10_000))
    await page.setViewportSize(SMALL_VIEWPORT)
    await showSection(page, 'faults')
    await page.locator('.held .is-held').first().waitFor()
    await expect.poll(() => page.locator('.held').evaluate(held => held.scrollHeight - held.clientHeight)).toBe(0)
  })

  test("keeps each fault form's presets, start, preview and Heal visible at every size", async () => {
    const { page } = await openPausedRound(app)
    await openFault(page, 'pause')
    await page.getByRole('button', { name: 'A short stall' }).click()
    await page.locator('.fault-label').waitFor()
    for (const size of sampleCases(SIZES.toReversed(), 1)) {
      await page.setViewportSize(size)
      const hidden = async (selector: string): Promise<string[]> =>
        page.evaluate(
          query =>
            [...document.querySelectorAll(query)]
              .filter(element => {
                const box = element.getBoundingClientRect()
                const top = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)
                return (
                  box.bottom > innerHeight ||
                  box.right > innerWidth ||
                  top === null ||
                  !(element.contains(top) || top.contains(element))
                )
              })
              .map(element => element.textContent ?? ''),
          selector,
        )
      for (const type of Object.keys(labelledFaults)) {
        await page.getByRole('button', { name: 'More faults' }).click()
        await page.getByText('All other faults').click()
        expect(await hidden('.fault-key, .quick-fault'), `More faults at ${size.width}x${size.height}`).toEqual([])
        await page.locator(`.more-faults [data-fault="${type}"]`).click()
        await page.locator('.fault-preview').waitFor()
        expect(
          await hidden('.preset, .palette-start .button, .fault-preview, .fault-label button'),
          `${type} at ${size.width}x${size.height}`,
        ).toEqual([])
        await page.keyboard.press('Escape')
      }
    }
  })
})
