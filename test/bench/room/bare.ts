import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { WebSocket, WebSocketServer } from 'ws'
import { otherSide, pause, nextMessage, usage } from '../served.ts'
import type { Usage } from '../served.ts'

/**
 * Flag that starts the reference for the load test: a `ws` server that only sends frames of the same sizes, at the same
 * times, over the same number of connections. It responds to every request immediately and pings as often as the real
 * server.
 */
export const BARE = '--bare'

const PULSE_MS = 3_000
const ANSWER_BYTES = 12

/**
 * The frames of one direction: connection index, ms from the start, and size. Parallel arrays pass between processes
 * faster than objects.
 */
export interface Frames {
  lines: number[]
  atMs: number[]
  bytes: number[]
}

/**
 * Runs the bare server. It reports its port to the parent, answers usage requests, and replays any frames that it is
 * sent.
 */
export function runBareServer(): void {
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1', perMessageDeflate: false })
  const lines: WebSocket[] = []
  const answer = Buffer.alloc(ANSWER_BYTES)
  server.on('connection', (line, request) => {
    lines[Number(request.url?.slice(1))] = line
    line.on('message', () => line.send(answer))
    const pulse = setInterval(() => line.ping(), PULSE_MS)
    line.on('close', () => clearInterval(pulse))
  })
  server.on('listening', () => process.send?.((server.address() as AddressInfo).port))
  process.on('message', (word: 'usage' | 'stop' | Frames) => {
    if (word === 'stop') process.exit(0)
    if (word === 'usage') {
      const { user, system } = process.cpuUsage()
      return void process.send?.({
        cpuMs: (user + system) / 1_000,
        rssMb: process.memoryUsage().rss / 1_048_576,
        loop: { p50Ms: 0, p99Ms: 0, worstMs: 0 },
      } satisfies Usage)
    }
    replay(word, at => lines[word.lines[at] ?? -1]?.send(Buffer.alloc(word.bytes[at] ?? 0)))
  })
}

/** Calls `sendFrame` for each frame at its scheduled time. */
function replay({ atMs }: Frames, sendFrame: (at: number) => void): void {
  const beganMs = performance.now()
  let next = 0
  const go = (): void => {
    for (const nowMs = performance.now() - beganMs; next < atMs.length && (atMs[next] ?? 0) <= nowMs; next++)
      sendFrame(next)
    if (next < atMs.length) setTimeout(go, Math.max(0, (atMs[next] ?? 0) - (performance.now() - beganMs)))
  }
  go()
}

/** Returns the CPU time that the bare server needs for this traffic. `url` is the file to run as the server process. */
export async function bareCpuMs(
  url: string,
  count: number,
  down: Frames,
  up: Frames,
  lastsMs: number,
): Promise<number> {
  const child: ChildProcess = otherSide(url, BARE)
  const port = await nextMessage<number>(child)
  const lines: WebSocket[] = []
  for (let n = 0; n < count; n++) {
    const line = new WebSocket(`ws://127.0.0.1:${port}/${n}`, { perMessageDeflate: false })
    await once(line, 'open')
    line.on('message', () => {})
    lines.push(line)
  }
  const before = await usage(child)
  child.send(down)
  replay(up, at => lines[up.lines[at] ?? -1]?.send(Buffer.alloc(up.bytes[at] ?? 0)))
  await pause(lastsMs)
  const after = await usage(child)
  child.send('stop')
  return after.cpuMs - before.cpuMs
}
