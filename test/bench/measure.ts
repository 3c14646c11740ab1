import { finalizeHash, mix } from '#shared/sim/engine/hash.ts'

/** Work done by one benchmark run, with its wall-clock time and its CPU time over all threads. */
export interface Run {
  work: number
  ms: number
  cpuMs: number
}

/** Units of work per second, over several runs. */
export interface Rate {
  median: number
  min: number
  max: number
  runs: number
}

/** Returns the median, or the lower middle value for an even count. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b)
  return sorted[(sorted.length - 1) >> 1] ?? NaN
}

/** Returns the nearest-rank percentile. */
export function percentile(values: readonly number[], percent: number): number {
  const sorted = [...values].sort((a, b) => a - b)
  return sorted[Math.max(0, Math.ceil((sorted.length * percent) / 100) - 1)] ?? NaN
}

/** Returns the median CPU time of some runs. */
export const medianCpuMs = (runs: readonly Run[]): number => median(runs.map(({ cpuMs }) => cpuMs))

/** Times `work`, which returns the amount of work that it did. */
export function timed(work: () => number): Run {
  const startMs = performance.now()
  const startCpu = process.cpuUsage()
  const workDone = work()
  const { user, system } = process.cpuUsage(startCpu)
  return { work: workDone, ms: performance.now() - startMs, cpuMs: (user + system) / 1_000 }
}

/**
 * Runs the workloads round-robin, so that background load affects them equally. Returns each one's runs, excluding the
 * warm-ups.
 */
export function runInterleaved<K extends string>(
  workloads: { readonly [name in K]: () => number },
  warmUps: number,
  runs: number,
): { [name in K]: Run[] } {
  const names = Object.keys(workloads) as K[]
  const results = Object.fromEntries(names.map((name): [K, Run[]] => [name, []])) as { [name in K]: Run[] }
  for (let n = 0; n < warmUps + runs; n++) {
    for (const name of names) {
      const run = timed(workloads[name])
      if (n >= warmUps) results[name].push(run)
    }
  }
  return results
}

/** Returns the work per second of some runs. The rate by CPU time is nearly independent of background load. */
export function rateOf(runs: readonly Run[], clock: 'ms' | 'cpuMs' = 'ms'): Rate {
  const rates = runs.map(run => (run.work / run[clock]) * 1_000)
  return { median: median(rates), min: Math.min(...rates), max: Math.max(...rates), runs: rates.length }
}

const REFERENCE_ITERATIONS = 20_000_000
/** Stores the result, so that the JIT cannot eliminate the loop. */
let hashed = 0

/** The reference workload: a plain loop of hash steps. Returns the number of iterations. */
export function hashLoop(): number {
  let h = hashed | 1
  for (let i = 0; i < REFERENCE_ITERATIONS; i++) h = mix(h, i)
  hashed = finalizeHash(h)
  return REFERENCE_ITERATIONS
}

/** Formats a number in thousands or millions, such as `412 k`. */
export function formatCompact(value: number): string {
  return value >= 10_000_000
    ? `${(value / 1_000_000).toFixed(0)} M`
    : value >= 1_000_000
      ? `${(value / 1_000_000).toFixed(2)} M`
      : value >= 10_000
        ? `${(value / 1_000).toFixed(0)} k`
        : value.toFixed(0)
}

/** Times the reference loop, 20 million hash steps, and returns the median in ms. */
export function measureReferenceMs(): number {
  const { loop } = runInterleaved({ loop: hashLoop }, 2, 9)
  return median(loop.map(({ ms }) => ms))
}
