import { beforeEach, describe, expect, test } from 'vitest'
import { texts, textsIn } from '#text/preflight'
import { closeLater } from '../../helpers/cleanup.ts'
import { BlockingProxy } from '../../e2e/student/blocking-proxy.ts'
import { allowProblems } from '../../helpers/screen-problems.ts'
import { setUpSite } from '../harness/site.ts'
import { Profile } from '../harness/tab.ts'
import type { Tab } from '../harness/tab.ts'

const ANY_NUMBER = '\\d+'
/** Turns a message with `ANY_NUMBER` as an argument into a pattern. */
const like = (message: string): RegExp => new RegExp(message)
const roundTrips = ({ line } = texts) => like(line.metrics({ median: ANY_NUMBER, worst: ANY_NUMBER }))

/** Opens the page with its clock held, so that a slow machine does not look like a slow network. */
async function openPreflight(origin: string, query = ''): Promise<Tab> {
  const tab = new Profile(origin).newTab()
  tab.isClockHeld = true
  await tab.goto(`/preflight${query}`)
  return tab
}

/** Advances the page's clock in steps, between which the server can answer, until the page shows `text`. */
async function advanceUntil(tab: Tab, text: string | RegExp, stepMs = 50): Promise<void> {
  await expect.poll(() => tab.advance(stepMs).then(() => tab.text()), { interval: 25 }).toMatch(text)
}

async function readReport(tab: Tab, stepMs?: number): Promise<string> {
  await advanceUntil(tab, texts.copy, stepMs)
  return tab.getByRole<HTMLTextAreaElement>('textbox').value
}

describe('the preflight page', () => {
  const site = setUpSite()
  // The page names the canvas function that happy-dom lacks.
  beforeEach(() => allowProblems(/roundRect/))

  async function startProxy(mode: 'open' | 'refused' | 'swallowed'): Promise<BlockingProxy> {
    const proxy = await BlockingProxy.start(site.url, mode)
    closeLater(() => proxy.stop())
    return proxy
  }

  test('reports its measurements on a good network, also as copyable text', async () => {
    const tab = await openPreflight(site.url, '?seconds=10')
    const report = await readReport(tab)
    expect(report).toMatch(/^Connection: good\. .+ \(\d+ ms round trip, \d+ ms at worst\)$/m)
    expect(report).toMatch(/^Graphics: .+ \(\d+ frames a second, /m)
    expect(report).toMatch(/^Clock: .+ \(\d+ s from the server's clock\)$/m)
    expect(report).toContain(tab.url.host)
    await tab.click('button', texts.copy)
    await tab.waitForText('Copied.')
    await tab.click('button', texts.again)
    await tab.find('progress')
  })

  test("measures how far the laptop's clock is from the server's", async () => {
    const tab = site.newProfile().newTab()
    tab.isClockHeld = true
    tab.profile.intercept = ({ url }) => {
      const date = new Date(tab.window.Date.now() - 90_000).toUTCString()
      return url.endsWith('/api/ping') ? Response.json({}, { headers: { date } }) : undefined
    }
    await tab.goto('/preflight')
    await advanceUntil(tab, like(texts.clock.metrics({ seconds: '(89|90|91)' })))
  })

  test.each(['refused', 'swallowed'] as const)('says what to ask for when the WebSocket is %s', async mode => {
    const tab = await openPreflight((await startProxy(mode)).url)
    expect(await readReport(tab, 250)).toContain(`${texts.parts.line}: ${texts.verdicts.bad}.`)
    await tab.find('h1', texts.overall.bad)
    await tab.find('.preflight-ask', texts.line.blockedAdvice({ hostname: tab.url.host }))
  })

  test('reports a repeatedly dropped connection, in Spanish', async () => {
    const spanish = textsIn('es')
    const proxy = await startProxy('open')
    const tab = await openPreflight(proxy.url, '?lang=es')
    await advanceUntil(tab, roundTrips(spanish))
    proxy.dropSockets()
    await advanceUntil(tab, like(spanish.line.back({ seconds: ANY_NUMBER })))
    proxy.dropSockets()
    await advanceUntil(tab, like(spanish.line.dropped({ seconds: ANY_NUMBER })))
    await tab.waitForText(spanish.line.droppedAdvice({ hostname: tab.url.host }))
  })

  test('does not blame the network for a server restart', async () => {
    const tab = await openPreflight(site.url, '?seconds=10')
    await advanceUntil(tab, roundTrips())
    await site.restart(() => advanceUntil(tab, like(texts.line.tryingAgain({ seconds: ANY_NUMBER }))))
    const report = await readReport(tab)
    expect(report).toMatch(like(`${texts.verdicts.fair}. ${texts.line.back({ seconds: ANY_NUMBER })}`))
    expect(report).not.toContain('administrator')
  })
})
