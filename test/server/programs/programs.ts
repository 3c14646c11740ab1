// Makes programs as a student does, by adding code to a starter, and runs them with short phases.

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { RunSettings } from '#server/programs/cluster.ts'
import type { Timing } from '#server/programs/limits.ts'
import { runProgram } from '#server/programs/run.ts'
import { workloads } from '#server/programs/workloads/index.ts'
import { STARTERS } from '#shared/lesson/exercises.ts'
import type { StarterLanguage } from '#shared/lesson/exercises.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'
import { REPO_ROOT } from '../../helpers/repo-root.ts'

export type WorkloadId = keyof typeof workloads

/** Returns the command of a starter to which `code` has been added. */
export function starterWith(code: string, language: StarterLanguage = 'javascript'): string[] {
  const { file } = STARTERS[language]
  const starter = readFileSync(join(REPO_ROOT, 'server/programs/starters', file), 'utf8')
  const path = join(temporaryFolder('program'), file)
  writeFileSync(
    path,
    starter.replace(/^.* Add your state.*$/m, () => code),
  )
  return [language === 'python' ? 'python3' : process.execPath, path]
}

/** Returns the command of our solution to an exercise. Each solution names its bug. */
export function solutionOf(workload: WorkloadId, { hasBug }: { hasBug: boolean }): string[] {
  const code = readFileSync(join(import.meta.dirname, 'solutions', `${workload}.mjs`), 'utf8')
  return starterWith(`const hasBug = ${hasBug}\n${code}`)
}

/** The timeouts are long, so that only a test which shortens one can reach it. */
const SHORT_PHASES: Timing = {
  setupTimeoutMs: 60_000,
  requestTimeoutMs: 60_000,
  gapMs: 100,
  faultMs: 300,
  crashMs: 50,
  settleMs: 50,
}

type Options = Partial<Pick<RunSettings, 'nodeCount' | 'faults' | 'onPhase'> & Timing>

/** Runs a program, by default as one node without faults. `read` returns a file of the run. */
export async function runBriefly(id: WorkloadId, command: string[], options: Options = {}) {
  const folder = temporaryFolder('run')
  const timing = { ...SHORT_PHASES, ...options }
  const workload = { ...workloads[id], timeoutMs: timing.requestTimeoutMs }
  const result = await runProgram({ workload, command, nodeCount: 1, faults: [], seed: 1, folder, timing, ...options })
  return { ...result, read: (file: string) => readFileSync(join(folder, file), 'utf8') }
}
