import { randomInt } from 'node:crypto'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { Json } from '#shared/sim/model/types.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { openClassAt, until } from '../../server/harness/classroom.ts'
import { sleep } from '../server-process.ts'
import { LoadClient, decodeFrame, deferRead, PING_EVERY_MS } from './load-client.ts'
import type { Frame } from './load-client.ts'
import { joinAsInstructor } from './load-instructor.ts'
import type { LoadInstructor } from './load-instructor.ts'
import type { ClusterObservation } from './match.ts'
import { ScriptedStudent } from './scripted-student.ts'
import type { Click } from './scripted-student.ts'
import { FrameLog } from './frame-log.ts'

/** Describes one class of the load: its size, speed and faults. A null fault parameter means all nodes of a cluster. */
export interface LoadPlan {
  title: string
  students: number
  clusterSize: number
  speed: number
  faults: readonly PlannedFault[]
  /** Round length. Defaults to the mission's. */
  minutes?: number
  /** Whether the clients ping continuously, as the real pages do. */
  pings?: boolean
  /** Actions per student and minute, on average. Students whom the protocol gives fewer also change their timeout. */
  actsPerMinute?: number | undefined
}
export interface PlannedFault {
  type: string
  params: { readonly [name: string]: Json }
  durationMs: number | null
}

interface Student {
  page: LoadClient
  cluster: number | null
  /** The actions in response to the protocol that have not yet been counted towards `actsPerMinute`. */
  uncountedActs: number
}
const ROUND_OVER_MS_MAX = 20_000
const RETRY_DELAY_MS = 200
/** The share by which the interval between a page's pings varies. */
const PING_JITTER = 0.1
/** The election timeouts that students choose from, in seconds. */
const TIMEOUT_S = { min: 20, max: 40 }

/** Time and size of one frame to or from a page. */
export interface FrameSize {
  page: number
  atMs: number
  bytes: number
}

/** Numbers the instructors' addresses, because the server limits the new classes of one address. */
let classCount = 0

/** One class under load, with a `LoadClient` for its instructor and for each student. */
export class LoadClass {
  readonly plan: LoadPlan
  readonly #students: Student[] = []
  readonly #frameLog = new FrameLog()
  readonly #timers = new Set<NodeJS.Timeout>()
  readonly #pingTimers: NodeJS.Timeout[] = []
  #instructor: LoadInstructor | null = null
  #playing = false
  /** Number of student actions that the server refused. */
  refused = 0
  acts = 0
  /** Latency from each student action to its acknowledgement. */
  readonly ackMs: number[] = []
  readonly sentFrames: FrameSize[] = []
  readonly #actedAtMs = new Map<string, number>()

  constructor(plan: LoadPlan) {
    this.plan = plan
  }

  /** Opens the class, joins the students and starts a round. */
  async begin(url: string): Promise<void> {
    const { title, students } = this.plan
    const opened = await openClassAt(url, title, { 'x-forwarded-for': `192.0.2.${++classCount}` })
    this.#instructor = await joinAsInstructor(url, opened, this.#frameLog)
    for (let n = 0; n < students; n++) await this.#enrol(url, opened.code, `Student ${n + 1}`)
    await this.beginRound()
  }

  /** Starts a round, either the first or one after a round has ended. */
  async beginRound(): Promise<void> {
    const { clusterSize, speed, faults, minutes } = this.plan
    for (const student of this.#students) student.cluster = null
    await this.#commandWithRetry({
      kind: 'set-up',
      missionId: 'election',
      level: 'L2',
      clusterSize,
      ...(minutes === undefined ? {} : { minutes }),
    })
    await this.#command({ kind: 'brief' })
    this.#playing = true
    await this.#command({ kind: 'start', chaos: false })
    await this.#command({ kind: 'speed', speed })
    for (const [index, student] of this.#students.entries()) this.#keepPace(student, index + 1, Math.random())
    const nodes = NODE_IDS.slice(0, clusterSize)
    for (const { type, params, durationMs } of faults) {
      const resolvedParams = Object.fromEntries(
        Object.entries(params).map(([name, value]) => [name, value === null ? nodes : value]),
      )
      await this.#command({ kind: 'fault', cluster: null, type, params: resolvedParams, durationMs })
    }
  }

  /** Ends the round and waits until every student has been told their cluster. */
  async end(): Promise<void> {
    this.#playing = false
    for (const timer of this.#timers) clearTimeout(timer)
    await this.#command({ kind: 'end' })
    await until(
      'the end of the round',
      () => this.#students.every(({ page, cluster }) => cluster !== null || !page.open),
      60_000,
    )
  }

  /** Returns the observations of each cluster. */
  observed(): ClusterObservation[] {
    return this.#frameLog.observe(page => this.#students[page - 1]?.cluster)
  }

  /** Returns all logged frames with their page numbers. */
  traffic(): Iterable<{ page: number; frame: Frame }> {
    return this.#frameLog.frames()
  }

  /** Returns the room-state patches, which `traffic` does not include. */
  patches(): FrameSize[] {
    return [this.#instructor?.page, ...this.#students.map(({ page }) => page)].flatMap((client, page) =>
      (client?.patches ?? []).map(item => ({ page, ...item })),
    )
  }

  /** Number of students whose connection has closed. */
  get disconnectedCount(): number {
    return this.#students.filter(({ page }) => !page.open).length
  }

  leave(): void {
    for (const timer of this.#pingTimers) clearTimeout(timer)
    this.#instructor?.page.leave()
    for (const { page } of this.#students) page.leave()
  }

  async #enrol(url: string, code: string, name: string): Promise<void> {
    const player = new ScriptedStudent(Math.random)
    const earlyFrames: Frame[] = []
    let student: Student | null = null
    const number = this.#students.length + 1
    const onFrame = (frame: Frame): void => {
      this.#frameLog.add(number, frame)
      if (student === null) earlyFrames.push(frame)
      else this.#handleStudentFrame(student, player, frame, number)
    }
    const page = await LoadClient.join(url, code, { role: 'student', name }, frame => deferRead(frame, onFrame))
    student = { page, cluster: null, uncountedActs: 0 }
    this.#students.push(student)
    for (const frame of earlyFrames) this.#handleStudentFrame(student, player, frame, number)
    if (this.plan.pings !== true) return
    let pings = 0
    // Real pages have independent timers. Here, equal intervals would stay together after each stall of this process.
    const schedulePing = (intervals: number): void => {
      this.#pingTimers[number - 1] = setTimeout(() => {
        this.#recordSent(number, page.send('ping', { n: ++pings }))
        schedulePing(1 + PING_JITTER * (2 * Math.random() - 1))
      }, intervals * PING_EVERY_MS)
    }
    schedulePing(Math.random())
  }

  #recordSent(page: number, bytes: number): void {
    this.sentFrames.push({ page, atMs: performance.now(), bytes })
  }

  #handleStudentFrame(student: Student, player: ScriptedStudent, frame: Frame, number: number): void {
    const message = decodeFrame(frame)
    if (message.type === 'nack') this.refused++
    if (message.type === 'ack') {
      const actedAtMs = this.#actedAtMs.get(`${number} ${message.body.seq}`)
      if (actedAtMs !== undefined) this.ackMs.push(frame.atMs - actedAtMs)
    }
    if (message.type === 'recordings') student.cluster = message.body.recordings[0]?.cluster ?? null
    for (const { afterMs, action } of player.handleMessage(message))
      this.#whilePlaying(afterMs, () => {
        student.uncountedActs++
        this.#act(student, number, action)
      })
  }

  /** Makes a student act after `intervals` mean intervals, unless they already have, and so on at random intervals. */
  #keepPace(student: Student, number: number, intervals: number): void {
    if (this.plan.actsPerMinute === undefined) return
    this.#whilePlaying((intervals * 60_000) / this.plan.actsPerMinute, () => {
      const timeoutMs = 1_000 * randomInt(TIMEOUT_S.min, TIMEOUT_S.max + 1)
      if (student.uncountedActs > 0) student.uncountedActs--
      else this.#act(student, number, { kind: 'set-timeout', timeoutMs })
      this.#keepPace(student, number, 0.5 + Math.random())
    })
  }

  #whilePlaying(afterMs: number, work: () => void): void {
    const timer = setTimeout(() => {
      this.#timers.delete(timer)
      if (this.#playing) work()
    }, afterMs)
    this.#timers.add(timer)
  }

  #act({ page }: Student, number: number, action: Click['action']): void {
    this.acts++
    const seq = page.nextSeq()
    this.#actedAtMs.set(`${number} ${seq}`, performance.now())
    this.#recordSent(number, page.send('act', { seq, action }))
  }

  /**
   * Sends a command, retrying if it is refused. Students receive their recordings shortly before the class is ready for
   * the next round.
   */
  async #commandWithRetry(command: InstructorCommand): Promise<void> {
    const deadlineMs = performance.now() + ROUND_OVER_MS_MAX
    for (;;) {
      try {
        return await this.#command(command)
      } catch (error) {
        if (performance.now() > deadlineMs) throw error
        await sleep(RETRY_DELAY_MS)
      }
    }
  }

  async #command(command: InstructorCommand): Promise<void> {
    await this.#instructor?.command(command)
  }
}
