import { playHeadlessRound, recordHeadlessRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import { assessMemory, memoryLines, playHour, RSS_MB_MAX } from './sim/memory.ts'
import { checkRatio, hashLoop, runInterleaved, parseJsonFlag, printReport, rateOf, formatCompact } from './measure.ts'
import { replay } from '../recordings.ts'

/**
 * Measures how fast a five-node cluster is simulated on one core, with invariant checks, causality and digests enabled,
 * and how much memory an hour takes. A plain hash loop in the same process serves as a machine-independent reference.
 */

const NODES = 5
const ROUNDS = 24
const ROUND_MS = 600_000
const WARM_UPS = 8
const RUNS = 9
const HASH_ITERATIONS = 20_000_000
/** Limits, as multiples of the reference loop's CPU time. They are a quarter above what was measured. */
const MILLION_FACTS_RATIO_MAX = 136
const HOUR_RATIO_MAX = 2.3

const json = parseJsonFlag(process.argv.slice(2))
const { election } = missions
if (election === undefined) throw new Error('the mission election is gone')
const mission = election
const plan = (seed: number, chaos: HeadlessOptions['chaos']): HeadlessOptions => ({
  seed,
  nodes: NODES,
  durationMs: ROUND_MS,
  rules: 'good',
  chaos,
})

/** Returns a workload that plays ten-minute rounds and returns their number of facts. */
const rounds = (chaos: HeadlessOptions['chaos']) => (): number => {
  let facts = 0
  for (let seed = 1; seed <= ROUNDS; seed++)
    playHeadlessRound(mission, plan(seed, chaos), () => {
      facts++
    })
  return facts
}
const recordings = Array.from({ length: ROUNDS }, (_, n) => recordHeadlessRound(mission, plan(n + 1, 'default')))

const runs = runInterleaved(
  {
    reference: () => hashLoop(HASH_ITERATIONS),
    quiet: rounds('none'),
    default: rounds('default'),
    random: rounds('random'),
    replay: () => recordings.reduce((facts, recording) => facts + replay(recording).facts.length, 0),
  },
  WARM_UPS,
  RUNS,
)

const reference = rateOf(runs.reference)
const referenceCpu = rateOf(runs.reference, 'cpuMs')
const titles = {
  quiet: 'no faults',
  default: "the mission's plan",
  random: 'hostile faults',
  replay: 'replay with checkpoints',
} as const
const results = Object.entries(titles).map(([id, title]) => {
  const ownRuns = runs[id as keyof typeof titles]
  const facts = rateOf(ownRuns)
  const cpu = rateOf(ownRuns, 'cpuMs')
  const timesReal = rateOf(
    ownRuns.map(run => ({ ...run, work: (ROUNDS * ROUND_MS) / 1_000 })),
    'cpuMs',
  )
  return { id, title, facts, cpu, timesReal, hashesPerFact: referenceCpu.median / cpu.median }
})
const main = results.find(result => result.id === 'default')
const referenceMs = (1_000 * HASH_ITERATIONS) / referenceCpu.median
const limits = [
  checkRatio('A million facts', 1e9 / (main?.cpu.median ?? NaN), referenceMs, MILLION_FACTS_RATIO_MAX),
  checkRatio('A simulated hour', 3_600_000 / (main?.timesReal.median ?? NaN), referenceMs, HOUR_RATIO_MAX),
]
const hourSamples = playHour()
const memory = assessMemory(hourSamples)
const ok = limits.every(limit => limit.ok) && memory.ok

printReport(
  json,
  {
    bench: 'sim',
    nodes: NODES,
    rounds: ROUNDS,
    roundMs: ROUND_MS,
    runs: RUNS,
    reference: { what: 'hashed words a second', ...reference },
    results: results.map(({ id, facts, cpu, timesReal, hashesPerFact }) => ({
      id,
      factsPerSecond: facts,
      factsPerProcessorSecond: cpu,
      timesReal,
      hashesPerFact,
    })),
    limits,
    memory: { ...memory, samples: hourSamples },
    ok,
  },
  ['5 nodes, invariants, causes, digest', 'facts/s', 'min', 'max', 'facts/CPU s', 'x real time', 'hashed words a fact'],
  results.map(({ title, facts, cpu, timesReal, hashesPerFact }) => [
    title,
    formatCompact(facts.median),
    formatCompact(facts.min),
    formatCompact(facts.max),
    formatCompact(cpu.median),
    formatCompact(timesReal.median),
    hashesPerFact.toFixed(0),
  ]),
  [
    '',
    `Medians of ${RUNS} runs of ${ROUNDS} rounds of ${ROUND_MS / 60_000} minutes, one core. Reference: a hash loop of ${formatCompact(reference.median)} words a second.`,
    ...limits.map(({ text }) => text),
    '',
    'An hour under chaos in a process of its own, facts thrown away:',
    ...memoryLines(hourSamples),
    `Required: under ${RSS_MB_MAX} MB and flat; it took ${memory.rssMbMax.toFixed(0)} MB, and what is in use grew by ${memory.growthMb.toFixed(2)} MB: ${memory.ok ? 'ok' : 'MISSED'}.`,
  ],
)
process.exitCode = ok ? 0 : 1
