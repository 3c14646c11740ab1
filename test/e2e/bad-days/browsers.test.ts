import { describe, expect, onTestFinished, test } from 'vitest'
import { needs } from '../../needs.ts'
import { classOf, done, factsOf, openAt, startRound } from '../../server/harness/classroom.ts'
import { site } from '../browser.ts'
import { blockStorage, ownLaptop } from './own-laptop.ts'
import { annAt } from '../student/ann.ts'
import { BlockingProxy } from '../student/blocking-proxy.ts'
import { age } from './aged.ts'
import { byPlaywright } from './driven.ts'
import { wholeRound } from './whole-round.ts'

/** Runs in the page. Like a browser's translator, it keeps replacing translatable text nodes with its own elements. */
function translate(): void {
  const again = (): void => {
    for (const element of document.querySelectorAll<HTMLElement>('#app :not(font)'))
      for (const node of element.translate ? [...element.childNodes] : [])
        if (node instanceof Text)
          node.replaceWith(Object.assign(document.createElement('font'), { textContent: node.data }))
  }
  again()
  new MutationObserver(again).observe(document.body, { subtree: true, childList: true })
}

describe.skipIf(needs('chromium'))('old, broken and auto-translating browsers', () => {
  const at = site('browsers')
  const ann = annAt(at)

  test("plays a full round with only the oldest browsers' APIs, no storage and a proxy path prefix", async () => {
    const page = await ownLaptop(at.browser, blockStorage)
    const proxy = await BlockingProxy.before(at.served.url, 'open')
    onTestFinished(() => proxy.stop())
    // Six letters, like a class code.
    proxy.path = '/course'
    await age(page.context())
    // A school's proxy may use the Authorization header for its own password.
    const withAuthorization: string[] = []
    page.on('request', request => {
      if ('authorization' in request.headers()) withAuthorization.push(request.url())
    })
    await wholeRound(byPlaywright(page), proxy.url + proxy.path, { isCutShort: true })
    expect(await page.evaluate(() => ['Segmenter' in Intl, 'any' in AbortSignal])).toEqual([false, false])
    await page.goto(`${proxy.url}/course/`)
    expect(await page.getByLabel('Code on the wall').inputValue()).toBe('')
    expect([...proxy.astray, ...withAuthorization]).toEqual([])
  })

  test('names a missing feature on the join page and fails /preflight', async () => {
    const page = await ownLaptop(at.browser, () => void Reflect.deleteProperty(window, 'Worker'))
    await page.goto(`${at.served.url}/?lang=es`)
    expect(await page.locator('.trouble').innerText()).toMatch(/necesita: Worker\..*Firefox 115/)
    await page.goto(`${at.served.url}/preflight?lang=en`)
    await page.getByRole('heading', { name: 'The game does not work here yet.' }).waitFor()
  })

  test('reports an unexpected browser failure on the page and in /preflight', async () => {
    const { code } = await openAt(at.served.url)
    const page = await ownLaptop(at.browser)
    const spoil = (): void => void Reflect.deleteProperty(String.prototype, 'normalize')
    await page.goto(`${at.served.url}/${code}`)
    await page.locator('.join-found b').waitFor()
    await page.evaluate(spoil)
    await page.getByRole('button', { name: 'Join the class' }).click()
    expect(await page.locator('.trouble').innerText()).toMatch(/has failed.*normalize/)
    await page.addInitScript(spoil)
    await page.goto(`${at.served.url}/preflight`)
    await page.getByText('The game fails in this browser.').waitFor()
    await page.route('**/assets/index-*.js', route => route.abort())
    await page.goto(at.served.url)
    expect(await page.locator('.trouble').innerText()).toContain('did not arrive')
  })

  test('matches the same elements with each :has() fallback as with the native rule', async () => {
    const { opened, instructor } = await classOf(at.served.url, 1)
    const page = await ownLaptop(at.browser, () => {
      CSS.supports = (condition: string) => !condition.includes(':has(')
    })
    const compared = (): Promise<string[]> =>
      page.evaluate(() => {
        const all = (rule: CSSRule | CSSStyleSheet): string[] =>
          rule instanceof CSSStyleRule
            ? rule.selectorText.split(/,(?![^(]*\))/)
            : 'cssRules' in rule
              ? [...rule.cssRules].flatMap(all)
              : []
        const selectors = [...document.styleSheets].flatMap(all)
        const [native, twins] = [':has(', 'data-has'].map(part => selectors.filter(one => one.includes(part)).join())
        const differ = document.querySelectorAll(`:is(${native}):not(${twins}), :is(${twins}):not(${native})`)
        const marks = document.querySelector('.active-faults')?.matches('[data-has~=".fault-chip"]')
        return [...[...differ].map(one => one.className), `a fault: ${marks}`]
      })
    await startRound(instructor)
    await page.goto(`${at.served.url}/host#${opened.code}.${opened.secret}`)
    await done(
      instructor.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['B'] }, durationMs: null }),
    )
    await expect.poll(compared).toEqual(['a fault: true'])
    await done(instructor.command({ kind: 'halt', cluster: null }))
    await expect.poll(compared).toEqual(['a fault: false'])
    await done(instructor.command({ kind: 'end' }))
  })

  test('keeps an auto-translated round up to date and lets its rules be translated', async () => {
    // Run slowly, so that Ann becomes a candidate before any bot does.
    const { page, instructor } = await ann('election', 0.25)
    const shown = (): Promise<string[]> => page.locator('.plate, .dock .key, .side h2').allTextContents()
    await page.evaluate(translate)
    await page.getByRole('button', { name: /Start an election|Stand/ }).click()
    await page.locator('.plate').getByText('Candidate').waitFor()
    // Step one message at a time, because her votes would be gone within seconds in a running simulation.
    await done(instructor.command({ kind: 'pause' }))
    while (factsOf(instructor, 0).filter(({ kind, node }) => kind === 'delivered' && node === 'A').length < 2)
      await done(instructor.command({ kind: 'step', cluster: 0 }))
    await page.locator('.slip').first().waitFor()
    await page
      .locator('.dock')
      .getByText(/[2-5] of \d/)
      .first()
      .waitFor()
    await page.getByText('has stopped the world').first().waitFor()
    expect(await page.locator('.rules-list font').count()).toBeGreaterThan(3)
    const translated = await shown()
    await page.reload()
    await expect.poll(shown).toEqual(translated)
    await done(instructor.command({ kind: 'end' }))
  })

  test('translates a paragraph and each text that replaces it', async () => {
    const page = await at.visit('/')
    const error = page.locator('.join-error')
    await page.getByRole('button', { name: 'Join the class' }).click()
    await page.evaluate(translate)
    const sentence = await error.locator('font').innerText()
    await page.getByLabel('Code on the wall').fill('A')
    await expect.poll(() => error.textContent()).toBe('')
    await page.keyboard.press('Enter')
    await expect.poll(() => error.locator('font').allTextContents()).toEqual([sentence])
  })

  test('accepts a code typed with a Japanese IME and warns about a Russian keyboard layout', async () => {
    const { code } = await openAt(at.served.url)
    const page = await at.visit('/')
    const field = page.getByLabel('Code on the wall')
    const keyboard = await page.context().newCDPSession(page)
    const wide = code.toLowerCase().replace(/./g, one => String.fromCharCode(one.charCodeAt(0) + 0xfee0))
    await field.pressSequentially('ж')
    await page.getByText('Your keyboard writes another script (ж).').waitFor()
    for (let n = 1; n <= wide.length; n++)
      await keyboard.send('Input.imeSetComposition', { text: wide.slice(0, n), selectionStart: n, selectionEnd: n })
    await keyboard.send('Input.insertText', { text: wide })
    await page.locator('.join-found b').waitFor()
    await expect.poll(() => field.inputValue()).toBe(code)
    await page.goto(`${at.served.url}/${wide}`)
    await page.locator('.join-found b').waitFor()
  })
})
