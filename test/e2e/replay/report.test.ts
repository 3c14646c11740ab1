import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { texts } from '#text/report'
import { isMissing } from '../../helpers/needs.ts'
import { setUpApp } from '../browser.ts'
import { mockRecordingsApi, encodeClassRecordings } from './report-class.ts'

describe.skipIf(isMissing('chromium'))('the report page', () => {
  const app = setUpApp('report')
  const countPrintedPages = async (page: Page): Promise<number> =>
    (await page.pdf({ preferCSSPageSize: true })).toString('latin1').split(/\/Type\s*\/Page\b(?!s)/).length - 1

  test('prints on white without toolbars, optionally with one page per student', async () => {
    const page = await app.laptop()
    await mockRecordingsApi(page, encodeClassRecordings(), 'instructor')
    await page.goto(`${app.served.url}/report/heron`)
    await page.getByRole('heading', { name: 'Heron, round 2' }).waitFor()
    const plain = await countPrintedPages(page)
    expect(plain).toBe(2)
    await page.getByLabel(texts.each).press('Space')
    expect(await countPrintedPages(page)).toBe(plain + 1)
    await page.getByRole('radio', { name: texts.wholeClass.open }).click()
    await expect.poll(() => page.locator('.report-each-pages > .report-paper').count()).toBe(3)
    await page.locator('.report > main .notice').waitFor({ state: 'detached' })
    const each = await countPrintedPages(page)
    await page.getByLabel(texts.each).press('Space')
    const alone = await countPrintedPages(page)
    expect([alone <= 2, each]).toEqual([true, alone + 3])
    await page.getByLabel(texts.each).press('Space')
    await page.emulateMedia({ media: 'print' })
    expect(
      await page.locator('.topbar, .report-ways').evaluateAll(all => all.map(element => element.checkVisibility())),
    ).toEqual([false, false])
    expect(await page.evaluate(() => getComputedStyle(document.body).backgroundColor)).toMatch(
      /^rgba?\(0, 0, 0, 0\)$|255, 255, 255/,
    )
    expect(
      await page
        .locator('.report-each-pages > .report-paper')
        .evaluateAll(all => all.map(element => getComputedStyle(element).breakBefore)),
    ).toEqual(['page', 'page', 'page'])
    // At paper width, nothing overflows.
    await page.setViewportSize({ width: 688, height: 1_000 })
    expect(
      await page.evaluate(() =>
        [...document.querySelectorAll('.report *')]
          .filter(element => element.checkVisibility() && element.getBoundingClientRect().right > innerWidth + 1)
          .map(element => element.className),
      ),
    ).toEqual([])
  })
})
