import { once } from 'node:events'
import { spawn } from 'node:child_process'
import type { ChildProcessByStdio } from 'node:child_process'
import type { Readable } from 'node:stream'
import { runCommandLine } from '#server/cli/command.ts'
import { BUILT_PROGRAM, programEnvironment } from '../../helpers/built-program.ts'
import { closeLater } from '../../helpers/cleanup.ts'

/** The exit status, stdout and stderr of a command. */
export interface CliResult {
  status: number | null
  out: string
  err: string
}

/** A running command: its process id, its stderr so far, and its eventual result. */
export interface RunningCli {
  pid: number
  err(): string
  result: Promise<CliResult>
}

/** Spawns `netsplit` as `npm run -s netsplit --` would in `folder`. An empty `folder` means the project root. */
function spawnCli(args: readonly string[], folder: string): ChildProcessByStdio<null, Readable, Readable> {
  return spawn(process.execPath, [BUILT_PROGRAM, ...args], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: programEnvironment({ INIT_CWD: folder }),
  })
}

/**
 * Runs `netsplit` in this process, with `folder` as the user's directory. Concurrent calls must use the same `folder`.
 */
export async function netsplit(args: readonly string[], folder = ''): Promise<CliResult> {
  process.env['INIT_CWD'] = folder
  const outcome = await runCommandLine(args)
  if (outcome === null) throw new Error('this command goes on by itself')
  return { ...outcome, out: [...outcome.out].join('') }
}

/** Runs `netsplit` as a child process. Closes the stdout pipe after `stopAfterChars` characters, if given. */
export const runCliProcess = (args: readonly string[], folder = '', stopAfterChars?: number): Promise<CliResult> =>
  startCli(args, folder, stopAfterChars).result

/** Like `runCliProcess`, for a test that sends signals. The process is killed after the test. */
export function startCli(args: readonly string[], folder: string, stopAfterChars = Infinity): RunningCli {
  const child = spawnCli(args, folder)
  if (child.pid === undefined) throw new Error('the program did not start')
  let out = ''
  let err = ''
  child.stdout.on('data', (part: Buffer) => {
    out += part.toString()
    if (out.length >= stopAfterChars) child.stdout.destroy()
  })
  child.stderr.on('data', (part: Buffer) => {
    err += part.toString()
  })
  const result = once(child, 'close').then(() => ({ status: child.exitCode, out, err }))
  closeLater(() => child.kill('SIGKILL') && result)
  return { pid: child.pid, err: () => err, result }
}
