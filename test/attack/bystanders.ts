import { fork } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { expectOk, joinAt, openClassAt, until } from '../server/harness/classroom.ts'
import type { TestPage } from '../server/harness/classroom.ts'
import { nextMessage } from '../helpers/next-message.ts'

/**
 * A bystander class that plays on the same server during every attack. It runs in its own process, so that a busy
 * attacker does not distort its timing. If speed is measured, each page pings the room several times a second and
 * records the latency.
 */

/** Statistics since the last collection. The latencies include pings that are still unanswered. */
export interface BystanderStats {
  latencyMsMax: number
  p99Ms: number
  disconnected: number
}

const STUDENTS = 5
const PING_INTERVAL_MS = 100
const NEXT_ROUND_INTERVAL_MS = 5_000
const CHILD_FLAG = '--play'

export class Bystanders {
  readonly #child: ChildProcess
  private constructor(child: ChildProcess) {
    this.#child = child
  }

  static async join(url: string, measuresSpeed: boolean): Promise<Bystanders> {
    const child = fork(fileURLToPath(import.meta.url), [CHILD_FLAG, url, String(measuresSpeed)], { execArgv: [] })
    await nextMessage(child)
    return new Bystanders(child)
  }

  async collectStats(): Promise<BystanderStats> {
    const response = nextMessage<BystanderStats>(this.#child)
    this.#child.send('tell')
    return response
  }

  /** Pings from every page, and waits until all pings so far have been answered. Throws if one never is. */
  async waitUntilServed(): Promise<void> {
    const response = nextMessage<boolean>(this.#child)
    this.#child.send('probe')
    if (!(await response)) throw new Error('another class gets no answers')
  }

  leave(): void {
    if (this.#child.connected) this.#child.disconnect()
  }
}

async function play(url: string, measuresSpeed: boolean): Promise<void> {
  const { code, secret } = await openClassAt(url, 'The others')
  const instructor = await joinAt(url, code, { role: 'instructor', secret })
  const pages: TestPage[] = [instructor]
  for (let n = 1; n <= STUDENTS; n++) pages.push(await joinAt(url, code, { role: 'student', name: `Other ${n}` }))
  await expectOk(
    instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: STUDENTS, minutes: 10 }),
  )
  async function startRound(): Promise<void> {
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: true }))
  }
  await startRound()
  // The attacks on one server may outlast a round.
  setInterval(() => void (instructor.lobby.phase === 'debrief' && startRound()), NEXT_ROUND_INTERVAL_MS)
  let latencies: number[] = []
  const pendingPings = new Map<string, number>()
  for (const [index, page] of pages.entries()) {
    page.room.onMessage('pong', ({ n }: { n: number }) => {
      const key = `${index} ${n}`
      const atMs = pendingPings.get(key)
      pendingPings.delete(key)
      if (atMs !== undefined) latencies.push(performance.now() - atMs)
    })
  }
  let pingCount = 0
  function pingFromEveryPage(): void {
    pingCount++
    for (const [index, page] of pages.entries()) {
      page.clearReceived()
      if (page.closed !== null) continue
      pendingPings.set(`${index} ${pingCount}`, performance.now())
      page.room.send('ping', { n: pingCount })
    }
  }
  if (measuresSpeed) setInterval(pingFromEveryPage, PING_INTERVAL_MS)
  process.on('disconnect', () => process.exit())
  process.on('message', request => {
    if (request === 'probe') {
      pingFromEveryPage()
      const keys = [...pendingPings.keys()]
      return void until('the answers', () => keys.every(key => !pendingPings.has(key)))
        .catch(() => false)
        .then(isServed => process.send?.(isServed))
    }
    const nowMs = performance.now()
    const sorted = [...latencies, ...[...pendingPings.values()].map(atMs => nowMs - atMs)].sort((a, b) => a - b)
    latencies = []
    process.send?.({
      latencyMsMax: sorted.at(-1) ?? 0,
      p99Ms: sorted[Math.ceil(sorted.length * 0.99) - 1] ?? 0,
      disconnected: pages.filter(({ closed }) => closed !== null).length,
    } satisfies BystanderStats)
  })
  process.send?.('playing')
}

if (process.argv[2] === CHILD_FLAG) await play(process.argv[3] ?? '', process.argv[4] === 'true')
