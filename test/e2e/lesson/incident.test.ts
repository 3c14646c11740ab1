import type { Locator, Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { texts as frameText } from '#text/instructor-frame'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { texts as debriefText } from '#text/student-debrief'
import { isMissing } from '../../helpers/needs.ts'
import { expectOk, openClassAt } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { IDLE_STUDENT, joinMessyClass } from '../../server/harness/messy-class.ts'
import { openStory } from '../replay/steps.ts'
import { setUpApp } from '../browser.ts'
import { pressSpaceFor } from '../instructor/steps.ts'
import { LAPTOP_VIEWPORT } from '../page-pool.ts'
import { storeSeat } from './partitioned-class.ts'
import { openReplay } from '../student/steps.ts'

const PARTS = ['decision', 'fault', 'harm']
const PLAYED_MS = 150_000

/** Returns the sentences of the first summary of an incident within an element, without their headings. */
async function readSummary(within: Locator, parts: readonly string[] = PARTS): Promise<(string | undefined)[]> {
  const summary = within.locator('.chain').first()
  const read = (part: string) =>
    summary.locator(`[data-part=${part}]`).evaluate(item => item.lastChild?.textContent?.trim())
  return Promise.all(parts.map(read))
}

/** Steps through a story up to its harm by pressing Space on `control`, and returns the same three sentences. */
async function readStory(screen: Page, control = screen): Promise<(string | undefined)[]> {
  const sentences = new Map<string | null, string>()
  for (let step = 0; !sentences.has('harm'); step++) {
    if (step > 0) await control.keyboard.press('Space')
    for (const page of [screen, control]) await page.locator('.story-step .is-reached').nth(step).waitFor()
    const kind = await screen.locator('.story-step').getAttribute('data-kind')
    sentences.set(kind, await screen.locator('.story-step-sentence').innerText())
  }
  return PARTS.map(part => sentences.get(part))
}

/** Returns a sentence as the student of `node` reads it in the debrief. */
const asOwnNode = (sentence: string | undefined, node: string): string | undefined =>
  sentence?.replaceAll(`Node ${node}`, `Your node (${node})`).replaceAll(`node ${node}`, `your node (${node})`)

/** Opens each wrong answer of a debrief, and checks that its card, choice, right answer and reason are in view. */
async function expectEveryMistakeInTwoClicks(student: Page): Promise<void> {
  const tiles = (marks: string) => student.locator(`.answer-tile[data-scored=true]:is(${marks}) input`)
  const mistakes = await tiles('[data-mark=wrong], [data-mark=harmful]').all()
  const counts = `${await tiles('[data-mark=right]').count()} right, ${mistakes.length} wrong`
  expect(await student.locator('.score-counts').innerText()).toContain(counts)
  expect(mistakes.length).toBeGreaterThan(1)
  const review = student.locator('.debrief-review')
  for (const tile of mistakes) {
    await tile.click()
    if (await review.locator('.decision-card').isVisible())
      await student.getByRole('button', { name: debriefText.offer.showAnswer }).click()
    const parts = [
      review.locator('.moment-card-facts'),
      review.locator('.moment-options [data-mark=wrong]', { hasText: 'Your answer' }),
      review.locator('.moment-options [data-mark=right]'),
      review.locator('.debrief-panel[data-panel=advice] span'),
    ]
    for (const part of parts) {
      const { y, height } = (await part.boundingBox())!
      expect(y >= 0 && height > 0 && y + height <= LAPTOP_VIEWPORT.height, await part.innerText()).toBe(true)
    }
  }
}

describe.skipIf(isMissing('headless'))('one mistake of a messy class', () => {
  const clock = new TestClock()
  const app = setUpApp('incident', () => ({ clock }))

  test('has the same decision, fault and harm in all seven places', async () => {
    const opened = await openClassAt(app.served.url)
    const { instructor, students, addFaults } = await joinMessyClass(app.served.url, opened, clock, 5)
    await expectOk(
      instructor.command({ kind: 'set-up', missionId: 'quorum-store', stage: 'guided', level: 'L2', clusterSize: 5 }),
    )
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: true }))
    addFaults()
    await clock.advance(PLAYED_MS)
    await expectOk(instructor.command({ kind: 'pause' }))
    await clock.advance(2_000)

    const view = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    // The round is paused too soon after the harm for a fork to test it.
    const account = await readSummary(view.locator('.live-incident'), ['decision', 'fault', 'after'])
    const id = await view.locator('.live-incident').getAttribute('data-incident')
    const [, culprit = ''] = /^Node (\w) /.exec(account[0] ?? '') ?? []
    expect(account[2]).toContain('complained')

    await expectOk(instructor.command({ kind: 'end' }))
    const { recordings } = await clock.advanceUntil('the end', () => instructor.all('recordings')[0])
    const link = `/replay/${recordings[0]?.id}#decision=${id}`
    const projector = await app.visit(`/projector#${opened.code}.${opened.secret}`)
    expect(await readSummary(view.locator('.story-account')), 'the preview of the vote').toEqual(account)
    for (const label of [lessonPlanText.results.cause, lessonPlanText.next.vote]) await pressSpaceFor(view, label)
    await projector.locator('.is-question .seq-drawing').waitFor()
    expect(await projector.locator('.seq-mistake').count()).toBe(0)
    const { question } = await instructor.first('question', message => message.question !== null)
    const option = question?.options.indexOf(`Node ${culprit}`)
    students.get(IDLE_STUDENT)?.room.send('answer', { seq: 1, question: question?.n, option, confidence: null })
    await projector.getByText('1 of 5').waitFor()
    await pressSpaceFor(view, lessonPlanText.next.answer)
    expect(await projector.locator('.ballot .is-right span').innerText(), 'the vote').toBe(`Node ${culprit}`)
    await pressSpaceFor(view, lessonPlanText.results.story)
    expect(await readStory(projector, view), 'the story').toEqual(account)

    const own = [...students.values()][culprit.charCodeAt(0) - 'A'.charCodeAt(0)]!
    const student = await app.visit('/privacy')
    await storeSeat(student, { ...opened, token: (await own.first('welcome')).token })
    await student.goto(`${app.served.url}/play?code=${opened.code}`)
    const ownReplay = await openReplay(student)
    expect(await readStory(await openStory(ownReplay)), "the student's replay").toEqual(account)
    const [, fault = '', harm = ''] = account.map(sentence => asOwnNode(sentence, culprit))
    expect(await student.locator('.debrief-headline [data-part=harm]').innerText()).toBe(harm)
    expect(await student.locator('.debrief-notes [data-part=fault]').innerText()).toContain(fault)
    await expectEveryMistakeInTwoClicks(student)

    await expectOk(instructor.command({ kind: 'brief' }))
    await view.getByRole('button', { name: frameText.home }).click()
    expect(await readSummary(view.locator('.past-incident')), 'the class home').toEqual(account)
    const hrefs = ['.past-round', '.past-vote'].map(row => view.locator(`${row} a`).first().getAttribute('href'))
    expect(await Promise.all(hrefs)).toEqual([link.split('#')[0], link])

    await view.goto(`${app.served.url}${link}`)
    expect(await readStory(await openStory(view)), 'the replay').toEqual(account)
  })
})
