import { ensureBuilt } from '#server/tools/build.mjs'
import { browsers, ensureBrowser, findBrowser } from './browsers.ts'

/** Vitest global setup of the browser journeys: builds the pages and finds or installs Chromium. Throws without it. */
export default async function setUpBrowser(): Promise<void> {
  await ensureBuilt()
  if ((findBrowser(browsers.headless) ?? findBrowser(browsers.chromium)) !== null) return
  if ((ensureBrowser(browsers.headless) ?? ensureBrowser(browsers.chromium)) === null)
    throw new Error(
      `The browser tests need Chrome or Chromium. Install one, or set ${browsers.chromium.variable} to its path. ` +
        '`npm run test:unit` needs no browser.',
    )
}
