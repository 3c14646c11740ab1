import { afterEach, describe, expect, test } from 'vitest'
import type { Page } from 'playwright-core'
import { isMissing } from '../needs.ts'
import { BlockingProxy } from './student/blocking-proxy.ts'
import { startTestServer } from '../server/harness/classroom.ts'
import { setUpApp, visit } from './browser.ts'
import { findAxeViolations } from '../shots/axe.ts'

describe.skipIf(isMissing('chromium'))('the preflight page', () => {
  const app = setUpApp('preflight')
  let proxy: BlockingProxy | null = null
  afterEach(() => {
    proxy?.stop()
  })
  const part = (page: Page, title: string) =>
    page.locator('.preflight-part', { has: page.getByRole('heading', { name: title }) })
  const result = async (page: Page): Promise<string> => {
    await page.getByRole('button', { name: 'Copy the result' }).waitFor({ timeout: 30_000 })
    return page.getByRole('textbox').inputValue()
  }

  test('reports its measurements on a good network, also as copyable text', async () => {
    const page = await app.visit('/preflight?seconds=10')
    await part(page, 'Connection').getByText('round trip').waitFor()
    const text = await result(page)
    expect(text).toMatch(
      /^Connection: good\. The connection opened and stayed open\. \(\d+ ms round trip, \d+ ms at worst\)$/m,
    )
    expect(text).toMatch(/^Graphics: .+ \(\d+ frames a second, .+Canvas\)\)$/m)
    expect(text).toMatch(/^Clock: .+ \([01] s from the server's clock\)$/m)
    expect(text).toContain(new URL(app.served.url).host)
    await page.getByRole('button', { name: 'Copy the result' }).click()
    await page.getByText('Copied.').waitFor()
    expect(await findAxeViolations(page)).toEqual([])
    await page.getByRole('button', { name: 'Test again' }).click()
    await page.getByRole('progressbar').waitFor()
  })

  test.each([
    ['refused', 'allow WebSocket connections to'],
    ['swallowed', 'allow WebSocket connections to'],
  ] as const)('says what to ask the administrator when the WebSocket is %s', async (socketMode, advice) => {
    proxy = await BlockingProxy.start(app.served.url, socketMode)
    const page = await visit(app.browser, `${proxy.url}/preflight`)
    await page.getByRole('heading', { name: 'The game does not work here yet.' }).waitFor()
    expect(await part(page, 'Connection').innerText()).toContain(
      `Ask your network's administrator to ${advice} ${proxy.instructor}.`,
    )
    expect(await result(page)).toContain('Connection: does not work.')
    await page.context().close()
  })

  test('reports a repeatedly dropped connection, in Spanish', async () => {
    proxy = await BlockingProxy.start(app.served.url, 'open')
    const page = await visit(app.browser, `${proxy.url}/preflight?lang=es`)
    await part(page, 'Conexión').getByText('de ida y vuelta').waitFor()
    proxy.dropSockets()
    await part(page, 'Conexión')
      .getByText(/se perdió una vez/)
      .waitFor()
    proxy.dropSockets()
    await part(page, 'Conexión')
      .getByText(/se abrió, y se cortó a los \d+ s/)
      .waitFor()
    expect(await part(page, 'Conexión').innerText()).toContain('Pide a quien administra la red que deje abiertas')
    await page.context().close()
  })

  test('does not blame the network for a server restart', async () => {
    const page = await app.visit('/preflight?seconds=10')
    const { port } = app.served.running
    await part(page, 'Connection').getByText('round trip').waitFor()
    await app.served.stop()
    await part(page, 'Connection').getByText('It is being opened once more.').waitFor()
    app.served = await startTestServer({ folder: app.folder, port })
    const text = await result(page)
    expect(text).toMatch(
      /^Connection: could be better\. The connection was lost once, after \d+ s, and came back: the server restarted/m,
    )
    expect(text).not.toContain('administrator')
  })
})
