import { describe, expect, onTestFinished, test } from 'vitest'
import { isMissing } from '../../helpers/needs.ts'
import { allowProblems } from '../../helpers/screen-problems.ts'
import { createTestClass, expectOk, factsOf, openClassAt, startRound } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { setUpApp } from '../browser.ts'
import { blockStorage, newIsolatedPage } from './isolated-page.ts'
import { BlockingProxy } from '../student/blocking-proxy.ts'
import { emulateOldestBrowser } from './old-browser.ts'
import { playwrightDriver } from './browser-driver.ts'
import { playFullRound } from './whole-round.ts'
import { waitForBoard, waitForCanvas } from '../student/steps.ts'

/** Runs in the page. Like a browser's translator, it keeps replacing translatable text nodes with its own elements. */
function simulateTranslator(): void {
  const replaceTextNodes = (): void => {
    for (const element of document.querySelectorAll<HTMLElement>('#app :not(font)'))
      for (const node of element.translate ? [...element.childNodes] : [])
        if (node instanceof Text)
          node.replaceWith(Object.assign(document.createElement('font'), { textContent: node.data }))
  }
  replaceTextNodes()
  new MutationObserver(replaceTextNodes).observe(document.body, { subtree: true, childList: true })
}

describe.skipIf(isMissing('chromium'))('old, broken and auto-translating browsers', () => {
  const clock = new TestClock()
  const app = setUpApp('browsers', () => ({ clock }))

  test("plays a full round with only the oldest browsers' APIs, no storage and a proxy path prefix", async () => {
    const page = await newIsolatedPage(app.browser, blockStorage)
    const proxy = await BlockingProxy.start(app.served.url, 'open')
    onTestFinished(() => proxy.stop())
    // Six letters, like a class code.
    proxy.path = '/course'
    await emulateOldestBrowser(page.context())
    // A school's proxy may use the Authorization header for its own password.
    const withAuthorization: string[] = []
    page.on('request', request => {
      if ('authorization' in request.headers()) withAuthorization.push(request.url())
    })
    await playFullRound(playwrightDriver(page), proxy.url + proxy.path, clock)
    expect(await page.evaluate(() => ['Segmenter' in Intl, 'any' in AbortSignal])).toEqual([false, false])
    await page.goto(`${proxy.url}/course/`)
    expect(await page.getByLabel('Type the code').inputValue()).toBe('')
    expect([...proxy.requestsOutsidePath, ...withAuthorization]).toEqual([])
  })

  test('names a missing feature on the join page and fails /preflight', async () => {
    allowProblems(/Worker/)
    const page = await newIsolatedPage(app.browser, () => void Reflect.deleteProperty(window, 'Worker'))
    await page.goto(`${app.served.url}/?lang=es`)
    expect(await page.locator('.trouble').innerText()).toMatch(/necesita: Worker\..*Firefox 121/)
    await page.goto(`${app.served.url}/preflight?lang=en`)
    await page.getByRole('heading', { name: 'The game does not work here yet.' }).waitFor()
  })

  test.each([
    ['Array.toSorted', () => void Reflect.deleteProperty(Array.prototype, 'toSorted')],
    ['CSS :has()', () => void (CSS.supports = (condition: string) => !condition.includes(':has('))],
  ])('names %s if the browser lacks it', async (feature, removeFeature) => {
    allowProblems(/toSorted|:has/)
    const page = await newIsolatedPage(app.browser, removeFeature)
    await page.goto(app.served.url)
    expect(await page.locator('.trouble').allInnerTexts()).toEqual([expect.stringContaining(`: ${feature}.`)])
  })

  test('reports an unexpected browser failure on the page and in /preflight', async () => {
    allowProblems(/normalize/)
    const { code } = await openClassAt(app.served.url)
    const page = await newIsolatedPage(app.browser)
    const breakNormalize = (): void => void Reflect.deleteProperty(String.prototype, 'normalize')
    await page.goto(`${app.served.url}/${code}`)
    await page.locator('.join-found b').waitFor()
    await page.evaluate(breakNormalize)
    await page.getByRole('button', { name: 'Join the class' }).click()
    expect(await page.locator('.trouble').innerText()).toMatch(/has failed.*normalize/)
    await page.addInitScript(breakNormalize)
    await page.goto(`${app.served.url}/preflight`)
    await page.getByText('The game fails in this browser.').waitFor()
    await page.route('**/assets/index-*.js', route => route.fulfill({ status: 404 }))
    await page.goto(app.served.url, { waitUntil: 'commit' })
    await page.getByRole('alert').getByText('did not load').waitFor()
  })

  test('keeps an auto-translated round up to date and lets its rules be translated', async () => {
    const { opened, instructor, students } = await createTestClass(app.served.url, 1)
    await startRound(instructor, 5, false, { level: 'L2' })
    await expectOk(students[0]!.act({ kind: 'start-election' }))
    await clock.advance(100)
    const { token } = await students[0]!.first('welcome')
    const page = await app.visit(`/play?code=${opened.code}#name=Ann&seat=${token}`)
    await page.getByRole('button', { name: /^Yes, I am/ }).click()
    await waitForBoard(page, '1 of 5 votes')
    await waitForCanvas(page)
    const visibleTexts = (): Promise<string[]> =>
      page
        .locator('.live-board .sr-only, .decision-head, .decision-options, .situation-queue, .rules-list')
        .allTextContents()
    await page.evaluate(simulateTranslator)
    await expectOk(instructor.command({ kind: 'pause' }))
    await clock.advance(100)
    while (factsOf(instructor, 0).filter(({ kind, node }) => kind === 'delivered' && node === 'A').length < 2)
      await expectOk(instructor.command({ kind: 'step', cluster: 0 }))
    await waitForBoard(page, /[2-5] of 5 votes/)
    await page.locator('.decision-head', { hasText: /[2-5] of 5 votes/ }).waitFor()
    await page.getByText('has paused the round').first().waitFor()
    await page.getByRole('button', { name: 'Rules' }).click()
    await expect.poll(() => page.locator('.rules-list font').count()).toBeGreaterThan(3)
    const translated = await visibleTexts()
    await page.reload()
    await page.getByRole('button', { name: 'Rules' }).click()
    await expect.poll(visibleTexts).toEqual(translated)
  })

  test('translates a paragraph and each text that replaces it', async () => {
    const page = await app.visit('/')
    const error = page.locator('.join-error')
    await page.getByRole('button', { name: 'Join the class' }).click()
    await page.evaluate(simulateTranslator)
    const sentence = await error.locator('font').innerText()
    await page.getByLabel('Type the code').fill('A')
    await expect.poll(() => error.textContent()).toBe('')
    await page.keyboard.press('Enter')
    await expect.poll(() => error.locator('font').allTextContents()).toEqual([sentence])
  })

  test('accepts a code typed with a Japanese IME and warns about a Russian keyboard layout', async () => {
    const { code } = await openClassAt(app.served.url)
    const page = await app.visit('/')
    const field = page.getByLabel('Type the code')
    const keyboard = await page.context().newCDPSession(page)
    const fullWidthCode = code.toLowerCase().replace(/./g, item => String.fromCharCode(item.charCodeAt(0) + 0xfee0))
    await field.pressSequentially('ж')
    await page.getByText('Your keyboard is typing another alphabet (ж).').waitFor()
    for (let n = 1; n <= fullWidthCode.length; n++)
      await keyboard.send('Input.imeSetComposition', {
        text: fullWidthCode.slice(0, n),
        selectionStart: n,
        selectionEnd: n,
      })
    await keyboard.send('Input.insertText', { text: fullWidthCode })
    await page.locator('.join-found b').waitFor()
    await expect.poll(() => field.inputValue()).toBe(code)
    await page.goto(`${app.served.url}/${fullWidthCode}`)
    await page.locator('.join-found b').waitFor()
  })
})
