// The screens that the tour cannot reach, because they need a server with other options or an old class.
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { texts as errorText } from '#text/server-errors'
import { texts } from '#text/instructor'
import { texts as privacyText } from '#text/privacy'
import { isMissing } from '../../needs.ts'
import { storeRoster } from '../../server/harness/stored-roster.ts'
import { memoryStore } from '../../server/store/memory.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { PAGE_SCREENS } from '../../shots/layout-problems.ts'
import { expectLayoutFits, setUpApp } from '../browser.ts'

async function expectReadable(page: Page): Promise<void> {
  expect(await findAxeViolations(page)).toEqual([])
  await expectLayoutFits(page, PAGE_SCREENS, false)
}

describe.skipIf(isMissing('chromium'))('the instructor view is readable and accessible', () => {
  const store = memoryStore()
  const app = setUpApp('server-options', () => ({ store, openClassKey: 'staff room' }))

  test('when it refuses a key for opening classes', async () => {
    const page = await app.visit('/instructor')
    await page.getByRole('button', { name: texts.open.button }).click()
    await page.getByLabel(texts.open.keyField).fill('a guess')
    await page.keyboard.press('Enter')
    await page.getByText(errorText['wrong-open-class-key']).waitFor()
    await expectReadable(page)
  })

  test('when it offers to restore an expired class', async () => {
    const { code, secret } = await storeRoster(store, 1)
    const nowMs = Date.now()
    expect(await store.binUnused({ nowMs, closedBeforeMs: nowMs + 1, openBeforeMs: nowMs + 1 })).toBe(code)
    const page = await app.visit(`/instructor#${code}.${secret}`)
    await page.getByRole('button', { name: privacyText.retention.bringBack }).waitFor()
    await expectReadable(page)
  })
})
