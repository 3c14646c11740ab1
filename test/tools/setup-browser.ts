import { spawnSync } from 'node:child_process'
import { isMissing } from '../helpers/needs.ts'

const INSTALL = 'apt-get update -qq && apt-get install -y -qq --no-install-recommends chromium-headless-shell'

/** Vitest global setup of the journeys. As root on Debian, it installs a browser if this machine has none. */
export function setup(): void {
  if (!isMissing('headless') || process.getuid?.() !== 0 || isMissing('apt-get')) return
  console.log(`The journeys need a browser. Installing one: ${INSTALL}`)
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
  spawnSync(INSTALL, { shell: true, stdio: ['ignore', 'ignore', 'inherit'], env })
}

/** Says how to get a browser, below the list of skipped journeys. */
export function teardown(): void {
  if (isMissing('headless'))
    console.log(
      'The journeys were skipped because no browser was found. Install Chrome, Edge or Chromium, set CHROMIUM_PATH, ' +
        'or run: npx playwright-core install chromium',
    )
}
