import { unpackFacts } from '#shared/recording/packed-facts.ts'
import type { PackedFact } from '#shared/recording/packed-facts.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { InstructorCluster } from '#shared/wire/messages.ts'
import { decodeFrame } from './load-client.ts'
import type { Frame } from './load-client.ts'
import type { ClusterObservation, PageEvent } from './match.ts'

/** Page number of the instructor in the frame log. Students are numbered from 1. */
export const INSTRUCTOR_PAGE = 0
const CHUNK_BYTES = 64 * 1024 * 1024
/** Header of each frame: page number, length, arrival time and timestamp uncertainty. */
const HEADER_BYTES = 20

/**
 * Stores the frames of all pages for analysis after the run. It uses a few large buffers to avoid garbage collection
 * pauses, which would be measured as server delay.
 */
export class FrameLog {
  readonly #chunks: Buffer[] = [Buffer.allocUnsafeSlow(CHUNK_BYTES)]
  #offset = 0

  add(page: number, { atMs, uncertaintyMs, bytes }: Frame): void {
    let chunk = this.#chunks.at(-1)
    if (chunk === undefined || this.#offset + HEADER_BYTES + bytes.length > CHUNK_BYTES) {
      chunk?.fill(0, this.#offset)
      chunk = Buffer.allocUnsafeSlow(CHUNK_BYTES)
      this.#chunks.push(chunk)
      this.#offset = 0
    }
    chunk.writeUInt32BE(page, this.#offset)
    chunk.writeUInt32BE(bytes.length, this.#offset + 4)
    chunk.writeDoubleBE(atMs, this.#offset + 8)
    chunk.writeFloatBE(uncertaintyMs, this.#offset + 16)
    bytes.copy(chunk, this.#offset + HEADER_BYTES)
    this.#offset += HEADER_BYTES + bytes.length
  }

  /** Yields all frames in arrival order. Their bytes are views into the log's buffers. */
  *frames(): Generator<{ page: number; frame: Frame }> {
    for (const chunk of this.#chunks) {
      const end = chunk === this.#chunks.at(-1) ? this.#offset : CHUNK_BYTES
      for (let offset = 0; offset + HEADER_BYTES <= end;) {
        const length = chunk.readUInt32BE(offset + 4)
        if (length === 0) break
        const bytes = chunk.subarray(offset + HEADER_BYTES, offset + HEADER_BYTES + length)
        yield {
          page: chunk.readUInt32BE(offset),
          frame: { atMs: chunk.readDoubleBE(offset + 8), uncertaintyMs: chunk.readFloatBE(offset + 16), bytes },
        }
        offset += HEADER_BYTES + length
      }
    }
  }

  /** Returns the observations of each cluster. `clusterOf` gives the cluster of a student's page. */
  observe(clusterOf: (page: number) => number | null | undefined): ClusterObservation[] {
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
    for (const { page, frame } of this.frames()) {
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
    for (const { page, pageEvents } of allEvents) clusters[clusterOf(page) ?? -1]?.pageEvents.push(pageEvents)
    return clusters.map(item => ({ ...item, facts: unpackFacts(item.facts) }))
  }
}
