// Counts the clicks that an instructor's most frequent tasks take.
import { describe, expect, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { startedFaults } from '../../server/harness/chaos.ts'
import { setUpApp } from '../browser.ts'
import { countClicks } from './count-clicks.ts'
import { openClass, startIdleRound } from './steps.ts'

describe.skipIf(isMissing('headless'))('the clicks of an instructor', () => {
  const app = setUpApp('clicks')

  test('a partition takes one', async () => {
    const opened = await openClass(app)
    await startIdleRound(app, opened)
    const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    expect(await countClicks(page, () => page.getByRole('button', { name: /^Partition/ }).click())).toBe(1)
    await expect.poll(() => startedFaults(opened.instructor)).toMatchObject([{ type: 'partition' }])
  })
})
