import { expect, test } from 'vitest'
import { barriers } from '../shots/axe.ts'
import { tour } from '../shots/tour.ts'
import type { Part } from '../shots/tour.ts'
import type { Site } from './browser.ts'

/**
 * Defines a test that axe-core finds no violations on these parts of the tour. The tour must make more than `stopsMin`
 * stops.
 */
export function noBarriers(at: Site, parts: readonly Part[], stopsMin: number): void {
  test(`has no axe-core violations on the tour: ${parts.join(', ')}`, { timeout: 600_000 }, async () => {
    const found: string[] = []
    let stops = 0
    await tour(
      at.browser,
      at.served.url,
      async ({ name, page }) => {
        if (name === 'no-script') return
        stops++
        for (const one of await barriers(page)) found.push(`${name}: ${one}`)
      },
      '',
      parts,
    )
    expect(stops).toBeGreaterThan(stopsMin)
    expect(found).toEqual([])
  })
}
