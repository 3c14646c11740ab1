import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { isMissing } from '../../needs.ts'
import { expectLayoutFits, setUpApp } from '../browser.ts'
import { walkHall } from './scripted-hall.ts'
import { openProjector, playRound, showing } from './scripted-projector.ts'

const SIZES = [
  { width: 1920, height: 1080 },
  { width: 1366, height: 768 },
]

describe.skipIf(isMissing('chromium'))('the projector view of a class of any size', () => {
  const app = setUpApp('projector-hall')

  test.each([
    [8, 5, 'en'],
    [12, 7, 'es'],
    [60, 5, 'en'],
    [100, 3, 'es'],
  ])('fits every screen for %i clusters of %i, in %s', { timeout: 120_000 }, async (count, size, lang) => {
    const page = await app.visit('/privacy')
    for await (const screen of walkHall(page, app.served.url, count, size, lang)) {
      await expectLayoutFits(page, SIZES)
      if (screen !== 'chart' || lang !== 'en') continue
      const notes = (await page.locator('.result-note').allTextContents()).join()
      expect(notes).toContain('safe by luck')
      expect(notes).toContain('students away')
    }
  })

  test('fetches only the shortlisted recordings, and another when its story is asked for', async () => {
    const mission = missions['election']!
    const [played] = playRound(mission, ['agreeing'])
    const page = await app.visit('/privacy')
    const fetched: number[] = []
    page.on('request', request => {
      if (request.url().includes('/api/recordings/')) fetched.push(Number(request.url().split('/').at(-1)))
    })
    const clusters = Array.from({ length: 60 }, () => played!)
    const { show } = await openProjector(page, app.served.url, mission, clusters, 'en', { shortlist: [7, 41] })
    await show(showing({ kind: 'result', part: 'cause' }), '.is-question')
    expect(fetched).toEqual([7, 41])
    await show(showing({ kind: 'result', part: 'story', subject: 59 }), '.projector-story')
    expect(fetched).toEqual([7, 41, 59])
  })
})
