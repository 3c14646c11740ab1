import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { JobFailed } from './worker-pool.ts'
import type { WorkerPool } from './worker-pool.ts'
import { Totals } from './tally.ts'
import type { RunSummary } from './tally.ts'

/**
 * Maximum number of seeds in one job. A batch takes a few tenths of a second, so that all workers finish at about the
 * same time and a stop takes effect quickly.
 */
const BATCH_SEEDS = 8

/**
 * Once `stopped` returns true, no more batches start, but those in progress finish. `progress` is called after each
 * batch, in seed order.
 */
export interface PlayOptions {
  stopped?: () => boolean
  progress?: (totals: Totals) => void
}

/**
 * Runs `seeds` consecutive seeds, starting at the plan's, on all workers of the pool. The totals do not depend on the
 * number of workers. After a stop, they cover a contiguous prefix of the seeds.
 */
export async function playSeeds(
  pool: WorkerPool,
  mission: Mission,
  plan: HeadlessOptions,
  seeds: number,
  { stopped = () => false, progress = () => {} }: PlayOptions = {},
): Promise<Totals> {
  const totals = new Totals(mission, plan.rules)
  const batch = Math.max(1, Math.min(BATCH_SEEDS, Math.ceil(seeds / pool.size)))
  const done = new Map<number, readonly RunSummary[]>()
  let dispatched = 0

  /** Adds finished batches to the totals in seed order, up to the first gap. */
  const mergeFinished = (): void => {
    for (let tallies = done.get(totals.seeds); tallies !== undefined; tallies = done.get(totals.seeds)) {
      done.delete(totals.seeds)
      for (const tally of tallies) totals.add(plan.seed + totals.seeds, tally)
      progress(totals)
    }
  }
  const runBatches = async (): Promise<void> => {
    while (dispatched < seeds && !stopped()) {
      const from = dispatched
      const count = Math.min(batch, seeds - from)
      dispatched += count
      done.set(from, await playBatch(pool, mission.id, { ...plan, seed: plan.seed + from }, count))
      mergeFinished()
    }
  }
  await Promise.all(Array.from({ length: pool.size }, runBatches))
  return totals
}

/** Runs one batch. If the job fails, every seed in it is reported as an error. */
async function playBatch(
  pool: WorkerPool,
  missionId: string,
  plan: HeadlessOptions,
  seeds: number,
): Promise<readonly RunSummary[]> {
  try {
    return await pool.run({ kind: 'play', scenario: missionId, plan, seeds })
  } catch (error) {
    if (!(error instanceof JobFailed)) throw error
    return Array.from({ length: seeds }, () => ({
      facts: 0,
      violated: [],
      values: [],
      exposed: false,
      error: error.message,
    }))
  }
}
