import { setTimeout as wait } from 'node:timers/promises'
import { inputsOf } from '#shared/recording/format.ts'
import { expectOk, joinAt, openClassAt } from '../harness/classroom.ts'
import { Laptops, LEAVE_MODES } from '../harness/laptops.ts'
import type { StudentReport } from '../harness/laptops.ts'
import type { ServerProcesses } from '../harness/server-process.ts'
import { parseRecording, replay } from '../../recordings.ts'

/** Runs a class in which students continually disconnect and return while the others play. */

const STUDENTS = 40
const CLUSTER_SIZE = 5
const MINUTES = 30
/** The range straddles the 10 s grace period, so only some absences bring in a bot. */
const AWAY_MS_MIN = 1_000
const AWAY_MS_MAX = 16_000
/** A student who takes longer than this to reconnect counts as lost. */
const RETURN_MS_MAX = 30_000

/**
 * The longest time that a cluster's clock may stall. Updates come several times a second, but the server shares the
 * machine with forty laptops and other tests. The attack tests allow the same.
 */
export const STALL_MS_MAX = 2_500

/**
 * `disturbed` lists students with an unintended disconnect, and `moved` those who returned to another node. `lost`
 * lists acknowledged clicks that are in no recording, and `duplicated` those that occur more than once.
 */
export interface ChurnResult {
  left: number
  acknowledged: number
  reconnectTimesMs: number[]
  longestStallMs: number
  disturbed: string[]
  moved: string[]
  lost: number[]
  duplicated: number[]
  errors: string[]
}

/** Returns a generator of random integers in [0, max), with a fixed seed. */
function createRng(): (max: number) => number {
  let state = 20_261
  return max => {
    state = (state * 48_271) % 2_147_483_647
    return state % max
  }
}

/**
 * Plays a round for the given time. At each interval one student leaves and later returns, cycling through the leave
 * modes.
 */
export async function runChurnTest(
  programs: ServerProcesses,
  { forMs, everyMs, clickMs }: { forMs: number; everyMs: number; clickMs: number },
): Promise<ChurnResult> {
  const draw = createRng()
  const { url, err } = await programs.serve({ LOG_LEVEL: 'warn' })
  const { code, secret } = await openClassAt(url)
  const instructor = await joinAt(url, code, { role: 'instructor', secret })
  const laptops = await Laptops.join(url, code, STUDENTS, clickMs)
  try {
    await expectOk(
      instructor.command({
        kind: 'set-up',
        missionId: 'election',
        level: 'L2',
        clusterSize: CLUSTER_SIZE,
        minutes: MINUTES,
      }),
    )
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: true }))
    let longestStallMs = 0
    const moved = new Map<number, { nowMs: number; atMs: number }>()
    instructor.room.onMessage('times', ({ nowMs }: { nowMs: number[] }) => {
      const atMs = performance.now()
      for (const [cluster, now] of nowMs.entries()) {
        const before = moved.get(cluster)
        if (before !== undefined) longestStallMs = Math.max(longestStallMs, atMs - before.atMs)
        if (before === undefined || now > before.nowMs) moved.set(cluster, { nowMs: now, atMs })
      }
    })
    const seats = (reports: readonly StudentReport[]): string[] => reports.map(({ name, node }) => `${name} ${node}`)
    const before = seats(await laptops.waitUntilSeated())

    const away = new Map<number, number>()
    let turn = 0
    for (const endMs = performance.now() + forMs; performance.now() < endMs; await wait(everyMs)) {
      // A student leaves again only after having been back for a while.
      for (const [who, untilMs] of away) if (performance.now() > untilMs) away.delete(who)
      let who = draw(STUDENTS)
      while (away.has(who)) who = (who + 1) % STUDENTS
      const awayMs = AWAY_MS_MIN + draw(AWAY_MS_MAX - AWAY_MS_MIN)
      away.set(who, performance.now() + awayMs + RETURN_MS_MAX / 2)
      laptops.leave(who, LEAVE_MODES[turn++ % LEAVE_MODES.length] ?? 'close', awayMs)
      instructor.clearReceived()
    }
    let reports = await laptops.fetchReports()
    for (
      const endMs = performance.now() + AWAY_MS_MAX + RETURN_MS_MAX;
      reports.some(({ reconnectTimesMs, left }) => reconnectTimesMs.length < left) && performance.now() < endMs;
      reports = await laptops.fetchReports()
    )
      await wait(200)
    // Pause first, so that clicking stops and every click gets its reply.
    await expectOk(instructor.command({ kind: 'pause' }))
    await wait(1_000)
    reports = await laptops.fetchReports()

    const result: ChurnResult = {
      left: reports.reduce((sum, { left }) => sum + left, 0),
      acknowledged: 0,
      reconnectTimesMs: reports.flatMap(({ reconnectTimesMs }) => reconnectTimesMs),
      longestStallMs,
      disturbed: reports.filter(({ lost }) => lost > 0).map(({ name, lost }) => `${name} ${lost}`),
      moved: seats(reports).filter((seat, index) => seat !== before[index]),
      lost: [],
      duplicated: [],
      errors: reports
        .filter(({ reconnectTimesMs, left }) => reconnectTimesMs.length < left)
        .map(({ name }) => `${name} did not come back`),
    }
    await expectOk(instructor.command({ kind: 'end' }))
    const counts = new Map<number, number>()
    for (const { id } of (await instructor.first('recordings')).recordings) {
      const read = parseRecording(await (await fetch(`${url}/api/recordings/${id}`)).text())
      if (!read.ok) {
        result.errors.push(`${id}: ${read.error}`)
        continue
      }
      const { damage, digestOk, closed } = replay(read.recording, read.damage)
      if (damage !== null || !digestOk || !closed)
        result.errors.push(`${id}: ${JSON.stringify({ damage, digestOk, closed })}`)
      for (const input of inputsOf(read.recording))
        if (input.kind === 'act')
          counts.set(Number(input.action['timeoutMs']), (counts.get(Number(input.action['timeoutMs'])) ?? 0) + 1)
    }
    const acknowledged = reports.flatMap(item => item.acknowledged)
    result.acknowledged = acknowledged.length
    result.lost = acknowledged.filter(item => !counts.has(item))
    result.duplicated = [...counts].flatMap(([item, times]) => (times > 1 ? [item] : []))
    if (err() !== '') result.errors.push(err())
    return result
  } finally {
    laptops.end()
  }
}
