import { spawn } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { until } from './classroom.ts'
import { BUILT_PROGRAM, programEnvironment } from '../../tools/built-program.ts'

export interface ServerProcess {
  child: ChildProcess
  out(): string
  err(): string
  exited: Promise<number | null>
}

/** Runs servers as child processes on one data directory, so that tests can kill them. */
export class ServerProcesses {
  readonly #folder: string
  readonly #children: ChildProcess[] = []

  constructor(folder: string) {
    this.#folder = folder
  }

  run(env: NodeJS.ProcessEnv = {}): ServerProcess {
    const child = spawn(process.execPath, [BUILT_PROGRAM, 'serve'], {
      env: programEnvironment({ HOST: '127.0.0.1', PORT: '0', NETSPLIT_DATA: this.#folder, DATABASE_URL: '', ...env }),
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    this.#children.push(child)
    let out = ''
    let err = ''
    child.stdout?.setEncoding('utf8').on('data', (part: string) => {
      out += part
    })
    child.stderr?.setEncoding('utf8').on('data', (part: string) => {
      err += part
    })
    return {
      child,
      out: () => out,
      err: () => err,
      exited: once(child, 'close').then(([code]) => code as number | null),
    }
  }

  /** Starts a server and waits until it is ready. */
  async serve(env: NodeJS.ProcessEnv = {}): Promise<ServerProcess & { url: string }> {
    const serverProcess = this.run(env)
    const url = await until('the program to be ready', () => /http:\/\/localhost:\d+/.exec(serverProcess.out())?.[0])
    return { ...serverProcess, url: url.replace('localhost', '127.0.0.1') }
  }

  killAll(): void {
    for (const child of this.#children.splice(0)) child.kill('SIGKILL')
  }
}
