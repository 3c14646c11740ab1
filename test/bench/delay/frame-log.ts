import type { Frame } from './load-client.ts'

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
}
