import { spawn } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { until } from './classroom.ts'
import { BUILT_PROGRAM, programEnvironment } from '../../helpers/built-program.ts'
import { closeLater, temporaryFolder } from '../../helpers/cleanup.ts'

/** The Node option that gives a server's rounds the same seeds in every run. */
export const FIXED_SEEDS = `--import=${new URL('./fixed-seeds.js', import.meta.url).href}`

/**
 * Settings that halve the timeouts of a server, and Colyseus's health check. A busy machine would exceed shorter ones.
 */
export const HALVED_TIMEOUTS = { TIMEOUT_SCALE: '0.5', COLYSEUS_PRESENCE_SHORT_TIMEOUT: '1000' }

export interface ServerProcess {
  child: ChildProcess
  out(): string
  err(): string
  exited: Promise<number | null>
  /** Sends a signal, by default SIGKILL, and resolves to the exit status. */
  kill(signal?: NodeJS.Signals): Promise<number | null>
}

/** Runs servers as child processes on one data directory. Each is killed after the test that started it. */
export class ServerProcesses {
  readonly folder: string
  readonly #settings: NodeJS.ProcessEnv
  readonly #started: ServerProcess[] = []

  /** `settings` are environment variables of every server. */
  constructor(folder = temporaryFolder(), settings: NodeJS.ProcessEnv = {}) {
    this.folder = folder
    this.#settings = settings
  }

  run(env: NodeJS.ProcessEnv = {}): ServerProcess {
    const child = spawn(process.execPath, [FIXED_SEEDS, BUILT_PROGRAM, 'serve'], {
      env: programEnvironment({
        HOST: '127.0.0.1',
        PORT: '0',
        NETSPLIT_DATA: this.folder,
        DATABASE_URL: '',
        ...this.#settings,
        ...env,
      }),
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    let out = ''
    let err = ''
    child.stdout?.setEncoding('utf8').on('data', (part: string) => {
      out += part
    })
    child.stderr?.setEncoding('utf8').on('data', (part: string) => {
      err += part
    })
    const exited = once(child, 'close').then(([code]) => code as number | null)
    const kill = (signal: NodeJS.Signals = 'SIGKILL'): Promise<number | null> => {
      child.kill(signal)
      return exited
    }
    const started = { child, out: () => out, err: () => err, exited, kill }
    this.#started.push(started)
    closeLater(kill)
    return started
  }

  /** Starts a server and waits until it is ready. */
  async serve(env: NodeJS.ProcessEnv = {}): Promise<ServerProcess & { url: string }> {
    const serverProcess = this.run(env)
    const url = await until('the program to be ready', () => /http:\/\/localhost:\d+/.exec(serverProcess.out())?.[0])
    return { ...serverProcess, url: url.replace('localhost', '127.0.0.1') }
  }

  /** Kills all servers, and waits until they have exited. */
  async killAll(): Promise<void> {
    await Promise.all(this.#started.splice(0).map(server => server.kill()))
  }
}
