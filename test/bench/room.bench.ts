import { matchDeliveries } from './delay/match.ts'
import { INSTRUCTOR_PAGE, LoadClass } from './delay/load-class.ts'
import { frameTypeOf } from './delay/load-client.ts'
import { BARE, measureBareCpuMs, runBareServer } from './room/bare-server.ts'
import type { Frames } from './room/bare-server.ts'
import { runSustainedLoad } from './room/sustained-load.ts'
import {
  forkBenchProcess,
  sleep,
  percentile,
  serve,
  SERVE,
  nextMessage,
  requestUsage,
  monitorEventLoop,
} from './server-process.ts'
import { printReport } from './measure.ts'

/**
 * Load test of a whole school on one core: classes of 40 in clusters of five, with students who click at human speed
 * and ping like real pages. The added delay is the time between two students' frames minus the latency that the
 * simulation drew. The reference is a bare `ws` server that carries the same traffic. With `--minutes M`, it instead
 * plays round after round and watches for lost connections and memory growth.
 */

const CLASS_SIZE = 40
const CLUSTER_SIZE = 5
const STUDENTS = 2_000
const SETTLE_MS = 15_000
const MEASURE_MS = 40_000
const LIMITS = { addedP99Ms: 30, cpuRatio: 1.6, kbPerSecond: 2 }
/** Maximum WebSocket framing overhead of a server message. */
const FRAME_BYTES = 4
const RESPONSE_TYPES: ReadonlySet<string> = new Set(['ack', 'nack', 'pong'])

if (process.argv.includes(SERVE)) await serve()
else if (process.argv.includes(BARE)) runBareServer()
else await measure(process.argv.slice(2))

function usageError(): never {
  process.stderr.write(
    `Usage: npm run bench -- room [--students N] [--minutes M] [--json]\nN is a multiple of ${CLASS_SIZE}, at most 2400; ${STUDENTS} if it is left out. M is from 10 to 60.\n`,
  )
  process.exit(2)
}

function parseIntOption(args: readonly string[], name: string, min: number, max: number): number | null {
  const index = args.indexOf(name)
  if (index < 0) return null
  const value = Number(args[index + 1])
  return Number.isInteger(value) && value >= min && value <= max ? value : usageError()
}

async function measure(args: readonly string[]): Promise<void> {
  const areArgsValid = args.every(
    (arg, index) =>
      ['--json', '--students', '--minutes'].includes(arg) ||
      ['--students', '--minutes'].includes(args[index - 1] ?? ''),
  )
  const students = parseIntOption(args, '--students', CLASS_SIZE, 2_400) ?? STUDENTS
  const minutes = parseIntOption(args, '--minutes', 10, 60)
  if (!areArgsValid || students % CLASS_SIZE !== 0) usageError()
  const child = forkBenchProcess(import.meta.url)
  try {
    const url = `http://127.0.0.1:${await nextMessage<number>(child)}`
    const loadClasses = Array.from(
      { length: students / CLASS_SIZE },
      (_, n) =>
        new LoadClass({
          title: `Class ${n + 1}`,
          students: CLASS_SIZE,
          clusterSize: CLUSTER_SIZE,
          speed: 1,
          faults: [],
          minutes: 60,
          pings: true,
        }),
    )
    // Start ten classes at a time, because a school does not join all at once.
    for (let n = 0; n < loadClasses.length; n += 10)
      await Promise.all(loadClasses.slice(n, n + 10).map(loadClass => loadClass.begin(url)))
    if (minutes !== null) return await runSustainedLoad(loadClasses, child, minutes, args.includes('--json'))
    await sleep(SETTLE_MS)
    const loop = monitorEventLoop()
    loop()
    const before = await requestUsage(child)
    const startMs = performance.now()
    await sleep(MEASURE_MS)
    const after = await requestUsage(child)
    const endMs = performance.now()
    const ownLoop = loop()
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
      added: { p50Ms: percentile(added, 50), p99Ms: percentile(added, 99) },
      ack: { p50Ms: percentile(acks, 50), p99Ms: percentile(acks, 99) },
      cpuShare: cpuMs / elapsedMs,
      bareCpuShare: bareMs / elapsedMs,
      cpuRatio: cpuMs / bareMs,
      rssMb: after.rssMb,
      kbPerSecond: studentBytes / 1_024 / students / (elapsedMs / 1_000),
      framesPerSecond: (down.connections.length + up.connections.length) / (elapsedMs / 1_000),
      serverLoop: after.loop,
      ownLoop: ownLoop,
    }
    const row = (what: string, value: string, limit = '', isMet: boolean | null = null): string[] => [
      what,
      value,
      limit,
      isMet === null ? '' : isMet ? 'holds' : 'FALLS SHORT',
    ]
    printReport(
      args.includes('--json'),
      { bench: 'room', playedMs: elapsedMs, limits: LIMITS, ...report },
      [`${students} students in classes of ${CLASS_SIZE}`, 'metric', 'limit', ''],
      [
        row('added to a delivery, ms, half of them', report.added.p50Ms.toFixed(1)),
        row(
          'added to a delivery, ms, 99%',
          report.added.p99Ms.toFixed(1),
          `${LIMITS.addedP99Ms}`,
          report.added.p99Ms <= LIMITS.addedP99Ms,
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
        row('memory, MB', report.rssMb.toFixed(0)),
        row('frames a second, both ways', report.framesPerSecond.toFixed(0)),
        row(
          'event loop late, ms, 99%: server, this side',
          `${report.serverLoop.p99Ms.toFixed(1)}, ${ownLoop.p99Ms.toFixed(1)}`,
        ),
      ],
      [
        '',
        `${(elapsedMs / 1_000).toFixed(0)} s of rounds at L2 and the usual speed, ${added.length} deliveries between two students. All students are in this one process, whose own delays are in the metrics.`,
      ],
    )
  } finally {
    if (child.connected) child.send('stop')
  }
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
