import { on } from 'node:events'
import { pipeline } from 'node:stream/promises'
import { buffer } from 'node:stream/consumers'
import { parentPort } from 'node:worker_threads'
import type { MessagePort } from 'node:worker_threads'
import { createGzip } from 'node:zlib'
import { withoutTypedWords } from '#shared/recording/anonymise.ts'
import { encodeLine } from '#shared/recording/format.ts'
import type { Entry, Header } from '#shared/recording/format.ts'

/** The thread that turns stored records into the text of a recording, so that no class waits while it is done. */

/**
 * One recording. On `port` the thread says 'more' and is given the next entries, each as JSON, or null after the last;
 * then it says `Encoded`. A port that closes before that has failed, or was given up.
 */
export interface EncodingJob {
  readonly port: MessagePort
  readonly header: Header
  /** With the words that people typed. */
  readonly isWhole: boolean
}

export interface Encoded {
  /** The text of the recording, packed with gzip. */
  readonly packed: Uint8Array
  /** The seats that a student played at any time. */
  readonly playedSeats: ReadonlySet<number>
}

async function encode({ port, header, isWhole }: EncodingJob): Promise<Encoded> {
  const playedSeats = new Set(header.settings.playedBy.flatMap((by, seat) => (by === 'student' ? [seat] : [])))
  const strip = withoutTypedWords()
  const lineOf = (body: string): string => {
    // What stands in the store was written by this program; whoever replays the text checks it line by line.
    const entry = JSON.parse(body) as Entry
    if (entry.t === 'input' && entry.input.kind === 'seat' && entry.input.playedBy === 'student')
      playedSeats.add(entry.input.seat)
    return `${encodeLine(isWhole ? entry : strip(entry))}\n`
  }
  const parts = on(port, 'message', { close: ['close'] }) as AsyncIterable<[string[] | null]>
  async function* text(): AsyncGenerator<string> {
    yield `${encodeLine(header)}\n`
    port.postMessage('more')
    for await (const [bodies] of parts) {
      if (bodies === null) return
      yield bodies.map(lineOf).join('')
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
