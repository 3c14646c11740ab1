import { match } from './delay/match.ts'
import { INSTRUCTOR_PAGE, School } from './delay/school.ts'
import { typeOf } from './delay/bare-page.ts'
import { BARE, bareCpuMs, runBareServer } from './room/bare.ts'
import type { Frames } from './room/bare.ts'
import { hold } from './room/hold.ts'
import { otherSide, pause, percentile, serve, SERVE, nextMessage, usage, watchLoop } from './served.ts'
import { print } from './table.ts'

/**
 * Load test of a whole school on one core: classes of 40 in clusters of five, with students who click at human speed
 * and ping like real pages. The added delay is the time between two students' frames minus the latency that the
 * simulation drew. The reference is a bare `ws` server that carries the same traffic. With `--minutes M`, it instead
 * plays round after round and watches for lost connections and memory growth.
 */

const CLASS = 40
const CLUSTER_SIZE = 5
const STUDENTS = 2_000
const SETTLE_MS = 15_000
const PLAYED_MS = 40_000
const LIMITS = { addedP99Ms: 30, cpuRatio: 1.6, kbPerSecond: 2 }
/** Maximum WebSocket framing overhead of a server message. */
const FRAME_BYTES = 4
const ANSWERS: ReadonlySet<string> = new Set(['ack', 'nack', 'pong'])

if (process.argv.includes(SERVE)) await serve()
else if (process.argv.includes(BARE)) runBareServer()
else await measure(process.argv.slice(2))

function usageError(): never {
  process.stderr.write(
    `Usage: npm run bench -- room [--students N] [--minutes M] [--json]\nN is a multiple of ${CLASS}, at most 2400; ${STUDENTS} if it is left out. M is from 10 to 60.\n`,
  )
  process.exit(2)
}

function numberAfter(args: readonly string[], name: string, min: number, max: number): number | null {
  const at = args.indexOf(name)
  if (at < 0) return null
  const value = Number(args[at + 1])
  return Number.isInteger(value) && value >= min && value <= max ? value : usageError()
}

async function measure(args: readonly string[]): Promise<void> {
  const known = args.every(
    (arg, at) =>
      ['--json', '--students', '--minutes'].includes(arg) || ['--students', '--minutes'].includes(args[at - 1] ?? ''),
  )
  const students = numberAfter(args, '--students', CLASS, 2_400) ?? STUDENTS
  const minutes = numberAfter(args, '--minutes', 10, 60)
  if (!known || students % CLASS !== 0) usageError()
  const child = otherSide(import.meta.url)
  try {
    const url = `http://127.0.0.1:${await nextMessage<number>(child)}`
    const schools = Array.from(
      { length: students / CLASS },
      (_, n) =>
        new School({
          title: `Class ${n + 1}`,
          students: CLASS,
          clusterSize: CLUSTER_SIZE,
          speed: 1,
          faults: [],
          minutes: 60,
          pings: true,
        }),
    )
    // Start ten classes at a time, because a school does not join all at once.
    for (let n = 0; n < schools.length; n += 10)
      await Promise.all(schools.slice(n, n + 10).map(school => school.begin(url)))
    if (minutes !== null) return await hold(schools, child, minutes, args.includes('--json'))
    await pause(SETTLE_MS)
    const loop = watchLoop()
    loop()
    const before = await usage(child)
    const beganMs = performance.now()
    await pause(PLAYED_MS)
    const after = await usage(child)
    const endMs = performance.now()
    const own = loop()
    await Promise.all(schools.map(school => school.end()))
    const deliveries = schools
      .flatMap(school => school.observed().flatMap(one => match(one, 1).deliveries))
      .filter(({ sentAtMs, measuredMs }) => sentAtMs >= beganMs && sentAtMs + measuredMs <= endMs)
    const added = deliveries.map(({ measuredMs, requestedMs }) => measuredMs - requestedMs)
    const acks = schools.flatMap(({ ackMs }) => ackMs)
    const { down, up, studentBytes } = trafficOf(schools, beganMs, endMs)
    for (const school of schools) school.leave()
    const tookMs = endMs - beganMs
    const cpuMs = after.cpuMs - before.cpuMs
    child.send('stop')
    const bareMs = await bareCpuMs(import.meta.url, schools.length * (CLASS + 1), down, up, tookMs)
    const report = {
      students,
      deliveries: added.length,
      added: { p50Ms: percentile(added, 50), p99Ms: percentile(added, 99) },
      ack: { p50Ms: percentile(acks, 50), p99Ms: percentile(acks, 99) },
      cpuShare: cpuMs / tookMs,
      bareCpuShare: bareMs / tookMs,
      cpuRatio: cpuMs / bareMs,
      rssMb: after.rssMb,
      kbPerSecond: studentBytes / 1_024 / students / (tookMs / 1_000),
      framesPerSecond: (down.lines.length + up.lines.length) / (tookMs / 1_000),
      serverLoop: after.loop,
      ownLoop: own,
    }
    const row = (what: string, value: string, limit = '', holds: boolean | null = null): string[] => [
      what,
      value,
      limit,
      holds === null ? '' : holds ? 'holds' : 'FALLS SHORT',
    ]
    print(
      args.includes('--json'),
      { bench: 'room', playedMs: tookMs, limits: LIMITS, ...report },
      [`${students} students in classes of ${CLASS}`, 'figure', 'limit', ''],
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
          `${report.serverLoop.p99Ms.toFixed(1)}, ${own.p99Ms.toFixed(1)}`,
        ),
      ],
      [
        '',
        `${(tookMs / 1_000).toFixed(0)} s of rounds at L2 and the usual speed, ${added.length} deliveries between two students. All students are in this one process, whose own delays are in the figures.`,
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
  schools: readonly School[],
  beganMs: number,
  endMs: number,
): { down: Frames; up: Frames; studentBytes: number } {
  const down: [number, number, number][] = []
  const up: [number, number, number][] = []
  let studentBytes = 0
  for (const [n, school] of schools.entries()) {
    const line = (page: number): number => n * (CLASS + 1) + page
    for (const { page, frame } of school.traffic()) {
      if (frame.atMs < beganMs || frame.atMs > endMs) continue
      if (page !== INSTRUCTOR_PAGE) studentBytes += frame.bytes.length + FRAME_BYTES
      if (!ANSWERS.has(typeOf(frame))) down.push([line(page), frame.atMs - beganMs, frame.bytes.length])
    }
    for (const { page, atMs, bytes } of school.patches()) {
      if (atMs < beganMs || atMs > endMs) continue
      if (page !== INSTRUCTOR_PAGE) studentBytes += bytes + FRAME_BYTES
      down.push([line(page), atMs - beganMs, bytes])
    }
    for (const { page, atMs, bytes } of school.sentFrames)
      if (atMs >= beganMs && atMs <= endMs) up.push([line(page), atMs - beganMs, bytes])
  }
  const inOrder = (frames: [number, number, number][]): Frames => {
    frames.sort((a, b) => a[1] - b[1])
    return {
      lines: frames.map(([one]) => one),
      atMs: frames.map(([, atMs]) => atMs),
      bytes: frames.map(([, , bytes]) => bytes),
    }
  }
  return { down: inOrder(down), up: inOrder(up), studentBytes }
}
