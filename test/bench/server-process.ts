import { fork } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { fileURLToPath } from 'node:url'
import { startServer } from '#server/start.ts'
import { serverFlags } from '../helpers/built-program.ts'
import { nextMessage } from '../helpers/next-message.ts'
import { profileBySubsystem } from './room/profile.ts'

/** Runs the server in its own process, so that benchmarks measure its resource use alone. */

/** Flag that makes a benchmark file run as the server. */
export const SERVE = '--serve'
/** Sampling interval of the event loop monitor. It is subtracted from the reported delays. */
const LOOP_RESOLUTION_MS = 1

/** Event loop delay since the previous reading. */
export interface LoopDelay {
  p50Ms: number
  p99Ms: number
  worstMs: number
}
/** CPU time of all threads since the process started, and current memory. */
export interface Usage {
  cpuMs: number
  rssMb: number
}

export function readUsage(): Usage {
  const { user, system } = process.cpuUsage()
  return { cpuMs: (user + system) / 1_000, rssMb: process.memoryUsage.rss() / 1_048_576 }
}

function measureLiveHeapMb(): number {
  globalThis.gc?.()
  return process.memoryUsage().heapUsed / 1_048_576
}

/**
 * Monitors this process's event loop. Each call of the returned function reports the period since the previous call.
 * It wakes the process every millisecond, so do not use it in one whose CPU time is measured.
 */
export function monitorEventLoop(): () => LoopDelay {
  const histogram = monitorEventLoopDelay({ resolution: LOOP_RESOLUTION_MS })
  histogram.enable()
  const lagMs = (ns: number): number => Math.max(0, ns / 1e6 - LOOP_RESOLUTION_MS)
  return () => {
    const delay = {
      p50Ms: lagMs(histogram.percentile(50)),
      p99Ms: lagMs(histogram.percentile(99)),
      worstMs: lagMs(histogram.max),
    }
    histogram.reset()
    return delay
  }
}

/** Runs the server, reports its port to the parent, and answers `usage`, `heap`, `profile` and `stop` messages. */
export async function serve(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-bench-'))
  const running = await startServer({
    port: 0,
    host: '127.0.0.1',
    folder,
    databaseUrl: process.argv[3],
    trustedProxies: 'loopback',
  })
  process.send?.(running.port)
  process.on('message', message => {
    if (message === 'stop') {
      void running.close().then(() => {
        rmSync(folder, { recursive: true, force: true })
        if (process.connected) process.disconnect?.()
      })
      return
    }
    if (message === 'profile') return void profileBySubsystem().then(shares => process.send?.(shares))
    process.send?.(message === 'heap' ? measureLiveHeapMb() : readUsage())
  })
}

/**
 * Runs a benchmark file as a child process with `flag`. A server gets the same Node options as under `npm start`, and
 * uses SQLite unless `databaseUrl` is given.
 */
export function forkBenchProcess(url: string, flag = SERVE, databaseUrl?: string): ChildProcess {
  return fork(fileURLToPath(url), databaseUrl === undefined ? [flag] : [flag, databaseUrl], {
    execArgv: flag === SERVE ? [...serverFlags, '--expose-gc'] : [],
    env: { ...process.env, LOG_LEVEL: 'warn' },
  })
}

export function requestUsage(child: ChildProcess): Promise<Usage> {
  const response = nextMessage<Usage>(child)
  child.send('usage')
  return response
}

/** Makes the server collect its garbage, and resolves to the size of what remains on its main thread's heap. */
export function requestLiveHeapMb(child: ChildProcess): Promise<number> {
  const response = nextMessage<number>(child)
  child.send('heap')
  return response
}

export function sleep(durationMs: number): Promise<void> {
  return new Promise(resolve => {
    setTimeout(resolve, Math.max(0, durationMs))
  })
}
