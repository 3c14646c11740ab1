import type { Page } from 'playwright-core'
import { beforeAll, describe, expect, test } from 'vitest'
import type { CreatedClass } from '#shared/wire/messages.ts'
import { texts } from '#text/add-to-lesson'
import { texts as momentText } from '#text/ask-moment'
import { texts as controlText } from '#text/lesson-controls'
import { texts as planText } from '#text/lesson-plans'
import { texts as projectorText } from '#text/projector'
import { texts as replayText } from '#text/replay'
import { texts as voteText } from '#text/vote'
import { expectOk, joinAt, openClassAt } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { joinMessyClass } from '../../server/harness/messy-class.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, setUpApp } from '../browser.ts'

const SEEN = '.projector-moment [data-side="saw"] .board-picture'
const TRUTH = '.projector-moment [data-side="truth"]'
const PROJECTORS = [{ width: 1024, height: 768 }, LAPTOP_VIEWPORT]

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()

describe('a moment of a past round as a question', () => {
  const clock = new TestClock()
  const app = setUpApp('lesson-moment', () => ({ clock, newSeed: () => 3 }))
  let opened: CreatedClass
  let instructor: TestPage
  let recordingId: string

  beforeAll(async () => {
    opened = await openClassAt(app.served.url)
    ;({ instructor } = await joinMessyClass(app.served.url, opened, clock, 5))
    const command = (sent: Parameters<typeof instructor.command>[0]) => expectOk(instructor.command(sent))
    await command({ kind: 'set-up', missionId: 'quorum-store', stage: 'unguided', level: 'L2', clusterSize: 5 })
    await command({ kind: 'brief' })
    await command({ kind: 'start', chaos: true })
    await command({ kind: 'fault', cluster: null, type: 'partition', params: { side: ['A', 'B'] }, durationMs: 40_000 })
    await clock.advance(60_000)
    await command({ kind: 'end' })
    recordingId = (await clock.advanceUntil('the end', () => instructor.all('recordings')[0])).recordings[0]!.id
    await command({ kind: 'session', plan: null })
  }, 60_000)

  /** Opens the instructor view, the projector view and the replay in one browser, and a student's page in another. */
  async function openScreens(studentName: string) {
    const view = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    await view.locator('.instructor').waitFor()
    async function openTab(path: string): Promise<Page> {
      const tab = await view.context().newPage()
      await tab.setViewportSize(LAPTOP_VIEWPORT)
      await tab.goto(app.served.url + path)
      return tab
    }
    const projector = await openTab(`/projector#${opened.code}.${opened.secret}`)
    const replay = await openTab(`/replay/${recordingId}`)
    const student = await app.visit(`/play?code=${opened.code}#name=${studentName}`)
    await replay.locator('.replay-row').first().click()
    await replay.getByRole('radio', { name: 'A', exact: true }).click()
    await replay.locator('.moment-options').waitFor()
    return { view, projector, replay, student }
  }

  test('is offered under Ask while its replay is projected, which goes on after the vote', async () => {
    const { view, projector, replay, student } = await openScreens('Ana')
    await press(replay, replayText.projector.start)
    await projector.locator('.replay-projected').waitFor()
    await press(view, voteText.key)
    await press(view, controlText.poll.sendAfter)
    await student.locator('.question-options button').first().click()
    await projector.locator(SEEN).waitFor()
    await view.getByRole('dialog').getByRole('button', { name: voteText.debrief }).click()
    await projector.locator(TRUTH).waitFor()
    await press(view, controlText.poll.takeOff)
    await projector.locator('.replay-projected').waitFor()
    await press(replay, replayText.projector.stop)
  })

  test.each(['another tab', 'its own tab'])('is asked from a replay that is projected in %s', async where => {
    const { view, projector, replay, student } = await openScreens(`In-${where.slice(0, 3)}`)
    const isOwnTab = where === 'its own tab'
    await view.close()
    if (isOwnTab) await projector.close()
    await press(replay, replayText.projector.start)
    await press(replay, controlText.poll.sendAfter)
    await student.locator('.question-options button').first().click()
    if (!isOwnTab) await projector.locator(SEEN).waitFor()
    await replay.getByRole('button', { name: voteText.debrief }).waitFor()
    // A window cannot be resized in full screen.
    await replay.evaluate(() => document.fullscreenElement && document.exitFullscreen())
    await expectLayoutFits(replay, PROJECTORS)
    expect(await findAxeViolations(replay)).toEqual([])
    await press(replay, voteText.debrief)
    await student.locator('.vote').waitFor()
    if (!isOwnTab) await projector.locator(TRUTH).waitFor()
    await press(replay, controlText.poll.takeOff)
    await student.locator('.question').waitFor({ state: 'detached' })
  })

  test('is typed and asked without projecting the replay, and then offered for a lesson', async () => {
    const { view, projector, replay, student } = await openScreens('Dev')
    await replay.goto(`${app.served.url}/replay/${recordingId}#t=1&node=A`)
    await replay.locator('.moment-options').waitFor({ state: 'detached' })
    await press(replay, momentText.ask)
    const fields = replay.getByRole('dialog').getByRole('textbox')
    for (const [index, text] of ['Is A alone?', 'Yes', 'No'].entries()) await fields.nth(index).fill(text)
    expect(await projector.locator(`${TRUTH}, .replay-projected`).count()).toBe(0)
    await replay.locator('dialog [type="submit"]').click()
    await student.getByText('You are node A.').waitFor()
    await projector.locator(SEEN).waitFor()
    await press(view, planText.next.votes)
    await press(view, planText.next.dismiss)
    await view.locator('.class-home').waitFor()
    await press(replay, replayText.tools.addToLesson)
    expect(await fields.first().inputValue()).toBe('Is A alone?')
  })

  test('can be typed anew when the class is asked about it a second time', async () => {
    const { replay, student } = await openScreens('Eva')
    await replay.goto(`${app.served.url}/replay/${recordingId}#t=1&node=A`)
    await replay.locator('.moment-options').waitFor({ state: 'detached' })
    await press(replay, momentText.ask)
    const fields = replay.getByRole('dialog').getByRole('textbox')
    for (const [index, text] of ['Is A alone?', 'Yes', 'No'].entries()) await fields.nth(index).fill(text)
    await replay.locator('dialog [type="submit"]').click()
    await press(replay, controlText.poll.takeOff)

    await press(replay, controlText.poll.sendAfter)
    expect(await fields.first().inputValue()).toBe('Is A alone?')
    await fields.first().fill('Is B alone?')
    await replay.locator('dialog [type="submit"]').click()
    await student.getByText('Is B alone?').waitFor()
    await press(replay, controlText.poll.takeOff)
    await student.locator('.question').waitFor({ state: 'detached' })
  })

  test('starts as a lesson of its own, and has no summary on the projector while the picture loads', async () => {
    const { projector, replay, view, student } = await openScreens('Cai')
    await view.close()
    await press(replay, replayText.tools.addToLesson)
    await replay.locator('dialog [type="submit"]:not([aria-disabled])').click()
    await press(replay, planText.edit.start)
    await replay.locator('.instructor').waitFor()
    const { plan } = instructor.all('session').at(-1)!.running!
    expect(plan.steps.map(({ kind }) => kind)).toEqual(['orient', 'discuss'])

    let release = (): void => {}
    const held = new Promise<void>(resolve => (release = resolve))
    await replay.route(`**/api/recordings/${recordingId}`, route => held.then(() => route.continue()))
    await replay.locator('.frame-next').click()
    await projector.getByText(projectorText.loadingPicture).waitFor()
    expect(await projector.locator('.question-details').count()).toBe(0)
    await student.locator('.question-details').waitFor()
    release()
    await projector.locator(SEEN).waitFor()
    await expectOk(instructor.command({ kind: 'session', plan: null }))
  })

  test('goes from the replay into a lesson, and is covered on the projector until the answer', async () => {
    const { view, projector, replay, student } = await openScreens('Ben')
    await press(replay, replayText.tools.addToLesson)
    const text = await replay.getByRole('textbox', { name: controlText.poll.question }).inputValue()
    const [card = '', board = ''] = text.split('\n\n')
    expect(await findAxeViolations(replay)).toEqual([])
    await replay.getByRole('combobox', { name: texts.lesson }).selectOption({ label: texts.newLesson })
    await press(replay, texts.add)
    const [editor] = await Promise.all([
      view.context().waitForEvent('page'),
      replay.getByRole('link', { name: texts.openLesson }).click(),
    ])
    await editor.locator('.plan-editor').getByText(card.slice(0, 20)).first().click()
    await editor.locator(`a[href^="/replay/${recordingId}#"]`, { hasText: momentText.open }).waitFor()
    await editor.locator('.plan-editor footer .button-primary').click()
    const running = await clock.advanceUntil('the lesson', () => instructor.all('session').at(-1)?.running ?? undefined)
    const atQuestion = { kind: 'session-go', step: running.plan.steps.length - 1, cue: 0 } as const

    // The running lesson takes the round's faults as well.
    await press(replay, texts.back)
    await press(replay, replayText.tools.addToLesson)
    await replay.getByRole('radio', { name: texts.kinds.round }).click()
    await press(replay, texts.add)
    await replay.getByRole('link', { name: texts.openLesson }).waitFor()
    expect(instructor.all('session').at(-1)?.running?.plan.steps.at(-2)?.cues).toMatchObject([
      { missionId: 'quorum-store', clusterSize: 5, faults: { plan: { steps: expect.any(Array) } } },
    ])
    await replay.close()

    await expectOk(instructor.command(atQuestion))
    await student.getByText(board).waitFor()
    await student.locator('.question-options button').first().click()
    await projector.locator(SEEN).waitFor()
    await projector.getByRole('heading', { name: card, exact: true }).waitFor()
    expect(await projector.locator(TRUTH).count()).toBe(0)
    await expectLayoutFits(projector, PROJECTORS)

    // The editor's tab is a second instructor view, whose end changes nothing. Neither do reloads or Blank.
    await editor.close()
    for (const tab of [view, projector]) await tab.reload()
    await projector.locator(SEEN).waitFor()
    await view.locator(SEEN).waitFor()
    await projector.keyboard.press('b')
    await projector.locator(SEEN).waitFor({ state: 'detached' })
    await projector.keyboard.press('b')
    await projector.locator(SEEN).waitFor()

    await expectOk(instructor.command({ kind: 'close-question' }))
    await projector.locator('.vote').waitFor()
    expect(await projector.locator(TRUTH).count()).toBe(0)
    await view.locator('.frame-next', { hasText: planText.next.answer }).waitFor()
    await projector.keyboard.press('Space')
    await projector.locator(TRUTH).waitFor()
    await expectLayoutFits(projector, PROJECTORS)
    expect(await findAxeViolations(projector)).toEqual([])

    await expectOk(instructor.command({ ...atQuestion, step: 0 }))
    await projector.locator('.projector-moment').waitFor({ state: 'detached' })
    await view.keyboard.press('w')
    await expectOk(instructor.command(atQuestion))
    await view.locator(`.one-screen ${SEEN}`).waitFor()
    await view.keyboard.press('w')

    // Another class has no access to the recording.
    const other = await openClassAt(app.served.url)
    const colleague = await joinAt(app.served.url, other.code, { role: 'instructor', secret: other.secret })
    await expectOk(colleague.command({ kind: 'session', plan: running.plan }))
    await expectOk(colleague.command(atQuestion))
    await view.goto(`${app.served.url}/instructor#${other.code}.${other.secret}`)
    await view.getByText(momentText.unavailable).waitFor()
    expect(await view.locator('.projector-moment').count()).toBe(0)
  }, 120_000)
})
