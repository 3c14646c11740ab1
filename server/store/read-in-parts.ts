import { RECORDS_READ } from './limits.ts'

/**
 * Goes through records of any number, a part at a time (keyset pagination): between two parts the disk and the thread
 * serve others. `read` gives the first `limit` records from `fromSeq` on, in order; what it throws ends the reading.
 */
export async function* readInParts<T extends { readonly seq: number }>(
  read: (part: { fromSeq: number; limit: number }) => Promise<T[]>,
  fromSeq = 1,
): AsyncGenerator<T[]> {
  for (;;) {
    const part = await read({ fromSeq, limit: RECORDS_READ })
    const last = part.at(-1)
    if (last === undefined) return
    yield part
    if (part.length < RECORDS_READ) return
    fromSeq = last.seq + 1
  }
}
