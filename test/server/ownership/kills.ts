import { performance } from 'node:perf_hooks'
import { inputsOf } from '#shared/recording/format.ts'
import type { InstructorCommand, CreatedClass } from '#shared/wire/messages.ts'
import { expectOk, joinAt, openClassAt, until } from '../harness/classroom.ts'
import type { TestPage } from '../harness/classroom.ts'
import type { ServerProcesses } from '../harness/server-process.ts'
import { parseRecording, replay } from '../../helpers/recordings.ts'

/**
 * Runs a class while its server is killed repeatedly. Students click continuously, rounds end and start, faults are
 * injected, and SIGKILL can come at any moment, including during startup. Each click sets a unique value, so that it
 * can be found in the recordings.
 */

const STUDENTS = 6
const CLUSTER_SIZE = 3
/** Clicks use consecutive values from here on. */
const FIRST_VALUE = 20_000
/** Upper bound on the random part of the time before a kill, and the percentage of kills that happen during startup. */
const UPTIME_MS_MAX = 1_200
const EARLY_KILL_PERCENT = 15

/** `lost` lists acknowledged values that are in no recording, and `duplicated` those that occur more than once. */
export interface KillTestResult {
  kills: number
  rounds: number
  acknowledged: number
  lost: number[]
  duplicated: number[]
  /** Time from each process start until it serves, and until all students have rejoined. */
  startupTimesMs: number[]
  rejoinTimesMs: number[]
  moved: string[]
  errors: string[]
}

/**
 * A student who clicks continuously and, like a browser, resends an unanswered action with the same sequence number.
 */
class Clicker {
  readonly #name: string
  readonly #value: () => number
  readonly acknowledged: number[] = []
  token = ''
  seat = ''
  page: TestPage | null = null
  #pending: { seq: number; value: number } | null = null
  #clicking: Promise<void> = Promise.resolve()

  constructor(name: string, value: () => number) {
    this.#name = name
    this.#value = value
  }

  /** Joins or rejoins the class. */
  async join(url: string, code: string): Promise<void> {
    const page = await joinAt(url, code, {
      role: 'student',
      name: this.#name,
      ...(this.token === '' ? {} : { token: this.token }),
    })
    const { token, nextSeq } = await page.first('welcome')
    this.token = token
    this.page = page
    // The server already has the pending action, and only its ack was lost.
    if (this.#pending !== null && nextSeq > this.#pending.seq) {
      this.acknowledged.push(this.#pending.value)
      this.#pending = null
    }
  }

  /** Clicks until the connection closes. */
  click(): void {
    this.#clicking = this.#clickLoop()
  }

  async #clickLoop(): Promise<void> {
    const { page } = this
    if (page === null) return
    let next = (await page.first('welcome')).nextSeq
    while (page.closed === null) {
      const item = (this.#pending ??= { seq: next, value: this.#value() })
      next = item.seq + 1
      page.room.send('act', { seq: item.seq, action: { kind: 'set-timeout', timeoutMs: item.value } })
      const answer = await until('an answer or the end of the line', () =>
        page.closed !== null
          ? 'gone'
          : page.all('ack').some(({ seq }) => seq === item.seq)
            ? 'done'
            : page.all('nack').some(({ seq }) => seq === item.seq)
              ? 'refused'
              : null,
      )
      if (answer === 'gone') return
      if (answer === 'done') this.acknowledged.push(item.value)
      this.#pending = null
      // Actions are refused between rounds and during a pause, so wait longer then.
      await new Promise(resolve => {
        setTimeout(resolve, answer === 'refused' ? 30 : 10)
      })
    }
  }

  async stopped(): Promise<void> {
    await this.#clicking
  }
}

/** Kills the server `kills` times. `draw(n)` must return a seeded random integer in [0, n). */
export async function runKillTest(
  programs: ServerProcesses,
  kills: number,
  draw: (max: number) => number,
): Promise<KillTestResult> {
  let value = FIRST_VALUE
  let opened: CreatedClass | null = null
  let rounds = 0
  const students = Array.from({ length: STUDENTS }, (_, n) => new Clicker(`Student ${n + 1}`, () => ++value))
  const result: KillTestResult = {
    kills,
    rounds: 0,
    acknowledged: 0,
    lost: [],
    duplicated: [],
    startupTimesMs: [],
    rejoinTimesMs: [],
    moved: [],
    errors: [],
  }
  const recordings = new Set<string>()

  const rejoinAll = async (url: string): Promise<TestPage> => {
    opened ??= await openClassAt(url)
    const { code, secret } = opened
    const instructor = await joinAt(url, code, { role: 'instructor', secret })
    await Promise.all(students.map(student => student.join(url, code)))
    return instructor
  }
  const collectRecordings = (instructor: TestPage): void => {
    for (const { recordings: listed } of instructor.all('recordings')) for (const { id } of listed) recordings.add(id)
  }
  /** Brings the class from any phase into a running round. */
  const play = async (instructor: TestPage): Promise<void> => {
    const phase = instructor.lobby.phase as string
    // Collect the recording ids now: they are not sent again after the debrief.
    if (phase === 'debrief') {
      await instructor.first('recordings')
      collectRecordings(instructor)
    }
    if (phase !== 'round') {
      if (phase === 'lobby')
        await expectOk(
          instructor.command({
            kind: 'set-up',
            missionId: 'election',
            level: 'L0',
            clusterSize: CLUSTER_SIZE,
            minutes: 10,
          }),
        )
      if (phase !== 'briefing') await expectOk(instructor.command({ kind: 'brief' }))
      await expectOk(instructor.command({ kind: 'start', chaos: true }))
      rounds++
    } else {
      // The round resumes by itself, unless the kill came before its start was logged.
      const needsResume = (): boolean => instructor.lobby.pauseReason?.code === 'paused-by-restart'
      await until('the round to resume', () => !instructor.lobby.paused || needsResume() || instructor.closed !== null)
      if (needsResume()) await expectOk(instructor.command({ kind: 'resume' }))
    }
  }
  /** Returns the seating by name, which a restart must not change. */
  const seatsIn = (instructor: TestPage): string =>
    JSON.stringify(
      [...instructor.lobby.clusters].map(cluster => [...cluster.seats].map(({ name, node }) => `${node} ${name}`)),
    )

  let seats: string | null = null
  for (let kill = 0; kill < kills; kill++) {
    const beganMs = performance.now()
    if (kill > 0 && draw(100) < EARLY_KILL_PERCENT) {
      // Kill during startup, possibly while the class is being restored.
      const early = programs.run()
      await new Promise(resolve => {
        setTimeout(resolve, draw(900))
      })
      await early.kill()
      continue
    }
    const program = await programs.serve()
    result.startupTimesMs.push(performance.now() - beganMs)
    const instructor = await rejoinAll(program.url)
    result.rejoinTimesMs.push(performance.now() - beganMs)
    const now = seatsIn(instructor)
    const isInRound = instructor.lobby.phase === 'round'
    if (isInRound && seats !== null && seats !== now)
      result.moved.push(`before kill ${kill + 1}: ${seats}, then ${now}`)
    const commands: InstructorCommand[] = [
      {
        kind: 'fault',
        cluster: null,
        type: 'duplicate',
        params: { from: ['A', 'B', 'C'], to: ['A', 'B', 'C'], share: 50 },
        durationMs: 20_000,
      },
      { kind: 'halt', cluster: null },
      { kind: 'speed', speed: 1 + draw(4) },
      { kind: 'end' },
    ]
    // Commands run concurrently with the kill.
    const chaos = (async () => {
      await play(instructor)
      seats = seatsIn(instructor)
      for (const student of students) student.click()
      for (;;) {
        await new Promise(resolve => {
          setTimeout(resolve, 100 + draw(500))
        })
        const command = commands[draw(12)]
        if (instructor.closed !== null) return
        if (command !== undefined) await instructor.command(command)
        collectRecordings(instructor)
        if ((instructor.lobby.phase as string) !== 'round') {
          seats = null
          await play(instructor)
        }
      }
    })().catch(() => undefined)
    await new Promise(resolve => {
      setTimeout(resolve, 200 + draw(UPTIME_MS_MAX))
    })
    await program.kill()
    // A command sent before the kill may never get a reply.
    await Promise.race([chaos, until('the end of the line', () => instructor.closed !== null)])
    await Promise.all(students.map(student => student.stopped()))
    if (/failed|cannot/i.test(program.err())) result.errors.push(`at kill ${kill + 1}: ${program.err()}`)
  }

  // Finally, check that every acknowledged value is in exactly one recording, once.
  const last = await programs.serve()
  const instructor = await rejoinAll(last.url)
  if ((instructor.lobby.phase as string) === 'round') await expectOk(instructor.command({ kind: 'end' }))
  await until('the debrief', () => (instructor.lobby.phase as string) === 'debrief')
  await instructor.first('recordings')
  collectRecordings(instructor)
  const counts = new Map<number, number>()
  for (const id of recordings) {
    const read = parseRecording(await (await fetch(`${last.url}/api/recordings/${id}`)).text())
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
  const acknowledged = students.flatMap(student => student.acknowledged)
  result.acknowledged = acknowledged.length
  result.rounds = rounds
  result.lost = acknowledged.filter(item => !counts.has(item))
  result.duplicated = [...counts].flatMap(([item, times]) => (times > 1 ? [item] : []))
  await last.kill('SIGTERM')
  return result
}
