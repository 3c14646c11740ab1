// A Vitest reporter that prints progress, the slowest files and a closing count. Vitest's `minimal` reporter runs
// beside it and prints the failures.
import type { Reporter, TestCase, TestModule, TestSpecification } from 'vitest/node'

const PROGRESS_LINES = 10
const SLOWEST_FILES = 3

export interface SummaryOptions {
  /** Whether a test with this full name may be skipped. Any other skip fails the run. */
  maySkip: (name: string) => boolean
}

const seconds = (ms: number): string => `${Math.round(ms / 1_000)} s`
const durationMs = (file: TestModule): number => file.diagnostic().duration + file.diagnostic().collectDuration
const isLeftToIntegration = ({ tags, project }: TestCase): boolean =>
  project.config.mode === 'test' && tags.includes('slow')

export class SummaryReporter implements Reporter {
  readonly #options: SummaryOptions
  #startedAtMs = 0
  #filesTotal = 0
  #filesDone = 0

  constructor(options: SummaryOptions) {
    this.#options = options
  }

  onTestRunStart(files: readonly TestSpecification[]): void {
    this.#startedAtMs = performance.now()
    this.#filesTotal = files.length
    this.#filesDone = 0
  }

  onTestModuleEnd(): void {
    this.#filesDone++
    if (this.#filesDone % Math.ceil(this.#filesTotal / PROGRESS_LINES) === 0 && this.#filesDone < this.#filesTotal)
      console.log(`${this.#filesDone} of ${this.#filesTotal} files, ${seconds(performance.now() - this.#startedAtMs)}`)
  }

  onTestRunEnd(files: readonly TestModule[], unhandledErrors: readonly unknown[]): void {
    const testsThat = (state: 'passed' | 'failed' | 'skipped') =>
      files.flatMap(file => [...file.children.allTests(state)])
    // A file fails without a failed test when it cannot be loaded, or when one of its hooks throws.
    const brokenFiles = files.filter(file => !file.ok() && [...file.children.allTests('failed')].length === 0)
    const failed = testsThat('failed').length + brokenFiles.length + unhandledErrors.length
    const slow = testsThat('skipped').filter(isLeftToIntegration)
    const skipped = testsThat('skipped').filter(test => !isLeftToIntegration(test))

    const slowest = files.toSorted((a, b) => durationMs(b) - durationMs(a)).slice(0, SLOWEST_FILES)
    if (files.length > SLOWEST_FILES)
      for (const file of slowest) console.log(`slow: ${file.relativeModuleId}, ${seconds(durationMs(file))}`)
    for (const { fullName, project } of skipped) {
      // `-t PATTERN` reports every other test as skipped.
      if (project.globalConfig.testNamePattern !== undefined) break
      const isAllowed = this.#options.maySkip(fullName)
      console.log(`${isAllowed ? 'skipped' : 'FAILED, may not be skipped'}: ${fullName}`)
      if (!isAllowed) process.exitCode = 1
    }
    if (slow.length > 0) console.log(`Tests tagged "slow", which npm run test:integration runs: ${slow.length}`)
    console.log(`${testsThat('passed').length} passed, ${failed} failed, ${skipped.length} skipped`)
  }
}
