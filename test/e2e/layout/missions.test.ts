import { describe, expect, test } from 'vitest'
import { isMissing } from '../../helpers/needs.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { tourMissions } from '../../shots/tour-missions.ts'
import { createTour } from '../../shots/tour.ts'
import { setUpApp } from '../browser.ts'

describe.skipIf(isMissing('chromium'))("the student's screens", () => {
  const clock = new TestClock()
  const app = setUpApp('mission-layout', () => ({ clock }))

  test('are readable and accessible in every mission', { timeout: 1_200_000 }, async () => {
    expect.hasAssertions()
    await tourMissions(
      createTour({
        browser: app.browser,
        url: app.served.url,
        clock,
        onView: (name, _, problems) => expect.soft(problems, name).toEqual([]),
      }),
    )
  })
})
