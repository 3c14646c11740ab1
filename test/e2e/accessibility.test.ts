// What the tour in test/e2e/layout cannot see: forced colours, browsers that are too old, and tooltips.
import { describe, expect, test } from 'vitest'
import { closeLater } from '../helpers/cleanup.ts'
import { isMissing } from '../helpers/needs.ts'
import { createTestClass, expectOk } from '../server/harness/classroom.ts'
import { setUpApp } from './browser.ts'
import { newContext } from './page-pool.ts'
import { skipCoachButton } from './student/steps.ts'

describe.skipIf(isMissing('chromium'))('accessibility', () => {
  const app = setUpApp('accessibility')

  test('keeps focus and selection visible in forced-colours mode', async () => {
    const page = await app.visit('/styleguide.html?still')
    await page.emulateMedia({ forcedColors: 'active' })
    await page.getByRole('heading', { name: 'Style guide' }).waitFor()
    const results = await page.evaluate(() =>
      [...document.querySelectorAll<HTMLElement>('.segmented [aria-checked="true"], .button[aria-pressed="true"]')].map(
        item => {
          const other = item.parentElement?.querySelector('[aria-checked="false"]')
          const style = getComputedStyle(item)
          const beside = other === null || other === undefined ? null : getComputedStyle(other)
          item.focus()
          return {
            differs:
              beside === null ||
              style.backgroundColor !== beside.backgroundColor ||
              style.outlineStyle !== beside.outlineStyle ||
              style.textDecorationLine !== beside.textDecorationLine,
            focus: getComputedStyle(item).outlineStyle,
          }
        },
      ),
    )
    expect(results.length).toBeGreaterThan(0)
    expect(results.filter(({ differs, focus }) => !differs || focus === 'none')).toEqual([])
  })

  test('shows a bilingual warning if the scripts never run', async () => {
    const page = await app.laptop()
    await page.route('**/*.js', route => route.fulfill({ contentType: 'text/javascript', body: '' }))
    await page.goto(app.served.url)
    const warning = page.locator('.is-late')
    await page.evaluate(() => {
      for (const item of document.getAnimations()) item.currentTime = 0
    })
    expect(await warning.isVisible()).toBe(false)
    await page.evaluate(() => {
      for (const item of document.getAnimations()) item.finish()
    })
    await expect.poll(() => warning.locator('p:visible').count()).toBe(2)
    expect(await warning.textContent()).toContain('too old')
  })

  test("shows a term's tooltip for mouse, touch and keyboard, with one tab stop for all terms of a text", async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 0)
    const context = await newContext(app.browser, { hasTouch: true })
    closeLater(() => context.close())
    const page = await context.newPage()
    await page.goto(`${app.served.url}/play?code=${opened.code}#name=Ada`)
    await page.locator('.meet-node').waitFor()
    const tooltip = page.locator('.meanings')
    await expectOk(instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 3 }))
    await expectOk(instructor.command({ kind: 'brief' }))
    // Touch comes first: a mouse pointer resting elsewhere would close the tooltip.
    await skipCoachButton(page).tap()
    await page.locator('.briefing-rules summary').tap()
    await page.locator('.rules-list [data-term="term"]').first().tap()
    await tooltip.getByText('A numbered period').waitFor()
    await page.locator('h1').tap()
    await tooltip.waitFor({ state: 'detached' })

    await page.locator('.rules-list [data-term="term"]').first().hover()
    await tooltip.getByText('A numbered period').waitFor()
    // The tooltip stays open under the pointer, and Escape dismisses it.
    await tooltip.hover()
    expect(await tooltip.isVisible()).toBe(true)
    await page.keyboard.press('Escape')
    await tooltip.waitFor({ state: 'detached' })
    // Start tabbing at the title, rather than where the coach's buttons were.
    await page.getByRole('heading', { level: 1 }).click()
    const stops: string[] = []
    while (stops.length < 30 && (await tooltip.count()) === 0) {
      await page.keyboard.press('Tab')
      stops.push(await page.evaluate(() => document.activeElement?.className ?? ''))
    }
    expect(await tooltip.locator('b').allTextContents()).toEqual(expect.arrayContaining(['leader', 'majority']))
    expect(stops.filter(name => name === 'explained')).toHaveLength(1)
    expect(stops).not.toContain('glossary-term')
    await page.keyboard.press('Shift+Tab')
    await tooltip.waitFor({ state: 'detached' })
  })
})
