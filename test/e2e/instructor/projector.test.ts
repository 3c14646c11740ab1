import { describe, expect, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { createTestClass, expectOk, startRound } from '../../server/harness/classroom.ts'
import { setUpApp } from '../browser.ts'
import { findAxeViolations } from '../../shots/axe.ts'

describe.skipIf(isMissing('chromium'))('the projector view', () => {
  const app = setUpApp('projector')

  test('draws a fault on its link, until the instructor turns that off', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 6)
    await startRound(instructor, 3)
    await expectOk(instructor.command({ kind: 'pause' }))
    const params = { from: ['B'], to: ['C'], share: 100 }
    await expectOk(instructor.command({ kind: 'fault', cluster: 1, type: 'loss', params, durationMs: null }))
    const projector = await app.visit(`/projector#${opened.code}.${opened.secret}`)
    const figure = projector.getByRole('figure', { name: 'In Plover' })
    await figure.getByText('B → C').waitFor()
    expect(await figure.locator('[data-mark=loss]').getAttribute('data-link')).toBe('B C')
    expect(await findAxeViolations(projector)).toEqual([])

    const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    await page.getByRole('button', { name: 'More faults' }).click()
    await page.getByRole('switch', { name: 'Show faults on the projector', checked: true }).click()
    await figure.waitFor({ state: 'detached' })
    await page.getByRole('switch', { name: 'Show faults on the projector', checked: false }).click()
    await figure.waitFor()
  })

  test('does not cover an open question with the disconnection banner', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 2)
    const { links } = await instructor.first('instructorWelcome')
    await startRound(instructor, 3)
    await expectOk(instructor.command({ kind: 'ask', text: 'Who leads?', options: ['A', 'B', 'nobody'] }))
    const page = await app.visit(`/projector#${opened.code}.${links?.projector}`)
    const count = page.getByText('0 of 2 have answered')
    const bar = page.getByText('The server does not answer.')
    await count.waitFor()
    expect(await findAxeViolations(page)).toEqual([])
    await app.served.stop()
    await bar.waitFor()
    const above = await count.boundingBox()
    const below = await bar.boundingBox()
    if (above === null || below === null) throw new Error('one of them is not drawn')
    expect(above.y + above.height).toBeLessThanOrEqual(below.y)
    expect(below.y + below.height).toBe(page.viewportSize()?.height)
  })
})
