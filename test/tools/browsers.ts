// Locates the browsers for the tests. Only `ensureBrowser` changes the machine, by installing one.
import { delimiter, join } from 'node:path'
import { chromium } from 'playwright-core'
import { canInstallDebianPackages, installDebianPackage, run, isExecutable } from './programs.ts'

/** How to find or install a browser. */
export interface BrowserKind {
  /** Display name. */
  title: string
  /** Environment variable that overrides the browser's path. */
  variable: string
  /** Executable names to look for on `PATH`. */
  programs: readonly string[]
  defaultPaths: readonly string[]
  debianPackages: readonly string[]
  /** Playwright's downloadable build, or null if the tests need the stock browser. */
  playwrightBuild: { id: string; path: () => string } | null
}

export const browsers = {
  chromium: {
    title: 'Chrome or Chromium',
    variable: 'CHROMIUM_PATH',
    debianPackages: ['chromium'],
    programs: ['google-chrome', 'google-chrome-stable', 'chromium', 'chromium-browser'],
    defaultPaths: [
      '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
      '/Applications/Chromium.app/Contents/MacOS/Chromium',
      'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
      'C:\\Program Files (x86)\\Google\\Chrome\\Application\\chrome.exe',
    ],
    playwrightBuild: { id: 'chromium', path: () => chromium.executablePath() },
  },
  /** The headless shell costs less than half as much per page. Full Chromium is the fallback. */
  headless: {
    title: "Chromium's headless shell",
    variable: 'CHROMIUM_HEADLESS_PATH',
    debianPackages: ['chromium-headless-shell'],
    programs: ['chromium-headless-shell', 'chrome-headless-shell'],
    defaultPaths: [],
    playwrightBuild: null,
  },
  firefox: {
    title: 'Firefox',
    variable: 'FIREFOX_PATH',
    debianPackages: ['firefox-esr'],
    programs: ['firefox-esr', 'firefox'],
    defaultPaths: [
      '/Applications/Firefox.app/Contents/MacOS/firefox',
      'C:\\Program Files\\Mozilla Firefox\\firefox.exe',
      'C:\\Program Files (x86)\\Mozilla Firefox\\firefox.exe',
    ],
    playwrightBuild: null,
  },
  /** WebKitGTK has no headless mode, so it also needs a virtual display. */
  webkit: {
    title: 'WebKitWebDriver',
    variable: 'WEBKIT_DRIVER_PATH',
    debianPackages: ['webkit2gtk-driver', 'xvfb'],
    programs: ['WebKitWebDriver'],
    defaultPaths: [],
    playwrightBuild: null,
  },
} as const satisfies Record<string, BrowserKind>

/** Playwright throws if it has no build for this platform. */
function playwrightPaths(browser: BrowserKind): string[] {
  try {
    return browser.playwrightBuild === null ? [] : [browser.playwrightBuild.path()]
  } catch {
    return []
  }
}

/**
 * Returns a browser's path from its environment variable, the system or Playwright's download, in that order. Null if
 * it is not found.
 */
export function findBrowser(browser: BrowserKind): string | null {
  const override = process.env[browser.variable]
  if (override !== undefined && override !== '') return isExecutable(override) ? override : null
  const folders = (process.env['PATH'] ?? '').split(delimiter).filter(folder => folder !== '')
  const onPath = browser.programs.flatMap(program => folders.map(folder => join(folder, program)))
  return [...onPath, ...browser.defaultPaths, ...playwrightPaths(browser)].find(isExecutable) ?? null
}

/**
 * Finds a browser, or installs it from Debian's package (as root) or Playwright's download. Returns null if both fail.
 */
export function ensureBrowser(browser: BrowserKind): string | null {
  const found = findBrowser(browser)
  if (found !== null) return found
  if (canInstallDebianPackages()) {
    installDebianPackage(browser.title, ...browser.debianPackages)
    const installed = findBrowser(browser)
    if (installed !== null) return installed
  }
  if (browser.playwrightBuild === null) return null
  process.stderr.write(`No ${browser.title} here: downloading one ...\n`)
  run(process.execPath, [join('node_modules', 'playwright-core', 'cli.js'), 'install', browser.playwrightBuild.id])
  return findBrowser(browser)
}
