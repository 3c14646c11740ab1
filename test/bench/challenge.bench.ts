// Lets every cluster of a large class propose another setting at the same moment, while a second class plays a round.
// That round's latency from an action to its acknowledgement is compared with the same before and after the burst. The
// server and each class have their own process.

import { once } from 'node:events'
import { integerOption } from '#server/cli/options.ts'
import { STUDENTS_MAX } from '#shared/classroom/limits.ts'
import { nextMessage } from '../helpers/next-message.ts'
import { createTestClass, expectOk, until } from '../server/harness/classroom.ts'
import { NOISE } from './baseline.ts'
import { benchCommand, report } from './command.ts'
import { percentile } from './measure.ts'
import { forkBenchProcess, serve, SERVE, sleep } from './server-process.ts'

/** Flag that makes this file run as the class with the challenge. */
const PROPOSE = '--propose'
const CLUSTER_SIZE = 5
const ROUND_STUDENTS = 40
const ACTION_INTERVAL_MS = 50
const WARM_UP_MS = 3_000
/** The length of each of the two periods without a burst. */
const QUIET_MS = 8_000
const BURST_MS_MAX = 300_000
/** The latency during the burst, as a multiple of that without it. */
const RATIO_MAX = 2

/** Opens the challenge, and reports that. On the next message it proposes, and reports the time to the last result. */
async function runProposingClass(): Promise<void> {
  const [{ url, clusterCount }] = await once(process, 'message')
  const { instructor, students } = await createTestClass(url, clusterCount * CLUSTER_SIZE)
  // Only this challenge has enough different settings.
  const missionId = 'heartbeat'
  await expectOk(instructor.command({ kind: 'set-up', missionId, level: 'L2', clusterSize: CLUSTER_SIZE }))
  await expectOk(instructor.command({ kind: 'show', slide: { kind: 'challenge', missionId } }))
  const clusters = await Promise.all(students.map(async student => (await student.first('challenge')).cluster))
  const names = [...new Set(clusters)]
  const start = once(process, 'message')
  process.send?.('ready')
  await start
  const startMs = performance.now()
  for (const [index, student] of students.entries()) {
    const number = names.indexOf(clusters[index]!)
    const setting = { B: 11_000 + 1_000 * (number % 8), C: 21_000 + 1_000 * (number >> 3), D: 15_000, E: 15_000 }
    student.room.send('propose', { seq: 1, missionId, run: 1, setting })
  }
  const waiting = new Set(students)
  const haveAllResults = (): boolean => {
    for (const student of waiting) {
      if (student.all('challenge').at(-1)?.attempts.length !== 1) return false
      waiting.delete(student)
    }
    return true
  }
  await until('the last result', haveAllResults, BURST_MS_MAX)
  process.send?.(performance.now() - startMs)
}

/** Starts a round. Returns a function that lets its students act until `end` resolves, and returns the latencies. */
async function startPlaying(url: string): Promise<(end: Promise<unknown>) => Promise<number[]>> {
  const { instructor, students } = await createTestClass(url, ROUND_STUDENTS)
  const setup = { missionId: 'election', level: 'L2', clusterSize: CLUSTER_SIZE, minutes: 10 } as const
  await expectOk(instructor.command({ kind: 'set-up', ...setup }))
  await expectOk(instructor.command({ kind: 'brief' }))
  await expectOk(instructor.command({ kind: 'start', chaos: false }))
  const onAck = new Map<number, () => void>()
  for (const { room } of students) room.onMessage('ack', ({ seq }: { seq: number }) => onAck.get(seq)?.())
  let seq = 0
  return async end => {
    const latenciesMs: number[] = []
    const firstSeq = seq
    const timer = setInterval(() => {
      const sentAtMs = performance.now()
      onAck.set(++seq, () => latenciesMs.push(performance.now() - sentAtMs))
      students[seq % students.length]!.room.send('act', { seq, action: { kind: 'start-election' } })
    }, ACTION_INTERVAL_MS)
    await end.finally(() => clearInterval(timer))
    await until('an acknowledgement of every action', () => latenciesMs.length === seq - firstSeq)
    return latenciesMs
  }
}

async function measure(): Promise<void> {
  const command = benchCommand('challenge')
    .addOption(integerOption('--clusters <n>', 'how many propose', 1, STUDENTS_MAX / CLUSTER_SIZE).default(60))
    .parse()
  const server = forkBenchProcess(import.meta.url)
  const url = `http://127.0.0.1:${await nextMessage<number>(server)}`
  const proposer = forkBenchProcess(import.meta.url, PROPOSE)
  try {
    await nextMessage(proposer)
    proposer.send({ url, clusterCount: command.opts().clusters })
    await nextMessage(proposer)
    const playUntil = await startPlaying(url)
    await playUntil(sleep(WARM_UP_MS))
    const before = await playUntil(sleep(QUIET_MS))
    const lastResultMs = nextMessage<number>(proposer)
    proposer.send('start')
    const during = await playUntil(lastResultMs)
    const after = await playUntil(sleep(QUIET_MS))
    const percents = [50, 95, 99, 100]
    // The better period counts, so that a disturbance in the other cannot flatter the ratio.
    const ratioAt = (percent: number): number =>
      percentile(during, percent) / Math.min(percentile(before, percent), percentile(after, percent))
    const name = 'action latency in another class, burst / quiet'
    report(command, {
      table: [
        ['action latency, ms', 'actions', ...percents.map(percent => `p${percent}`)],
        ...Object.entries({ before, burst: during, after }).map(([period, latenciesMs]) => [
          period,
          String(latenciesMs.length),
          ...percents.map(percent => percentile(latenciesMs, percent).toFixed(1)),
        ]),
      ],
      metrics: [
        { name: `${name}, median`, value: ratioAt(50), tolerance: NOISE.wallClock, goal: RATIO_MAX },
        { name: `${name}, p95`, value: ratioAt(95), tolerance: NOISE.tail, goal: RATIO_MAX },
        { name: 'last cluster has its result, s', value: (await lastResultMs) / 1_000, tolerance: NOISE.wallClock },
      ],
    })
  } finally {
    proposer.kill()
    server.send('stop')
  }
}

if (process.argv.includes(SERVE)) await serve()
else if (process.argv.includes(PROPOSE)) {
  process.send?.('started')
  await runProposingClass()
} else await measure()
