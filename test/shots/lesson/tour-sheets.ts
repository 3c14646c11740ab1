import { playPartitionedRound, storeSeat } from '../../e2e/lesson/partitioned-class.ts'
import type { TourContext } from '../tour-context.ts'

/** Tours the worksheets: a half-finished sheet about a round, a version conflict, the list and the text sheets. */
export async function tourSheets(walk: TourContext): Promise<void> {
  const { url, capture, visit } = walk
  const played = await playPartitionedRound(url)
  const path = `/sheet?class=${played.code}`
  const page = await visit('/sheet')
  await storeSeat(page, played)
  await page.goto(`${url}/play?code=${played.code}`)
  await page.getByRole('link', { name: 'Your worksheet' }).waitFor()
  await capture('sheet-links', page)
  await page.goto(`${url}${path}&sheet=partition-table&until=${Date.now() + 340_000}`)
  await page.getByText('you were A').first().waitFor()
  await page.keyboard.type('1Nothing. A read that asks 3 copies meets it, and writes it back.\n2Finish the write.\n')
  await page.getByText('Saved.', { exact: true }).waitFor()
  await capture('sheet-partition-table', page)
  await page.getByRole('button', { name: 'Example' }).click()
  await capture('sheet-example', page)
  await page.keyboard.press('Escape')

  const other = await visit(`${path}&sheet=partition-table&lang=es#name=Ana&seat=${played.token}`)
  await other.getByText('eras A').first().waitFor()
  await page.keyboard.type('1')
  await page.getByText('Saving.').waitFor()
  await page.getByText('Saved.', { exact: true }).waitFor()
  await other.keyboard.type('2')
  await other.getByRole('button', { name: 'Tomar la otra' }).waitFor()
  await other.evaluate(() => (document.documentElement.dataset['theme'] = 'light'))
  await capture('sheet-two-versions-light-es', other)

  for (const sheet of ['explain', 'reflection']) {
    await page.goto(`${url}${path}&sheet=${sheet}`)
    await page.getByRole('button', { name: 'Example' }).waitFor()
    await capture(`sheet-${sheet}`, page)
  }
  await page.goto(url + path)
  await page.getByRole('link', { name: 'After round 1' }).waitFor()
  await capture('sheet-list', page)
  await tourDiagramSheets(walk)
}

/** Fills each sheet that has a diagram by keyboard, and waits for its counter to confirm the input. */
async function tourDiagramSheets({ capture, visit }: TourContext): Promise<void> {
  const filled = [
    ['time-budget', '250\tNetwork\t80\t1,000\t\t\tDatabase\t20x0\t50', 'limits: 280 of 250 ms'],
    ['leader-map', 't\tHeartbeats of two terms.\ta p\to', '1 of 5 say who sees it'],
    ['stamps', '1\t0\t1\t0\t3\t2\t1\t0', '2 of 4 vectors filled in'],
    ['detector', 'trusted\tsuspected\t\t\t\t\tt\ts\tsilent for 18 s\t\ts\tt\ta heartbeat', 'into suspicion and back'],
  ] as const
  for (const [sheet, keys, count] of filled) {
    const page = await visit(`/sheet?sheet=${sheet}`)
    await page.locator('.ws-form .ws-input').first().focus()
    for (const field of keys.split('\t')) {
      await page.keyboard.type(field)
      await page.keyboard.press('Tab')
    }
    await page.getByText(count).waitFor()
    await capture(`sheet-${sheet}`, page)
  }
}
