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
/** A server that has not answered for so long stands still, in ms. */
const ANSWER_MS_MAX = 10_000
const START_MS_MAX = 60_000

/**
 * The program that `npm start` runs, in a process of its own on a free port of this machine, with a folder that goes
 * with it.
 */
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

  /** `heapMb`: the most that its heap may hold; absent: as Node chooses. */
  static async start(given?: string, heapMb?: number): Promise<Victim> {
    const folder = given ?? mkdtempSync(join(tmpdir(), 'netsplit-attack-'))
    const heap = heapMb === undefined ? [] : [`--initial-old-space-size=${heapMb}`, `--max-old-space-size=${heapMb}`]
    const child = fork(MAIN, [], {
      execArgv: [...serverFlags, ...heap, '--expose-gc', '--import', PROBE],
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      env: { ...process.env, HOST: '127.0.0.1', PORT: '0', NETSPLIT_DATA: folder },
    })
    let printed = ''
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding('utf8').on('data', (part: string) => {
        printed += part
      })
    const port = await until('the server', () => /http:\/\/localhost:(\d+)/.exec(printed)?.[1], START_MS_MAX)
    return new Victim(child, () => printed, `http://127.0.0.1:${port}`, folder, given !== undefined)
  }

  /** All that it has printed, to either stream. */
  get printed(): string {
    return this.#printed()
  }
  get alive(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null
  }

  /** What it uses, with the garbage swept up. Throws when it has ended or stands still. */
  async health(): Promise<Health> {
    if (!this.alive) throw new Error(`the server ended: ${this.printed.slice(-400)}`)
    let told: Health | null = null
    const hear = (message: unknown): void => {
      told = message as Health
    }
    this.#child.once('message', hear)
    this.#child.send('health')
    try {
      return await until('the server to answer', () => told, ANSWER_MS_MAX)
    } finally {
      this.#child.off('message', hear)
    }
  }

  /** Lets an attack send in seconds what a patient one sends in an hour. Only for a server of its own. */
  async liftRateLimits(): Promise<void> {
    this.#child.send('lift rate limits')
    await this.health()
  }

  /** Ends the program, at once if it must be. Its data stays, for another to take up. */
  async end(): Promise<void> {
    if (!this.alive) return
    const ended = once(this.#child, 'exit')
    this.#child.kill('SIGTERM')
    const late = setTimeout(() => this.#child.kill('SIGKILL'), ANSWER_MS_MAX)
    await ended
    clearTimeout(late)
  }

  /** Ends it, and takes its data away unless they were given to it. */
  async stop(): Promise<void> {
    await this.end()
    if (!this.#keepsFolder) rmSync(this.folder, { recursive: true, force: true })
  }
}
