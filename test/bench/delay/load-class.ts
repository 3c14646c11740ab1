import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { Json, NodeId } from '#shared/sim/model/types.ts'
import { unpackFacts } from '#shared/recording/packed-facts.ts'
import type { PackedFact } from '#shared/recording/packed-facts.ts'
import type { InstructorCluster, InstructorCommand, MessagesToClient } from '#shared/wire/messages.ts'
import { openClassAt, until } from '../../server/harness/classroom.ts'
import { sleep } from '../server-process.ts'
import { LoadClient, decodeFrame, frameTypeOf } from './load-client.ts'
import type { Frame } from './load-client.ts'
import type { ClusterObservation, PageEvent } from './match.ts'
import { ScriptedStudent } from './scripted-student.ts'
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
}
export interface PlannedFault {
  type: string
  params: { readonly [name: string]: Json }
  durationMs: number | null
}

interface Student {
  page: LoadClient
  cluster: number | null
}
/** Page number of the instructor in the frame log. Students are numbered from 1. */
export const INSTRUCTOR_PAGE = 0
const ROUND_OVER_MS_MAX = 20_000
const RETRY_DELAY_MS = 200
/** Matches the ping interval of the real client. */
const PING_EVERY_MS = 2_000

/** Time and size of one frame to or from a page. */
export interface FrameSize {
  page: number
  atMs: number
  bytes: number
}

/**
 * Frames of all pages that are waiting to be decoded. Decoding is deferred to the end of the event loop turn, so that
 * it does not delay the timestamps of other frames.
 */
const unread: { frame: Frame; read(frame: Frame): void }[] = []
let isReading = false
/** Numbers the instructors' addresses, because the server limits the new classes of one address. */
let classCount = 0

function deferRead(frame: Frame, read: (frame: Frame) => void): void {
  unread.push({ frame, read })
  if (isReading) return
  isReading = true
  setImmediate(() => {
    isReading = false
    for (const item of unread.splice(0)) item.read(item.frame)
  })
}

/** One class under load, with a `LoadClient` for its instructor and for each student. */
export class LoadClass {
  readonly plan: LoadPlan
  readonly #students: Student[] = []
  readonly #frameLog = new FrameLog()
  readonly #answers = new Map<number, MessagesToClient['nack'] | null>()
  readonly #timers = new Set<NodeJS.Timeout>()
  readonly #pingTimers: NodeJS.Timeout[] = []
  #instructor: LoadClient | null = null
  #playing = false
  #commandSeq = 0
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
    const { code, secret } = await openClassAt(url, title, { 'x-forwarded-for': `192.0.2.${++classCount}` })
    this.#instructor = await LoadClient.join(url, code, { role: 'instructor', secret }, frame =>
      this.#handleInstructorFrame(frame),
    )
    for (let n = 0; n < students; n++) await this.#enrol(url, code, `Student ${n + 1}`)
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
    const clusters: { facts: PackedFact[]; clockOffsetsMs: { [node: NodeId]: number }; pageEvents: PageEvent[] }[] = []
    const nodes = new Map<number, NodeId>()
    const open = ({ cluster, nodes: ids, clockOffsetsMs, facts }: InstructorCluster): void => {
      clusters[cluster] = {
        facts: [...facts],
        clockOffsetsMs: Object.fromEntries(ids.map((node, seat) => [node, clockOffsetsMs[seat] ?? 0])),
        pageEvents: [],
      }
    }
    const allEvents: { page: number; pageEvents: PageEvent }[] = []
    for (const { page, frame } of this.#frameLog.frames()) {
      const message = decodeFrame(frame)
      if (message.type === 'instructorView') message.body.clusters.forEach(open)
      if (message.type === 'facts') clusters[message.body.cluster]?.facts.push(...message.body.facts)
      if (message.type === 'self') nodes.set(page, message.body.self.id)
      if (message.type !== 'step') continue
      const node = nodes.get(page)
      if (node === undefined) throw new Error('a page was told of a step before it was told of its node')
      for (const fact of message.body.visibleFacts)
        if (fact.kind === 'sent' || fact.kind === 'delivered')
          allEvents.push({
            page,
            pageEvents: { node, visibleFact: fact, atMs: frame.atMs, uncertaintyMs: frame.uncertaintyMs },
          })
    }
    for (const { page, pageEvents } of allEvents)
      clusters[this.#students[page - 1]?.cluster ?? -1]?.pageEvents.push(pageEvents)
    return clusters.map(item => ({ ...item, facts: unpackFacts(item.facts) }))
  }

  /** Returns all logged frames with their page numbers. */
  traffic(): Iterable<{ page: number; frame: Frame }> {
    return this.#frameLog.frames()
  }

  /** Returns the room-state patches, which `traffic` does not include. */
  patches(): FrameSize[] {
    return [this.#instructor, ...this.#students.map(({ page }) => page)].flatMap((client, page) =>
      (client?.patches ?? []).map(item => ({ page, ...item })),
    )
  }

  /** Number of students whose connection has closed. */
  get disconnectedCount(): number {
    return this.#students.filter(({ page }) => !page.open).length
  }

  leave(): void {
    for (const timer of this.#pingTimers) clearInterval(timer)
    this.#instructor?.leave()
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
    student = { page, cluster: null }
    this.#students.push(student)
    for (const frame of earlyFrames) this.#handleStudentFrame(student, player, frame, number)
    if (this.plan.pings !== true) return
    let pings = 0
    this.#pingTimers.push(setInterval(() => this.#recordSent(number, page.send('ping', { n: ++pings })), PING_EVERY_MS))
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
    for (const { afterMs, action } of player.handleMessage(message)) {
      const timer = setTimeout(() => {
        this.#timers.delete(timer)
        if (!this.#playing) return
        this.acts++
        const seq = student.page.nextSeq()
        this.#actedAtMs.set(`${number} ${seq}`, performance.now())
        this.#recordSent(number, student.page.send('act', { seq, action }))
      }, afterMs)
      this.#timers.add(timer)
    }
  }

  #handleInstructorFrame(frame: Frame): void {
    const type = frameTypeOf(frame)
    if (type === 'instructorView' || type === 'facts') this.#frameLog.add(INSTRUCTOR_PAGE, frame)
    if (type !== 'ack' && type !== 'nack') return
    const message = decodeFrame(frame)
    if (message.type === 'ack') this.#answers.set(message.body.seq, null)
    if (message.type === 'nack') this.#answers.set(message.body.seq, message.body)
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
    const seq = ++this.#commandSeq
    this.#instructor?.send('command', { seq, command })
    await until(`an answer to ${command.kind}`, () => this.#answers.has(seq), 60_000)
    const reason = this.#answers.get(seq) ?? null
    if (reason !== null) throw new Error(`${command.kind} was refused: ${JSON.stringify(reason)}`)
  }
}
