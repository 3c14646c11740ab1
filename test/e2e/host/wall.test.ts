import { describe, expect, test } from 'vitest'
import { needs } from '../../needs.ts'
import { classOf, done, startRound } from '../../server/harness/classroom.ts'
import { site } from '../browser.ts'
import { barriers } from '../../shots/axe.ts'

describe.skipIf(needs('chromium'))('the projector view', () => {
  const at = site('wall')

  test('does not cover an open question with the disconnection banner', async () => {
    const { opened, instructor } = await classOf(at.served.url, 2)
    const { links } = await instructor.first('hostWelcome')
    await startRound(instructor, 3)
    await done(instructor.command({ kind: 'ask', text: 'Who leads?', options: ['A', 'B', 'nobody'] }))
    const page = await at.visit(`/wall#${opened.code}.${links?.projector}`)
    const count = page.getByText('0 of 2 have answered')
    const bar = page.getByText('The server does not answer.')
    await count.waitFor()
    expect(await barriers(page)).toEqual([])
    await at.served.stop()
    await bar.waitFor()
    const above = await count.boundingBox()
    const below = await bar.boundingBox()
    if (above === null || below === null) throw new Error('one of them is not drawn')
    expect(above.y + above.height).toBeLessThanOrEqual(below.y)
    expect(below.y + below.height).toBe(page.viewportSize()?.height)
  })
})
