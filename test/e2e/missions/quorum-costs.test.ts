import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { LAPTOP_VIEWPORT, setUpApp, SHORT_VIEWPORT } from '../browser.ts'
import { showSection } from '../instructor/round-steps.ts'
import { isMissing } from '../../helpers/needs.ts'
import { createTestClass, expectOk, factsOf, startRound } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'

describe.skipIf(isMissing('chromium'))("the runbook's table of quorum costs", () => {
  const clock = new TestClock()
  const app = setUpApp('quorum-costs', () => ({ clock }))

  test('fits its column', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 1)
    await startRound(instructor, 5, true, { mission: 'quorum-store', level: 'L2' })
    const { lesson, stages } = missions['quorum-store']!
    const step = stages.guided.plans[0]!.findIndex(({ cues }) => lesson.cues[cues?.end ?? '']?.table)
    const isShown = () =>
      factsOf(instructor, 0).some(fact => fact.kind === 'fault-ended' && fact.fault === `plan${step}`)
    await clock.advanceUntil('the table', isShown, 1_000)
    await expectOk(instructor.command({ kind: 'pause' }))
    const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    await showSection(page, 'lesson')
    await expect.poll(() => page.locator('.runbook-table tbody tr').count()).toBe(5)
    for (const size of [LAPTOP_VIEWPORT, SHORT_VIEWPORT]) {
      await page.setViewportSize(size)
      await page.locator('.runbook-table').scrollIntoViewIfNeeded()
      const table = (await page.locator('.runbook-table').boundingBox())!
      const column = (await page.locator('.round-advanced').boundingBox())!
      expect(Math.min(table.x - column.x, table.y - column.y)).toBeGreaterThanOrEqual(0)
      expect(table.x + table.width).toBeLessThanOrEqual(column.x + column.width)
      expect(table.y + table.height).toBeLessThanOrEqual(size.height)
    }
  })
})
