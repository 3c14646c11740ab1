// The worker thread that encodes stored log records as the text of a recording, so that encoding does not block running
// classes.

import { on } from 'node:events'
import { pipeline } from 'node:stream/promises'
import { buffer } from 'node:stream/consumers'
import { parentPort } from 'node:worker_threads'
import type { MessagePort } from 'node:worker_threads'
import { createGzip } from 'node:zlib'
import { createAnonymiser } from '#shared/recording/anonymise.ts'
import { encodeLine } from '#shared/recording/format.ts'
import type { RecordingEntry, RecordingHeader } from '#shared/recording/format.ts'

/**
 * A job to encode one recording. The worker posts 'more' on `port` and receives the next batch of entries as JSON
 * strings, or null after the last. It then posts the `EncodedRecording`. If the port closes earlier, the job failed or
 * was cancelled.
 */
export interface EncodingJob {
  readonly port: MessagePort
  readonly header: RecordingHeader
  /** Whether to include text that users typed, such as questions and bookmark notes. */
  readonly includesTypedText: boolean
}

export interface EncodedRecording {
  /** The text of the recording, compressed with gzip. */
  readonly packed: Uint8Array
  /** The seats that a student played at some point. */
  readonly playedSeats: ReadonlySet<number>
}

async function encode({ port, header, includesTypedText }: EncodingJob): Promise<EncodedRecording> {
  const playedSeats = new Set(header.settings.playedBy.flatMap((by, seat) => (by === 'student' ? [seat] : [])))
  const strip = createAnonymiser()
  const encodeBody = (body: string): string => {
    // The cast is safe because only this program writes the store. A replay validates each line anyway.
    const entry = JSON.parse(body) as RecordingEntry
    if (entry.t === 'input' && entry.input.kind === 'seat' && entry.input.playedBy === 'student')
      playedSeats.add(entry.input.seat)
    return `${encodeLine(includesTypedText ? entry : strip(entry))}\n`
  }
  const parts = on(port, 'message', { close: ['close'] }) as AsyncIterable<[string[] | null]>
  async function* text(): AsyncGenerator<string> {
    yield `${encodeLine(header)}\n`
    port.postMessage('more')
    for await (const [bodies] of parts) {
      if (bodies === null) return
      yield bodies.map(encodeBody).join('')
      port.postMessage('more')
    }
  }
  return { packed: await pipeline(text, createGzip(), buffer), playedSeats }
}

parentPort?.on('message', (job: EncodingJob) => {
  encode(job).then(
    encoded => job.port.postMessage(encoded),
    () => job.port.close(),
  )
})
