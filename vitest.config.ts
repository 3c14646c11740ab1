// The modes are `check`, `unit`, `fast`, `integration` and `soak`: see docs/contributors/testing.md. Without a mode, a
// run is the fast tier, unless it names paths, titles or missions. Then it has their tests from every tier.
import { readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { globSync } from 'tinyglobby'
import { normalizePath } from 'vite'
import { defineConfig } from 'vitest/config'
import type { TestProjectInlineConfiguration, TestUserConfig } from 'vitest/config'
import { BaseSequencer, parseCLI } from 'vitest/node'
import type { TestSpecification } from 'vitest/node'
import { OUTSIDE_HISTORIES } from './test/shared/consistency/outside.ts'
import { SummaryReporter } from './test/tools/summary-reporter.ts'
import { NAMED_MISSIONS } from './test/helpers/named-missions.ts'
import { WAIT_MS } from './test/helpers/wait-limit.ts'

const find = (...patterns: string[]): string[] => globSync(patterns).toSorted()
const without = (files: string[], ...others: string[][]): string[] =>
  files.filter(file => !others.some(other => other.includes(file)))
const containing = (files: string[], pattern: RegExp): string[] =>
  files.filter(file => pattern.test(readFileSync(file, 'utf8')))

/** Tests of the documents and of the source's form, which `npm run check` runs. */
const checks = without(find('test/{docs,tidy}/*.test.ts'), find('test/**/*.integration.test.ts'))
const tests = without(find('test/**/*.test.{ts,tsx}'), checks)
const journeys = find('test/e2e/journeys/**/*.test.ts')
const integration = without(find('test/{attack,e2e,engines}/**/*.test.ts', 'test/**/*.integration.test.ts'), journeys)
const fast = without(tests, integration)
/** Tests that need no build, server or browser. */
const unit = find('test/{client,helpers,scripts,shared,tools}/**/*.test.{ts,tsx}')

const commandLine = parseCLI(['vitest', ...process.argv.slice(2)], { allowUnknownOptions: true })
/** Whether the command line names paths, or titles with `-t`. */
const namesTests = commandLine.filter.length > 0 || commandLine.options.testNamePattern !== undefined

const filesOfMissions = (ids: readonly string[]): string[] => find(...ids.map(id => `test/shared/missions/${id}/**`))
const ofNamedMissions = filesOfMissions(NAMED_MISSIONS ?? [])
const allMissions = find('test/shared/missions/*/contract.test.ts').map(file => basename(dirname(file)))
const ofOtherMissions = NAMED_MISSIONS === null ? [] : without(filesOfMissions(allMissions), ofNamedMissions)

/** Files of the fast tier with tests that have the tag `slow`. The integration tier runs only those tests. */
const withSlowTests = (files: string[]): string[] =>
  containing(files, /'slow'|\b(tierOf|describeEachMission|describeContract)\b/)
/** Tests that reset the module cache, which would break the harness for later files in a shared worker. */
const isolated = containing(fast, /\bresetModules\b/)
/** Every `.soak.ts` file, and the tests that take their number of random cases from test/helpers/sample-sizes.ts. */
const soak = [
  ...find('test/**/*.soak.ts'),
  ...containing(
    tests,
    /\b(byTier|sample(Size|Cases|Missions)|propertyRuns|levelsOf|describeContract)\b|\.\/statistics\.ts/,
  ),
]

/** The longest files of both tiers, the longest first. */
const LONG_FILES = [
  /e2e\/(layout\/(pages|missions)|term\/term)/,
  /e2e\/(static-site|pseudo-language|demo|install|journeys)|attack\/|ownership\/.*integration/,
  /e2e\/|contract\.test/,
]

/** Starts the longest files first, so that no worker is left to finish one alone. Projects stay together. */
class LongFilesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rankOf = ({ moduleId }: TestSpecification): number => [...LONG_FILES, /./].findIndex(it => it.test(moduleId))
    return (await super.sort(files)).toSorted(
      (a, b) => a.project.name.localeCompare(b.project.name) || rankOf(a) - rankOf(b),
    )
  }
}

/** Server and browser tests spend much of their time waiting, so even two cores can serve three workers. */
const WORKERS = Math.min(Math.max(3, availableParallelism() - 1), 8)

/** Much code is hot for one mission only, so optimising later saves a fifth of the CPU time. */
const OPTIMISE_LATER = ['--invocation-count-for-maglev=1500', '--invocation-count-for-turbofan=15000']

const root = normalizePath(import.meta.dirname).replaceAll(/[^\w/]/g, '\\$&')
const common: TestUserConfig = {
  pool: 'forks',
  // Tests allocate many short-lived objects, so they run faster with a larger young generation.
  execArgv: [
    '--min-semi-space-size=64',
    '--max-semi-space-size=64',
    '--initial-old-space-size=512',
    '--single-threaded-gc',
    ...OPTIMISE_LATER,
    // Node's own `localStorage` prints a warning when a page's module looks for one.
    '--no-experimental-webstorage',
  ],
  // Node loads the simulation and the server itself. Vitest's loader puts a getter in front of every imported
  // function, which slows simulations by a third. Coverage needs that loader, though.
  server: {
    deps: { external: process.argv.includes('--coverage') ? [] : [new RegExp(`^${root}/(scripts|server|shared)/`)] },
  },
  // Node keeps compiled code there, for the workers and their child processes.
  env: { NODE_ENV: 'test', LOG_LEVEL: 'warn', NODE_COMPILE_CACHE: join(import.meta.dirname, '.cache', 'compiled') },
  tags: [
    { name: 'slow', description: 'Runs in the integration tier instead of the fast tier' },
    { name: 'other-mission', description: 'Plays a mission that MISSIONS leaves out' },
  ],
  setupFiles: ['test/tools/capture-logs.ts', 'test/tools/setup-file.ts'],
  // Timeouts only end a test that hangs. They are long so that a slow or busy machine passes too.
  testTimeout: 300_000,
  hookTimeout: 120_000,
  expect: { poll: { timeout: WAIT_MS } },
  maxWorkers: WORKERS,
  sequence: { sequencer: LongFilesFirst },
  coverage: { include: ['{client,server,shared}/**/*.{ts,tsx}'], reporter: ['text-summary', 'html'] },
}

/** The files of a worker share its loaded modules and its browser. */
const sharedWorkers: TestUserConfig = { isolate: false, unstubGlobals: true }

/** A developer's machine may lack a browser or PostgreSQL. CI may lack only the histories from other projects. */
const maySkipInTier = (name: string): boolean => process.env['CI'] !== 'true' || name.includes(OUTSIDE_HISTORIES)
const reporters = (maySkip: (name: string) => boolean): TestUserConfig => ({
  reporters: ['minimal', new SummaryReporter({ maySkip })],
})

// Each project has its own workers, and each worker loads the simulation and the server anew, so there are few projects.
function configFor(mode: string): TestUserConfig {
  /** `tags` must all match for a test to run. */
  function project(
    name: string,
    files: string[],
    tags: string[] = [],
    options: TestUserConfig = {},
  ): TestProjectInlineConfiguration {
    const include = without(files, ofOtherMissions)
    // A project does not inherit the mode, by which the tests choose their sample sizes.
    return { extends: true, mode, test: { name, include, tagsFilter: [...tags, '!other-mission'], ...options } }
  }

  if (mode === 'check') return { ...sharedWorkers, ...reporters(() => false), projects: [project('check', checks)] }
  if (mode === 'soak')
    return {
      testTimeout: 3_600_000,
      // Some soak tests need programs that nothing installs, such as LibreOffice or an old Firefox.
      ...reporters(() => true),
      projects: [project('soak', soak)],
    }
  if (mode === 'integration')
    return {
      ...sharedWorkers,
      ...reporters(maySkipInTier),
      projects: [project('integration', integration), project('slow', withSlowTests(fast), ['slow'])],
    }

  const files = mode === 'unit' ? unit : [...tests, ...checks]
  const runsWhole = (file: string): boolean => mode !== 'fast' && (namesTests || ofNamedMissions.includes(file))
  const whole = files.filter(runsWhole)
  const fastPart = files.filter(file => fast.includes(file) && !runsWhole(file))
  const withBrowser = mode === 'unit' ? {} : { globalSetup: 'test/tools/setup-browser.ts' }
  const projects = (name: string, selected: string[], tags: string[]): TestProjectInlineConfiguration[] => [
    project(name, without(selected, isolated), tags, withBrowser),
    project(
      `${name}, isolated`,
      selected.filter(file => isolated.includes(file)),
      tags,
      { isolate: true },
    ),
  ]
  return {
    ...sharedWorkers,
    ...reporters(maySkipInTier),
    projects: [...projects('fast', fastPart, ['!slow']), ...projects('named', whole, [])],
  }
}

export default defineConfig(({ mode }) => ({
  test: { ...common, ...configFor(mode) },
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
}))
