import { faults } from '#shared/faults/index.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { decodeRecording, encodeRecording, inputsOf } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Sample } from './memory.ts'

/**
 * Replays an hour of five nodes under random faults, discarding the facts. Runs in its own process so that nothing else
 * is measured. Prints one line of JSON with the memory, in bytes, after every ten simulated minutes.
 */

const HOUR_MS = 3_600_000
const STEP_MS = 600_000
const SEED = 7
/** Random faults end after three fifths of a round, so this length has faults throughout the first hour. */
const ROUND_MS = (HOUR_MS / 3) * 5

const mission = missions['election']
if (mission === undefined) throw new Error('the mission election is gone')
if (globalThis.gc === undefined) throw new Error('run this with --expose-gc')
const text = encodeRecording(
  recordHeadlessRound(mission, { seed: SEED, nodes: 5, durationMs: ROUND_MS, rules: 'good', chaos: 'random' }),
)
const decoded = decodeRecording(
  text,
  () => null,
  () => null,
)
if (!decoded.ok) throw new Error(decoded.error)
const { header, entries } = decoded.recording

let facts = 0
const samples: Sample[] = []
const sim = startSimulation(
  {
    mission,
    faults,
    sink: () => {
      facts++
    },
  },
  header.seed,
  header.settings,
)
const inputs = inputsOf({ entries })
for (let atMs = STEP_MS; atMs <= HOUR_MS; atMs += STEP_MS) {
  for (let next = inputs[0]; next !== undefined && next.atMs <= atMs; next = inputs[0]) {
    sim.submit(next)
    inputs.shift()
  }
  sim.runUntil(atMs)
  globalThis.gc()
  const { rss, heapUsed } = process.memoryUsage()
  samples.push({ atMs, facts, rss, heapUsed })
}
process.stdout.write(`${JSON.stringify(samples)}\n`)
