import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { WebSocket, WebSocketServer } from 'ws'
import { forkBenchProcess, sleep, readUsage, requestUsage } from '../server-process.ts'
import { nextMessage } from '../../helpers/next-message.ts'

/**
 * Flag that starts the reference for the load test: a `ws` server that only sends frames of the same sizes, at the same
 * times, over the same number of connections. It responds to every request immediately and pings as often as the real
 * server.
 */
export const BARE = '--bare'

const PING_INTERVAL_MS = 3_000
const RESPONSE_BYTES = 12

/**
 * The frames of one direction: connection index, ms from the start, and size. Parallel arrays pass between processes
 * faster than objects.
 */
export interface Frames {
  connections: number[]
  atMs: number[]
  bytes: number[]
}

/**
 * Runs the bare server. It reports its port to the parent, answers usage requests, and replays any frames that it is
 * sent.
 */
export function runBareServer(): void {
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1', perMessageDeflate: false })
  const connections: WebSocket[] = []
  const response = Buffer.alloc(RESPONSE_BYTES)
  server.on('connection', (socket, request) => {
    connections[Number(request.url?.slice(1))] = socket
    socket.on('message', () => socket.send(response))
    const pingTimer = setInterval(() => socket.ping(), PING_INTERVAL_MS)
    socket.on('close', () => clearInterval(pingTimer))
  })
  server.on('listening', () => process.send?.((server.address() as AddressInfo).port))
  process.on('message', (message: 'usage' | 'stop' | Frames) => {
    if (message === 'stop') process.exit(0)
    if (message === 'usage') return void process.send?.(readUsage())
    replay(message, index =>
      connections[message.connections[index] ?? -1]?.send(Buffer.alloc(message.bytes[index] ?? 0)),
    )
  })
}

/** Calls `sendFrame` for each frame at its scheduled time. */
function replay({ atMs }: Frames, sendFrame: (index: number) => void): void {
  const startMs = performance.now()
  let next = 0
  const sendDue = (): void => {
    for (const nowMs = performance.now() - startMs; next < atMs.length && (atMs[next] ?? 0) <= nowMs; next++)
      sendFrame(next)
    if (next < atMs.length) setTimeout(sendDue, Math.max(0, (atMs[next] ?? 0) - (performance.now() - startMs)))
  }
  sendDue()
}

/** Returns the CPU time that the bare server needs for this traffic. `url` is the file to run as the server process. */
export async function measureBareCpuMs(
  url: string,
  count: number,
  down: Frames,
  up: Frames,
  durationMs: number,
): Promise<number> {
  const child: ChildProcess = forkBenchProcess(url, BARE)
  const port = await nextMessage<number>(child)
  const connections: WebSocket[] = []
  for (let n = 0; n < count; n++) {
    const socket = new WebSocket(`ws://127.0.0.1:${port}/${n}`, { perMessageDeflate: false })
    await once(socket, 'open')
    socket.on('message', () => {})
    connections.push(socket)
  }
  const before = await requestUsage(child)
  child.send(down)
  replay(up, index => connections[up.connections[index] ?? -1]?.send(Buffer.alloc(up.bytes[index] ?? 0)))
  await sleep(durationMs)
  const after = await requestUsage(child)
  child.send('stop')
  return after.cpuMs - before.cpuMs
}
