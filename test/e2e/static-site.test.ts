// The static site: offline, through updates, and on hosts that redirect, alter pages or frame it in another site.

import { once } from 'node:events'
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import express from 'express'
import type { RequestHandler } from 'express'
import type { Locator, Page } from 'playwright-core'
import { beforeAll, describe, expect, test, vi } from 'vitest'
import { buildSite } from '#scripts/build-site.ts'
import { loadChallenge } from '#shared/challenges/registry.ts'
import { formatSiteLink } from '#shared/lesson/homework/site-link.ts'
import { closeLater, temporaryFolder } from '../helpers/cleanup.ts'
import { isMissing } from '../helpers/needs.ts'
import { taskOf } from '../shared/lesson/homework/solved.ts'
import { REPO_ROOT } from '../helpers/repo-root.ts'
import { setUpApp, WAIT_MS } from './browser.ts'
import { list, openReplayWith, quickFault } from './bots/steps.ts'
import { runSetting } from './challenges/steps.ts'
import { followTour, viewOf, waitForPlayback } from './demo/steps.ts'
import { beginRound, createClassWithHomework, endAndWrite, pasteCodes, press } from './homework/steps.ts'
import { newContext } from './page-pool.ts'
import { messageButton } from './puzzles/steps.ts'
import {
  chooseMenuItem,
  continueToClosing,
  openReplay,
  openReview,
  leaveBriefing,
  waitForDebrief,
} from './student/steps.ts'

const DIST = join(REPO_ROOT, 'dist')
const WORKS_OFFLINE = 'This site now works offline.'

async function visitUntilStored(page: Page, site: string): Promise<void> {
  await page.goto(site)
  await page.getByText(WORKS_OFFLINE).waitFor()
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
}

/** Returns the URLs in all caches of the page's origin. */
const cachedUrls = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    const requests = await Promise.all((await caches.keys()).map(async name => (await caches.open(name)).keys()))
    return requests.flat().map(({ url }) => url)
  })

describe.skipIf(isMissing('chromium'))('the static site', () => {
  let folder: string
  const app = setUpApp('static-site')

  beforeAll(async () => {
    folder = temporaryFolder('sites')
    await buildSite(DIST, join(folder, 'full'))
  })

  const passOn: RequestHandler = (_request, _response, next) => next()

  /** Serves one version of the site behind `intercept`. A test may replace both. */
  async function startHost(intercept = passOn) {
    const host = { version: 'full', intercept, url: '' }
    const server = express()
      .use((request, response, next) => host.intercept(request, response, next))
      .use((request, response, next) =>
        express.static(join(folder, host.version), { extensions: ['html'] })(request, response, next),
      )
      .listen(0, '127.0.0.1')
    await once(server, 'listening')
    closeLater(() => server.close().closeAllConnections())
    host.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    return host
  }

  /** Opens a URL as a first visitor. By default the site is not stored, so every request reaches the host. */
  async function visit(url: string, serviceWorkers: 'allow' | 'block' = 'block'): Promise<Page> {
    const context = await newContext(app.browser, { serviceWorkers })
    closeLater(() => context.close())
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
    ['full', ['@fontsource-variable/atkinson-hyperlegible-next', 'serwist']],
  ])('lists the licences of fonts and code in %s', (name, packages) => {
    const text = readFileSync(join(name === 'dist' ? DIST : join(folder, name), 'third-party-licenses.md'), 'utf8')
    expect(text.match(/(?<=^## )\S+/gm)).toEqual(expect.arrayContaining(packages))
    expect(text).toContain('SIL OPEN FONT LICENSE')
  })

  test('opens a homework link without a fragment, as version 1.0 wrote it', async () => {
    const link = formatSiteLink((await startHost()).url, taskOf('heartbeat'), 'Day 1')
    await (await visit(link.replace(/#.*/, ''))).getByLabel('Your name').waitFor()
  })

  test('reads the attack in the address of a puzzle that has a query', async () => {
    const page = await visit(
      `${(await startHost()).url}/puzzles.html?lang=es#puzzle=stale-read&move=drop+A%3EC+store+A1+%231`,
    )
    await page.getByRole('heading', { name: '¡Roto con 1 fallo!' }).waitFor()
  })

  test("omits the server's gzipped copies", async () => {
    const site = join(folder, 'full')
    expect(readdirSync(join(site, 'assets')).filter(name => name.endsWith('.gz'))).toEqual([])
    expect(readFileSync(join(site, 'service-worker.js'), 'utf8')).not.toContain('.gz')
  })

  test('signs out of homework, after a warning', async () => {
    const page = await visit(formatSiteLink((await startHost()).url, taskOf('heartbeat'), 'Day 1'))
    await beginRound(page, 'Ana')
    await chooseMenuItem(page, 'Sign out')
    await press(page, 'Sign out anyway')
    await page.getByText('You are signed out.').waitFor()
    expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('homework')
  })

  test('refuses to start homework that was set with another version of its mission', async () => {
    const { exercise, mission } = taskOf('heartbeat')
    const newerTask = { exercise, mission: { ...mission, version: mission.version + 1 } }
    const page = await visit(formatSiteLink((await startHost()).url, newerTask, 'Day 1'))
    await page.getByText('different versions of the game').waitFor()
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
      await leaveBriefing(page)
      await chooseMenuItem(page, 'End the round')
      await waitForDebrief(page)
      const replay = await openReplay(page)
      const address = replay.url()
      await replay.close()
      const again = await page.context().newPage()
      await again.goto(address.replace('/replay?', '/replay.html?'))
      await again.locator('.replay-name').waitFor()
      await again.close()
      await continueToClosing(page)
      const sheet = await openTab(page.locator('.ws-links a').first())
      await sheet.locator('.ws-form').first().waitFor()
      await sheet.getByRole('link', { name: 'All worksheets' }).click()
      await sheet.getByRole('link', { name: 'One question to take home' }).waitFor()
    })
  })

  /** Serves a version at /netsplit, with redirects that remove `.html`, `index` and a trailing slash. */
  const removeSlashes =
    (version: string): RequestHandler =>
    ({ path }, response) => {
      const clean = path.replace(/\.html$/, '').replace(/\/(index)?$/, '')
      if (clean !== path) return response.redirect(301, clean)
      const stem = path.replace('/netsplit', join(folder, version))
      const file = [`${stem}.html`, `${stem}/index.html`, stem].find(name => existsSync(name))
      if (file === undefined || !path.startsWith('/netsplit')) response.sendStatus(404)
      else response.sendFile(file)
    }

  describe('on a host that removes a trailing slash', () => {
    const startSite = async (): Promise<string> => `${(await startHost(removeSlashes('full'))).url}/netsplit`

    test.each(['?lang=es', '/#?lang=es', '/index.html#?lang=es'])('opens its start page at /netsplit%s', async end => {
      const site = await startSite()
      const page = await visit(site + end)
      await page.getByRole('link', { name: 'Laboratorio' }).waitFor()
      expect(page.url()).toBe(`${site}/?lang=es#?lang=es`)
    })

    test('leads to another page, and back', async () => {
      const site = await startSite()
      const page = await visit(site)
      await page.getByRole('link', { name: 'Concept cards' }).click()
      await page.waitForURL(`${site}/cards`)
      await page.goBack()
      await page.getByRole('link', { name: 'Concept cards' }).waitFor()
    })

    test('opens a homework link', async () => {
      const page = await visit(formatSiteLink(await startSite(), taskOf('heartbeat'), 'Day 1'))
      await page.getByLabel('Your name').waitFor()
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
      for (const name of ['Go', 'Skip examples', 'Menu', 'End the round'])
        await frame.getByRole('button', { name, exact: true }).click()
      await openReview(frame)
      const replay = await openTab(frame.getByRole('button', { name: 'Replay', exact: true }))
      await replay.locator('.replay-panes').waitFor()
      expect(await replay.evaluate(() => Object.keys(localStorage))).not.toContain('netsplit-progress')
      await continueToClosing(frame)
      const sheet = await openTab(frame.locator('.ws-links a').first())
      await sheet.locator('.ws-form').first().waitFor()
      expect(await sheet.evaluate(() => sessionStorage.getItem('netsplit-recording'))).toContain('heartbeat')
      await page.close()
      await replay.reload()
      await replay.locator('.replay-panes').waitFor()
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

    // Storing the full site takes many seconds, so its old and new versions have only the start page's assets.
    beforeAll(async () => {
      const requested = new Set<string>()
      const host = await startHost(({ path }, _response, next) => {
        requested.add(join(DIST, path))
        next()
      })
      const page = await visit(host.url)
      await page.locator('.join-round').getByRole('region').locator('canvas').waitFor()
      await page.context().close()
      const dist = join(folder, 'dist')
      cpSync(DIST, dist, { recursive: true, filter: path => !/\.(js|css|gz)$/.test(path) || requested.has(path) })
      const startPage = readFileSync(join(dist, 'index.html'), 'utf8')
      for (const version of ['old', 'new']) {
        writeFileSync(join(dist, 'index.html'), startPage.replace('<body>', `<body data-version="${version}">`))
        await buildSite(dist, join(folder, version))
      }
    })

    /** Opens a window that is too narrow for the start page's picture, which would simulate a round after each load. */
    async function openNarrowWindow(): Promise<Page> {
      const page = await visit('about:blank', 'allow')
      await page.setViewportSize({ width: 800, height: 600 })
      return page
    }

    async function storeSite() {
      const host = Object.assign(await startHost(), { version: 'old' })
      const page = await openNarrowWindow()
      await visitUntilStored(page, host.url)
      return { host, page }
    }

    test.each([
      ['alters its pages', alterPages],
      ['lacks the service worker', omitWorker],
    ])('comes from the network while the host %s', async (_, intercept) => {
      const { host, page } = await storeSite()
      const secondTab = await page.context().newPage()
      Object.assign(host, { version: 'new', intercept })
      await secondTab.goto(host.url)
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

    test('runs a challenge without its host, and opens the story of an unsafe setting', async () => {
      const host = await startHost()
      const page = await openNarrowWindow()
      await visitUntilStored(page, host.url)
      host.intercept = disconnect
      await page.goto(`${host.url}/challenge?mission=quorum-store`)
      await runSetting(page, (await loadChallenge('quorum-store'))!, { readQuorum: 3, writeQuorum: 2 })
      const replay = await openTab(page.getByRole('button', { name: 'See how it happened' }))
      await replay.locator('.story-step').waitFor()
      // This tab has no opener, and so only the address.
      const tab = await page.context().newPage()
      await tab.goto(replay.url())
      await tab.locator('.story-step').waitFor()
    })

    test('opens without a host that has removed its trailing slash', async () => {
      const host = await startHost(removeSlashes('old'))
      const page = await openNarrowWindow()
      await visitUntilStored(page, `${host.url}/netsplit/`)
      host.intercept = disconnect
      await page.reload()
      await page.getByText(WORKS_OFFLINE).waitFor()
      await page.goto(`${host.url}/netsplit/instructor`)
      await page.getByRole('heading', { name: 'A live class needs a server.' }).waitFor()
    })

    test('keeps its version if the network fails during an update', async () => {
      const { host, page } = await storeSite()
      host.version = 'new'
      host.intercept = (request, ...rest) =>
        (request.path === '/service-worker.js' ? passOn : disconnect)(request, ...rest)
      await page.evaluate(async () => {
        const registration = await navigator.serviceWorker.ready
        await registration.update()
        const { installing } = registration
        if (installing !== null) await new Promise(resolve => void installing.addEventListener('statechange', resolve))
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

    test('updates when its only tab opens a page, and leaves a second site on the origin alone', async () => {
      let version = 'old'
      const deployments = express()
        .use('/b', express.static(join(folder, 'old')))
        .use('/a', (...args) => express.static(join(folder, version))(...args))
      const { url: origin } = await startHost(deployments)
      const page = await openNarrowWindow()
      await visitUntilStored(page, `${origin}/b/`)
      await visitUntilStored(page, `${origin}/a/`)
      const oldUrls = await cachedUrls(page)
      const isUpdateWaiting = () => page.evaluate(async () => (await navigator.serviceWorker.ready).waiting !== null)

      const secondTab = await page.context().newPage()
      await visitUntilStored(secondTab, `${origin}/a/`)
      version = 'new'
      await page.reload()
      await expect.poll(isUpdateWaiting, { timeout: WAIT_MS }).toBe(true)
      await visitUntilStored(secondTab, `${origin}/a/`)
      // The picture loads a second after the page, and needs more of the old deployment's files.
      await secondTab.locator('.join-round').waitFor()
      expect([await versionOf(page), await versionOf(secondTab), await isUpdateWaiting()]).toEqual(['old', 'old', true])

      await secondTab.close()
      // The browser may count a closed tab for a moment longer, and the update then waits for the next page.
      await vi.waitFor(
        async () => {
          await page.reload({ waitUntil: 'commit' })
          await page.locator('body[data-version="new"] .site').waitFor({ timeout: 10_000 })
        },
        { timeout: WAIT_MS },
      )
      const newUrls = await cachedUrls(page)
      expect(newUrls).toHaveLength(oldUrls.length)
      expect(oldUrls.filter(url => !newUrls.includes(url))).toContainEqual(expect.stringContaining('/a/index.html'))
      expect(newUrls).toEqual(expect.arrayContaining(oldUrls.filter(url => url.startsWith(`${origin}/b/`))))
    })

    test('plays a mission, a puzzle, a cluster of bots, the demo class and a homework without its host', async () => {
      const host = await startHost(
        express()
          .use('/some/path', express.static(join(folder, 'full')))
          .use(disconnect),
      )
      const site = `${host.url}/some/path/`

      const instructor = await app.visit((await createClassWithHomework(app.served.url)).tab)
      await press(instructor, 'Set homework')
      await instructor.getByLabel('Mission').selectOption('heartbeat')
      await instructor.getByRole('checkbox', { checked: true }).uncheck()
      await instructor.getByLabel('One question to take home').check()
      await instructor.getByLabel('At home').check()
      await instructor.getByLabel('Address of the static site').fill('example.org')
      await instructor.getByText('Type a whole address').waitFor()
      await instructor.getByLabel('Address of the static site').fill(site)
      await press(instructor, 'Set it, and show its address')
      const homeworkUrl = await instructor.getByLabel('They send you a code').inputValue()

      const page = await visit('about:blank', 'allow')
      const unwanted: string[] = []
      page.context().on('request', request => void (request.url().includes('/api/') && unwanted.push(request.url())))
      await visitUntilStored(page, site)
      host.intercept = disconnect
      await expect(fetch(site)).rejects.toThrow('fetch failed')
      // The loader's retries bypass the browser's cache.
      const src = await page.locator('script[type="module"]').first().getAttribute('src')
      expect(await page.evaluate(async url => (await fetch(url, { cache: 'reload' })).ok, `${src}?retry=1`)).toBe(true)

      await page.getByRole('link', { name: 'Learn on your own' }).click()
      await messageButton(page, 'A>C store A1 #1').click()
      await page.reload()
      await page.getByRole('heading', { name: 'Broken with 1 fault!' }).waitFor()

      await page.goto(`${site}solo.html?lang=en`, { waitUntil: 'commit' })
      await page.getByRole('link', { name: 'Paxos' }).click()
      await page.locator('.course-step a[href*="paxos&stage=unguided"]').click()
      await leaveBriefing(page)
      await chooseMenuItem(page, 'End the round')
      await waitForDebrief(page)
      await (await openReplay(page)).close()

      await page.goto(`${site}?lang=en`)
      await page.getByRole('link', { name: 'A cluster of bots' }).click()
      await list(page, 'Mission').selectOption('paxos')
      await page.reload()
      await quickFault(page, 'Partition').click()
      await page.locator('.fault-label', { hasText: 'Partition' }).waitFor()
      const replay = await openReplayWith(page.getByRole('button', { name: 'End and open the replay' }))
      await replay.getByText('Paxos, round 1').waitFor()
      await replay.close()

      await page.goto(site)
      await page.getByRole('link', { name: 'Try the demo' }).click()
      await viewOf(page, 'instructor').locator('.stage-container canvas').waitFor()
      for (const name of ['Partition', 'Play node', 'Skip', 'Tell the story', 'Skip']) await followTour(page, name)
      await viewOf(page, 'projector').locator('[data-kind=what-if]').waitFor()
      await followTour(page, 'Play the replay')
      await waitForPlayback(page)
      await followTour(page, 'Open a class')
      await page.getByRole('heading', { name: 'A live class needs a server.' }).waitFor()

      for (const name of ['Laboratorio', 'Tarjetas de conceptos', 'Fichas de trabajo', 'Abrir una grabación']) {
        await page.goto(`${site}?lang=es`)
        await page.getByRole('link', { name }).click()
        await page.locator('#app:not(:has(.site)) h1').first().waitFor()
      }

      await page.goto(`${homeworkUrl}&lang=en`)
      await beginRound(page, 'Ana')
      await endAndWrite(page, 'A timeout proves nothing.')
      await press(page, 'Get the code to hand in')
      await pasteCodes(instructor, await page.getByLabel('Your code').inputValue())
      await instructor.getByText('1 worksheet. Imported.').waitFor()
      expect(unwanted).toEqual([])
    })
  })
})
