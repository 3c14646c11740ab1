import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import { beforeAll, describe, expect, test } from 'vitest'
import { buildReport, renderReport } from '#server/programs/report.ts'
import { workloads } from '#server/programs/workloads/index.ts'
import { closeLater, temporaryFolder } from '../helpers/cleanup.ts'
import { isMissing } from '../helpers/needs.ts'
import { aFault, FINAL_MS, gossip, historyOf, served } from '../server/programs/histories.ts'
import { findAxeViolations } from '../shots/axe.ts'
import { launch, PHONE_VIEWPORT } from './browser.ts'

const HOSTILE = "</script><img src=//localhost/x onerror=alert(1)><!-- $'"

describe.skipIf(isMissing('chromium'))("the report of a program's violation", () => {
  let page: Page
  const requested: string[] = []

  beforeAll(async () => {
    const history = historyOf(
      [
        served(100, 'n0', { type: 'broadcast', message: 7_000_001 }),
        served(FINAL_MS, 'n1', { type: 'read' }, { messages: [] }),
      ],
      [{ ...gossip(123, 'n0', 'n1', [7_000_001, HOSTILE], aFault('partition', 'n1', 50)), type: '<img src=x>' }],
    )
    const file = join(temporaryFolder(), 'report.html')
    writeFileSync(
      file,
      renderReport(buildReport(workloads.broadcast.check(history)!, history, () => `00:00.101 ${HOSTILE}`)),
    )
    const browser = await launch()
    closeLater(() => browser.close())
    page = await browser.newPage({ locale: 'es', viewport: PHONE_VIEWPORT })
    page.on('request', request => requested.push(request.url()))
    await page.goto(pathToFileURL(file).href)
    await page.locator('svg').getByText('7000001 missing').waitFor()
  })

  test('loads nothing but itself', () =>
    expect(requested.filter(url => !url.startsWith('data:'))).toEqual([page.url()]))

  test("shows the program's messages and stderr as text", async () => {
    expect(await page.locator('dd', { hasText: HOSTILE }).count()).toBe(2)
    expect(await page.locator('img').count()).toBe(0)
  })

  test('describes its diagram in English, with milliseconds', async () =>
    expect(await page.locator('ol').textContent()).toContain('00:00.123 Node n0 sends “<img src=x>” to n1. It is lost'))

  test('fits a phone', async () =>
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(PHONE_VIEWPORT.width))

  test('passes axe', async () => expect(await findAxeViolations(page)).toEqual([]))
})
