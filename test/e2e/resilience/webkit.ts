// Drives WebKitGTK, which shares Safari's engine, over WebDriver (https://www.w3.org/TR/webdriver2/). Playwright can
// drive only its own patched build.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { temporaryFolder } from '../../helpers/cleanup.ts'
import { browserPath } from '../../helpers/needs.ts'
import { retryUntilAdmitted } from '../../server/harness/classroom.ts'
import { freePort } from '../../server/store/database.ts'
import { LAPTOP_VIEWPORT, WAIT_MS } from '../page-pool.ts'
import { keyActions, readScript } from './browser-driver.ts'
import type { BrowserDriver } from './browser-driver.ts'
import { reportCollectedProblems } from './watched-dist.ts'

export interface WebKit extends BrowserDriver {
  /** Runs the body of a function in the page, and returns its result. */
  evaluate(script: string): Promise<unknown>
  /** Reports the problems that the pages of `buildWatchedDist` have collected, and ends the browser. */
  close(): Promise<void>
}

/** Starts WebKit on a virtual display. Like a private window of Safari, it has no disk cache. */
export async function openWebKit(): Promise<WebKit> {
  const home = temporaryFolder('webkit')
  const display = spawn('Xvfb', ['-displayfd', '1', '-screen', '0', '1400x900x24'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  const displayNumber = Number(await once(display.stdout, 'data'))
  const port = await freePort()
  const driver = spawn(browserPath('webkit'), [`--port=${port}`], {
    // The browser's processes share the driver's group, and end with it.
    detached: true,
    stdio: 'ignore',
    env: {
      PATH: process.env['PATH'],
      HOME: home,
      DISPLAY: `:${displayNumber}`,
      LANG: 'C.UTF-8',
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
    },
  })
  const exited = once(driver, 'exit')
  function kill(): void {
    if (driver.pid !== undefined && driver.exitCode === null) process.kill(-driver.pid, 'SIGKILL')
    display.kill()
  }
  process.once('exit', kill)

  let base = `http://127.0.0.1:${port}`
  async function send<T>(path: string, body?: object): Promise<T> {
    const response = await fetch(base + path, {
      signal: AbortSignal.timeout(WAIT_MS),
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    })
    const { value } = (await response.json()) as { value: T }
    if (!response.ok) throw new Error(`${path} ${JSON.stringify(body)}: ${JSON.stringify(value)}`)
    return value
  }
  await retryUntilAdmitted('WebKit to listen', () => send('/status'), WAIT_MS)
  const args = ['--automation', `--geometry=${LAPTOP_VIEWPORT.width}x${LAPTOP_VIEWPORT.height}`]
  const { sessionId } = await send<{ sessionId: string }>('/session', {
    // Otherwise every command would wait for a page whose files have stalled.
    capabilities: { alwaysMatch: { pageLoadStrategy: 'none', 'webkitgtk:browserOptions': { args } } },
  })
  base += `/session/${sessionId}`
  return {
    goto: url => send('/url', { url }),
    read: (selector, property) => send('/execute/sync', readScript(selector, property)),
    async click(value) {
      const [id] = Object.values(await send<Record<string, string>>('/element', { using: 'css selector', value }))
      await send(`/element/${id}/click`, {})
    },
    press: key => send('/actions', keyActions(key)),
    screenshot: async () => Buffer.from(await send<string>('/screenshot'), 'base64'),
    evaluate: script => send('/execute/sync', { script, args: [] }),
    close: () =>
      reportCollectedProblems(script => send('/execute/sync', script)).finally(() => {
        process.off('exit', kill)
        kill()
        return exited
      }),
  }
}
