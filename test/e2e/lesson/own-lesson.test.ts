import { describe, expect, test } from 'vitest'
import { describeOutage } from '#shared/describe/outage.ts'
import { texts as botTexts } from '#text/bots'
import { texts as faultTexts } from '#text/fault-list'
import { texts } from '#text/lesson-plans'
import { isMissing } from '../../helpers/needs.ts'
import { createTestClass, expectOk, until } from '../../server/harness/classroom.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, setUpApp, SHORT_VIEWPORT } from '../browser.ts'
import { nextButton } from '../instructor/steps.ts'

const { edit, rehearsal, next } = texts

describe.skipIf(isMissing('chromium'))('a lesson of one’s own', () => {
  const app = setUpApp('own-lesson')

  test('gets a second round with an outage, and a fault that was tried with bots, and is taught', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 1)
    const view = await app.visit(`/instructor?renderer=canvas#${opened.code}.${opened.secret}`)
    const press = (name: string | RegExp) => view.getByRole('button', { name }).last().click()
    await press(texts.titles.own)
    await view.getByRole('dialog').getByRole('combobox', { name: edit.mission }).selectOption('heartbeat')
    await press(edit.addRound)
    await press(faultTexts.sources.mission.name)
    await press(describeOutage('cloudflare-2020').title)
    await view.getByRole('radio', { name: /Round: Raft/, checked: true }).waitFor()
    await expectLayoutFits(view, [SHORT_VIEWPORT, LAPTOP_VIEWPORT])

    await view.getByRole('radio', { name: /Round: Failure detection/ }).check()
    await press(rehearsal.open)
    await view
      .getByRole('button', { name: /^Partition/ })
      .first()
      .click()
    await view.getByRole('button', { name: rehearsal.take({ count: 1 }) }).waitFor()
    await expectLayoutFits(view, [SHORT_VIEWPORT, LAPTOP_VIEWPORT])
    // Escape closes the open tool, and not the rehearsal.
    await view.keyboard.press('e')
    await view.locator('.node-view').waitFor()
    await view.keyboard.press('Escape')
    await view.locator('.node-view').waitFor({ state: 'detached' })
    await press(rehearsal.take({ count: 1 }))
    await view.getByRole('radio', { name: faultTexts.ownTitle, checked: true }).waitFor()
    await view.getByRole('button', { name: edit.save, exact: true }).click()
    await view.getByText(edit.saved).waitFor()
    await press(edit.start)

    await nextButton(view).getByText('Failure detection').click()
    await nextButton(view).getByText(next.start).waitFor()
    const own = await instructor.first('plan', ({ plan }) => plan !== null)
    expect(own.plan).toMatchObject({ missionId: 'heartbeat', steps: [{ type: 'partition' }] })
    await expectOk(instructor.command({ kind: 'session-go', step: 3, cue: 0 }))
    await until('the briefing of Raft', () => instructor.lobby.missionId === 'replicated-log')
    await nextButton(view).getByText(next.start).click()
    await until('the round', () => instructor.lobby.phase === 'round')
    expect(instructor.all('plan').at(-1)?.plan?.missionId).toBe('replicated-log')
  })

  test('tries the cure of an outage in a round and in a step with bots, and projects it', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 5)
    const view = await app.visit(`/instructor?renderer=canvas#${opened.code}.${opened.secret}`)
    const press = (name: string | RegExp) => view.getByRole('button', { name }).last().click()
    async function tryCure(id: string): Promise<void> {
      const { title, cure } = describeOutage(id)
      await view.locator('.faults-choice').last().click()
      await press(title)
      await view.locator('.outage-note', { hasText: cure }).waitFor()
      await press(rehearsal.open)
      await press(botTexts.playOutage({ version: 'cured', cure }))
      await view.locator('.bots-comparison', { hasText: `With ${cure}, so far` }).waitFor()
      await expectLayoutFits(view, [SHORT_VIEWPORT, LAPTOP_VIEWPORT])
      await press(rehearsal.back)
    }
    await press(texts.titles.own)
    await tryCure('github-2018')
    await view.getByRole('radio', { name: /Debrief/ }).check()
    await press(edit.addCue)
    await press(texts.cues.demo)
    await tryCure('github-2010')
    await press(edit.start)

    await nextButton(view).getByText('Raft').click()
    await nextButton(view).getByText(next.start).click()
    await until('the round', () => instructor.lobby.phase === 'round')
    await expectOk(instructor.command({ kind: 'end' }))
    await nextButton(view).getByText(next.outage).click()
    await view.locator('.projector-outage footer', { hasText: 'In your round' }).waitFor()
    await nextButton(view).getByText(texts.results.cause).waitFor()
  })
})
