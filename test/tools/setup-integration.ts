import { ensureBuilt } from '#server/tools/build.mjs'
import { browsers, ensureBrowser } from './browsers.ts'
import { ensurePgBouncer, ensurePostgres, postgresVariable } from './postgres.ts'

/**
 * Vitest global setup of the integration tier and the soak: builds the pages, and finds or installs the browsers,
 * PostgreSQL and PgBouncer. Tests that need a missing program are skipped.
 */
export default async function setUpIntegration(): Promise<void> {
  await ensureBuilt()
  for (const browser of Object.values(browsers))
    if (ensureBrowser(browser) === null)
      console.log(`${browser.title} not found: install it or set ${browser.variable}.`)
  if (ensurePostgres() === null) console.log(`PostgreSQL not found: install it or set ${postgresVariable}.`)
  if (ensurePgBouncer() === null) console.log('PgBouncer not found: install it.')
}
