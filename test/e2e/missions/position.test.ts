import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { STAGES } from '#shared/sim/model/types.ts'
import { expectLayoutFits, PHONE_VIEWPORT, setUpApp, SHORT_VIEWPORT } from '../browser.ts'
import { chooseMenuItem, leaveBriefing, waitForDebrief } from '../student/steps.ts'
import { isMissing } from '../../helpers/needs.ts'

describe.skipIf(isMissing('chromium'))('start positions in solo practice', () => {
  const app = setUpApp('position-offer')

  test('the course offers those that no stage uses, each with its briefing', async () => {
    const { setup, stages } = missions['byzantine']!
    const unused = Object.entries(setup.positions!).filter(([id]) =>
      STAGES.every(stage => stages[stage].position !== id),
    )
    for (const [id, { title }] of unused.slice(0, 2)) {
      const page = await app.visit('/course#byzantine')
      await page.getByRole('link', { name: title }).click()
      await page.locator('.solo-briefing-mission', { hasText: title }).waitFor()
      expect(page.url()).toContain(`position=${id}`)
      await leaveBriefing(page)
      await chooseMenuItem(page, 'End the round')
      await waitForDebrief(page)
      await expectLayoutFits(page, [PHONE_VIEWPORT, SHORT_VIEWPORT])
    }
  })
})
