// Vitest setup file: what happens around every test and every test file.
import { afterAll, afterEach, beforeEach, vi } from 'vitest'
import '../helpers/fresh-connections.ts'
import { openCleanupScope } from '../helpers/cleanup.ts'
import { clearConsole, savePages } from '../e2e/watch-pages.ts'
import { reportedProblems, takeProblems } from '../helpers/screen-problems.ts'
import { cpuTimeMs } from '../helpers/processes.ts'

declare module 'vitest' {
  interface TaskMeta {
    /** The CPU time of a file, with its imports, browsers and child processes. */
    cpuMs?: number
  }
}

const cpuAtStartMs = cpuTimeMs()
const cleanUpFile = openCleanupScope()
let cleanUpTest: () => Promise<void>

function failOnProblems(): void {
  const problems = takeProblems()
  if (problems.length > 0) throw new Error(`A page had problems:\n${problems.join('\n')}`)
}

// These hooks are registered first, so they run before and after all those of the file.
beforeEach(() => {
  clearConsole()
  cleanUpTest = openCleanupScope()
})

afterEach(async ({ task }) => {
  if (task.result?.state === 'fail' || reportedProblems.length > 0) await savePages(task.fullName)
  await cleanUpTest().finally(failOnProblems)
})

// oxlint-disable-next-line no-empty-pattern -- Vitest requires a pattern here.
afterAll(async ({}, file) => {
  // The option `unstubGlobals` acts before each test, which is too late for the imports of the worker's next file.
  vi.unstubAllGlobals()
  await cleanUpFile().finally(failOnProblems)
  file.meta.cpuMs = Math.max(0, cpuTimeMs() - cpuAtStartMs)
})
