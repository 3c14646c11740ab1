import { describe, expect, test } from 'vitest'
import { cuePositionsOf } from '#shared/lesson/sessions/cues.ts'
import { missionLesson } from '#shared/lesson/sessions/presets.ts'
import { isMissing } from '../../needs.ts'
import { createTestClass, expectOk } from '../../server/harness/classroom.ts'
import { pausedLesson, startGuidedRound } from '../../server/harness/lesson.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { setUpApp } from '../browser.ts'
import { hideAdvanced, pressSpaceFor, showAdvanced, showClassHome } from './steps.ts'

describe.skipIf(isMissing('headless'))('the class home', () => {
  const app = setUpApp('home')

  async function openDebrief() {
    const { opened, instructor } = await pausedLesson(app.served.url)
    await expectOk(instructor.command({ kind: 'end' }))
    await instructor.first('recordings')
    return { ...opened, instructor, page: await app.visit(`/instructor#${opened.code}.${opened.secret}`) }
  }

  test('follows the last step, and starts a lesson whose rounds have one number everywhere', async () => {
    const { page, instructor, code, secret } = await openDebrief()
    await expectOk(instructor.command({ kind: 'session-go', ...cuePositionsOf(missionLesson('election')).at(-1)! }))
    await pressSpaceFor(page, 'End the lesson')
    await page.getByText(/^First: .*, in Plover at 0:/).waitFor()
    expect(await findAxeViolations(page)).toEqual([])
    instructor.clearReceived()
    await pressSpaceFor(page, 'Start the lesson')
    const { running } = await instructor.first('session', update => update.running !== null)
    await startGuidedRound(instructor, running!.plan)
    await page.locator('.frame-step b', { hasText: 'Round 2' }).waitFor()
    const projector = await app.visit(`/projector#${code}.${secret}`)
    await projector.getByText(/round 2/i).waitFor()
  })

  test('can be visited during a lesson, which ends early only after a confirmation', async () => {
    const { page } = await openDebrief()
    await showClassHome(page)
    await pressSpaceFor(page, 'Back to the lesson')
    await page.getByRole('heading', { name: 'After round 1' }).waitFor()
    await page.getByRole('button', { name: 'End lesson' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'End lesson' }).click()
    await page.getByRole('button', { name: 'Single round' }).click()
    await page.getByRole('radio', { name: /^Single round/, checked: true }).waitFor()
  })

  test('is skipped by a new class, where "Only you" keeps the first lesson and removes its faults', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 0)
    const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    await (await showAdvanced(page)).getByRole('radio', { name: 'Only you' }).click()
    await hideAdvanced(page)
    await pressSpaceFor(page, 'Start the briefing')
    const { running } = await instructor.first('session', update => update.running !== null)
    expect(running?.plan).toMatchObject({ ready: 'first', mission: { faults: 'none' } })
  })
})
