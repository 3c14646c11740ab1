import { loadFixtures, measureSlowestHistories } from './checker/single-history.ts'
import { measureOnline, onlineWorkloads } from './checker/online.ts'
import { decideAll, externalFixtures, checkAll } from './checker/histories.ts'
import { NOISE } from './baseline.ts'
import { benchCommand, report } from './command.ts'
import { formatCompact, hashLoop, median, medianCpuMs, rateOf, runInterleaved, timed } from './measure.ts'

/**
 * Benchmarks the linearizability checker on externally recorded histories, and incrementally, event by event. A plain
 * hash loop in the same process serves as a machine-independent reference.
 */

const WARM_UPS = 3
const RUNS = 9

const command = benchCommand('checker').parse()
const external = externalFixtures()
const hasExternal = external.length > 0
const fixtures = hasExternal ? external : loadFixtures()
/** Time of the first check of each history, in sequence. */
const firstRunMs = fixtures.map(item => timed(() => checkAll([item])).ms)
const etcd = hasExternal ? fixtures.filter(({ name }) => name.includes('etcd_')) : fixtures

const runs = runInterleaved(
  {
    reference: hashLoop,
    decided: () => decideAll(etcd),
    etcd: () => checkAll(etcd),
  },
  WARM_UPS,
  RUNS,
)

const reference = rateOf(runs.reference)
const hashesPerCpuMs = rateOf(runs.reference, 'cpuMs').median / 1_000
const corpusLabel = `${etcd.length} ${hasExternal ? 'etcd histories' : 'histories made like those of etcd'}`
const batchResults = (
  [
    ['decided', `${corpusLabel}, verdicts alone`],
    ['etcd', `${corpusLabel}, with witnesses`],
  ] as const
).map(([id, title]) => {
  const ms = runs[id].map(item => item.ms)
  const cpuMs = medianCpuMs(runs[id])
  return {
    id,
    title,
    ms: median(ms),
    minMs: Math.min(...ms),
    maxMs: Math.max(...ms),
    cpuMs,
    hashEquivalent: cpuMs * hashesPerCpuMs,
  }
})
const singleResults = measureSlowestHistories(fixtures)
const online = Object.entries(onlineWorkloads).map(([id, { title, traffic }]) => ({
  id,
  ...measureOnline(title, traffic),
}))

const slowestSingleMs = Math.max(...singleResults.flatMap(({ coldMs, warmMs }) => [coldMs, warmMs]))
const eventP99Us = Math.max(...online.map(({ p99Us }) => p99Us))
const formatUs = (value: number): string => value.toFixed(value < 10 ? 2 : 0)
const referenceMs = medianCpuMs(runs.reference)

report(command, {
  data: { reference, external: external.length, batchResults, singleResults, online },
  table: [
    ['whole histories', 'ms', 'min', 'max', 'CPU ms', 'hashed words'],
    ...batchResults.map(({ title, ms, minMs, maxMs, cpuMs, hashEquivalent }) => [
      title,
      ...[ms, minMs, maxMs, cpuMs].map(item => item.toFixed(1)),
      formatCompact(hashEquivalent),
    ]),
  ],
  notes: [
    `Medians of ${RUNS} runs, one core. Reference: a hash loop of ${formatCompact(reference.median)} words a second.`,
    ...(hasExternal
      ? []
      : ['Histories from outside are absent: these are made from seeds instead, and nothing is said of the others.']),
    '',
    `Each of ${fixtures.length} histories alone, one after the other, once: at most ${Math.max(...firstRunMs).toFixed(1)} ms. The slowest, as the first of a new process, and warm:`,
    ...singleResults
      .slice(0, 4)
      .map(({ name, coldMs, warmMs }) => `  ${name}: ${coldMs.toFixed(1)} ms, ${warmMs.toFixed(1)} ms`),
    '',
    'Event by event, 30 clients on 10 registers, microseconds an event (median, 99 of 100, 999 of 1,000, most):',
    ...online.map(
      item =>
        `  ${item.title}: ${[item.medianUs, item.p99Us, item.p999Us, item.maxUs].map(formatUs).join(', ')}; ${formatCompact(item.events)} events, ${item.verdict}; at most ${item.stateKb10Min.toFixed(0)} KB kept in 10 minutes, ${item.stateKb60Min.toFixed(0)} in an hour`,
    ),
  ],
  metrics: [
    {
      name: `the slowest ${hasExternal ? 'external' : 'generated'} history, to the reference`,
      value: slowestSingleMs / referenceMs,
      tolerance: NOISE.tail,
      goal: 1.8,
    },
    {
      name: 'an event at p99, to the reference',
      value: eventP99Us / 1_000 / referenceMs,
      tolerance: NOISE.tail,
      goal: 0.0037,
    },
    {
      name: 'wrong verdicts event by event',
      value: online.filter(({ verdict }) => verdict !== 'fine').length,
      goal: 0,
    },
  ],
})
