// A Vitest reporter that prints progress, the CPU time of files and a closing count. Vitest's `minimal` reporter runs
// beside it and prints the failures.
import { mkdirSync, writeFileSync } from 'node:fs'
import type { Reporter, TestCase, TestModule, TestSpecification } from 'vitest/node'

const PROGRESS_LINES = 10
const COSTLIEST_FILES = 10

export interface SummaryOptions {
  /** Whether a test with this full name may be skipped. Any other skip fails the run. */
  maySkip: (name: string) => boolean
}

const seconds = (ms: number): string => `${Math.round(ms / 1_000)} s`
const durationMs = (file: TestModule): number => file.diagnostic().duration + file.diagnostic().collectDuration
const cpuMs = (file: TestModule): number => file.meta().cpuMs ?? 0
const isOfOtherTier = ({ tags, project }: TestCase): boolean =>
  project.config.tagsFilter?.includes(tags.includes('slow') ? '!slow' : 'slow') === true

/** Prints the costliest files and the total, and writes the whole list to .cache. */
function reportTimes(files: readonly TestModule[]): void {
  const column = (ms: number): string => (ms / 1_000).toFixed(1).padStart(7)
  const lines = files
    .toSorted((a, b) => cpuMs(b) - cpuMs(a))
    .map(file => `${column(cpuMs(file))} s CPU ${column(durationMs(file))} s  ${file.relativeModuleId}`)
  const path = `.cache/times-${files[0]?.project.vite.config.mode}.txt`
  mkdirSync('.cache', { recursive: true })
  writeFileSync(path, `${lines.join('\n')}\n`)
  console.log(lines.slice(0, COSTLIEST_FILES).join('\n'))
  console.log(`${column(files.reduce((sum, file) => sum + cpuMs(file), 0))} s CPU in all files, listed in ${path}`)
}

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
    const notRun = testsThat('skipped').filter(({ tags }) => !tags.includes('other-mission'))
    const ofOtherTier = notRun.filter(isOfOtherTier)
    const skipped = notRun.filter(test => !isOfOtherTier(test))

    if (files.length > 0) reportTimes(files)
    for (const { fullName, project } of skipped) {
      // `-t PATTERN` reports every other test as skipped.
      if (project.globalConfig.testNamePattern !== undefined) break
      const isAllowed = this.#options.maySkip(fullName)
      console.log(`${isAllowed ? 'skipped' : 'FAILED, may not be skipped'}: ${fullName}`)
      if (!isAllowed) process.exitCode = 1
    }
    if (ofOtherTier.length > 0) console.log(`Tests in these files that the other tier runs: ${ofOtherTier.length}`)
    console.log(`${testsThat('passed').length} passed, ${failed} failed, ${skipped.length} skipped`)
  }
}
