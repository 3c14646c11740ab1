import { knownHistories, slowestAlone } from './judge/alone.ts'
import { measureOnline, onlineSorts } from './judge/online.ts'
import { decideAll, fromOutside, judgeAll, largest, madeKeyValue, million } from './judge/whole.ts'
import { hashLoop, inTurn, parseJsonFlag, median, print, rateOf, short, timed } from './table.ts'

/**
 * Benchmarks the linearizability checker on externally recorded histories, on large generated ones, and incrementally,
 * event by event. A plain hash loop in the same process serves as a machine-independent reference.
 */

const WARM_UPS = 3
const RUNS = 9
const HASH_ITERATIONS = 5_000_000
/** Below this share of a CPU, the results mostly reflect other load on the machine. */
const PROCESSOR_SHARE_MIN = 0.85
/** Performance targets. */
const MILLION_MS_MAX = 1_500
const FIXTURE_MS_MAX = 50
const EVENT_P99_US_MAX = 100

const json = parseJsonFlag(process.argv.slice(2))
const outside = fromOutside()
const isOutside = outside.length > 0
const known = isOutside ? outside : knownHistories()
/** Time of the first check of each history, in sequence. */
const first = known.map(one => timed(() => judgeAll([one])).ms)
const etcd = isOutside ? known.filter(({ name }) => name.includes('etcd_')) : known
const [kv] = largest(known, 'kv')
const large = madeKeyValue()
const operations = million()

const runs = inTurn(
  {
    reference: () => hashLoop(HASH_ITERATIONS),
    decided: () => decideAll(etcd),
    etcd: () => judgeAll(etcd),
    kv: () => judgeAll(kv === undefined ? [] : [kv]),
    large: () => judgeAll([large.right]),
    largeWrong: () => judgeAll([large.wrong]),
    million: () => judgeAll([operations.right]),
    millionWrong: () => judgeAll([operations.wrong]),
  },
  WARM_UPS,
  RUNS,
)

const reference = rateOf(runs.reference)
const hashesPerCpuMs = rateOf(runs.reference, 'cpuMs').median / 1_000
const processorShare = reference.median / 1_000 / hashesPerCpuMs
const of = `${etcd.length} ${isOutside ? 'etcd histories' : 'histories made like those of etcd'}`
const wholes = (
  [
    ['decided', `${of}, verdicts alone`],
    ['etcd', `${of}, with witnesses`],
    ...(kv === undefined
      ? []
      : [['kv', `largest key-value history, ${kv.history.operations.length} operations`] as const]),
    ['large', `made: 50 clients, 10 texts, ${large.right.history.operations.length} operations`],
    ['largeWrong', 'the same with one wrong answer, and its witness'],
    ['million', 'a million operations on a register'],
    ['millionWrong', 'the same with one wrong answer, and its witness'],
  ] as const
).map(([id, title]) => {
  const ms = runs[id].map(one => one.ms)
  const cpuMs = median(runs[id].map(one => one.cpuMs))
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
const alone = slowestAlone(known)
const online = Object.entries(onlineSorts).map(([id, { title, traffic }]) => ({ id, ...measureOnline(title, traffic) }))

const msOf = (id: string): number => wholes.find(one => one.id === id)?.ms ?? Infinity
const aloneMs = Math.max(...alone.flatMap(({ coldMs, warmMs }) => [coldMs, warmMs]))
const eventP99Us = Math.max(...online.map(({ p99Us }) => p99Us))
const us = (value: number): string => value.toFixed(value < 10 ? 2 : 0)
const limits = [
  {
    title: 'a million operations',
    took: `${Math.max(msOf('million'), msOf('millionWrong')).toFixed(0)} ms`,
    limit: `${MILLION_MS_MAX} ms`,
    ok: Math.max(msOf('million'), msOf('millionWrong')) <= MILLION_MS_MAX,
  },
  {
    title: 'any one history',
    took: `${aloneMs.toFixed(1)} ms`,
    limit: `${FIXTURE_MS_MAX} ms`,
    ok: aloneMs <= FIXTURE_MS_MAX,
  },
  {
    title: '99 of 100 events',
    took: `${us(eventP99Us)} microseconds`,
    limit: `${EVENT_P99_US_MAX} microseconds`,
    ok: online.every(({ verdict }) => verdict === 'fine') && eventP99Us <= EVENT_P99_US_MAX,
  },
]

print(
  json,
  {
    bench: 'judge',
    runs: RUNS,
    reference: { what: 'hashed words a second', ...reference },
    outside: outside.length,
    wholes,
    alone,
    firstMsMax: Math.max(...first),
    online,
    promised: { millionMs: MILLION_MS_MAX, fixtureMs: FIXTURE_MS_MAX, eventP99Us: EVENT_P99_US_MAX },
    limits,
    processorShare,
    ok: limits.every(({ ok }) => ok),
  },
  ['whole histories', 'ms', 'least', 'most', 'CPU ms', 'hashed words'],
  wholes.map(({ title, ms, minMs, maxMs, cpuMs, hashEquivalent }) => [
    title,
    ...[ms, minMs, maxMs, cpuMs].map(one => one.toFixed(1)),
    short(hashEquivalent),
  ]),
  [
    `Medians of ${RUNS} runs, one core. Reference: a hash loop of ${short(reference.median)} words a second.`,
    ...(isOutside
      ? []
      : ['Histories from outside are absent: these are made from seeds instead, and nothing is said of the others.']),
    '',
    `Each of ${known.length} histories alone, one after the other, once: at most ${Math.max(...first).toFixed(1)} ms. The slowest, as the first of a new process, and warm:`,
    ...alone
      .slice(0, 4)
      .map(({ name, coldMs, warmMs }) => `  ${name}: ${coldMs.toFixed(1)} ms, ${warmMs.toFixed(1)} ms`),
    '',
    'Event by event, 30 clients on 10 registers, microseconds an event (median, 99 of 100, 999 of 1,000, most):',
    ...online.map(
      one =>
        `  ${one.title}: ${[one.medianUs, one.p99Us, one.p999Us, one.maxUs].map(us).join(', ')}; ${short(one.events)} events, ${one.verdict}; at most ${one.stateKb10Min.toFixed(0)} KB kept in 10 minutes, ${one.stateKb60Min.toFixed(0)} in an hour`,
    ),
    '',
    ...limits.map(
      ({ title, took, limit, ok }) => `Promised: ${title} in ${limit}; took ${took}: ${ok ? 'ok' : 'NOT OK'}.`,
    ),
    ...(processorShare < PROCESSOR_SHARE_MIN
      ? [
          `This machine was busy: the bench had ${(processorShare * 100).toFixed(0)}% of a processor. Run it again when it is quiet; CPU ms hardly depend on that.`,
        ]
      : []),
  ],
)
