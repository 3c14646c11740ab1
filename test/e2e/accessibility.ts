import { expect, test } from 'vitest'
import { findAxeViolations } from '../shots/axe.ts'
import { runTour } from '../shots/tour.ts'
import type { TourPart } from '../shots/tour.ts'
import type { TestApp } from './browser.ts'

/**
 * Defines a test that axe-core finds no violations on these parts of the tour. The tour must make more than `stopsMin`
 * stops.
 */
export function testAccessibility(app: TestApp, parts: readonly TourPart[], stopsMin: number): void {
  test(`has no axe-core violations on the tour: ${parts.join(', ')}`, { timeout: 600_000 }, async () => {
    const violations: string[] = []
    let stops = 0
    await runTour(
      app.browser,
      app.served.url,
      async ({ name, page }) => {
        if (name === 'no-script') return
        stops++
        for (const violation of await findAxeViolations(page)) violations.push(`${name}: ${violation}`)
      },
      '',
      parts,
    )
    expect(stops).toBeGreaterThan(stopsMin)
    expect(violations).toEqual([])
  })
}
