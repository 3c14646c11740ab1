import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import pixelmatch from 'pixelmatch'
import { PNG } from 'pngjs'
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { needs } from '../needs.ts'
import { site } from './browser.ts'
import { barriers } from '../shots/axe.ts'

/** Reference screenshots of the style guide. `UPDATE_VISUAL=1 npm test` regenerates them. */
const FOLDER = join(import.meta.dirname, 'styleguide')
const PARTS = ['bar', 'nodes', 'packets', 'judge', 'keys', 'inbox', 'requests', 'panels', 'plate', 'timeline', 'fog']
const THEMES = ['dark', 'light']
/**
 * Browser builds antialias text slightly differently. These are the colour tolerance per pixel, and the share of pixels
 * that may exceed it.
 */
const COLOUR_OFF = 0.2
const PER_MILLE_OFF = 0.8

async function pictureOf(page: Page, theme: string, part: string): Promise<PNG> {
  return PNG.sync.read(
    await page
      .locator(`.guide[data-theme="${theme}"] [data-part="${part}"]`)
      .screenshot({ animations: 'disabled', caret: 'hide' }),
  )
}

/** Returns the differing pixels per thousand, or 1,000 if the sizes differ. */
function difference(seen: PNG, wanted: PNG): { perMille: number; picture: PNG | null } {
  // A different line break can change a part's height by one pixel.
  if (seen.width !== wanted.width || Math.abs(seen.height - wanted.height) > 1)
    return { perMille: 1_000, picture: null }
  const { width } = seen
  const height = Math.min(seen.height, wanted.height)
  const picture = new PNG({ width, height })
  const count = pixelmatch(
    seen.data.subarray(0, width * height * 4),
    wanted.data.subarray(0, width * height * 4),
    picture.data,
    width,
    height,
    { threshold: COLOUR_OFF },
  )
  return { perMille: (count * 1_000) / (width * height), picture }
}

async function guide(visit: (path: string) => Promise<Page>): Promise<Page> {
  const page = await visit('/styleguide.html')
  await page.setViewportSize({ width: 1366, height: 900 })
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.locator('[data-part="fog"]').last().waitFor()
  await page.evaluate(() => document.fonts.ready)
  return page
}

describe.skipIf(needs('chromium'))('style guide screenshots', () => {
  const at = site('styleguide')

  test('match the references for every part in both themes', async () => {
    const page = await guide(at.visit)
    const wrong: string[] = []
    expect(await barriers(page)).toEqual([])
    for (const theme of THEMES) {
      for (const part of PARTS) {
        const file = join(FOLDER, `${part}-${theme}.png`)
        const seen = await pictureOf(page, theme, part)
        if (process.env['UPDATE_VISUAL'] === '1') {
          mkdirSync(FOLDER, { recursive: true })
          writeFileSync(file, PNG.sync.write(seen))
        }
        if (!existsSync(file)) {
          wrong.push(`${file} is missing`)
          continue
        }
        const { perMille, picture } = difference(seen, PNG.sync.read(readFileSync(file)))
        if (perMille <= PER_MILLE_OFF) continue
        const folder = mkdtempSync(join(tmpdir(), 'netsplit-visual-'))
        writeFileSync(join(folder, 'seen.png'), PNG.sync.write(seen))
        if (picture !== null) writeFileSync(join(folder, 'difference.png'), PNG.sync.write(picture))
        wrong.push(`${part} in ${theme}: ${perMille.toFixed(1)} of 1,000 pixels differ; see ${folder}`)
      }
    }
    expect(wrong).toEqual([])
  })

  test('detect each of five small planted changes', async () => {
    const page = await guide(at.visit)
    const changes: [what: string, part: string, selector: string, style: string][] = [
      ['a packet of another colour', 'packets', '.packet-glyph path', 'fill: red !important'],
      ['a tab that has moved', 'nodes', '.node-glyph rect', 'transform: translateY(6px)'],
      ['a ring without its dashes', 'nodes', '.node-glyph circle', 'stroke-dasharray: none !important'],
      ['a key without its number', 'keys', '.key-cap', 'visibility: hidden'],
      [
        'a hot card that does not look hot',
        'inbox',
        '.slip-hot',
        'border-color: transparent !important; box-shadow: none !important',
      ],
    ]
    // The Content Security Policy forbids inline styles but allows constructed stylesheets.
    const sheet = await page.evaluateHandle(() => {
      const made = new CSSStyleSheet()
      document.adoptedStyleSheets.push(made)
      return made
    })
    for (const [what, part, selector, style] of changes) {
      await sheet.evaluate((made, css) => made.replaceSync(css), `${selector} { ${style} }`)
      let worst = 0
      for (const theme of THEMES) {
        const wanted = PNG.sync.read(readFileSync(join(FOLDER, `${part}-${theme}.png`)))
        worst = Math.max(worst, difference(await pictureOf(page, theme, part), wanted).perMille)
      }
      expect(worst, `${what} is found`).toBeGreaterThan(PER_MILLE_OFF)
    }
  })
})
