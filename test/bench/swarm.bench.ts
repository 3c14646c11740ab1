import { playSeeds } from '#server/cli/swarm/swarm.ts'
import { createWorkerPool } from '#server/cli/swarm/jobs.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { parseMissionArgs } from './sim/mission-args.ts'
import { checkRatio, measureReferenceMs, printReport, formatCompact } from './measure.ts'

/**
 * Measures how long `netsplit sim` takes for 10,000 rounds with random faults on two threads. A plain hash loop before
 * each mission serves as a machine-independent reference.
 */
const { json, missions, rounds: SEEDS } = parseMissionArgs(10_000)
const ROUND_MS = 300_000
const THREADS = 2
const WARM_UP_ROUNDS = 200
/**
 * Limits for 10,000 rounds, as multiples of the reference loop. `logical-clocks` is slower because every operation is
 * sent to, and timestamped at, every node.
 */
const RATIO_MAX = 2_200
const RATIO_MAX_BY_MISSION: { readonly [id: string]: number } = { 'logical-clocks': 5_500 }

const results = []
for (const mission of missions) {
  const { id } = mission
  const referenceMs = measureReferenceMs()
  const plan: HeadlessOptions = {
    seed: 1,
    rules: 'good',
    nodes: mission.setup.nodes.defaultCount,
    durationMs: ROUND_MS,
    chaos: 'random',
  }
  const workerPool = createWorkerPool(THREADS)
  // Starting and warming up the threads must not count, or a short run could not be scaled.
  await playSeeds(workerPool, mission, plan, WARM_UP_ROUNDS)
  const startMs = performance.now()
  const startCpu = process.cpuUsage()
  const { facts } = await playSeeds(workerPool, mission, plan, SEEDS)
  const elapsedMs = performance.now() - startMs
  const { user, system } = process.cpuUsage(startCpu)
  const cpuMs = (user + system) / 1_000
  await workerPool.destroy()
  const limit = checkRatio(id, (elapsedMs * 10_000) / SEEDS, referenceMs, RATIO_MAX_BY_MISSION[id] ?? RATIO_MAX)
  results.push({ id, facts, elapsedMs, cpuMs, limit })
}

printReport(
  json,
  { bench: 'swarm', seeds: SEEDS, threads: THREADS, results, ok: results.every(({ limit }) => limit.ok) },
  [`${SEEDS} rounds, ${THREADS} threads`, 's', 'CPU s', 'facts'],
  results.map(({ id, elapsedMs, cpuMs, facts }) => [
    id,
    ...[elapsedMs, cpuMs].map(ms => (ms / 1_000).toFixed(1)),
    formatCompact(facts),
  ]),
  ['', 'Scaled to 10,000 rounds:', ...results.map(({ limit }) => limit.text)],
)
process.exitCode = results.every(({ limit }) => limit.ok) ? 0 : 1
