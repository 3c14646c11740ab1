import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import { NOISE } from './baseline.ts'
import { benchCommand, report } from './command.ts'
import { memoryLines, memoryMetrics, playHour } from './sim/memory.ts'
import { formatCompact, hashLoop, medianCpuMs, rateOf, runInterleaved } from './measure.ts'
import { replay } from '../helpers/recordings.ts'
import { playTestRound, recordTestRound } from '../shared/missions/test-rounds.ts'

/**
 * Measures how fast a five-node cluster is simulated on one core, with invariant checks, causality and digests enabled,
 * and how much memory an hour takes. A plain hash loop in the same process serves as a machine-independent reference.
 */

const NODES = 5
const ROUNDS = 24
const ROUND_MS = 600_000
const WARM_UPS = 8
const RUNS = 9

const command = benchCommand('sim').parse()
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
    playTestRound(mission, plan(seed, chaos), () => {
      facts++
    })
  return facts
}
const recordings = Array.from({ length: ROUNDS }, (_, n) => recordTestRound(mission, plan(n + 1, 'default')))

const runs = runInterleaved(
  {
    reference: hashLoop,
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
const referenceMs = medianCpuMs(runs.reference)
const hourSamples = playHour()

report(command, {
  data: { reference, results, hourSamples },
  table: [
    [
      '5 nodes, invariants, causes, digest',
      'facts/s',
      'min',
      'max',
      'facts/CPU s',
      'x real time',
      'hashed words a fact',
    ],
    ...results.map(({ title, facts, cpu, timesReal, hashesPerFact }) => [
      title,
      formatCompact(facts.median),
      formatCompact(facts.min),
      formatCompact(facts.max),
      formatCompact(cpu.median),
      formatCompact(timesReal.median),
      hashesPerFact.toFixed(0),
    ]),
  ],
  notes: [
    `Medians of ${RUNS} runs of ${ROUNDS} rounds of ${ROUND_MS / 60_000} minutes, one core. Reference: a hash loop of ${formatCompact(reference.median)} words a second.`,
    '',
    'An hour under chaos in a process of its own, facts thrown away:',
    ...memoryLines(hourSamples),
  ],
  metrics: [
    {
      name: 'CPU time of a million facts, to the reference',
      value: 1e9 / (main?.cpu.median ?? NaN) / referenceMs,
      tolerance: NOISE.resources,
      goal: 61,
    },
    {
      name: 'CPU time of a simulated hour, to the reference',
      value: 3_600_000 / (main?.timesReal.median ?? NaN) / referenceMs,
      tolerance: NOISE.resources,
      goal: 1.3,
    },
    ...memoryMetrics(hourSamples),
  ],
})
