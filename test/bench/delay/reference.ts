import type { ChildProcess } from 'node:child_process'
import { createServer, connect } from 'node:net'
import type { AddressInfo } from 'node:net'
import { percentile } from '../measure.ts'
import { forkBenchProcess } from '../server-process.ts'
import { nextMessage } from '../../helpers/next-message.ts'
import { timestampUncertaintyMs } from './stall-detector.ts'
import type { Delivery } from './match.ts'

/**
 * Flag that starts the reference process, which shows what the machine itself can achieve at the same time. The process
 * writes a record to a socket, waits with a plain `setTimeout`, and writes the record again. Its delays are whole ms,
 * uniform over the default latency range.
 */
export const REFERENCE = '--reference'

const INTERVAL_MS = 25
const DELAY_MS_MIN = 1_500
const DELAY_MS_MAX = 6_000
/** A sequence number and a delay, each a big-endian uint32. */
const RECORD_BYTES = 8

/** Runs the reference process: reports its port to the parent and streams records to the client that connects. */
export function runReferenceProcess(): void {
  const server = createServer(socket => {
    socket.setNoDelay(true)
    let n = 0
    const timer = setInterval(() => {
      const delayMs = DELAY_MS_MIN + Math.floor(Math.random() * (DELAY_MS_MAX - DELAY_MS_MIN + 1))
      const record = Buffer.alloc(RECORD_BYTES)
      record.writeUInt32BE(++n, 0)
      record.writeUInt32BE(delayMs, 4)
      socket.write(record)
      setTimeout(() => socket.write(record), delayMs)
    }, INTERVAL_MS)
    socket.on('error', () => {})
    socket.on('close', () => {
      clearInterval(timer)
      process.exit(0)
    })
  })
  server.listen(0, '127.0.0.1', () => process.send?.((server.address() as AddressInfo).port))
}

/** Returns the 99th percentile of the reference's absolute error in ms, the unit of the limits on delays. */
export function referenceErrorMs(deliveries: readonly Delivery[]): number {
  return percentile(
    deliveries.map(({ requestedMs, measuredMs }) => Math.abs(measuredMs - requestedMs)),
    99,
  )
}

/** Starts the reference process. `stop` ends it and returns the measurements. */
export async function startReference(url: string): Promise<{ stop(): Delivery[] }> {
  const child: ChildProcess = forkBenchProcess(url, REFERENCE)
  const port = await nextMessage<number>(child)
  const socket = connect(port, '127.0.0.1')
  const firstArrivals = new Map<number, { atMs: number; uncertaintyMs: number }>()
  const deliveries: Delivery[] = []
  let buffered = Buffer.alloc(0)
  socket.on('data', (chunk: Buffer) => {
    const atMs = performance.now()
    const uncertaintyMs = timestampUncertaintyMs(atMs)
    buffered = Buffer.concat([buffered, chunk])
    for (; buffered.length >= RECORD_BYTES; buffered = buffered.subarray(RECORD_BYTES)) {
      const n = buffered.readUInt32BE(0)
      const first = firstArrivals.get(n)
      if (first === undefined) firstArrivals.set(n, { atMs, uncertaintyMs })
      else
        deliveries.push({
          requestedMs: buffered.readUInt32BE(4),
          measuredMs: atMs - first.atMs,
          sentAtMs: first.atMs,
          uncertaintyMs: Math.max(first.uncertaintyMs, uncertaintyMs),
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
