import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { isMissing } from '../needs.ts'
import { expectOk, joinAt, openClassAt } from '../server/harness/classroom.ts'
import { findAxeViolations } from '../shots/axe.ts'
import { setUpApp } from './browser.ts'
import { visibleControls } from './instructor/steps.ts'

/** Longer than the picture waits before it loads, and than its countdown takes to change. */
const SETTLE_MS = 2_000

const focusedClass = (page: Page) =>
  page.evaluate(() => document.activeElement?.id || document.activeElement?.className)
const countdown = (page: Page) => page.locator('.fault-label span').innerText()

describe.skipIf(isMissing('chromium'))('the start page', () => {
  const app = setUpApp('start-page')

  async function visitWithPicture(reducedMotion: 'reduce' | 'no-preference'): Promise<Page> {
    const page = await app.laptop()
    await page.emulateMedia({ reducedMotion })
    await page.goto(app.served.url)
    await page.locator('.fault-label').waitFor()
    return page
  }

  test('has eleven controls, and the focus on the code', async () => {
    const page = await visitWithPicture('reduce')
    expect(await visibleControls(page)).toHaveLength(11)
    expect(await focusedClass(page)).toBe('code-field')
    expect(await findAxeViolations(page)).toEqual([])
  })

  test('proposes no nickname in a class that asks for real names', async () => {
    const { code, secret } = await openClassAt(app.served.url)
    const instructor = await joinAt(app.served.url, code, { role: 'instructor', secret, device: 'laptop' })
    await expectOk(instructor.command({ kind: 'real-names', on: true }))
    const page = await app.visit(`/?code=${code}`)
    expect(await page.getByLabel('Your full name').inputValue()).toBe('')
    expect(await page.getByRole('button', { name: 'Another name' }).count()).toBe(0)
  })

  test('reveals a prefilled name for a valid code, and joins on Enter', async () => {
    const { code } = await openClassAt(app.served.url)
    const page = await app.visit('/')
    await page.getByLabel('Type the code').pressSequentially(code.slice(0, -1))
    expect(await page.locator('#join-name').count()).toBe(0)
    await page.keyboard.type(code.slice(-1))
    const name = await page.locator('#join-name').inputValue()
    expect(await focusedClass(page)).toBe('join-name')
    await page.keyboard.press('Enter')
    await page.getByText(`${name}, meet your node`).waitFor()
  })

  test('plays its round until it is paused', async () => {
    const page = await visitWithPicture('no-preference')
    const first = await countdown(page)
    await expect.poll(() => countdown(page), { timeout: 10_000 }).not.toBe(first)
    await page.getByRole('button', { name: 'Pause the round' }).click()
    await page.waitForTimeout(SETTLE_MS / 2)
    const paused = await countdown(page)
    await page.waitForTimeout(SETTLE_MS)
    expect(await countdown(page)).toBe(paused)
  })

  test('stands still with reduced motion', async () => {
    const page = await visitWithPicture('reduce')
    const first = await countdown(page)
    await page.waitForTimeout(SETTLE_MS)
    expect(await countdown(page)).toBe(first)
    await page.getByText('does not know that it has been replaced').waitFor()
  })

  test('leads to the lab through "Learn on your own"', async () => {
    const page = await app.visit('/')
    await page.getByRole('link', { name: 'Learn on your own' }).click()
    await page.getByRole('link', { name: 'Timeout lab' }).click()
    await page.waitForURL(/\/lab$/)
  })
})
