import { RECORDS_PER_READ } from './limits.ts'

/**
 * Yields records in batches (keyset pagination), so that a long read blocks neither the disk nor the event loop. `read`
 * must return the first `limit` records from `fromSeq` on, in order. Its errors propagate.
 */
export async function* readInBatches<T extends { readonly seq: number }>(
  read: (batch: { fromSeq: number; limit: number }) => Promise<T[]>,
  fromSeq = 1,
): AsyncGenerator<T[]> {
  for (;;) {
    const batch = await read({ fromSeq, limit: RECORDS_PER_READ })
    const last = batch.at(-1)
    if (last === undefined) return
    yield batch
    if (batch.length < RECORDS_PER_READ) return
    fromSeq = last.seq + 1
  }
}
