import { describe, expect, test } from 'vitest'
import { listOptionalRounds } from '#client/model/course/items.ts'
import { missions } from '#shared/missions/index.ts'
import { expectLayoutFits, PHONE_VIEWPORT, setUpApp, SHORT_VIEWPORT } from '../browser.ts'
import { chooseMenuItem, leaveBriefing, waitForDebrief } from '../student/steps.ts'
import { isMissing } from '../../helpers/needs.ts'

describe.skipIf(isMissing('chromium'))('start positions in solo practice', () => {
  const app = setUpApp('position-offer')

  test('the course offers the optional ones, each with its briefing', async () => {
    for (const { position: id, title } of listOptionalRounds(missions['byzantine']!).slice(0, 2)) {
      const page = await app.visit('/course#byzantine')
      await page.getByRole('link', { name: title }).click()
      await page.locator('.solo-briefing h1', { hasText: title }).waitFor()
      expect(page.url()).toContain(`position=${id}`)
      await leaveBriefing(page)
      await chooseMenuItem(page, 'End the round')
      await waitForDebrief(page)
      await expectLayoutFits(page, [PHONE_VIEWPORT, SHORT_VIEWPORT])
    }
  })
})
