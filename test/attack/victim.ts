import { fork } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { serverFlags } from '#server/tools/child.mjs'
import { until } from '../server/harness/classroom.ts'
import type { Health } from './probe.ts'
import { top } from '../tools/top.ts'

const MAIN = join(top, 'server/main.ts')
const PROBE = new URL('./probe.ts', import.meta.url).href
/** A server that does not respond within this time counts as hung. */
const ANSWER_MS_MAX = 10_000
const START_MS_MAX = 60_000

/** The production server, in a child process on a free local port, with a temporary data directory. */
export class Victim {
  readonly url: string
  readonly folder: string
  readonly #child: ChildProcess
  readonly #printed: () => string
  readonly #keepsFolder: boolean

  private constructor(child: ChildProcess, printed: () => string, url: string, folder: string, keepsFolder: boolean) {
    this.#child = child
    this.#printed = printed
    this.url = url
    this.folder = folder
    this.#keepsFolder = keepsFolder
  }

  /** Starts a server. `heapMb` limits its heap, and defaults to Node's own limit. */
  static async start(given?: string, heapMb?: number): Promise<Victim> {
    const folder = given ?? mkdtempSync(join(tmpdir(), 'netsplit-attack-'))
    const heap = heapMb === undefined ? [] : [`--initial-old-space-size=${heapMb}`, `--max-old-space-size=${heapMb}`]
    const child = fork(MAIN, [], {
      execArgv: [...serverFlags, ...heap, '--expose-gc', '--import', PROBE],
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      env: { ...process.env, INSTRUCTOR: '127.0.0.1', PORT: '0', NETSPLIT_DATA: folder },
    })
    let printed = ''
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding('utf8').on('data', (part: string) => {
        printed += part
      })
    const port = await until('the server', () => /http:\/\/localhost:(\d+)/.exec(printed)?.[1], START_MS_MAX)
    return new Victim(child, () => printed, `http://127.0.0.1:${port}`, folder, given !== undefined)
  }

  /** Everything written to stdout and stderr so far. */
  get printed(): string {
    return this.#printed()
  }
  get alive(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null
  }

  /** Returns resource usage after garbage collection. Throws if the server has exited or hangs. */
  async health(): Promise<Health> {
    if (!this.alive) throw new Error(`the server ended: ${this.printed.slice(-400)}`)
    let stats: Health | null = null
    const hear = (message: unknown): void => {
      stats = message as Health
    }
    this.#child.once('message', hear)
    this.#child.send('health')
    try {
      return await until('the server to answer', () => stats, ANSWER_MS_MAX)
    } finally {
      this.#child.off('message', hear)
    }
  }

  /** Disables rate limits, so that an attack can send an hour's traffic in seconds. Do not use on the shared server. */
  async liftRateLimits(): Promise<void> {
    this.#child.send('lift rate limits')
    await this.health()
  }

  /** Stops the process, with SIGKILL if necessary. Leaves the data for another server to use. */
  async end(): Promise<void> {
    if (!this.alive) return
    const ended = once(this.#child, 'exit')
    this.#child.kill('SIGTERM')
    const late = setTimeout(() => this.#child.kill('SIGKILL'), ANSWER_MS_MAX)
    await ended
    clearTimeout(late)
  }

  /** Stops the process and deletes its data directory, unless the caller supplied it. */
  async stop(): Promise<void> {
    await this.end()
    if (!this.#keepsFolder) rmSync(this.folder, { recursive: true, force: true })
  }
}
