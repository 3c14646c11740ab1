import { describe, expect, test } from 'vitest'
import { expectOk, joinAt, startRound, until } from '../../server/harness/classroom.ts'
import { setUpApp } from '../browser.ts'
import { waitForDebrief } from '../student/steps.ts'
import { openClass } from './steps.ts'
import { isMissing } from '../../needs.ts'

describe.skipIf(isMissing('headless'))('the projector view after a round', () => {
  const app = setUpApp('projector')

  test('keeps the answer back until the vote is over, while a student can return to their debrief', async () => {
    const { code, secret } = await openClass(app)
    const instructor = await joinAt(app.served.url, code, { role: 'instructor', secret })
    const student = await app.visit(`/?code=${code}`)
    await student.getByRole('button', { name: 'Join' }).click()
    await student.locator('.meet-node').waitFor()
    await startRound(instructor, 5, false, { mission: 'quorum-store', level: 'L2' })
    await expectOk(instructor.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
    const projector = await app.visit(`/projector#${code}.${secret}`)
    await projector.getByRole('heading', { name: 'The cluster was safe in round 1' }).waitFor()

    await expectOk(instructor.command({ kind: 'show', slide: { kind: 'result', part: 'cause' } }))
    await projector.getByText('An example played by bots.').waitFor()
    const options = await projector.locator('.cause-ballot span').allInnerTexts()
    await expectOk(instructor.command({ kind: 'ask', text: 'Who?', options, right: { option: 0, why: 'Too early.' } }))
    await student.getByRole('button', { name: options[0] ?? '' }).click()
    await projector.getByText('1 of 1 have answered').waitFor()
    await projector.keyboard.press('Space')
    await student.getByRole('button', { name: 'See your own round' }).click()
    await waitForDebrief(student)
    await student.getByRole('button', { name: 'Back to the question' }).click()

    await expectOk(instructor.command({ kind: 'close-question' }))
    await projector.getByText('1 vote').waitFor()
    await student.locator('.vote').waitFor()
    expect([await student.getByText('Too early.').count(), await projector.getByText('✗').count()]).toEqual([0, 0])

    await expectOk(instructor.command({ kind: 'close-question', disclosure: 'answer' }))
    await projector.getByText('✗').waitFor()
    await projector.keyboard.press('Space')
    await projector.locator('.projector-story').getByText('An example played by bots.').waitFor()
  })
})
