import { playSeeds } from '#server/cli/swarm/play-seeds.ts'
import { WorkerPool } from '#server/cli/swarm/worker-pool.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { parseMissionArgs } from './sim/missions-asked.ts'
import { hashLoop, inTurn, print, rateOf, short } from './table.ts'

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
const TOOK_MS_MAX = 60_000
const TOOK_MS_MAX_OF: { readonly [id: string]: number } = { 'logical-clocks': 150_000 }

const results = []
for (const mission of missions) {
  const { id } = mission
  const { reference } = inTurn({ reference: () => hashLoop(HASH_ITERATIONS) }, WARM_UPS, RUNS)
  const plan: HeadlessOptions = {
    seed: 1,
    rules: 'good',
    nodes: mission.nodes.defaultCount,
    durationMs: ROUND_MS,
    chaos: 'monkey',
  }
  const crew = new WorkerPool(THREADS)
  const beganMs = performance.now()
  const began = process.cpuUsage()
  const { facts } = await playSeeds(crew, mission, plan, SEEDS)
  const tookMs = performance.now() - beganMs
  const { user, system } = process.cpuUsage(began)
  const cpuMs = (user + system) / 1_000
  await crew.close()
  const hashesPerRound = (rateOf(reference, 'cpuMs').median * cpuMs) / 1_000 / SEEDS
  results.push({ id, facts, tookMs, cpuMs, hashesPerRound, tookMsMax: TOOK_MS_MAX_OF[id] ?? TOOK_MS_MAX })
}
const missed = results.filter(one => one.tookMs > one.tookMsMax).map(one => one.id)

print(
  json,
  { bench: 'swarm', seeds: SEEDS, threads: THREADS, results, ok: missed.length === 0 },
  [`${SEEDS} rounds, ${THREADS} threads`, 's', 'at most', 'CPU s', 'facts', 'hashed words a round'],
  results.map(one => [
    one.id,
    ...[one.tookMs, one.tookMsMax, one.cpuMs].map(ms => (ms / 1_000).toFixed(0)),
    short(one.facts),
    short(one.hashesPerRound),
  ]),
  ['', missed.length === 0 ? 'The promise is kept.' : `The promise is missed by ${missed.join(', ')}.`],
)
