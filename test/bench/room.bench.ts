import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { parseArgs } from 'node:util'
import { DatabaseServer } from '../server/store/database.ts'
import { REFERENCE, referenceErrorMs, runReferenceProcess, startReference } from './delay/reference.ts'
import { readDatabaseCounters } from './room/database-counters.ts'
import { matchDeliveries } from './delay/match.ts'
import { INSTRUCTOR_PAGE } from './delay/frame-log.ts'
import { LoadClass } from './delay/load-class.ts'
import { frameTypeOf } from './delay/load-client.ts'
import { isUnreliable } from './delay/stall-detector.ts'
import { BARE, measureBareCpuMs, runBareServer } from './room/bare-server.ts'
import type { Frames } from './room/bare-server.ts'
import { runSustainedLoad } from './room/sustained-load.ts'
import { forkBenchProcess, sleep, percentile, serve, SERVE, nextMessage, requestUsage } from './server-process.ts'
import { printReport } from './measure.ts'

/**
 * Load test of a whole school on one core: classes of 40 in clusters of five, with students who answer the protocol
 * and ping like real pages. The added delay is the time between two students' frames minus the latency that the
 * simulation drew. The reference for CPU time is a bare `ws` server that carries the same traffic, and the reference
 * for the delay is a bare `setTimeout` in another process.
 *
 * `--human-pace` makes every student act about six times a minute, whatever the protocol asks of them.
 * `--postgres` uses a temporary PostgreSQL instead of SQLite and reports its load. `--profile` prints the server's time
 * by subsystem instead. `--minutes M` plays round after round and watches for lost connections and memory growth.
 */

const CLASS_SIZE = 40
const CLUSTER_SIZE = 5
const STUDENTS = 2_000
const STUDENTS_MAX = 4_000
const SETTLE_MS = 15_000
const SECONDS = 40
const HUMAN_ACTS_PER_MINUTE = 6
/**
 * The limits on time are multiples of the references, a quarter above what was measured: see docs/performance.md. The
 * traffic to a student does not depend on the machine.
 */
const LIMITS = { addedP99Ratio: 223, cpuRatio: 5.8, kbPerSecond: 2 }
/** Maximum WebSocket framing overhead of a server message. */
const FRAME_BYTES = 4
const RESPONSE_TYPES: ReadonlySet<string> = new Set(['ack', 'nack', 'pong'])

if (process.argv.includes(SERVE)) await serve()
else if (process.argv.includes(BARE)) runBareServer()
else if (process.argv.includes(REFERENCE)) runReferenceProcess()
else await measure()

function usageError(): never {
  process.stderr.write(
    `Usage: npm run bench -- room [--students N] [--seconds S] [--human-pace] [--postgres] [--profile] [--minutes M] [--json]\nN is from ${CLASS_SIZE} to ${STUDENTS_MAX} (default ${STUDENTS}), S from 10 to 120 (default ${SECONDS}), and M from 10 to 60.\n`,
  )
  process.exit(2)
}

function parseOptions() {
  const [flag, text] = [{ type: 'boolean', default: false }, { type: 'string' }] as const
  const integer = (value: string | undefined, min: number, max: number): number | null => {
    if (value === undefined) return null
    return /^\d+$/.test(value) && Number(value) >= min && Number(value) <= max ? Number(value) : usageError()
  }
  try {
    const { values } = parseArgs({
      options: {
        json: flag,
        'human-pace': flag,
        postgres: flag,
        profile: flag,
        students: text,
        seconds: text,
        minutes: text,
      },
    })
    return {
      ...values,
      students: integer(values.students, CLASS_SIZE, STUDENTS_MAX) ?? STUDENTS,
      seconds: integer(values.seconds, 10, 120) ?? SECONDS,
      minutes: integer(values.minutes, 10, 60),
    }
  } catch {
    return usageError()
  }
}

async function measure(): Promise<void> {
  const { json, 'human-pace': isHumanPace, postgres, profile, students, seconds, minutes } = parseOptions()
  const database = postgres ? new DatabaseServer() : null
  await database?.start()
  const child = forkBenchProcess(import.meta.url, SERVE, database?.url())
  try {
    const url = `http://127.0.0.1:${await nextMessage<number>(child)}`
    const loadClasses = Array.from(
      { length: Math.ceil(students / CLASS_SIZE) },
      (_, n) =>
        new LoadClass({
          title: `Class ${n + 1}`,
          students: Math.min(CLASS_SIZE, students - n * CLASS_SIZE),
          clusterSize: CLUSTER_SIZE,
          speed: 1,
          faults: [],
          minutes: 60,
          pings: true,
          actsPerMinute: isHumanPace ? HUMAN_ACTS_PER_MINUTE : undefined,
        }),
    )
    // Start ten classes at a time, because a school does not join all at once.
    for (let n = 0; n < loadClasses.length; n += 10)
      await Promise.all(loadClasses.slice(n, n + 10).map(loadClass => loadClass.begin(url)))
    if (minutes !== null) return await runSustainedLoad(loadClasses, child, minutes, json)
    await sleep(SETTLE_MS)
    if (profile) return await printProfile(loadClasses, child, json)
    const reference = await startReference(import.meta.url)
    const countersBefore = database === null ? null : await readDatabaseCounters(database)
    const countActs = (): number => loadClasses.reduce((sum, loadClass) => sum + loadClass.acts, 0)
    const before = await requestUsage(child)
    const actsBefore = countActs()
    const startMs = performance.now()
    await sleep(seconds * 1_000)
    const after = await requestUsage(child)
    const endMs = performance.now()
    const acts = countActs() - actsBefore
    const timerErrorMs = referenceErrorMs(reference.stop())
    const countersAfter = database === null ? null : await readDatabaseCounters(database)
    await Promise.all(loadClasses.map(loadClass => loadClass.end()))
    const deliveries = loadClasses
      .flatMap(loadClass => loadClass.observed().flatMap(item => matchDeliveries(item, 1).deliveries))
      .filter(({ sentAtMs, measuredMs }) => sentAtMs >= startMs && sentAtMs + measuredMs <= endMs)
    const added = deliveries.map(({ measuredMs, requestedMs }) => measuredMs - requestedMs)
    const acks = loadClasses.flatMap(({ ackMs }) => ackMs)
    const { down, up, studentBytes } = trafficOf(loadClasses, startMs, endMs)
    for (const loadClass of loadClasses) loadClass.leave()
    const elapsedMs = endMs - startMs
    const cpuMs = after.cpuMs - before.cpuMs
    child.send('stop')
    const bareMs = await measureBareCpuMs(import.meta.url, loadClasses.length * (CLASS_SIZE + 1), down, up, elapsedMs)
    const report = {
      students,
      deliveries: added.length,
      unreliableShare: deliveries.filter(({ uncertaintyMs }) => isUnreliable(uncertaintyMs)).length / added.length,
      actsPerMinute: acts / students / (elapsedMs / 60_000),
      refusedActs: loadClasses.reduce((sum, { refused }) => sum + refused, 0),
      added: { p50Ms: percentile(added, 50), p99Ms: percentile(added, 99) },
      ack: { p50Ms: percentile(acks, 50), p99Ms: percentile(acks, 99) },
      cpuShare: cpuMs / elapsedMs,
      bareCpuShare: bareMs / elapsedMs,
      cpuRatio: cpuMs / bareMs,
      rssMb: after.rssMb,
      kbPerSecond: studentBytes / 1_024 / students / (elapsedMs / 1_000),
      framesPerSecond: (down.connections.length + up.connections.length) / (elapsedMs / 1_000),
      timerErrorMs,
      addedP99Ratio: percentile(added, 99) / timerErrorMs,
      databasePerSecond: Object.fromEntries(
        [...(countersAfter ?? [])].map(([name, count]) => [
          name,
          (count - (countersBefore?.get(name) ?? NaN)) / (elapsedMs / 1_000),
        ]),
      ),
    }
    const row = (what: string, value: string, limit = '', isMet: boolean | null = null): string[] => [
      what,
      value,
      limit,
      isMet === null ? '' : isMet ? 'holds' : 'FALLS SHORT',
    ]
    printReport(
      json,
      { bench: 'room', playedMs: elapsedMs, limits: LIMITS, ...report },
      [`${students} students in classes of ${CLASS_SIZE}`, 'metric', 'limit', ''],
      [
        row('added to a delivery, ms, half of them', report.added.p50Ms.toFixed(1)),
        row('added to a delivery, ms, 99%', report.added.p99Ms.toFixed(1)),
        row('deliveries timed during a stall of this process', `${(report.unreliableShare * 100).toFixed(0)}%`),
        row('error of a bare setTimeout, ms, 99%', timerErrorMs.toFixed(1), 'reference'),
        row(
          'added delay against bare setTimeout, 99%',
          report.addedP99Ratio.toFixed(1),
          `${LIMITS.addedP99Ratio}`,
          report.addedP99Ratio <= LIMITS.addedP99Ratio,
        ),
        row('a click until it is on disk and acknowledged, ms, half', report.ack.p50Ms.toFixed(1)),
        row('a click until it is on disk and acknowledged, ms, 99%', report.ack.p99Ms.toFixed(1)),
        row('share of one core', `${(report.cpuShare * 100).toFixed(0)}%`),
        row(
          'share of one core, bare ws with the same traffic',
          `${(report.bareCpuShare * 100).toFixed(0)}%`,
          'reference',
        ),
        row(
          'processor time against bare ws',
          report.cpuRatio.toFixed(1),
          `${LIMITS.cpuRatio}`,
          report.cpuRatio <= LIMITS.cpuRatio,
        ),
        row(
          'KB a second to a student',
          report.kbPerSecond.toFixed(2),
          `${LIMITS.kbPerSecond}`,
          report.kbPerSecond <= LIMITS.kbPerSecond,
        ),
        row('actions a minute per student', report.actsPerMinute.toFixed(1)),
        row('actions refused, in all', `${report.refusedActs}`),
        row('memory, MB', report.rssMb.toFixed(0)),
        row('frames a second, both ways', report.framesPerSecond.toFixed(0)),
        ...Object.entries(report.databasePerSecond).map(([name, rate]) =>
          row(`PostgreSQL, ${name} a second`, rate.toFixed(0)),
        ),
      ],
      [
        '',
        `${(elapsedMs / 1_000).toFixed(0)} s of rounds at L2 and the usual speed, ${added.length} deliveries between two students. All students are in this one process, whose own delays are in the metrics.`,
      ],
    )
    const limited = Object.keys(LIMITS) as (keyof typeof LIMITS)[]
    process.exitCode = limited.every(name => report[name] <= LIMITS[name]) ? 0 : 1
  } finally {
    if (child.connected) {
      child.send('stop')
      await once(child, 'exit')
    }
    await database?.remove()
  }
}

async function printProfile(loadClasses: readonly LoadClass[], child: ChildProcess, json: boolean): Promise<void> {
  const response = nextMessage<{ [subsystem: string]: number }>(child)
  child.send('profile')
  const shares = await response
  await Promise.all(loadClasses.map(loadClass => loadClass.end()))
  for (const loadClass of loadClasses) loadClass.leave()
  const rows = Object.entries(shares).map(([name, share]) => [name, `${(share * 100).toFixed(1)}%`])
  printReport(json, { bench: 'room', shares }, ['subsystem', "share of the main thread's busy time"], rows, [])
}

/**
 * Returns the traffic in a time window, excluding responses, which the bare server generates itself. Each class has one
 * connection for the instructor and one per student.
 */
function trafficOf(
  loadClasses: readonly LoadClass[],
  startMs: number,
  endMs: number,
): { down: Frames; up: Frames; studentBytes: number } {
  const down: [number, number, number][] = []
  const up: [number, number, number][] = []
  let studentBytes = 0
  for (const [n, loadClass] of loadClasses.entries()) {
    const connectionIndex = (page: number): number => n * (CLASS_SIZE + 1) + page
    for (const { page, frame } of loadClass.traffic()) {
      if (frame.atMs < startMs || frame.atMs > endMs) continue
      if (page !== INSTRUCTOR_PAGE) studentBytes += frame.bytes.length + FRAME_BYTES
      if (!RESPONSE_TYPES.has(frameTypeOf(frame)))
        down.push([connectionIndex(page), frame.atMs - startMs, frame.bytes.length])
    }
    for (const { page, atMs, bytes } of loadClass.patches()) {
      if (atMs < startMs || atMs > endMs) continue
      if (page !== INSTRUCTOR_PAGE) studentBytes += bytes + FRAME_BYTES
      down.push([connectionIndex(page), atMs - startMs, bytes])
    }
    for (const { page, atMs, bytes } of loadClass.sentFrames)
      if (atMs >= startMs && atMs <= endMs) up.push([connectionIndex(page), atMs - startMs, bytes])
  }
  const toSortedFrames = (frames: [number, number, number][]): Frames => {
    frames.sort((a, b) => a[1] - b[1])
    return {
      connections: frames.map(([item]) => item),
      atMs: frames.map(([, atMs]) => atMs),
      bytes: frames.map(([, , bytes]) => bytes),
    }
  }
  return { down: toSortedFrames(down), up: toSortedFrames(up), studentBytes }
}
