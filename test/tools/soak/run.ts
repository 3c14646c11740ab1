// `npm run soak -- [--scale N] [--minutes N] [--seed N] [Vitest's filters and options]`: see
// docs/contributors/testing.md.
//
// Each file runs in a Vitest process of its own. Vitest cannot cancel a test that is searching, so a file is stopped by
// killing that process together with its browsers and servers.
import { execFileSync, spawn } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { chmodSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { dirname, join, relative } from 'node:path'
import { parseArgs } from 'node:util'
import killTree from 'tree-kill'
import { normalizePath } from 'vite'
import { parseCLI } from 'vitest/node'
import { temporaryFolder } from '../../helpers/cleanup.ts'
import { NAMED_MISSIONS } from '../../helpers/named-missions.ts'
import { REPO_ROOT } from '../../helpers/repo-root.ts'
import { runInTurns } from './schedule.ts'
import type { LastRuns, Outcome } from './schedule.ts'

const RECORD_FILE = join(REPO_ROOT, '.cache', 'soak', 'last-runs.json')
const VITEST = join(REPO_ROOT, 'node_modules', 'vitest', 'vitest.mjs')
const SEED_MAX = 1_000_000_000
const WORKERS_MAX = 8

const args = process.argv.slice(2)

/** Removes a numeric option from `args` and returns its value. Throws unless that is positive. */
function takeNumber(name: string): number | undefined {
  const { tokens } = parseArgs({ args, options: { [name]: { type: 'string' } }, strict: false, tokens: true })
  const token = tokens.filter(one => one.kind === 'option').find(one => one.name === name)
  if (token === undefined) return undefined
  args.splice(token.index, token.inlineValue === true ? 1 : 2)
  if (!(Number(token.value) > 0)) throw new Error(`--${name} needs a positive number.`)
  return Number(token.value)
}

const minutes = takeNumber('minutes')
const scale = takeNumber('scale') ?? 1
const seed = takeNumber('seed') ?? randomInt(1, SEED_MAX)
const workerCount = takeNumber('maxWorkers') ?? Math.min(availableParallelism(), WORKERS_MAX)
const signal = minutes === undefined ? new AbortController().signal : AbortSignal.timeout(Math.ceil(minutes * 60_000))

const parse = (words: string[]) => parseCLI(['vitest', 'run', ...words])
const countFilters = (words: string[]): number => parse(words).filter.length
const isWhole = countFilters(args) === 0 && parse(args).options.testNamePattern === undefined && NAMED_MISSIONS === null
/** The arguments without the filters on files. In `paxos -t paxos`, only the first word is one. */
const options = args.filter(
  (word, index) => word.startsWith('-') || countFilters(args.with(index, '--run')) === countFilters(args),
)

/** Lists the files that the arguments select. The longest kinds come first, so that no worker finishes one alone. */
function listFiles(): string[] {
  const json = execFileSync(process.execPath, [VITEST, 'list', ...args, '--mode=soak', '--filesOnly', '--json'], {
    encoding: 'utf8',
  })
  const rankOf = (file: string): number => [/\.soak\./, /\/(e2e\/|contract\.)/, /./].findIndex(kind => kind.test(file))
  return (JSON.parse(json) as { file: string }[])
    .map(({ file }) => normalizePath(relative(REPO_ROOT, file)))
    .toSorted((a, b) => rankOf(a) - rankOf(b) || a.localeCompare(b))
}

const secondsSince = (startedAtMs: number): number => Math.round((performance.now() - startedAtMs) / 1_000)
/** The files that passed with some tests skipped, because this machine lacks a program. */
const withSkippedTests: string[] = []
const variables = { SOAK_SEED: String(seed), SOAK_SCALE: String(scale), SOAK_WHOLE: isWhole ? '1' : '0' }

async function run(file: string): Promise<Outcome> {
  // A killed process cannot delete its folders, so they are all in this one. PostgreSQL enters it as another user.
  const folder = temporaryFolder('soak')
  chmodSync(folder, 0o755)
  // Vitest reports failures when a file ends. With `--bail`, that is before the file can be stopped.
  const bail = minutes === undefined ? [] : ['--bail=1']
  const startedAtMs = performance.now()
  const child = spawn(process.execPath, [VITEST, 'run', file, '--mode=soak', ...bail, ...options], {
    env: { ...process.env, ...variables, TMPDIR: folder, TEMP: folder },
  })
  let output = ''
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (output += text))
  const stop = (): void => killTree(child.pid!, 'SIGKILL')
  signal.addEventListener('abort', stop)
  await once(child, 'close')
  signal.removeEventListener('abort', stop)
  const outcome = child.exitCode === 0 ? 'passed' : signal.aborted ? 'stopped' : 'failed'
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 })

  console.log(`${outcome} after ${secondsSince(startedAtMs)} s: ${file}`)
  if (outcome === 'passed' && /^skipped: /m.test(output)) withSkippedTests.push(file)
  if (outcome === 'failed') console.log(output)
  else for (const line of output.match(/^(skipped: |\d+ passed, ).*/gm) ?? []) console.log(`  ${line}`)
  return outcome
}

const files = listFiles()
if (files.length === 0) throw new Error(`No file of the soak matches: ${args.join(' ')}`)
console.log(`Soak with seed ${seed} and scale ${scale}. Files: ${files.length}.`)
const soakStartedAtMs = performance.now()
mkdirSync(dirname(RECORD_FILE), { recursive: true })
const outcomes = await runInTurns({
  files,
  workerCount,
  signal,
  run,
  lastRuns: existsSync(RECORD_FILE) ? (JSON.parse(readFileSync(RECORD_FILE, 'utf8')) as LastRuns) : {},
  save: lastRuns => writeFileSync(RECORD_FILE, JSON.stringify(lastRuns, null, 2)),
})

const filesThat = (outcome: Outcome | 'too long'): string[] => files.filter(file => outcomes.get(file) === outcome)
const [passed, failed] = [filesThat('passed'), filesThat('failed')]
for (const file of filesThat('too long')) console.log(`Needs more than ${minutes} minutes: ${file}`)
for (const file of withSkippedTests) console.log(`Has skipped tests: ${file}`)
for (const file of failed)
  console.log(`FAILED. Repeat it with: npm run soak -- --seed ${seed} --scale ${scale} ${file}`)
if (failed.length > 0) {
  console.log('Then pin the case: docs/contributors/testing.md#randomised-tests-and-the-soak')
  process.exitCode = 1
}
console.log(`Time: ${secondsSince(soakStartedAtMs)} s.`)
console.log(
  `Files: ${passed.length} passed, ${failed.length} failed, ${files.length - passed.length - failed.length} left for a later soak.`,
)
