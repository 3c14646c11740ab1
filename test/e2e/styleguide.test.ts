import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import pixelmatch from 'pixelmatch'
import { PNG } from 'pngjs'
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { isMissing } from '../helpers/needs.ts'
import { REPO_ROOT } from '../helpers/repo-root.ts'
import { setUpApp } from './browser.ts'

/** Reference screenshots of the style guide. `UPDATE_VISUAL=1 npm run test:integration -- styleguide` renews them. */
const FOLDER = join(import.meta.dirname, 'styleguide')
const PARTS = ['bar', 'nodes', 'packets', 'judge', 'keys', 'inbox', 'faults', 'state-panel', 'lanes', 'fog']
const THEMES = ['dark', 'light']
/**
 * Browser builds antialias text slightly differently. These are the colour tolerance per pixel, and the share of pixels
 * that may exceed it.
 */
const COLOUR_THRESHOLD = 0.2
const DIFF_PER_MILLE_MAX = 0.8

async function screenshotPart(page: Page, theme: string, part: string): Promise<PNG> {
  return PNG.sync.read(
    await page
      .locator(`.guide[data-theme="${theme}"] [data-part="${part}"]`)
      .screenshot({ animations: 'disabled', caret: 'hide' }),
  )
}

/** Returns the differing pixels per thousand, or 1,000 if the sizes differ. */
function difference(actual: PNG, expected: PNG): { perMille: number; diffImage: PNG | null } {
  // A different line break can change a part's height by one pixel.
  if (actual.width !== expected.width || Math.abs(actual.height - expected.height) > 1)
    return { perMille: 1_000, diffImage: null }
  const { width } = actual
  const height = Math.min(actual.height, expected.height)
  const diffImage = new PNG({ width, height })
  const count = pixelmatch(
    actual.data.subarray(0, width * height * 4),
    expected.data.subarray(0, width * height * 4),
    diffImage.data,
    width,
    height,
    { threshold: COLOUR_THRESHOLD },
  )
  return { perMille: (count * 1_000) / (width * height), diffImage }
}

async function openStyleGuide(visit: (path: string) => Promise<Page>): Promise<Page> {
  const page = await visit('/styleguide.html')
  await page.setViewportSize({ width: 1366, height: 900 })
  await page.emulateMedia({ reducedMotion: 'reduce' })
  // A pooled page keeps the pointer where the previous test left it.
  await page.mouse.move(0, 0)
  await page.locator('[data-part="fog"]').last().waitFor()
  await page.evaluate(() => document.fonts.ready)
  return page
}

describe.skipIf(isMissing('chromium'))('style guide screenshots', () => {
  const app = setUpApp('styleguide')

  test('match the references for every part in both themes', async () => {
    const page = await openStyleGuide(app.visit)
    const failures: string[] = []
    for (const theme of THEMES) {
      for (const part of PARTS) {
        const file = join(FOLDER, `${part}-${theme}.png`)
        const actual = await screenshotPart(page, theme, part)
        if (process.env['UPDATE_VISUAL'] === '1') {
          mkdirSync(FOLDER, { recursive: true })
          writeFileSync(file, PNG.sync.write(actual))
        }
        if (!existsSync(file)) {
          failures.push(`${file} is missing`)
          continue
        }
        const { perMille, diffImage } = difference(actual, PNG.sync.read(readFileSync(file)))
        if (perMille <= DIFF_PER_MILLE_MAX) continue
        const folder = join(REPO_ROOT, '.cache', 'failures', `styleguide-${part}-${theme}`)
        mkdirSync(folder, { recursive: true })
        writeFileSync(join(folder, 'seen.png'), PNG.sync.write(actual))
        if (diffImage !== null) writeFileSync(join(folder, 'difference.png'), PNG.sync.write(diffImage))
        failures.push(`${part} in ${theme}: ${perMille.toFixed(1)} of 1,000 pixels differ; see ${folder}`)
      }
    }
    expect(failures).toEqual([])
  })

  test('detect each of five small planted changes', async () => {
    const page = await openStyleGuide(app.visit)
    const changes: [what: string, part: string, selector: string, style: string][] = [
      ['a packet of another colour', 'packets', '.packet-glyph path', 'fill: red !important'],
      ['a tab that has moved', 'nodes', '.node-glyph rect', 'transform: translateY(6px)'],
      ['a ring without its dashes', 'nodes', '.node-glyph circle', 'stroke-dasharray: none !important'],
      ['a key without its number', 'keys', '.key-cap', 'visibility: hidden'],
      ['a message without its glyph', 'inbox', '.packet-glyph', 'visibility: hidden'],
    ]
    // The Content Security Policy forbids inline styles but allows constructed stylesheets.
    const sheet = await page.evaluateHandle(() => {
      const styleSheet = new CSSStyleSheet()
      document.adoptedStyleSheets.push(styleSheet)
      return styleSheet
    })
    for (const [what, part, selector, style] of changes) {
      await sheet.evaluate((styleSheet, css) => styleSheet.replaceSync(css), `${selector} { ${style} }`)
      let worst = 0
      for (const theme of THEMES) {
        const expected = PNG.sync.read(readFileSync(join(FOLDER, `${part}-${theme}.png`)))
        worst = Math.max(worst, difference(await screenshotPart(page, theme, part), expected).perMille)
      }
      expect(worst, `${what} is found`).toBeGreaterThan(DIFF_PER_MILLE_MAX)
    }
  })
})
