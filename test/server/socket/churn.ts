import { setTimeout as wait } from 'node:timers/promises'
import { inputsOf } from '#shared/recording/format.ts'
import { expectOk, joinAt, openClassAt, until } from '../harness/classroom.ts'
import { isBack, Laptops, LEAVE_MODES } from '../harness/laptops.ts'
import type { StudentReport } from '../harness/laptops.ts'
import { HALVED_TIMEOUTS, ServerProcesses } from '../harness/server-process.ts'
import { parseRecording, replay } from '../../helpers/recordings.ts'

/** Runs a class in which students continually disconnect and return while the others play. */

const STUDENTS = 40
const CLUSTER_SIZE = 5
const MINUTES = 10
/** The range straddles the halved grace period of 5 s, so only some absences bring in a bot. */
const AWAY_MS_MIN = 500
const AWAY_MS_MAX = 8_000
/** The round continues until so many clicks have been acknowledged. */
const CLICKS_MIN = 500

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
 * Plays a round. At each interval one student leaves and later returns, cycling through the leave
 * modes.
 */
export async function runChurnTest({
  departures,
  everyMs,
  clickMs,
}: {
  departures: number
  everyMs: number
  clickMs: number
}): Promise<ChurnResult> {
  const draw = createRng()
  const { url, err } = await new ServerProcesses().serve({ ...HALVED_TIMEOUTS, LOG_LEVEL: 'warn' })
  const { code, secret } = await openClassAt(url)
  const instructor = await joinAt(url, code, { role: 'instructor', secret })
  const laptops = await Laptops.join(url, code, STUDENTS, clickMs)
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

  for (let turn = 0; turn < departures; turn++) {
    const present = await laptops.waitUntil(all => all.some(isBack))
    let who = draw(STUDENTS)
    while (!isBack(present[who]!)) who = (who + 1) % STUDENTS
    laptops.leave(who, LEAVE_MODES[turn % LEAVE_MODES.length]!, AWAY_MS_MIN + draw(AWAY_MS_MAX - AWAY_MS_MIN))
    instructor.clearReceived()
    await wait(everyMs)
  }
  const reports = await laptops.waitUntil(
    all => all.every(isBack) && all.flatMap(report => report.acknowledged).length > CLICKS_MIN,
  )
  const lastTimes = new Map(moved)
  await until('every cluster to advance', () =>
    [...lastTimes].every(([cluster, { nowMs }]) => moved.get(cluster)!.nowMs > nowMs),
  )

  const result: ChurnResult = {
    left: reports.reduce((sum, { left }) => sum + left, 0),
    acknowledged: 0,
    reconnectTimesMs: reports.flatMap(({ reconnectTimesMs }) => reconnectTimesMs),
    longestStallMs,
    disturbed: reports.filter(({ lost }) => lost > 0).map(({ name, lost }) => `${name} ${lost}`),
    moved: seats(reports).filter((seat, index) => seat !== before[index]),
    lost: [],
    duplicated: [],
    errors: [],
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
}
