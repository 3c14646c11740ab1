import type { Store } from '#server/store/types.ts'

/**
 * What an owner of class C does, in order: takes the class over, or writes to it with the last epoch that it was given.
 */
export type Deed = 'claim' | 'append'

interface Claimed {
  readonly epoch: number
  /** The last record that stood there at that moment. */
  readonly lastSeq: number
}

/**
 * Lets two owners of one class loose at the same time, each on a store of its own, and judges the log that they leave.
 * Gives a sentence for each record of an owner that another had replaced, and for each difference between the log and
 * what was acknowledged.
 */
export async function meet(
  stores: readonly [Store, Store],
  deeds: readonly [readonly Deed[], readonly Deed[]],
  classId: string,
): Promise<string[]> {
  await stores[0].createClass({ classId, createdAtMs: 1, hostSecretHash: '', body: null })
  const claims: Claimed[] = []
  const acknowledged = new Map<number, string>()

  async function live(store: Store, name: string, script: readonly Deed[]): Promise<void> {
    let epoch = 1
    let count = 0
    async function append(seq: number): Promise<void> {
      const body = `${name} as ${epoch}: ${++count}`
      try {
        await store.append(classId, epoch, seq, [{ round: epoch, cluster: null, author: name, clientSeq: count, body }])
      } catch {
        return // Refused; whether rightly is seen in the log.
      }
      acknowledged.set(seq, body)
    }
    for (const deed of script) {
      if (deed === 'claim') {
        // Asked together they are one transaction, so nothing comes between them.
        const [claimed, lastSeq] = await Promise.all([store.claim(classId), store.lastSeq(classId)])
        epoch = claimed.ownerEpoch
        claims.push({ epoch, lastSeq })
      } else {
        const next = (await store.lastSeq(classId)) + 1
        await Promise.all([append(next), append(next + 1)])
      }
    }
  }

  // At the end each tries once more, undisturbed: whoever is not the owner by then must fail.
  await Promise.all(deeds.map((script, index) => live(stores[index]!, `owner ${index}`, script)))
  await live(stores[0], 'the first of all', ['append'])

  const records = await stores[0].read(classId)
  return records
    .flatMap(({ seq, round: epoch, body }) => [
      ...claims
        .filter(claim => claim.epoch > epoch && seq > claim.lastSeq)
        .map(claim => `${seq} (${String(body)}) was written after the claim of ${claim.epoch}`),
      ...(acknowledged.get(seq) === body ? [] : [`${seq} (${String(body)}) was not acknowledged`]),
    ])
    .concat(
      [...acknowledged.keys()]
        .filter(seq => seq > records.length)
        .map(seq => `${seq} was acknowledged and is not there`),
    )
}
