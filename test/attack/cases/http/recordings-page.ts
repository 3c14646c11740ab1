import { launch } from '../../../e2e/browser.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { hostileRecordings } from '../../hostile-recordings.ts'

/** Limits on time and JavaScript heap for one recording. */
const TIMEOUT_MS = 300_000
const HEAP_MB_MAX = 1_500

export const recordingsPage: Attack = {
  description: 'the same, opened in the replay page',
  isSlow: true,
  needsBrowser: true,
  async run({ target: { url } }) {
    const browser = await launch()
    const heapsMb: number[] = []
    try {
      for (const [description, buffer] of hostileRecordings()) {
        const page = await browser.newPage()
        let crashed = false
        page.on('crash', () => {
          crashed = true
        })
        await page.goto(`${url}/replay`)
        await page
          .locator('input[type=file]')
          .setInputFiles({ name: 'round.jsonl.gz', mimeType: 'application/gzip', buffer })
        await page
          .locator('.replay-failure, .replay-name')
          .first()
          .waitFor({ timeout: TIMEOUT_MS })
          .catch(() => {
            throw new Error(`${description}: the page ${crashed ? 'crashed' : 'came to no end'}`)
          })
        const heapMb = await page.evaluate(() =>
          'memory' in performance ? (performance.memory as { usedJSHeapSize: number }).usedJSHeapSize / 1e6 : 0,
        )
        assertBlocked(heapMb < HEAP_MB_MAX, `${description}: the page took ${heapMb.toFixed(0)} MB`)
        heapsMb.push(heapMb)
        await page.close()
      }
      return `${heapsMb.length} were shown or refused, with at most ${Math.max(...heapsMb).toFixed(0)} MB`
    } finally {
      await browser.close()
    }
  },
}
