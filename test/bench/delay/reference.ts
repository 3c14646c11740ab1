import type { ChildProcess } from 'node:child_process'
import { createServer, connect } from 'node:net'
import type { AddressInfo } from 'node:net'
import { otherSide, nextMessage } from '../served.ts'
import { doubtMs } from './awake.ts'
import type { Delivery } from './match.ts'

/**
 * Flag that starts the reference process, which shows what the machine itself can achieve at the same time. The process
 * writes a record to a socket, waits with a plain `setTimeout`, and writes the record again. Its delays are whole ms,
 * uniform over the default latency range.
 */
export const REFERENCE = '--reference'

const EVERY_MS = 25
const DELAY_MS_MIN = 1_500
const DELAY_MS_MAX = 6_000
/** A sequence number and a delay, each a big-endian uint32. */
const WORD_BYTES = 8

/** Runs the reference process: reports its port to the parent and streams records to the client that connects. */
export function refer(): void {
  const server = createServer(socket => {
    socket.setNoDelay(true)
    let n = 0
    const timer = setInterval(() => {
      const delayMs = DELAY_MS_MIN + Math.floor(Math.random() * (DELAY_MS_MAX - DELAY_MS_MIN + 1))
      const word = Buffer.alloc(WORD_BYTES)
      word.writeUInt32BE(++n, 0)
      word.writeUInt32BE(delayMs, 4)
      socket.write(word)
      setTimeout(() => socket.write(word), delayMs)
    }, EVERY_MS)
    socket.on('error', () => {})
    socket.on('close', () => {
      clearInterval(timer)
      process.exit(0)
    })
  })
  server.listen(0, '127.0.0.1', () => process.send?.((server.address() as AddressInfo).port))
}

/** Starts the reference process. `stop` ends it and returns the measurements. */
export async function startReference(url: string): Promise<{ stop(): Delivery[] }> {
  const child: ChildProcess = otherSide(url, REFERENCE)
  const port = await nextMessage<number>(child)
  const socket = connect(port, '127.0.0.1')
  const firstArrivals = new Map<number, { atMs: number; doubt: number }>()
  const deliveries: Delivery[] = []
  let rest = Buffer.alloc(0)
  socket.on('data', chunk => {
    const atMs = performance.now()
    const doubt = doubtMs(atMs)
    rest = Buffer.concat([rest, chunk])
    for (; rest.length >= WORD_BYTES; rest = rest.subarray(WORD_BYTES)) {
      const n = rest.readUInt32BE(0)
      const first = firstArrivals.get(n)
      if (first === undefined) firstArrivals.set(n, { atMs, doubt })
      else
        deliveries.push({
          requestedMs: rest.readUInt32BE(4),
          measuredMs: atMs - first.atMs,
          sentAtMs: first.atMs,
          doubtMs: Math.max(first.doubt, doubt),
        })
    }
  })
  return {
    stop: () => {
      socket.destroy()
      return deliveries
    },
  }
}
