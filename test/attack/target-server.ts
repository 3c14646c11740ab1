import { fork } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { BUILT_PROGRAM, serverFlags } from '../helpers/built-program.ts'
import { until } from '../server/harness/classroom.ts'
import type { ProcessStats } from './probe.ts'
import { REPO_ROOT } from '../helpers/repo-root.ts'
import { FIXED_SEEDS } from '../server/harness/server-process.ts'

const MAIN = join(REPO_ROOT, 'server/main.ts')
const PROBE = new URL('./probe.ts', import.meta.url).href
/** A server that does not respond within this time counts as hung. */
const RESPONSE_TIMEOUT_MS = 60_000
const SHUTDOWN_MS_MAX = 10_000

export interface TargetOptions {
  /** An existing data directory. Default: a new one. */
  folder?: string
  /** Default: Node's own limit on the heap. */
  heapMb?: number
  /** Environment variables. */
  settings?: NodeJS.ProcessEnv
  /** Without limits on messages, an attack can send an hour's traffic in seconds. Default: true. */
  hasRateLimits?: boolean
  /** Whether the server draws its seeds as in production. Default: they are the same in every run. */
  hasRandomSeeds?: boolean
}

/** The production server, in a child process on a free local port. */
export class TargetServer {
  readonly url: string
  readonly folder: string
  readonly #child: ChildProcess
  readonly #output: () => string

  private constructor(child: ChildProcess, output: () => string, url: string, folder: string) {
    this.#child = child
    this.#output = output
    this.url = url
    this.folder = folder
  }

  /** Starts a server and waits until it is ready. */
  static async start({
    folder,
    heapMb,
    settings,
    hasRateLimits = true,
    hasRandomSeeds = false,
  }: TargetOptions & { folder: string }): Promise<TargetServer> {
    const heap = heapMb === undefined ? [] : [`--initial-old-space-size=${heapMb}`, `--max-old-space-size=${heapMb}`]
    // The built program starts sooner, but the probe can change only the sources.
    const child = fork(hasRateLimits ? BUILT_PROGRAM : MAIN, ['serve'], {
      execArgv: [...serverFlags, ...heap, '--expose-gc', '--import', PROBE, ...(hasRandomSeeds ? [] : [FIXED_SEEDS])],
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      // The test runner sets a quieter level, but the attacks read the log as production writes it.
      env: { ...process.env, HOST: '127.0.0.1', PORT: '0', NETSPLIT_DATA: folder, LOG_LEVEL: 'info', ...settings },
    })
    let output = ''
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding('utf8').on('data', (chunk: string) => {
        output += chunk
      })
    const port = await until('the server', () => /http:\/\/localhost:(\d+)/.exec(output)?.[1])
    const server = new TargetServer(child, () => output, `http://127.0.0.1:${port}`, folder)
    if (!hasRateLimits) {
      child.send('lift rate limits')
      await server.health()
    }
    return server
  }

  /** Everything written to stdout and stderr so far. */
  get output(): string {
    return this.#output()
  }
  /** The number of classes that the server has logged as opened. */
  get openedClassCount(): number {
    return this.output.match(/A class was opened/g)?.length ?? 0
  }
  get alive(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null
  }

  /** Starts to sample the event loop for `stallCpuMs`, which costs CPU time even while the server is idle. */
  measureStalls(): void {
    this.#child.send('measure stalls')
  }

  /** Throws, with the last output, if the server has exited. */
  assertAlive(): void {
    if (!this.alive) throw new Error(`the server ended: ${this.output.slice(-400)}`)
  }

  /** Returns resource usage after garbage collection. Throws if the server has exited or hangs. */
  async health(): Promise<ProcessStats> {
    this.assertAlive()
    let stats: ProcessStats | null = null
    const onMessage = (message: unknown): void => {
      stats = message as ProcessStats
    }
    this.#child.once('message', onMessage)
    this.#child.send('health')
    try {
      return await until('the server to answer', () => stats, RESPONSE_TIMEOUT_MS)
    } finally {
      this.#child.off('message', onMessage)
    }
  }

  /** Stops the process, with SIGKILL if necessary. Leaves the data for another server to use. */
  async end(): Promise<void> {
    if (!this.alive) return
    const ended = once(this.#child, 'exit')
    this.#child.kill('SIGTERM')
    const killTimer = setTimeout(() => this.#child.kill('SIGKILL'), SHUTDOWN_MS_MAX)
    await ended
    clearTimeout(killTimer)
  }
}
