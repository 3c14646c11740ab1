import { describe, expect, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { createTestClass, expectOk, startRound } from '../../server/harness/classroom.ts'
import { setUpApp } from '../browser.ts'
import { findAxeViolations } from '../../shots/axe.ts'

describe.skipIf(isMissing('chromium'))('the projector view', () => {
  const app = setUpApp('projector')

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
