// Applies the rules of screen-problems.ts to the pages of a browser, and saves what a failed test's pages showed.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { BrowserContext } from 'playwright-core'
import { checkScreenText, reportProblem, watchScreen } from '../helpers/screen-problems.ts'
import { REPO_ROOT } from '../helpers/repo-root.ts'

/** Begins the console messages by which a page passes on a suspicious text. */
const TEXT_PREFIX = 'On screen: '
const SCREENSHOT_MS_MAX = 10_000
const IS_TRACED = Boolean(process.env['TEST_TRACE'])

const contexts = new Set<BrowserContext>()
/** What all pages have logged during the current test. */
const consoleLines: string[] = []

/** Reports the problems of every page and frame of a context, including violations of the Content Security Policy. */
export async function watchContext(context: BrowserContext): Promise<BrowserContext> {
  if (contexts.has(context)) return context
  contexts.add(context)
  context.on('close', () => contexts.delete(context))
  context.on('weberror', error => reportProblem(`Page error: ${error.error().stack || error.error().message}`))
  context.on('console', message => {
    const text = message.text()
    if (text.startsWith(TEXT_PREFIX)) return checkScreenText(text.slice(TEXT_PREFIX.length))
    consoleLines.push(`${message.page()?.url()} ${message.type()}: ${text}`)
    if (text.includes('Content Security Policy')) reportProblem(text)
  })
  await context.addInitScript(`(${String(watchScreen)})(text => console.debug('${TEXT_PREFIX}' + text))`)
  // Chromium logs nothing for a blocked `eval` whose error the page catches.
  await context.addInitScript(() =>
    addEventListener('securitypolicyviolation', ({ violatedDirective, sourceFile }) =>
      console.error(`Content Security Policy: ${sourceFile} violates ${violatedDirective}`),
    ),
  )
  if (IS_TRACED) await context.tracing.start({ screenshots: true, snapshots: true })
  return context
}

/** Forgets what the pages logged during earlier tests. */
export function clearConsole(): void {
  consoleLines.length = 0
}

/** Saves the console and a screenshot of each page in use under .cache/failures. `TEST_TRACE=1` adds traces. */
export async function savePages(testName: string): Promise<void> {
  // The pool's idle pages wait at /healthz.
  const pages = [...contexts].flatMap(context => context.pages()).filter(page => !page.url().endsWith('/healthz'))
  if (pages.length === 0 && consoleLines.length === 0) return
  const folder = join(REPO_ROOT, '.cache', 'failures', testName.replaceAll(/\W+/g, '-').slice(0, 120))
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'console.txt'), consoleLines.join('\n'))
  // A page that hangs or has crashed must not hide the test's own error.
  await Promise.allSettled(
    pages.map((page, index) =>
      page.screenshot({ path: join(folder, `page-${index + 1}.png`), timeout: SCREENSHOT_MS_MAX }),
    ),
  )
  if (IS_TRACED)
    for (const [index, { tracing }] of [...new Set(pages.map(page => page.context()))].entries()) {
      await tracing.stopChunk({ path: join(folder, `trace-${index + 1}.zip`) })
      await tracing.startChunk()
    }
  console.error(`The pages of this test are saved in ${folder}`)
}
