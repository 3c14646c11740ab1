import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { integerOption } from '#server/cli/options.ts'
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
import { percentile } from './measure.ts'
import { forkBenchProcess, sleep, serve, SERVE, requestUsage } from './server-process.ts'
import { nextMessage } from '../helpers/next-message.ts'
import { NOISE } from './baseline.ts'
import { benchCommand, report } from './command.ts'

/**
 * Load test of a whole school on one core: classes of 40 in clusters of five, with students who answer the protocol
 * and ping like real pages. The added delay is the time between two students' frames minus the latency that the
 * simulation drew. The reference for CPU time is a bare `ws` server that carries the same traffic, and the reference
 * for the delay is a bare `setTimeout` in another process.
 */

const CLASS_SIZE = 40
const CLUSTER_SIZE = 5
const STUDENTS = 2_000
const STUDENTS_MAX = 4_000
const SETTLE_MS = 15_000
const SECONDS = 40
const HUMAN_ACTS_PER_MINUTE = 6
/** Maximum WebSocket framing overhead of a server message. */
const FRAME_BYTES = 4
const RESPONSE_TYPES: ReadonlySet<string> = new Set(['ack', 'nack', 'pong'])

if (process.argv.includes(SERVE)) await serve()
else if (process.argv.includes(BARE)) runBareServer()
else if (process.argv.includes(REFERENCE)) runReferenceProcess()
else await measure()

async function measure(): Promise<void> {
  const command = benchCommand('room')
    .addOption(integerOption('--students <n>', 'how many play', CLASS_SIZE, STUDENTS_MAX).default(STUDENTS))
    .addOption(integerOption('--seconds <n>', 'how long to measure', 10, 120).default(SECONDS))
    .option('--human-pace', 'each student acts about six times a minute, whatever the protocol asks')
    .option('--postgres', 'use a temporary PostgreSQL instead of SQLite, and report its load')
    .option('--profile', "print only the server's time by subsystem")
    .parse()
  const { humanPace: isHumanPace, postgres, profile, students, seconds } = command.opts()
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
          minutes: 10,
          pings: true,
          actsPerMinute: isHumanPace ? HUMAN_ACTS_PER_MINUTE : undefined,
        }),
    )
    // Start ten classes at a time, because a school does not join all at once.
    for (let n = 0; n < loadClasses.length; n += 10)
      await Promise.all(loadClasses.slice(n, n + 10).map(loadClass => loadClass.begin(url)))
    await sleep(SETTLE_MS)
    if (profile) return report(command, await profileServer(loadClasses, child))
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
    const data = {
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
    const rows: [string, number][] = [
      ['added delay, median ms', data.added.p50Ms],
      ['added delay at p99, ms', data.added.p99Ms],
      ['deliveries timed during a stall of this process, %', data.unreliableShare * 100],
      ['error of a bare setTimeout at p99, ms', timerErrorMs],
      ['from a click to its acknowledgement, median ms', data.ack.p50Ms],
      ['from a click to its acknowledgement at p99, ms', data.ack.p99Ms],
      ['server, % of one core', data.cpuShare * 100],
      ['bare ws with the same traffic, % of one core', data.bareCpuShare * 100],
      ['actions a minute per student', data.actsPerMinute],
      ['actions refused, in all', data.refusedActs],
      ['memory, MB', data.rssMb],
      ['frames a second, both ways', data.framesPerSecond],
    ]
    for (const [name, rate] of Object.entries(data.databasePerSecond)) rows.push([`PostgreSQL, ${name} a second`, rate])
    report(command, {
      data,
      table: [
        [`${students} students in classes of ${CLASS_SIZE}`, ''],
        ...rows.map(([name, value]) => [name, value.toFixed(1)]),
      ],
      notes: [
        `${(elapsedMs / 1_000).toFixed(0)} s of rounds at L2 and the usual speed, ${added.length} deliveries between two students. All students are in this one process, whose own delays are in the metrics.`,
      ],
      metrics: [
        {
          name: 'added delay at p99, to a bare setTimeout',
          value: data.addedP99Ratio,
          tolerance: NOISE.tail,
          goal: 15,
        },
        { name: 'CPU time, to bare ws', value: data.cpuRatio, tolerance: NOISE.resources, goal: 2 },
        { name: 'KB a second to a student', value: data.kbPerSecond, tolerance: NOISE.resources, goal: 2 },
      ],
    })
  } finally {
    if (child.connected) {
      child.send('stop')
      await once(child, 'exit')
    }
    await database?.remove()
  }
}

async function profileServer(loadClasses: readonly LoadClass[], child: ChildProcess) {
  const response = nextMessage<{ [subsystem: string]: number }>(child)
  child.send('profile')
  const shares = await response
  await Promise.all(loadClasses.map(loadClass => loadClass.end()))
  for (const loadClass of loadClasses) loadClass.leave()
  const rows = Object.entries(shares).map(([name, share]) => [name, `${(share * 100).toFixed(1)}%`])
  return { data: { shares }, table: [['subsystem', "share of the main thread's busy time"], ...rows], metrics: [] }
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
