import { RECORDS_READ } from './limits.ts'

/**
 * Yields records in batches (keyset pagination), so that a long read blocks neither the disk nor the event loop. `read`
 * must return the first `limit` records from `fromSeq` on, in order. Its errors propagate.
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
