import { describe, expect, test } from 'vitest'
import { isMissing } from '../../helpers/needs.ts'
import { createTestClass, expectOk } from '../../server/harness/classroom.ts'
import { setUpApp } from '../browser.ts'
import { chooseSingleRound, showAdvanced } from './steps.ts'

describe.skipIf(isMissing('headless'))("Raft's switches", () => {
  const app = setUpApp('switches')

  test('stay ticked for another size and stage, and the briefings name only those that are on', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 2)
    const { code, secret } = opened
    const student = await app.visit(`/play?code=${code}#name=Ada`)
    const view = await app.visit(`/instructor#${code}.${secret}`)
    await chooseSingleRound(view, 'replicated-log')
    const drawer = await showAdvanced(view)
    await drawer.getByText('Parameters').click()
    await drawer.getByRole('checkbox', { name: /^PreVote/ }).click()
    await drawer.getByRole('checkbox', { name: /^PreVote/, checked: true }).waitFor()
    await drawer.getByText('3', { exact: true }).click()
    await view.getByText('Unguided', { exact: true }).click()
    await view.getByRole('radio', { name: 'Unguided', checked: true }).waitFor()
    await expectOk(instructor.command({ kind: 'brief' }))

    const { links } = await instructor.first('instructorWelcome')
    const projector = await app.visit(`/projector#${code}.${links?.projector}`)
    for (const page of [student, projector]) {
      await page.getByText('PreVote is on').waitFor()
      expect(await page.getByText('CheckQuorum').count()).toBe(0)
    }
  })
})
