import { playSeeds } from '#server/cli/swarm/swarm.ts'
import { WorkerPool } from '#server/cli/swarm/worker-pool.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { parseMissionArgs } from './sim/mission-args.ts'
import { hashLoop, runInterleaved, printReport, rateOf, formatCompact } from './measure.ts'

/**
 * Measures how long `netsplit sim` takes for 10,000 rounds with random faults on two threads. A plain hash loop before
 * each mission serves as a machine-independent reference.
 */
const { json, missions, rounds: SEEDS } = parseMissionArgs(10_000)
const ROUND_MS = 300_000
const THREADS = 2
const HASH_ITERATIONS = 20_000_000
const WARM_UPS = 2
const RUNS = 9
/**
 * Performance targets. `logical-clocks` is slower because every operation is sent to, and timestamped at, every node.
 */
const ELAPSED_MS_MAX = 60_000
const ELAPSED_MS_MAX_BY_MISSION: { readonly [id: string]: number } = { 'logical-clocks': 150_000 }

const results = []
for (const mission of missions) {
  const { id } = mission
  const { reference } = runInterleaved({ reference: () => hashLoop(HASH_ITERATIONS) }, WARM_UPS, RUNS)
  const plan: HeadlessOptions = {
    seed: 1,
    rules: 'good',
    nodes: mission.setup.nodes.defaultCount,
    durationMs: ROUND_MS,
    chaos: 'random',
  }
  const workerPool = new WorkerPool(THREADS)
  const startMs = performance.now()
  const startCpu = process.cpuUsage()
  const { facts } = await playSeeds(workerPool, mission, plan, SEEDS)
  const elapsedMs = performance.now() - startMs
  const { user, system } = process.cpuUsage(startCpu)
  const cpuMs = (user + system) / 1_000
  await workerPool.close()
  const hashesPerRound = (rateOf(reference, 'cpuMs').median * cpuMs) / 1_000 / SEEDS
  results.push({
    id,
    facts,
    elapsedMs,
    cpuMs,
    hashesPerRound,
    elapsedMsMax: ELAPSED_MS_MAX_BY_MISSION[id] ?? ELAPSED_MS_MAX,
  })
}
const missed = results.filter(result => result.elapsedMs > result.elapsedMsMax).map(result => result.id)

printReport(
  json,
  { bench: 'swarm', seeds: SEEDS, threads: THREADS, results, ok: missed.length === 0 },
  [`${SEEDS} rounds, ${THREADS} threads`, 's', 'at most', 'CPU s', 'facts', 'hashed words a round'],
  results.map(result => [
    result.id,
    ...[result.elapsedMs, result.elapsedMsMax, result.cpuMs].map(ms => (ms / 1_000).toFixed(0)),
    formatCompact(result.facts),
    formatCompact(result.hashesPerRound),
  ]),
  ['', missed.length === 0 ? 'The promise is kept.' : `The promise is missed by ${missed.join(', ')}.`],
)
