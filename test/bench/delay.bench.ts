import { readFileSync } from 'node:fs'
import { integerOption } from '#server/cli/options.ts'
import { isUnreliable } from './delay/stall-detector.ts'
import { matchDeliveries } from './delay/match.ts'
import type { Delivery } from './delay/match.ts'
import { REFERENCE, referenceErrorMs, runReferenceProcess, startReference } from './delay/reference.ts'
import { LoadClass } from './delay/load-class.ts'
import type { LoadPlan, PlannedFault } from './delay/load-class.ts'
import { percentile } from './measure.ts'
import { forkBenchProcess, sleep, serve, SERVE, requestUsage, monitorEventLoop } from './server-process.ts'
import { nextMessage } from '../helpers/next-message.ts'
import { NOISE } from './baseline.ts'
import { benchCommand, report } from './command.ts'

/**
 * Measures how accurately the server delays messages, with 500 students connected and playing.
 *
 * The requested delay is the latency that the simulation drew, taken from the `sent` fact and divided by the class's
 * speed. The measured delay is the wall-clock time between the frame that reports the send to the sender's socket and
 * the frame that reports the delivery to the receiver's. It therefore includes both connections, the server's timers
 * and processing, and this process's event loop.
 *
 * Only messages between two students count, because a bot has no socket. Messages that the facts show were deferred by
 * a paused node are excluded, as are those still in flight at the end. An input is timestamped slightly ahead and its
 * messages are shown at that time, so this lead is not part of the delay. The mean and p99 use all remaining samples.
 * Earliness uses only samples with reliable timestamps, because a send that this process observed late makes the delay
 * look short (see `isUnreliable`). It is a percentile, because a few messages do look early when the server catches up.
 */

const WARM_UP_MS = 15_000
const SECONDS = 75
const LATE_MS = 10

const latencyFault = (extraMs: number, share: number, shape: string): PlannedFault => ({
  type: 'latency',
  params: { from: null, to: null, extraMs, spreadMs: extraMs >> 1, share, shape, correlation: 0 },
  durationMs: null,
})
const pauseFault: PlannedFault = { type: 'pause', params: { nodes: ['B'] }, durationMs: 20_000 }
const duplicateFault: PlannedFault = {
  type: 'duplicate',
  params: { from: null, to: null, share: 30 },
  durationMs: null,
}
const lossFault: PlannedFault = { type: 'loss', params: { from: null, to: null, share: 10 }, durationMs: null }

const PLANS: readonly LoadPlan[] = [
  { title: 'No faults', students: 84, clusterSize: 7, speed: 1, faults: [] },
  { title: 'Constant', students: 84, clusterSize: 7, speed: 1, faults: [latencyFault(2_000, 100, 'constant')] },
  { title: 'Uniform', students: 84, clusterSize: 7, speed: 1, faults: [latencyFault(3_000, 60, 'uniform')] },
  { title: 'Log-normal', students: 84, clusterSize: 7, speed: 2, faults: [latencyFault(2_500, 50, 'log-normal')] },
  {
    title: 'Two shapes, doubled',
    students: 55,
    clusterSize: 5,
    speed: 1,
    faults: [latencyFault(1, 100, 'constant'), latencyFault(800, 40, 'log-normal'), duplicateFault],
  },
  { title: 'No faults, quick', students: 55, clusterSize: 5, speed: 2, faults: [] },
  {
    title: 'Lossy, one paused',
    students: 54,
    clusterSize: 5,
    speed: 0.5,
    faults: [latencyFault(500, 100, 'uniform'), lossFault, pauseFault],
  },
]

if (process.argv.includes(SERVE)) await serve()
else if (process.argv.includes(REFERENCE)) runReferenceProcess()
else await measure()

async function measure(): Promise<void> {
  const command = benchCommand('delay')
    .addOption(integerOption('--seconds <n>', 'how long to measure', 5, 120).default(SECONDS))
    .parse()
  const child = forkBenchProcess(import.meta.url)
  try {
    const url = `http://127.0.0.1:${await nextMessage<number>(child)}`
    const loadBefore = loadAverage()
    const loadClasses = PLANS.map(plan => new LoadClass(plan))
    await Promise.all(loadClasses.map(loadClass => loadClass.begin(url)))
    await sleep(WARM_UP_MS)
    const referenceRun = await startReference(import.meta.url)
    const loop = monitorEventLoop()
    loop()
    const before = await requestUsage(child)
    const startMs = performance.now()
    await sleep(command.opts().seconds * 1_000)
    const after = await requestUsage(child)
    const elapsedMs = performance.now() - startMs
    const ownLoop = loop()
    const referenceDeliveries = referenceRun.stop()
    // Frames that arrive after the measurement window are ignored.
    const endMs = startMs + elapsedMs
    await Promise.all(loadClasses.map(loadClass => loadClass.end()))
    const results = loadClasses.map(loadClass => {
      const matched = loadClass.observed().map(item => matchDeliveries(item, loadClass.plan.speed))
      const deliveries = matched
        .flatMap(item => item.deliveries)
        .filter(({ sentAtMs, measuredMs }) => sentAtMs >= startMs && sentAtMs + measuredMs <= endMs)
      return {
        title: loadClass.plan.title,
        students: loadClass.plan.students,
        acts: loadClass.acts,
        refused: loadClass.refused,
        deliveries,
        deferred: matched.reduce((sum, item) => sum + item.deferred, 0),
        unobserved: matched.reduce((sum, item) => sum + item.unobserved, 0),
      }
    })
    for (const loadClass of loadClasses) {
      if (loadClass.disconnectedCount > 0) throw new Error(`a page of ${loadClass.plan.title} lost its connection`)
      loadClass.leave()
    }
    const allDeliveries = results.flatMap(({ deliveries }) => deliveries)
    const all = computeErrorStats(allDeliveries)
    const reliable = computeErrorStats(allDeliveries.filter(isReliable))
    const unitMs = referenceErrorMs(referenceDeliveries)
    const students = PLANS.reduce((sum, item) => sum + item.students, 0)
    const resources = {
      cpuShare: (after.cpuMs - before.cpuMs) / elapsedMs,
      rssMb: after.rssMb,
      ownLoop: ownLoop,
      loadAverage: [loadBefore, loadAverage()],
    }
    const classes = results.map(({ deliveries, ...rest }) => ({ ...rest, ...computeErrorStats(deliveries) }))
    const reference = {
      ...computeErrorStats(referenceDeliveries),
      reliable: computeErrorStats(referenceDeliveries.filter(isReliable)),
    }
    report(command, {
      data: { playedMs: elapsedMs, students, ...all, reliable, classes, reference, ...resources },
      table: [
        [
          'measured less requested, in ms',
          'messages',
          'mean',
          '50%',
          '99%',
          '99.9%',
          'latest',
          'earliest',
          'late > 10',
        ],
        ...classes.map(item => rowOf(`${item.title}, ${item.students}`, item)),
        rowOf(`all ${students}`, all),
        rowOf('  reliable timestamps', reliable),
        rowOf('bare setTimeout', reference),
        rowOf('  reliable timestamps', reference.reliable),
      ],
      notes: [
        `${(elapsedMs / 1_000).toFixed(0)} s with ${students} students at L2 who acted ${results.reduce((sum, item) => sum + item.acts, 0)} times. Measured: from the frame that told the sender's page that its node sent a`,
        "message to the frame that told the receiver's page that it came; requested: the travel time that was drawn, over the speed.",
        'Reliable timestamps: this process was not stalled when either frame arrived. A stall can make a delay seem too short.',
        `Left out by the facts: ${results.reduce((sum, item) => sum + item.deferred, 0)} that a paused node got later; with a bot at one end, or before or after the time: not counted.`,
        `Server: ${(resources.cpuShare * 100).toFixed(0)}% of a core, ${resources.rssMb.toFixed(0)} MB. This process's event loop was late by ${formatLoopLag(ownLoop)}. Load average ${resources.loadAverage.map(item => item.toFixed(1)).join(', then ')}.`,
        `The reference is the error of a bare setTimeout at p99: ${unitMs.toFixed(2)} ms.`,
      ],
      metrics: [
        {
          name: 'mean error, to the reference',
          value: Math.abs(all.meanMs) / unitMs,
          tolerance: { absolute: 1 },
          goal: 1,
        },
        { name: 'error at p99, to the reference', value: all.p99Ms / unitMs, tolerance: NOISE.tail, goal: 5 },
        {
          name: 'earliness at p99, to the reference',
          value: reliable.earlyP99Ms / unitMs,
          tolerance: { absolute: 1 },
          goal: 1,
        },
      ],
    })
  } finally {
    child.send('stop')
  }
}

/** Returns true if this process timestamped both the send and the delivery promptly. */
function isReliable({ uncertaintyMs }: Delivery): boolean {
  return !isUnreliable(uncertaintyMs)
}

interface ErrorStats {
  count: number
  meanMs: number
  p50Ms: number
  p99Ms: number
  p999Ms: number
  worstLateMs: number
  earlyP99Ms: number
  worstEarlyMs: number
  lateShare: number
}

function computeErrorStats(deliveries: readonly Delivery[]): ErrorStats {
  const errors = deliveries.map(({ requestedMs, measuredMs }) => measuredMs - requestedMs)
  const sorted = [...errors].sort((a, b) => a - b)
  return {
    count: errors.length,
    meanMs: errors.reduce((sum, item) => sum + item, 0) / errors.length,
    p50Ms: percentile(sorted, 50),
    p99Ms: percentile(sorted, 99),
    p999Ms: percentile(sorted, 99.9),
    worstLateMs: sorted.at(-1) ?? NaN,
    earlyP99Ms: Math.max(0, -percentile(sorted, 1)),
    worstEarlyMs: Math.max(0, -(sorted[0] ?? NaN)),
    lateShare: errors.filter(item => item > LATE_MS).length / errors.length,
  }
}

function rowOf(name: string, stats: ErrorStats): string[] {
  const values = [stats.meanMs, stats.p50Ms, stats.p99Ms, stats.p999Ms, stats.worstLateMs, -stats.worstEarlyMs]
  return [name, String(stats.count), ...values.map(value => value.toFixed(2)), `${(stats.lateShare * 100).toFixed(2)}%`]
}

function formatLoopLag({ p50Ms, p99Ms, worstMs }: { p50Ms: number; p99Ms: number; worstMs: number }): string {
  return `${p50Ms.toFixed(1)} ms (99%: ${p99Ms.toFixed(1)}, worst ${worstMs.toFixed(1)})`
}

/** Returns the one-minute load average, or NaN if the system does not report it. */
function loadAverage(): number {
  try {
    return Number(readFileSync('/proc/loadavg', 'utf8').split(' ')[0])
  } catch {
    return NaN
  }
}
