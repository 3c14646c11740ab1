// What `npm test` runs once the packages are there: browsers, pages, types, lint, format, all tests. It ends with what
// took longest; the last line it prints is the count.
import { mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { runOnPinnedNode } from '../../server/tools/child.mjs'
import { browsers, ensureBrowser } from './browsers.ts'
import { changedFiles, testsTouched } from './changed.ts'
import { countTests, slowestFiles } from './count.ts'
import type { Report } from './count.ts'
import { ensurePostgres, postgresVariable } from './postgres.ts'
import { sourceFiles } from './sources.ts'
import { top } from './top.ts'

const SLOWEST_SHOWN = 10
const modules = 'node_modules'
const lowPriority = pathToFileURL(join(top, 'test/tools/low-priority.mjs')).href
const asked = process.argv.slice(2)
const beganMs = performance.now()
const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`

for (const browser of Object.values(browsers)) {
  const path = ensureBrowser(browser)
  if (path === null)
    console.log(`No ${browser.title} found and none could be installed: install it, or set ${browser.variable}.`)
  else process.env[browser.variable] = path
}
if (ensurePostgres() === null)
  console.log(
    `No PostgreSQL found and none could be installed: install it, or set ${postgresVariable} to the folder of its programs.`,
  )

/**
 * Runs one of the checks and says how it ended; a failing one does not keep the others from running. `file`: where its
 * words go until it has ended, so that they do not stand between those of others.
 */
async function check(name: string, args: string[], file?: string): Promise<boolean> {
  const fromMs = performance.now()
  const words = file === undefined ? 'inherit' : openSync(file, 'w')
  const code = await runOnPinnedNode(args, { stdio: ['inherit', words, words] })
  if (file !== undefined) process.stdout.write(readFileSync(file))
  console.log(`${name}: ${code === 0 ? 'ok' : `FAILED (exit ${code})`}, ${seconds(performance.now() - fromMs)}`)
  return code === 0
}

const folder = mkdtempSync(join(tmpdir(), 'netsplit-tests-'))
/** The same for what waits for nobody: it takes what tests of servers and pages leave idle. */
const checkAside = (name: string, args: string[]): Promise<boolean> =>
  check(name, ['--import', lowPriority, ...args], join(folder, `${name}.txt`))

/** `--changed` or `--changed=COMMIT` stands for the tests that a change touches. */
const changed = asked.find(arg => /^--changed(=|$)/.test(arg)),
  touched = changed === undefined ? null : testsTouched(sourceFiles(), changedFiles(changed.split('=')[1]))
const chosen = [...asked.filter(arg => arg !== changed), ...(touched ?? [])]
if (touched !== null) console.log(`The change touches ${touched.length} files of tests.`)

const report: Report = { testResults: [] }

/** Runs the tests of some projects of `vitest.config.ts`, and adds what came of them to the report. */
async function runTests(run: typeof check, name: string, projects: readonly string[]): Promise<boolean> {
  if (touched?.length === 0) return true
  const file = join(folder, `${name}.json`)
  const ok = await run(name, [
    join(modules, 'vitest', 'vitest.mjs'),
    'run',
    ...projects.map(project => `--project=${project}`),
    '--passWithNoTests',
    '--reporter=default',
    '--reporter=json',
    `--outputFile.json=${file}`,
    ...chosen,
  ])
  try {
    report.testResults.push(...(JSON.parse(readFileSync(file, 'utf8')) as Report).testResults)
    return ok
  } catch {
    console.log(`The ${name} ended without a report.`)
    return false
  }
}

const pagesOk = await check('pages', [join('server', 'tools', 'run.mjs'), 'build'])
const othersOk = await Promise.all([
  // The linter has the compiler inside, and tells its errors too: `npx tsc` would work out all types once more.
  checkAside('types and lint', [join(modules, 'oxlint', 'bin', 'oxlint'), '--type-aware', '--type-check', '--quiet']),
  checkAside('format', [join(modules, 'oxfmt', 'bin', 'oxfmt'), '--check']),
  runTests(checkAside, 'pure tests', ['pure']),
  runTests(check, 'tests of servers and pages', ['alone', 'rooms', 'pages']),
])
rmSync(folder, { recursive: true, force: true })

const count = countTests(report)
if (touched === null && report.testResults.length === 0) console.log(`No test has such a name: ${chosen.join(' ')}`)
for (const name of count.skippedNames) console.log(`skipped: ${name}`)
const skipsCount = process.env['CI'] === 'true' && count.skipped > count.outside
if (skipsCount) console.log('A test skipped for want of a program is a failure here, because CI=true.')
for (const { name, ms } of slowestFiles(report, SLOWEST_SHOWN))
  console.log(`${seconds(ms).padStart(8)} ${name.replace(`${top}/`, '')}`)
console.log(`${seconds(performance.now() - beganMs).padStart(8)} in all`)
const ok =
  pagesOk &&
  othersOk.every(one => one) &&
  (touched !== null || report.testResults.length > 0) &&
  count.failed === 0 &&
  !skipsCount
process.exitCode = ok ? 0 : 1
console.log(`${count.passed} passed, ${count.failed} failed, ${count.skipped} skipped`)
