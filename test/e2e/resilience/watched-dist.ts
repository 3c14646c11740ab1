// Applies the rules of screen-problems.ts in WebKit and Firefox. Their drivers can neither read the console nor add a
// script to every page, so a copy of the build collects the problems in local storage.

import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { globSync } from 'tinyglobby'
import { temporaryFolder } from '../../helpers/cleanup.ts'
import { HOLD_CLASS_CLOCK } from '../../helpers/held-pages.ts'
import { checkScreenText, reportProblem, watchScreen } from '../../helpers/screen-problems.ts'
import { REPO_ROOT } from '../../helpers/repo-root.ts'

/** Runs first in every page. */
function collectProblems(watch: typeof watchScreen): void {
  const storage = localStorage
  const record = (error: unknown): void =>
    storage.setItem(`Page error in ${location.pathname}: ${String(error)}`, 'test error')
  // A resize that the browser defers to the next frame is not an error of the page.
  addEventListener('error', ({ message }) => message.includes('ResizeObserver loop') || record(message))
  addEventListener('unhandledrejection', ({ reason }) => record(reason))
  addEventListener('securitypolicyviolation', ({ violatedDirective }) => record(violatedDirective))
  const logError = console.error
  console.error = (error: unknown) => [record, logError].forEach(log => log(error))
  watch(text => storage.setItem(text, 'test text'))
}

/** Returns a temporary copy of the build whose pages collect their problems. */
export function buildWatchedDist(): string {
  const dist = temporaryFolder('dist')
  cpSync(join(REPO_ROOT, 'dist'), dist, { recursive: true })
  const script = `(${String(collectProblems)})(${String(watchScreen)});${HOLD_CLASS_CLOCK}`
  for (const page of globSync('*.html', { cwd: dist, absolute: true }))
    writeFileSync(
      page,
      readFileSync(page, 'utf8').replace('<title>', () => `<script>${script}</script><title>`),
    )
  return dist
}

/** Reports what the pages of the current origin have collected. `execute` is WebDriver's Execute Script command. */
export async function reportCollectedProblems(
  execute: (parameters: object) => Promise<[string, string][]>,
): Promise<void> {
  for (const [text, kind] of await execute({ script: 'return Object.entries(window.localStorage)', args: [] })) {
    if (kind === 'test error') reportProblem(text)
    if (kind === 'test text') checkScreenText(text)
  }
}
