import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, test } from 'vitest'
import { closeLater, temporaryFolder } from '../helpers/cleanup.ts'
import { isMissing } from '../helpers/needs.ts'
import { startTestServer } from '../server/harness/classroom.ts'
import { spawnCaddy, untilReadyAt } from '../server/harness/deployment.ts'
import { startHeldServer } from '../server/harness/held-server.ts'
import { playedClass } from '../server/harness/played-class.ts'
import { freePort } from '../server/store/database.ts'
import { REPO_ROOT } from '../helpers/repo-root.ts'

/** Asks for an unknown class 61 times, which is one more than the limit on wrong guesses. Returns the last status. */
async function guessCodes(url: string, forwardedFor: (attempt: number) => string): Promise<number> {
  let status = 0
  for (let attempt = 0; attempt <= 60; attempt++)
    ({ status } = await fetch(`${url}/api/classes/222222`, { headers: { 'x-forwarded-for': forwardedFor(attempt) } }))
  return status
}

describe.skipIf(isMissing('caddy'))('behind the Caddyfile of the small server', () => {
  let site: string
  beforeAll(async () => {
    const { url, stop } = await startTestServer({ trustedProxies: 'loopback' })
    closeLater(stop)
    site = `http://127.0.0.1:${await freePort()}`
    const settings = { SITE: site, SERVER_ONE: new URL(url).host }
    const caddy = spawnCaddy('deploy/single/Caddyfile', temporaryFolder('caddy'), settings)
    closeLater(() => caddy.kill('SIGKILL') && once(caddy, 'exit'))
    await untilReadyAt('Caddy', site)
  })

  test('a class plays a round', async () => expect((await playedClass(site, 3)).recordings).toHaveLength(1))

  test('a visitor cannot forge their address', async () =>
    expect(await guessCodes(site, attempt => `203.0.113.${attempt}`)).toBe(429))
})

describe("with the proxies of Render's blueprint", () => {
  const blueprint = readFileSync(join(REPO_ROOT, 'render.yaml'), 'utf8')
  const trustedProxies = /TRUSTED_PROXIES\s+value: >-\n((?: {10}.*\n)+)/.exec(blueprint)?.[1]
  /** Render appends the visitor, a server of Cloudflare and its own proxy to what the visitor sent. */
  const throughRender = (sent: string, visitor: string): string => `${sent},${visitor}, 172.71.95.1, 10.19.64.2`

  test('visitors have rate limits of their own', async () => {
    const { url } = await startHeldServer({ trustedProxies })
    expect(await guessCodes(url, attempt => throughRender('198.51.100.1', `203.0.113.${attempt}`))).toBe(404)
  })

  test('a visitor cannot forge their address', async () => {
    const { url } = await startHeldServer({ trustedProxies })
    expect(await guessCodes(url, attempt => throughRender(`198.51.100.${attempt}`, '203.0.113.1'))).toBe(429)
  })
})
