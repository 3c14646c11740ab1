import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { isMissing } from '../../needs.ts'
import { forEachOverlay, LARGE_FONT_PHONE, SIDEWAYS_PHONE, UPRIGHT_PHONE } from '../../shots/layout-problems.ts'
import { runTour } from '../../shots/tour.ts'
import type { TourStop } from '../../shots/tour.ts'
import { setUpApp } from '../browser.ts'
import { expectGoodLayout } from './steps.ts'

/** The shortest and the narrowest screen. */
const EXTREME_SCREENS = [SIDEWAYS_PHONE, LARGE_FONT_PHONE]

describe.skipIf(isMissing('chromium'))('the layout of a mission', () => {
  const app = setUpApp('mission-layout')

  test.each(Object.keys(missions))('%s is readable on small screens, zoomed and with a large font', async id => {
    expect.hasAssertions()
    async function check({ name, page, sizes = [] }: TourStop): Promise<void> {
      const screens = /-(practice|round|debrief)$/.test(name) ? sizes : EXTREME_SCREENS
      await expectGoodLayout(name, page, screens, name.endsWith('-round') ? UPRIGHT_PHONE : undefined)
      if (/-es-(round|debrief)$/.test(name))
        await forEachOverlay(page, new Set(), label => expectGoodLayout(`${name} > ${label}`, page, EXTREME_SCREENS))
    }
    await runTour(app.browser, app.served.url, check, `small-${id}-`, ['small'])
  })
})
