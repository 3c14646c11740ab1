import { ensureBuilt } from '#server/tools/build.mjs'
import { browsers, ensureBrowser } from './browsers.ts'
import { ensurePostgres, postgresVariable } from './postgres.ts'

/**
 * Vitest global setup of the integration tier and the soak: builds the pages, and finds or installs the browsers and
 * PostgreSQL. Tests that need a missing program are skipped.
 */
export default function setUpIntegration(): void {
  ensureBuilt()
  for (const browser of Object.values(browsers))
    if (ensureBrowser(browser) === null)
      console.log(`${browser.title} not found: install it or set ${browser.variable}.`)
  if (ensurePostgres() === null) console.log(`PostgreSQL not found: install it or set ${postgresVariable}.`)
}
