import { spawn } from 'node:child_process'
import type { ChildProcessByStdio } from 'node:child_process'
import { join } from 'node:path'
import type { Readable } from 'node:stream'
import { runCommandLine } from '#server/cli/command.ts'

/** The exit status, stdout and stderr of a command. */
export interface Ran {
  status: number | null
  out: string
  err: string
}

/** A running command: its process id, its stderr so far, and its eventual result. */
export interface Going {
  pid: number
  err(): string
  ran: Promise<Ran>
}

/** Spawns `netsplit` as `npm run -s netsplit --` would in `folder`. An empty `folder` means the project root. */
function started(args: readonly string[], folder: string): ChildProcessByStdio<null, Readable, Readable> {
  return spawn(process.execPath, [join('server', 'cli.ts'), ...args], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, INIT_CWD: folder },
  })
}

/**
 * Runs `netsplit` in this process, with `folder` as the user's directory. Concurrent calls must use the same `folder`.
 */
export async function netsplit(args: readonly string[], folder = ''): Promise<Ran> {
  process.env['INIT_CWD'] = folder
  const outcome = await runCommandLine(args)
  if (outcome === null) throw new Error('this command goes on by itself')
  return { ...outcome, out: [...outcome.out].join('') }
}

/** Runs `netsplit` as a child process. Closes the stdout pipe after `stopAfterChars` characters, if given. */
export function program(args: readonly string[], folder = '', until?: number): Promise<Ran> {
  const child = started(args, folder)
  return new Promise((settle, fail) => {
    let out = ''
    let err = ''
    child.stdout.on('data', (part: Buffer) => {
      out += part.toString()
      if (until !== undefined && out.length >= until) child.stdout.destroy()
    })
    child.stderr.on('data', (part: Buffer) => {
      err += part.toString()
    })
    child.once('error', fail)
    child.once('close', status => settle({ status, out, err }))
  })
}

/** Starts `netsplit` for a test that sends it signals. */
export function going(args: readonly string[], folder: string): Going {
  const child = started(args, folder)
  if (child.pid === undefined) throw new Error('the program did not start')
  let out = ''
  let err = ''
  child.stdout.on('data', (part: Buffer) => {
    out += part.toString()
  })
  child.stderr.on('data', (part: Buffer) => {
    err += part.toString()
  })
  return {
    pid: child.pid,
    err: () => err,
    ran: new Promise((settle, fail) => {
      child.once('error', fail)
      child.once('close', status => settle({ status, out, err }))
    }),
  }
}
