import type { Store } from '#server/store/types.ts'

/** One step of an owner: acquire the class, or append with the last epoch that it received. */
export type OwnerStep = 'acquire' | 'append'

interface Acquisition {
  readonly epoch: number
  /** The last sequence number at the time of the acquisition. */
  readonly lastSeq: number
}

/**
 * Runs two owners of one class concurrently, each on its own store, and checks the resulting log. Returns a sentence
 * for each record that a stale owner wrote, and for each difference between the log and the acknowledged appends.
 */
export async function raceOwners(
  stores: readonly [Store, Store],
  scripts: readonly [readonly OwnerStep[], readonly OwnerStep[]],
  classId: string,
): Promise<string[]> {
  await stores[0].createClass({ classId, createdAtMs: 1, instructorSecretHash: '', body: null })
  const acquisitions: Acquisition[] = []
  const acknowledged = new Map<number, string>()

  async function runOwner(store: Store, name: string, script: readonly OwnerStep[]): Promise<void> {
    let epoch = 1
    let count = 0
    async function append(seq: number): Promise<void> {
      const body = `${name} as ${epoch}: ${++count}`
      try {
        await store.append(classId, epoch, seq, [{ round: epoch, cluster: null, author: name, clientSeq: count, body }])
      } catch {
        return // Refused. The log shows whether that was correct.
      }
      acknowledged.set(seq, body)
    }
    for (const step of script) {
      if (step === 'acquire') {
        // Issued together, so that no other write comes between the two calls.
        const [acquired, lastSeq] = await Promise.all([store.acquire(classId), store.lastSeq(classId)])
        epoch = acquired.ownerEpoch
        acquisitions.push({ epoch, lastSeq })
      } else {
        const next = (await store.lastSeq(classId)) + 1
        await Promise.all([append(next), append(next + 1)])
      }
    }
  }

  // Finally, an owner with epoch 1 appends once more, which must fail if the class has been acquired since.
  await Promise.all(scripts.map((script, index) => runOwner(stores[index]!, `owner ${index}`, script)))
  await runOwner(stores[0], 'the first of all', ['append'])

  const records = await stores[0].read(classId)
  return records
    .flatMap(({ seq, round: epoch, body }) => [
      ...acquisitions
        .filter(acquisition => acquisition.epoch > epoch && seq > acquisition.lastSeq)
        .map(acquisition => `${seq} (${String(body)}) was written after the claim of ${acquisition.epoch}`),
      ...(acknowledged.get(seq) === body ? [] : [`${seq} (${String(body)}) was not acknowledged`]),
    ])
    .concat(
      [...acknowledged.keys()]
        .filter(seq => seq > records.length)
        .map(seq => `${seq} was acknowledged and is not there`),
    )
}
