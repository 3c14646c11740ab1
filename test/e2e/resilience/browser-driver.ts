import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { openFirefox } from '../../engines/firefox.ts'
import { retryUntilAdmitted } from '../../server/harness/classroom.ts'
import { LAPTOP_VIEWPORT } from '../page-pool.ts'
import { reportCollectedProblems } from './watched-dist.ts'

/** Minimal browser interface, so that tests can also use browsers that Playwright cannot drive. */
export interface BrowserDriver {
  goto(url: string): Promise<unknown>
  /** Returns the text, or another property, of all matching elements, one per line. */
  read(selector: string, property?: string): Promise<string>
  click(selector: string): Promise<unknown>
  press(key: string): Promise<unknown>
  /** Returns a PNG. */
  screenshot(): Promise<Buffer>
}

const read = ({ selector, property }: { selector: string; property: string }): string =>
  [...document.querySelectorAll(selector)].map(element => Reflect.get(element, property) || element.tagName).join('\n')

/** Returns the parameters of WebDriver's Execute Script command for `BrowserDriver.read`. */
export const readScript = (selector: string, property = 'textContent'): object => ({
  script: `return (${String(read)})(arguments[0])`,
  args: [{ selector, property }],
})

/** WebDriver's codes of the keys that type no character. */

/** Returns the parameters of WebDriver's Perform Actions command for `BrowserDriver.press`. */
export const keyActions = (key: string): object => ({
  actions: [{ type: 'key', id: 'keys', actions: ['keyDown', 'keyUp'].map(type => ({ type, value: key })) }],
})

export const playwrightDriver = (page: Page): BrowserDriver => ({
  goto: url => page.goto(url),
  read: (selector, property = 'textContent') => page.evaluate(read, { selector, property }),
  click: selector => page.locator(selector).first().click(),
  press: key => page.keyboard.press(key),
  screenshot: () => page.screenshot(),
})

/**
 * Starts any version of Firefox and drives it over Marionette, which frames WebDriver commands as `LENGTH:JSON`.
 * https://firefox-source-docs.mozilla.org/testing/marionette/Protocol.html
 */
export async function marionetteDriver(executablePath: string): Promise<BrowserDriver & { close(): Promise<void> }> {
  const firefox = await openFirefox('about:blank', executablePath)
  const socket = await retryUntilAdmitted(
    'Firefox to listen',
    async () => {
      const candidate = connect(
        Number(readFileSync(join(firefox.profile, 'MarionetteActivePort'), 'utf8')),
        '127.0.0.1',
      )
      await once(candidate, 'connect')
      return candidate
    },
    90_000,
  )
  const chunks = socket[Symbol.asyncIterator]()
  let unread = Buffer.alloc(0)
  let lastCommandId = 0
  async function readPacket(): Promise<unknown> {
    for (;;) {
      const start = unread.indexOf(':') + 1
      const end = start + Number(unread.toString('ascii', 0, start - 1))
      if (start > 0 && unread.length >= end) {
        const text = unread.toString('utf8', start, end)
        unread = unread.subarray(end)
        return JSON.parse(text)
      }
      unread = Buffer.concat([unread, (await chunks.next()).value as Buffer])
    }
  }
  async function sendCommand<T>(command: string, parameters: object): Promise<T> {
    const text = JSON.stringify([0, ++lastCommandId, `WebDriver:${command}`, parameters])
    socket.write(`${Buffer.byteLength(text)}:${text}`)
    const [, , error, result] = (await readPacket()) as [1, number, Error | null, { value: T }]
    if (error !== null) throw new Error(`${command}: ${error.message}`)
    return result.value
  }
  await readPacket()
  await sendCommand('NewSession', {})
  await sendCommand('SetWindowRect', LAPTOP_VIEWPORT)
  return {
    goto: url => sendCommand('Navigate', { url }),
    read: (selector, property) => sendCommand('ExecuteScript', readScript(selector, property)),
    async click(value) {
      const [id] = Object.values(
        await sendCommand<Record<string, string>>('FindElement', { using: 'css selector', value }),
      )
      await sendCommand('ElementClick', { id })
    },
    press: key => sendCommand('PerformActions', keyActions(key)),
    screenshot: async () => Buffer.from(await sendCommand<string>('TakeScreenshot', { full: false }), 'base64'),
    close: () =>
      reportCollectedProblems(script => sendCommand('ExecuteScript', script)).finally(() => {
        socket.destroy()
        return firefox.close()
      }),
  }
}
