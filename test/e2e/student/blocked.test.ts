import { afterEach, describe, expect, test } from 'vitest'
import { needs } from '../../needs.ts'
import { joinAt, openAt } from '../../server/harness/classroom.ts'
import { barriers } from '../../shots/axe.ts'
import { BlockingProxy } from './blocking-proxy.ts'
import { site, visit } from '../browser.ts'

/**
 * The page must say what is wrong within this, in ms, its own loading included. A line that hangs is given up after
 * eight seconds, and only the second one tells a blocked network from a slow one.
 */
const SAID_MS_MAX = 8_000
const HANGS_MS_MAX = 16_000

describe.skipIf(needs('chromium'))('a network that blocks the line', () => {
  const at = site('blocked')
  let proxy: BlockingProxy | null = null
  afterEach(() => {
    proxy?.stop()
  })

  test.each(['refused', 'swallowed'] as const)(
    '%s at first: the student reads what to ask for, and comes in when it ends',
    async lines => {
      const { code, secret } = await openAt(at.served.url)
      const host = await joinAt(at.served.url, code, { role: 'host', secret })
      proxy = await BlockingProxy.before(at.served.url, lines)
      const page = await visit(at.browser, `${proxy.url}/play?code=${code}#name=Ada`)
      await page
        .getByRole('heading', { name: 'This network blocks the game.' })
        .waitFor({ timeout: lines === 'refused' ? SAID_MS_MAX : HANGS_MS_MAX })
      expect(await page.locator('.blocked blockquote').innerText()).toBe(
        `Please allow WebSocket connections to ${proxy.host}.`,
      )
      expect(await page.getByRole('link', { name: 'Test this laptop' }).getAttribute('href')).toBe('/preflight')
      expect(await barriers(page)).toEqual([])
      proxy.lines = 'open'
      await page.getByRole('heading', { name: 'meet your node' }).waitFor()
      expect(host.lobby.here).toBe(1)
      // Blocked anew in the middle of a class: it says so beside what it shows.
      proxy.lines = 'refused'
      proxy.cut()
      await page.getByText(`allow WebSocket connections to ${proxy.host}`).waitFor({ timeout: SAID_MS_MAX })
      proxy.lines = 'open'
      await page.locator('.play-banner').waitFor({ state: 'detached' })
      expect(host.lobby.here).toBe(1)
      await page.context().close()
    },
  )

  test("the instructor's page says so too", async () => {
    const { code, secret } = await openAt(at.served.url)
    proxy = await BlockingProxy.before(at.served.url, 'refused')
    const page = await visit(at.browser, `${proxy.url}/host#${code}.${secret}`)
    await page.getByText('hand this on to whoever runs the network').waitFor({ timeout: SAID_MS_MAX })
    proxy.lines = 'open'
    await page.getByRole('button', { name: 'Close the class' }).waitFor()
    await page.context().close()
  })
})
