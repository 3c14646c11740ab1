// One class of the failover drill. Its pages use the browser's own connection code, so they reconnect and resend as
// real ones do. Each action sets a timeout to a value that is unique in the class, so that it can be found in the
// recordings. Nobody ever presses Resume.

import { setTimeout as sleep } from 'node:timers/promises'
import { connectToRoom } from '#client/room/connection.ts'
import type { RoomConnection } from '#client/room/connection.ts'
import { createDialer } from '#client/room/join-room.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { CreatedClass, InstructorCommand } from '#shared/wire/messages.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import { parseRecording, replay } from '../../helpers/recordings.ts'
import { openClassAt, until } from '../harness/classroom.ts'

const FIRST_VALUE = 20_000
const CLUSTER_SIZE = 5

/** An action that the server acknowledged. The times are on the clock of `performance.now()`. */
interface Acknowledgement {
  readonly value: number
  readonly sentAtMs: number
  readonly atMs: number
}

export class DrillClass {
  readonly opened: CreatedClass
  readonly acknowledgements: Acknowledgement[] = []
  /** How often a page of this class has lost its connection. */
  disconnects = 0
  readonly #url: string
  readonly #instructor: RoomConnection
  readonly #students: RoomConnection[] = []
  #recordingIds: string[] = []
  #nextValue = FIRST_VALUE
  #isPlaying = true

  private constructor(url: string, opened: CreatedClass) {
    this.#url = url
    this.opened = opened
    this.#instructor = this.#connect(() => ({ role: 'instructor', secret: opened.secret }), {
      recordings: ({ recordings }) => (this.#recordingIds = recordings.map(({ id }) => id)),
    })
  }

  /** Opens a class and starts a round, in which each student acts every `actionIntervalMs` on average. */
  static async start(url: string, studentCount: number, actionIntervalMs: number): Promise<DrillClass> {
    const drillClass = new DrillClass(url, await openClassAt(url))
    for (let n = 1; n <= studentCount; n++) drillClass.#addStudent(`Student ${n}`)
    await until('all pages to join', () => drillClass.#pages.every(({ state }) => state.value === 'live'))
    const setUp = { missionId: 'election', level: 'L0', clusterSize: CLUSTER_SIZE, minutes: 10 } as const
    await drillClass.#command({ kind: 'set-up', ...setUp })
    await drillClass.#command({ kind: 'brief' })
    await drillClass.#command({ kind: 'start', chaos: false })
    for (const student of drillClass.#students) void drillClass.#play(student, actionIntervalMs)
    return drillClass
  }

  get #pages(): RoomConnection[] {
    return [this.#instructor, ...this.#students]
  }

  /** Returns whether all pages are connected to a running round that has accepted an action sent after `sinceMs`. */
  isBack(sinceMs: number): boolean {
    return (
      this.#pages.every(({ state, lobby }) => state.value === 'live' && lobby.value?.paused === false) &&
      this.acknowledgements.some(({ sentAtMs }) => sentAtMs > sinceMs)
    )
  }

  /** Ends the round, and returns how often its recordings hold each value. Throws if one does not replay. */
  async finish(): Promise<Map<number, number>> {
    this.#isPlaying = false
    await this.#command({ kind: 'end' })
    await until('the recordings', () => this.#recordingIds.length > 0)
    const counts = new Map<number, number>()
    for (const id of this.#recordingIds) {
      const read = parseRecording(await (await fetch(`${this.#url}/api/recordings/${id}`)).text())
      if (!read.ok) throw new Error(`recording ${id}: ${read.error}`)
      const { damage, digestOk, closed } = replay(read.recording, read.damage)
      if (damage !== null || !digestOk || !closed) throw new Error(`recording ${id} does not replay`)
      for (const input of inputsOf(read.recording)) {
        if (input.kind !== 'act') continue
        const value = Number(input.action['timeoutMs'])
        counts.set(value, (counts.get(value) ?? 0) + 1)
      }
    }
    return counts
  }

  close(): void {
    this.#isPlaying = false
    for (const page of this.#pages) page.close()
  }

  #connect(options: Parameters<typeof connectToRoom>[1], handlers: Parameters<typeof connectToRoom>[2]) {
    const page = connectToRoom(
      this.opened.code,
      options,
      handlers,
      createDialer(() => this.#url),
    )
    let wasLive = false
    page.state.subscribe(state => {
      if (wasLive && state !== 'live') this.disconnects++
      wasLive = state === 'live'
    })
    return page
  }

  #addStudent(name: string): void {
    let token: string | undefined
    this.#students.push(
      this.#connect(() => ({ role: 'student', name, ...(token !== undefined && { token }) }), {
        welcome: welcome => (token = welcome.token),
      }),
    )
  }

  async #command(command: InstructorCommand): Promise<void> {
    const result = await this.#instructor.request('command', { command })
    if (!result.ok) throw new Error(`${command.kind} was refused: ${JSON.stringify(result.reason)}`)
  }

  async #play(student: RoomConnection, intervalMs: number): Promise<void> {
    for (let n = 0; ; n++) {
      await sleep(drawBetween(1, 'pause', this.#students.indexOf(student), n, 0, 2 * intervalMs))
      if (!this.#isPlaying) return
      const value = this.#nextValue++
      const sentAtMs = performance.now()
      const result = await student.request('act', { action: { kind: 'set-timeout', timeoutMs: value } })
      if (result.ok) this.acknowledgements.push({ value, sentAtMs, atMs: performance.now() })
    }
  }
}
