import { performance } from 'node:perf_hooks'
import { inputsOf } from '#shared/recording/format.ts'
import { parseRecording, replay } from '#shared/recording/replay.ts'
import type { CreatedClass } from '#shared/wire/messages.ts'
import { Address } from '../harness/address.ts'
import { done, insist, joinAt, openAt } from '../harness/classroom.ts'
import type { TestPage } from '../harness/classroom.ts'
import { Clicker } from './kills.ts'
import { judgeOwnership } from './one-holder.ts'
import type { Ownership } from './one-holder.ts'
import type { Program, Programs } from '../harness/program.ts'

/**
 * Runs classes on two servers that share a database and a load balancer. The servers take turns being killed, or
 * stalled until their lease has expired. Students click continuously, and each click sets a unique value, so that it
 * can be found in the recordings.
 */

const CLASSES = 3
const STUDENTS = 3
const CLUSTER_SIZE = 3
/** Every fourth failure is a stall instead of a kill. It lasts longer than the lease. */
const STILL_EVERY = 4
const STILL_MS = 9_000
/** Time until the simulated health check removes a stalled server from the load balancer. */
const NOTICED_MS = 1_000
const FIRST_VALUE = 20_000

export interface SurvivedTwo extends Ownership {
  kills: number
  acknowledged: number
  lost: number[]
  twice: number[]
  /** Time from each failure until every class is served again. */
  backMs: number[]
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
    if (instructor.lobby.paused) await done(instructor.command({ kind: 'resume' }))
    return
  }
  await done(
    instructor.command({ kind: 'set-up', scenario: 'election', level: 'L0', clusterSize: CLUSTER_SIZE, minutes: 60 }),
  )
  await done(instructor.command({ kind: 'brief' }))
  await done(instructor.command({ kind: 'start', chaos: true }))
}

export async function surviveTwo(
  programs: Programs,
  databaseUrl: string,
  kills: number,
  draw: (max: number) => number,
): Promise<SurvivedTwo> {
  const env = { DATABASE_URL: databaseUrl, LOG_LEVEL: 'debug' }
  const address = new Address()
  const journals: Program[] = []
  const run = async (): Promise<Program & { url: string }> => {
    const program = await programs.serve(env)
    journals.push(program)
    return program
  }
  const portOf = ({ url }: { url: string }): number => Number(new URL(url).port)
  await address.open()
  const servers = [await run(), await run()]
  address.leadTo(servers.map(portOf))
  let value = FIRST_VALUE
  const rooms: Room[] = []
  for (let n = 0; n < CLASSES; n++) {
    const opened = await openAt(address.url)
    rooms.push({
      opened,
      instructor: null,
      recordings: new Set(),
      students: Array.from({ length: STUDENTS }, (_, s) => new Clicker(`Student ${s + 1}`, () => ++value)),
    })
  }
  const backMs: number[] = []
  const comeIn = async (room: Room): Promise<void> => {
    const { code, secret } = room.opened
    room.instructor = await insist(`the host of ${code}`, () => joinAt(address.url, code, { role: 'host', secret }))
    await Promise.all(
      room.students.map(student => insist(`a student of ${code}`, () => student.join(address.url, code))),
    )
  }
  await Promise.all(rooms.map(comeIn))
  for (let kill = 0; kill < kills; kill++) {
    for (const { instructor, students } of rooms) {
      if (instructor !== null) await play(instructor)
      for (const student of students) student.click()
    }
    await new Promise(wake => {
      setTimeout(wake, 500 + draw(1_500))
    })
    const at = kill % 2
    const victim = servers[at]!
    const other = servers[1 - at]!
    const standsStill = kill % STILL_EVERY === STILL_EVERY - 1
    const beganMs = performance.now()
    victim.child.kill(standsStill ? 'SIGSTOP' : 'SIGKILL')
    if (standsStill)
      await new Promise(wake => {
        setTimeout(wake, NOTICED_MS)
      })
    address.leadTo([portOf(other)])
    // Close all connections, including those to the surviving server, so that everyone rejoins.
    for (const { instructor, students } of rooms)
      for (const page of [instructor, ...students.map(student => student.page)]) page?.room.connection.close()
    await Promise.all(rooms.flatMap(({ students }) => students.map(student => student.stopped())))
    await Promise.all(rooms.map(comeIn))
    backMs.push(performance.now() - beganMs)
    if (standsStill) {
      await new Promise(wake => {
        setTimeout(wake, Math.max(0, beganMs + STILL_MS - performance.now()))
      })
      victim.child.kill('SIGCONT')
    } else servers[at] = await run()
    address.leadTo(servers.map(portOf))
  }

  // Finally, check that every acknowledged value is in exactly one recording, once.
  const found = new Map<number, number>()
  const damaged: string[] = []
  for (const { instructor } of rooms) {
    if (instructor === null) continue
    await done(instructor.command({ kind: 'end' }))
    for (const { id } of (await instructor.first('recordings')).recordings) {
      const read = parseRecording(await (await fetch(`${address.url}/api/recordings/${id}`)).text())
      if (!read.ok) {
        damaged.push(`${id}: ${read.error}`)
        continue
      }
      const { damage, digestOk, closed } = replay(read.recording, read.damage)
      if (damage !== null || !digestOk || !closed)
        damaged.push(`${id}: ${JSON.stringify({ damage, digestOk, closed })}`)
      for (const input of inputsOf(read.recording))
        if (input.kind === 'act')
          found.set(Number(input.action['timeoutMs']), (found.get(Number(input.action['timeoutMs'])) ?? 0) + 1)
    }
  }
  for (const { child } of servers) child.kill('SIGTERM')
  await Promise.all(servers.map(({ exited }) => exited))
  address.close()
  const acknowledged = rooms.flatMap(({ students }) => students.flatMap(student => student.acknowledged))
  return {
    kills,
    acknowledged: acknowledged.length,
    lost: acknowledged.filter(one => !found.has(one)),
    twice: [...found].flatMap(([one, times]) => (times > 1 ? [one] : [])),
    backMs,
    damaged,
    ...judgeOwnership(journals.map(({ err }) => err())),
  }
}
