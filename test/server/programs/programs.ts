// Makes programs as a student does, by adding code to a starter, and runs them with short phases.

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { execa } from 'execa'
import type { RunSettings } from '#server/programs/cluster.ts'
import type { RunOutput } from '#server/programs/command.ts'
import { DEFAULT_LATENCY_MS } from '#server/programs/limits.ts'
import type { Timing } from '#server/programs/limits.ts'
import { runProgram } from '#server/programs/run.ts'
import { workloads } from '#server/programs/workloads/index.ts'
import { exercises, STARTERS } from '#shared/lesson/exercises.ts'
import type { StarterLanguage } from '#shared/lesson/exercises.ts'
import { BUILT_PROGRAM } from '../../helpers/built-program.ts'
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

/** Replaces a text that occurs once in a program. */
export type Edit = readonly [from: string, to: string]

/** Returns the command of a program in this folder, such as `samples/flooding`. Throws if an edit does not fit it. */
export function programAt(path: string, ...edits: Edit[]): string[] {
  let code = readFileSync(join(import.meta.dirname, `${path}.mjs`), 'utf8')
  for (const [from, to] of edits) {
    if (code.split(from).length !== 2) throw new Error(`Expected ${path} to contain this once: ${from}`)
    code = code.replace(from, () => to)
  }
  return starterWith(code)
}

/** Returns the command of our solution to an exercise. Each solution names its bug. */
export const solutionOf = (workload: WorkloadId, { hasBug }: { hasBug: boolean }, ...edits: Edit[]): string[] =>
  programAt(`solutions/${workload}`, ['const hasBug = false', `const hasBug = ${hasBug}`], ...edits)

/** Returns the options of an exercise's last command. */
export const optionsOfExercise = (workload: WorkloadId): string =>
  exercises.find(exercise => exercise.workload === workload)!.runs.at(-1)!

/** Starts the built `netsplit run` at its real length. Its files stay in .cache/programs. */
export function startCommand(workload: WorkloadId, options: string, program: readonly string[]) {
  const out = join(REPO_ROOT, '.cache', 'programs')
  const args = [BUILT_PROGRAM, 'run', workload, ...options.split(' ').filter(Boolean), '--json', '--out', out]
  const child = execa(process.execPath, [...args, '--', ...program], { reject: false })
  return { child, runs: child.then(({ stdout }) => (JSON.parse(stdout) as RunOutput).runs) }
}

/** The timeouts are long, so that only a test which shortens one can reach it. */
const SHORT_PHASES: Timing = {
  setupTimeoutMs: 60_000,
  requestTimeoutMs: 60_000,
  loadMs: 300,
  gapMs: 100,
  faultMs: 300,
  crashMs: 50,
  leaderChangesMs: 0,
  settleMs: 50,
}

type Options = Partial<
  Pick<RunSettings, 'nodeCount' | 'faults' | 'requestsPerSecond' | 'latencyMs' | 'onPhase'> & Timing
>

/** Runs a program, by default as one node without faults. `read` returns a file of the run. */
export async function runOnce(id: WorkloadId, command: string[], options: Options = {}) {
  const folder = temporaryFolder('run')
  const timing = { ...SHORT_PHASES, ...options }
  const workload = { ...workloads[id], timeoutMs: timing.requestTimeoutMs }
  const defaults = { nodeCount: 1, faults: [], requestsPerSecond: 100, latencyMs: DEFAULT_LATENCY_MS, seed: 1 }
  const result = await runProgram({ ...defaults, workload, command, folder, timing, ...options })
  return { ...result, folder, read: (file: string) => readFileSync(join(folder, file), 'utf8') }
}

const ATTEMPTS_MAX = 6

/** Like `runOnce`, but follows the advice of a run that found the machine too busy for a verdict, and runs again. */
export async function runBriefly(...args: Parameters<typeof runOnce>): ReturnType<typeof runOnce> {
  for (let attempt = 1; ; attempt++) {
    const result = await runOnce(...args)
    if (result.code !== 'overloaded' || attempt === ATTEMPTS_MAX) return result
  }
}
