import { once } from 'node:events'
import { setTimeout as wait } from 'node:timers/promises'
import { fork } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { connectToRoom } from '#client/room/connection.ts'
import type { RoomConnection } from '#client/room/connection.ts'
import { createDialer } from '#client/room/join-room.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import { textOf } from './classroom.ts'
import { FlakyProxy } from './flaky-proxy.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { WAIT_MS } from '../../helpers/wait-limit.ts'

/**
 * Simulated students who use the browser's connection code. They run in a child process, so that SIGSTOP can suspend
 * them like closed laptops. Each student repeatedly sets a timeout to a unique value, so that every click can be found
 * in the recordings.
 */

/**
 * How a student disconnects: closes the tab and returns later, reloads the page, or changes network and leaves the old
 * socket half-open.
 */
export type LeaveMode = 'close' | 'reload' | 'change'
export const LEAVE_MODES: readonly LeaveMode[] = ['close', 'reload', 'change']

/**
 * One student's statistics. `lost` counts unintended disconnects, `left` counts deliberate ones, and `reconnectTimesMs`
 * has the duration of each reconnect.
 */
export interface StudentReport {
  name: string
  state: string
  node: string
  lost: number
  left: number
  reconnectTimesMs: number[]
  acknowledged: number[]
  notices: string[]
}

/** Returns whether a student has returned from every deliberate disconnect. */
export const isBack = ({ reconnectTimesMs, left }: StudentReport): boolean => reconnectTimesMs.length === left

type ChildRequest = { kind: 'tell' } | { kind: 'leave'; index: number; mode: LeaveMode; awayMs: number }

const CHILD_FLAG = '--laptops'
const FIRST_VALUE = 10_000
const VALUES_EACH = 1_700

export class Laptops {
  readonly #child: ChildProcess
  private constructor(child: ChildProcess) {
    this.#child = child
  }

  /**
   * Starts the child process and waits until all students have joined. `clickMs` is the mean interval between a
   * student's clicks.
   */
  static async join(url: string, code: string, students: number, clickMs = 200): Promise<Laptops> {
    const child = fork(fileURLToPath(import.meta.url), [CHILD_FLAG, url, code, String(students), String(clickMs)], {
      execArgv: [],
    })
    closeLater(() => {
      if (!child.kill('SIGCONT')) return undefined
      // A process that exits by itself saves its compiled code for the next one.
      child.disconnect()
      return once(child, 'exit')
    })
    const laptops = new Laptops(child)
    await laptops.#reply()
    return laptops
  }

  #reply(): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const onExit = (): void => reject(new Error('the laptops are gone'))
      this.#child.once('exit', onExit)
      this.#child.once('message', message => {
        this.#child.off('exit', onExit)
        resolve(message)
      })
    })
  }

  async fetchReports(): Promise<StudentReport[]> {
    const reply = this.#reply()
    this.#child.send({ kind: 'tell' } satisfies ChildRequest)
    return (await reply) as StudentReport[]
  }

  /** Waits until every student knows their node, and returns the reports. */
  async waitUntilSeated(): Promise<StudentReport[]> {
    return this.waitUntil(reports => reports.every(({ node }) => node !== ''))
  }

  /** Waits until the reports meet a condition, and returns them. Throws if they never do. */
  async waitUntil(isMet: (reports: StudentReport[]) => boolean): Promise<StudentReport[]> {
    for (const endMs = performance.now() + WAIT_MS; performance.now() < endMs; await wait(50)) {
      const reports = await this.fetchReports()
      if (isMet(reports)) return reports
    }
    throw new Error(`waited in vain for ${String(isMet)}`)
  }

  leave(index: number, mode: LeaveMode, awayMs: number): void {
    this.#child.send({ kind: 'leave', index, mode, awayMs } satisfies ChildRequest)
  }
  sleep(): void {
    this.#child.kill('SIGSTOP')
  }
  wake(): void {
    this.#child.kill('SIGCONT')
  }
}

class Laptop {
  readonly #code: string
  readonly #proxy: FlakyProxy
  readonly #clickMs: number
  readonly report: StudentReport
  /** Stands in for the browser window, which dispatches `online` after a network change. */
  readonly #browser = new EventTarget()
  #link: RoomConnection | null = null
  #token: string | null = null
  #value: number
  #wasLive = false
  /** When the current reconnect began, or null while connected. */
  #reconnectStartMs: number | null = null

  constructor(index: number, code: string, proxy: FlakyProxy, clickMs: number) {
    this.#code = code
    this.#proxy = proxy
    this.#clickMs = clickMs
    this.#value = FIRST_VALUE + index * VALUES_EACH
    this.report = {
      name: `Student ${index + 1}`,
      state: '',
      node: '',
      lost: 0,
      left: 0,
      reconnectTimesMs: [],
      acknowledged: [],
      notices: [],
    }
  }

  open(): void {
    const { report } = this
    // A link subscribes to the global `addEventListener`, so point that at this laptop.
    Object.assign(globalThis, { addEventListener: this.#browser.addEventListener.bind(this.#browser) })
    const link = connectToRoom(
      this.#code,
      () => ({ role: 'student', name: report.name, ...(this.#token === null ? {} : { token: this.#token }) }),
      {
        welcome: ({ token }) => {
          this.#token = token
        },
        notice: notice => {
          report.notices.push(textOf(notice))
        },
        self: ({ self }) => {
          report.node = self.id
          if (this.#reconnectStartMs !== null) report.reconnectTimesMs.push(performance.now() - this.#reconnectStartMs)
          this.#reconnectStartMs = null
        },
      },
      createDialer(() => this.#proxy.url),
    )
    this.#link = link
    link.state.subscribe(state => {
      report.state = state
      if (state === 'lost' && this.#wasLive && this.#reconnectStartMs === null) report.lost++
      this.#wasLive = state === 'live'
    })
    void this.#click(link)
  }

  async #click(link: RoomConnection): Promise<void> {
    while (this.#link === link) {
      await wait(drawBetween(1, 'click', this.#value, 0, this.#clickMs / 2, this.#clickMs * 1.5))
      if (link.lobby.value?.phase !== 'round' || link.lobby.value.paused || this.#link !== link) continue
      const value = ++this.#value
      const answer = await link.request('act', { action: { kind: 'set-timeout', timeoutMs: value } })
      if (answer.ok) this.report.acknowledged.push(value)
    }
  }

  async leave(mode: LeaveMode, awayMs: number): Promise<void> {
    this.report.left++
    if (mode === 'change') {
      this.#reconnectStartMs = performance.now()
      this.#proxy.switchNetwork()
      this.#browser.dispatchEvent(new Event('online'))
      return
    }
    this.#link?.close()
    this.#link = null
    if (mode === 'close') await wait(awayMs)
    this.#reconnectStartMs = performance.now()
    this.open()
  }
}

async function play(url: string, code: string, students: number, clickMs: number): Promise<void> {
  process.on('disconnect', () => process.exit())
  const laptops: Laptop[] = []
  for (let index = 0; index < students; index++)
    laptops.push(new Laptop(index, code, await FlakyProxy.to(() => Number(new URL(url).port)), clickMs))
  for (const laptop of laptops) {
    laptop.open()
    // Join one at a time, so that the seating is predictable.
    while (laptop.report.state !== 'live') await wait(5)
  }
  process.on('message', (request: ChildRequest) => {
    if (request.kind === 'tell') process.send?.(laptops.map(({ report }) => report))
    else void laptops[request.index]?.leave(request.mode, request.awayMs)
  })
  process.send?.('here')
}

if (process.argv[2] === CHILD_FLAG)
  await play(process.argv[3] ?? '', process.argv[4] ?? '', Number(process.argv[5]), Number(process.argv[6]))
