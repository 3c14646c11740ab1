import { performance } from 'node:perf_hooks'
import { inputsOf } from '#shared/recording/format.ts'
import type { CreatedClass } from '#shared/wire/messages.ts'
import { LoadBalancer } from '../harness/load-balancer.ts'
import { expectOk, retryUntilAdmitted, joinAt, openClassAt } from '../harness/classroom.ts'
import type { TestPage } from '../harness/classroom.ts'
import { Clicker } from './kills.ts'
import { checkOwnership } from './one-holder.ts'
import type { Ownership } from './one-holder.ts'
import type { ServerProcess, ServerProcesses } from '../harness/server-process.ts'
import { parseRecording, replay } from '../../recordings.ts'

/**
 * Runs classes on two servers that share a database and a load balancer. The servers take turns being killed, or
 * stalled until their lease has expired. Students click continuously, and each click sets a unique value, so that it
 * can be found in the recordings.
 */

const CLASSES = 3
const STUDENTS = 3
const CLUSTER_SIZE = 3
/** Every fourth failure is a stall instead of a kill. It lasts longer than the lease. */
const STALL_EVERY = 4
const STALL_MS = 9_000
/** Time until the simulated health check removes a stalled server from the load balancer. */
const HEALTH_CHECK_MS = 1_000
const FIRST_VALUE = 20_000

export interface FailoverTestResult extends Ownership {
  kills: number
  acknowledged: number
  lost: number[]
  duplicated: number[]
  /** Time from each failure until every class is served again. */
  failoverTimesMs: number[]
  damaged: string[]
}

interface Room {
  opened: CreatedClass
  students: Clicker[]
  instructor: TestPage | null
  recordings: Set<string>
}

/** Brings the class into a running round. */
async function play(instructor: TestPage): Promise<void> {
  if (instructor.lobby.phase === 'round') {
    if (instructor.lobby.paused) await expectOk(instructor.command({ kind: 'resume' }))
    return
  }
  await expectOk(
    instructor.command({ kind: 'set-up', missionId: 'election', level: 'L0', clusterSize: CLUSTER_SIZE, minutes: 60 }),
  )
  await expectOk(instructor.command({ kind: 'brief' }))
  await expectOk(instructor.command({ kind: 'start', chaos: true }))
}

export async function runFailoverTest(
  programs: ServerProcesses,
  databaseUrl: string,
  kills: number,
  draw: (max: number) => number,
): Promise<FailoverTestResult> {
  const env = { DATABASE_URL: databaseUrl, LOG_LEVEL: 'debug' }
  const balancer = new LoadBalancer()
  const processes: ServerProcess[] = []
  const run = async (): Promise<ServerProcess & { url: string }> => {
    const program = await programs.serve(env)
    processes.push(program)
    return program
  }
  const portOf = ({ url }: { url: string }): number => Number(new URL(url).port)
  await balancer.open()
  const servers = [await run(), await run()]
  balancer.setBackends(servers.map(portOf))
  let value = FIRST_VALUE
  const rooms: Room[] = []
  for (let n = 0; n < CLASSES; n++) {
    const opened = await openClassAt(balancer.url)
    rooms.push({
      opened,
      instructor: null,
      recordings: new Set(),
      students: Array.from({ length: STUDENTS }, (_, s) => new Clicker(`Student ${s + 1}`, () => ++value)),
    })
  }
  const failoverTimesMs: number[] = []
  const joinAll = async (room: Room): Promise<void> => {
    const { code, secret } = room.opened
    room.instructor = await retryUntilAdmitted(`the host of ${code}`, () =>
      joinAt(balancer.url, code, { role: 'instructor', secret }),
    )
    await Promise.all(
      room.students.map(student => retryUntilAdmitted(`a student of ${code}`, () => student.join(balancer.url, code))),
    )
  }
  await Promise.all(rooms.map(joinAll))
  for (let kill = 0; kill < kills; kill++) {
    for (const { instructor, students } of rooms) {
      if (instructor !== null) await play(instructor)
      for (const student of students) student.click()
    }
    await new Promise(resolve => {
      setTimeout(resolve, 500 + draw(1_500))
    })
    const victimIndex = kill % 2
    const victim = servers[victimIndex]!
    const other = servers[1 - victimIndex]!
    const stalls = kill % STALL_EVERY === STALL_EVERY - 1
    const beganMs = performance.now()
    victim.child.kill(stalls ? 'SIGSTOP' : 'SIGKILL')
    if (stalls)
      await new Promise(resolve => {
        setTimeout(resolve, HEALTH_CHECK_MS)
      })
    balancer.setBackends([portOf(other)])
    // Close all connections, including those to the surviving server, so that everyone rejoins.
    for (const { instructor, students } of rooms)
      for (const page of [instructor, ...students.map(student => student.page)]) page?.room.connection.close()
    await Promise.all(rooms.flatMap(({ students }) => students.map(student => student.stopped())))
    await Promise.all(rooms.map(joinAll))
    failoverTimesMs.push(performance.now() - beganMs)
    if (stalls) {
      await new Promise(resolve => {
        setTimeout(resolve, Math.max(0, beganMs + STALL_MS - performance.now()))
      })
      victim.child.kill('SIGCONT')
    } else servers[victimIndex] = await run()
    balancer.setBackends(servers.map(portOf))
  }

  // Finally, check that every acknowledged value is in exactly one recording, once.
  const counts = new Map<number, number>()
  const damaged: string[] = []
  for (const { instructor } of rooms) {
    if (instructor === null) continue
    await expectOk(instructor.command({ kind: 'end' }))
    for (const { id } of (await instructor.first('recordings')).recordings) {
      const read = parseRecording(await (await fetch(`${balancer.url}/api/recordings/${id}`)).text())
      if (!read.ok) {
        damaged.push(`${id}: ${read.error}`)
        continue
      }
      const { damage, digestOk, closed } = replay(read.recording, read.damage)
      if (damage !== null || !digestOk || !closed)
        damaged.push(`${id}: ${JSON.stringify({ damage, digestOk, closed })}`)
      for (const input of inputsOf(read.recording))
        if (input.kind === 'act')
          counts.set(Number(input.action['timeoutMs']), (counts.get(Number(input.action['timeoutMs'])) ?? 0) + 1)
    }
  }
  for (const { child } of servers) child.kill('SIGTERM')
  await Promise.all(servers.map(({ exited }) => exited))
  balancer.close()
  const acknowledged = rooms.flatMap(({ students }) => students.flatMap(student => student.acknowledged))
  return {
    kills,
    acknowledged: acknowledged.length,
    lost: acknowledged.filter(clickValue => !counts.has(clickValue)),
    duplicated: [...counts].flatMap(([clickValue, times]) => (times > 1 ? [clickValue] : [])),
    failoverTimesMs,
    damaged,
    ...checkOwnership(processes.map(({ err }) => err())),
  }
}
