import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { z } from 'zod'
import { NOISE } from '../baseline.ts'
import type { Metric } from '../baseline.ts'

const samplesSchema = z
  .array(z.object({ atMs: z.number(), facts: z.number(), rss: z.number(), heapUsed: z.number() }))
  .min(2)
/** Resident and heap memory, in bytes, at a simulated time and fact count. */
export type Sample = z.infer<typeof samplesSchema>[number]

const MEGABYTE = 1_000_000
/** Retaining the facts would exceed this in fifty minutes. */
const GROWTH_MB_MAX = 2
const RSS_MB_MAX = 200

/** Plays an hour in a child process. Throws if the process fails. */
export function playHour(): Sample[] {
  const child = spawnSync(process.execPath, ['--expose-gc', fileURLToPath(new URL('./hour.ts', import.meta.url))], {
    encoding: 'utf8',
  })
  if (child.status !== 0) throw new Error(`the hour could not be played: ${child.stderr}`)
  return samplesSchema.parse(JSON.parse(child.stdout))
}

/** Returns the peak resident memory, and the heap growth from the first sample to the last. */
export function memoryMetrics(samples: readonly Sample[]): Metric[] {
  const rssMbMax = Math.max(...samples.map(sample => sample.rss)) / MEGABYTE
  const growthMb = ((samples.at(-1)?.heapUsed ?? NaN) - (samples[0]?.heapUsed ?? NaN)) / MEGABYTE
  return [
    { name: 'resident memory in an hour, MB', value: rssMbMax, tolerance: NOISE.resources, goal: RSS_MB_MAX },
    { name: 'heap growth in an hour, MB', value: growthMb, tolerance: { absolute: 1 }, goal: GROWTH_MB_MAX },
  ]
}

/** Formats one line per sample. */
export function memoryLines(samples: readonly Sample[]): string[] {
  return samples.map(
    ({ atMs, facts, rss, heapUsed }) =>
      `  ${atMs / 60_000} min: ${facts} facts, ${(rss / MEGABYTE).toFixed(0)} MB resident, ${(heapUsed / MEGABYTE).toFixed(2)} MB in use`,
  )
}
