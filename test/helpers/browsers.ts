// Locates the browsers for the tests.
import { homedir } from 'node:os'
import { join } from 'node:path'
import { chromium } from 'playwright-core'
import which from 'which'

interface BrowserKind {
  /** Display name. */
  title: string
  /** Environment variable that overrides the browser's path. */
  variable: string
  /** Names on `PATH` and absolute paths, in order of preference. */
  candidates: readonly string[]
}

const onMacOs = (app: string, program = app): string => `/Applications/${app}.app/Contents/MacOS/${program}`
const onWindows = (path: string): string[] =>
  ['C:/Program Files', 'C:/Program Files (x86)', join(homedir(), 'AppData/Local')].map(folder => join(folder, path))

/** Returns where `playwright-core install chromium` puts the browser. Playwright throws on unsupported platforms. */
function playwrightPaths(): string[] {
  try {
    return [chromium.executablePath()]
  } catch {
    return []
  }
}

export const browsers = {
  chromium: {
    title: 'Chrome, Edge or Chromium',
    variable: 'CHROMIUM_PATH',
    candidates: [
      ...['google-chrome', 'google-chrome-stable', 'chromium', 'chromium-browser', 'microsoft-edge'],
      ...['Google Chrome', 'Chromium', 'Microsoft Edge'].map(app => onMacOs(app)),
      ...onWindows('Google/Chrome/Application/chrome.exe'),
      ...onWindows('Chromium/Application/chrome.exe'),
      ...onWindows('Microsoft/Edge/Application/msedge.exe'),
      ...playwrightPaths(),
    ],
  },
  /** The headless shell costs less than half as much per page. The full browser is the fallback. */
  headless: {
    title: "Chromium's headless shell",
    variable: 'CHROMIUM_HEADLESS_PATH',
    candidates: ['chromium-headless-shell', 'chrome-headless-shell'],
  },
  firefox: {
    title: 'Firefox',
    variable: 'FIREFOX_PATH',
    candidates: ['firefox-esr', 'firefox', onMacOs('Firefox', 'firefox'), ...onWindows('Mozilla Firefox/firefox.exe')],
  },
  /** WebKitGTK has no headless mode, so it also needs a virtual display. */
  webkit: { title: 'WebKitWebDriver', variable: 'WEBKIT_DRIVER_PATH', candidates: ['WebKitWebDriver'] },
} satisfies Record<string, BrowserKind>

/** Returns a browser's path, or null if this machine has none. Throws if its variable does not name a program. */
export function findBrowser({ title, variable, candidates }: BrowserKind): string | null {
  const override = process.env[variable]
  for (const candidate of override ? [override] : candidates) {
    const path = which.sync(candidate, { nothrow: true })
    if (path !== null) return path
  }
  if (override) throw new Error(`${variable} must be the path of ${title}, but "${override}" is not a program.`)
  return null
}
