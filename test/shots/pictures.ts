// What the tools that draw a mission's pictures without building the pages have in common.

import { join } from 'node:path'
import { chromium } from 'playwright-core'
import type { Page, ViewportSize } from 'playwright-core'
import { browserPath } from '../helpers/needs.ts'

/** Options for `parseArgs`. */
export const PICTURE_OPTIONS = {
  es: { type: 'boolean', default: false },
  light: { type: 'boolean', default: false },
  seed: { type: 'string', default: '1' },
} as const

/** Calls `draw` with a blank page. Its `shoot` saves that page as a PNG in `folder`, and prints the path. */
export async function drawPictures(
  folder: string,
  viewport: ViewportSize,
  draw: (page: Page, shoot: (name: string) => Promise<void>) => Promise<void>,
): Promise<void> {
  const browser = await chromium.launch({ executablePath: browserPath('chromium') })
  try {
    const page = await browser.newPage({ viewport, reducedMotion: 'reduce' })
    await draw(page, async name => {
      const path = join(folder, `${name}.png`)
      await page.screenshot({ path, fullPage: true })
      process.stdout.write(`${path}\n`)
    })
  } finally {
    await browser.close()
  }
}
