import { describe, expect, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { setUpApp } from '../browser.ts'
import { mockTermApi, TERM_PATH } from './long-term.ts'

describe.skipIf(isMissing('chromium'))('a term of 40 students and 30 rounds of 8 clusters, five minutes each', () => {
  const app = setUpApp('long-term')

  test('is computed once, stays responsive meanwhile and prints all its columns', async () => {
    const page = await app.laptop()
    const lastCell = page.locator('.term tr:last-child td:last-child')
    const timesMs: { [label: string]: number } = {}
    await mockTermApi(page, 30, 5)
    page.setDefaultTimeout(600_000)
    const timed = async (label: string, action: () => Promise<unknown>): Promise<void> => {
      const startedAtMs = performance.now()
      await action()
      timesMs[label] = Math.round(performance.now() - startedAtMs)
    }
    const open = (): Promise<void> => page.goto(app.served.url + TERM_PATH).then(() => lastCell.waitFor())
    await timed('the table with its marks', open)
    timesMs['sorting meanwhile'] = await page.evaluate(async () => {
      const fromMs = performance.now()
      document.querySelectorAll<HTMLElement>('.term thead button')[2]?.click()
      await new Promise(resolve => {
        requestAnimationFrame(() => setTimeout(resolve))
      })
      return Math.round(performance.now() - fromMs)
    })
    await timed('240 recordings', () => page.locator('.term-progress').waitFor({ state: 'detached' }))
    const links = await page.locator('.term-round a').count()

    await page.unroute('**/api/recordings/*')
    await page.route('**/api/recordings/*', route => route.abort())
    await page.goto('about:blank')
    await timed('the next time', open)
    expect(await page.locator('.term-round a').count()).toBe(links)
    expect(links).toBeGreaterThan(1_000)

    const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1')
    const printed = await page.locator('.term-paper thead th:not(:first-child)').count()
    expect([printed, pdf.split(/\/Type\s*\/Page\b(?!s)/).length - 1]).toEqual([4 + 3 + 30, 5])
    const storedChars = await page.evaluate(() => JSON.stringify(localStorage).length)
    process.stdout.write(`The term, in ms: ${JSON.stringify(timesMs)}; ${storedChars} characters kept.\n`)
  })
})
