// The static site on hosts that do more than send its files: redirects, altered pages, and frames in another site.

import { once } from 'node:events'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import express from 'express'
import type { RequestHandler } from 'express'
import { chromium } from 'playwright-core'
import type { Browser, BrowserContextOptions, Locator, Page } from 'playwright-core'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { buildSite } from '#server/tools/build-site.ts'
import { formatSiteLink } from '#shared/lesson/homework/site-link.ts'
import { browserPath, isMissing } from '../needs.ts'
import { taskOf } from '../shared/lesson/homework/solved.ts'
import { REPO_ROOT } from '../tools/repo-root.ts'
import { LAPTOP_VIEWPORT, WAIT_MS } from './browser.ts'
import { chooseMenuItem, openDetails, openReplay, startSoloRound, waitForDebrief } from './student/steps.ts'

const WORKS_OFFLINE = 'This site now works offline.'

describe.skipIf(isMissing('chromium'))('the static site', () => {
  let folder: string
  let browser: Browser

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'netsplit-static-hosts-'))
    const dist = join(folder, 'dist')
    cpSync(join(REPO_ROOT, 'dist'), dist, { recursive: true })
    const startPage = readFileSync(join(dist, 'index.html'), 'utf8')
    for (const version of ['old', 'new']) {
      writeFileSync(join(dist, 'index.html'), startPage.replace('<body>', `<body data-version="${version}">`))
      await buildSite(dist, join(folder, version))
    }
    // This list replaces Playwright's own, which switches off the partitioning of storage.
    const args = ['--disable-gpu', '--disable-3d-apis', '--disable-features=HttpsUpgrades,OptimizationHints']
    browser = await chromium.launch({ executablePath: browserPath('chromium'), args })
    return async () => {
      await browser.close()
      rmSync(folder, { recursive: true, force: true })
    }
  })

  const passOn: RequestHandler = (_request, _response, next) => next()

  /** Serves one version of the site behind `intercept`. A test may replace both. */
  async function startHost(intercept = passOn) {
    const host = { version: 'old', intercept, url: '' }
    const server = express()
      .use((request, response, next) => host.intercept(request, response, next))
      .use((request, response, next) =>
        express.static(join(folder, host.version), { extensions: ['html'] })(request, response, next),
      )
      .listen(0, '127.0.0.1')
    await once(server, 'listening')
    onTestFinished(() => server.close().closeAllConnections())
    host.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    return host
  }

  /** Opens a URL as a first visitor. By default the site is not stored, so every request reaches the host. */
  async function visit(url: string, serviceWorkers: BrowserContextOptions['serviceWorkers'] = 'block'): Promise<Page> {
    const context = await browser.newContext({ viewport: LAPTOP_VIEWPORT, serviceWorkers })
    onTestFinished(() => context.close())
    context.setDefaultTimeout(WAIT_MS)
    const page = await context.newPage()
    await page.goto(url)
    return page
  }

  async function openTab(link: Locator): Promise<Page> {
    const [tab] = await Promise.all([link.page().context().waitForEvent('page'), link.click()])
    return tab
  }

  test.each([
    [
      'dist',
      [
        '@fontsource-variable/atkinson-hyperlegible-next',
        '@fontsource-variable/atkinson-hyperlegible-mono',
        'phaser',
        'rolldown',
      ],
    ],
    ['old', ['@fontsource-variable/atkinson-hyperlegible-next', 'serwist']],
  ])('lists the licences of fonts and code in %s', (name, packages) => {
    const text = readFileSync(join(folder, name, 'third-party-licenses.md'), 'utf8')
    expect(text.match(/(?<=^## )\S+/gm)).toEqual(expect.arrayContaining(packages))
    expect(text).toContain('SIL OPEN FONT LICENSE')
  })

  test('opens a homework link without a fragment, as version 1.0 wrote it', async () => {
    const link = formatSiteLink((await startHost()).url, taskOf('heartbeat'), 'Day 1')
    await (await visit(link.replace(/#.*/, ''))).getByLabel('Your name').waitFor()
  })

  describe('on a host whose redirects drop the query', () => {
    const dropQuery: RequestHandler = ({ path }, response, next) =>
      path.endsWith('.html') ? response.redirect(301, path.replace(/(index)?\.html$/, '')) : next()

    test('opens a homework link', async () => {
      const page = await visit(formatSiteLink((await startHost(dropQuery)).url, taskOf('heartbeat'), 'Día #1? A & B'))
      await page.getByLabel('Your name').waitFor()
    })

    test('opens an address that was copied from the address bar', async () => {
      const host = await startHost()
      const page = await visit(`${host.url}/cards.html?lang=es`)
      await page.locator('main a[href^="#"]').first().click()
      await page.locator('.cards-one').waitFor()
      await page.keyboard.press('n')
      await page.locator('.has-notes').waitFor()
      host.intercept = dropQuery
      await (await visit(page.url())).locator('[lang="es"] .has-notes').waitFor()
    })

    test('leads from a debrief to its replay, its worksheet and the list of worksheets', async () => {
      const page = await visit(`${(await startHost(dropQuery)).url}/solo?mission=heartbeat&seed=7`)
      await startSoloRound(page)
      await chooseMenuItem(page, 'End the round')
      await waitForDebrief(page)
      await (await openReplay(page)).close()
      await openDetails(page)
      const sheet = await openTab(page.locator('.ws-links a').first())
      await sheet.locator('.ws-form').first().waitFor()
      await sheet.getByRole('link', { name: 'All sheets' }).click()
      await sheet.getByRole('link', { name: 'One question to take home' }).waitFor()
    })
  })

  describe.each(['partitioned', 'blocked'])('in a frame of another site, with %s storage', storage => {
    test('hands its round to the replay and the worksheet', async () => {
      const { url } = await startHost()
      const platform = await startHost((_request, response) => {
        response.send(`<iframe src="${url}/solo.html?mission=heartbeat&seed=7" width="1300" height="700"></iframe>`)
      })
      const page = await visit('about:blank')
      if (storage === 'blocked')
        await page.addInitScript(() => Object.defineProperty(window, 'sessionStorage', { value: null }))
      await page.goto(platform.url.replace('127.0.0.1', 'localhost'))
      const frame = page.frameLocator('iframe')
      for (const name of ['Start', 'Go', 'Skip practice', 'Menu', 'End the round'])
        await frame.getByRole('button', { name, exact: true }).click()
      await frame.locator('.debrief-screen').press('Escape')
      const replay = await openTab(frame.getByRole('button', { name: 'Replay', exact: true }))
      await replay.locator('.replay-story').waitFor()
      expect(await replay.evaluate(() => Object.keys(localStorage))).not.toContain('netsplit-coached')
      await frame.locator('.debrief-more').click()
      const sheet = await openTab(frame.locator('.ws-links a').first())
      await sheet.locator('.ws-form').first().waitFor()
      expect(await sheet.evaluate(() => sessionStorage.getItem('netsplit-recording'))).toContain('heartbeat')
      await page.close()
      await replay.reload()
      await replay.locator('.replay-story').waitFor()
    })
  })

  describe('once it is stored', () => {
    const versionOf = (page: Page): Promise<string | null> => page.locator('body').getAttribute('data-version')
    const disconnect: RequestHandler = request => void request.socket.destroy()
    const alterPages: RequestHandler = ({ path }, response, next) => {
      const file = join(folder, 'new', path.replace(/\/$/, '/index.html'))
      if (file.endsWith('.html')) response.send(`${readFileSync(file, 'utf8')}<!-- host -->`)
      else next()
    }
    const omitWorker: RequestHandler = ({ path }, response, next) =>
      path === '/service-worker.js' ? void response.sendStatus(404) : next()

    async function storeSite() {
      const host = await startHost()
      const page = await visit(host.url, 'allow')
      await page.getByText(WORKS_OFFLINE).waitFor()
      await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
      return { host, page }
    }

    test.each([
      ['alters its pages', alterPages],
      ['lacks the service worker', omitWorker],
    ])('comes from the network while the host %s', async (_, intercept) => {
      const { host, page } = await storeSite()
      const secondTab = await page.context().newPage()
      Object.assign(host, { version: 'new', intercept })
      await secondTab.goto(`${host.url}/cards.html`)
      await page.getByText('The offline copy could not be updated.').waitFor()
      for (let reloads = 0; reloads < 2; reloads++) {
        await page.reload()
        expect(await versionOf(page)).toBe('new')
      }
      await expect
        .poll(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length))
        .toBe(0)
      host.intercept = passOn
      await secondTab.close()
      await page.reload()
      await page.getByText(WORKS_OFFLINE).waitFor()
    })

    test('keeps its version if the network fails during an update', async () => {
      const { host, page } = await storeSite()
      host.version = 'new'
      host.intercept = (request, ...rest) =>
        (request.path === '/service-worker.js' ? passOn : disconnect)(request, ...rest)
      await page.evaluate(async () => {
        const registration = await navigator.serviceWorker.ready
        await registration.update()
        await new Promise(resolve => void registration.installing?.addEventListener('statechange', resolve))
      })
      await page.reload()
      await page.getByText(WORKS_OFFLINE).waitFor()
      expect(await versionOf(page)).toBe('old')
    })

    test('opens from an altering host after its cache was deleted', async () => {
      const { host, page } = await storeSite()
      host.intercept = alterPages
      await page.evaluate(async () => Promise.all((await caches.keys()).map(name => caches.delete(name))))
      await page.reload()
      await page.getByText('The offline copy could not be updated.').waitFor()
    })

    test('answers a retried download without a network', async () => {
      const { host, page } = await storeSite()
      host.intercept = disconnect
      const src = await page.locator('script[type="module"]').first().getAttribute('src')
      expect(await page.evaluate(async url => (await fetch(url, { cache: 'reload' })).ok, `${src}?retry=1`)).toBe(true)
    })
  })
})
