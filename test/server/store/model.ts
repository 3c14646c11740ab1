import * as fc from 'fast-check'
import type { Store } from '#server/store/types.ts'

/** The state of one class in the reference model of a store. */
interface ModelClass {
  epoch: number
  open: boolean
  inputs: (string | null)[]
}
export type Model = Map<string, ModelClass>
export const createModel = (): Model => new Map()

/**
 * A random call, with the result or error code that the model expects. `nextSeq` is the model's next sequence number,
 * without which an append would almost never succeed.
 */
export interface Operation {
  readonly text: string
  readonly classId: string
  run(store: Store, prefix: string, nextSeq: number): Promise<unknown>
  expected(model: Model): unknown
}

export const nextSeqOf = (model: Model, classId: string): number => (model.get(classId)?.inputs.length ?? 0) + 1

function owned(model: Model, id: string, epoch: number): ModelClass | string {
  const modelClass = model.get(id)
  return modelClass === undefined ? 'unknown-class' : modelClass.epoch === epoch ? modelClass : 'stale-owner'
}

const id = fc.constantFrom('A', 'B')
const epoch = fc.constantFrom(1, 1, 1, 1, 1, 2)

const create = id.map((classId): Operation => ({
  text: `create ${classId}`,
  classId,
  run: (store, prefix) =>
    store.createClass({ classId: prefix + classId, createdAtMs: 1, instructorSecretHash: '', body: null }),
  expected(model) {
    if (model.has(classId)) return 'class-taken'
    model.set(classId, { epoch: 1, open: true, inputs: [] })
    return { ownerEpoch: 1 }
  },
}))

const acquire = id.map((classId): Operation => ({
  text: `acquire ${classId}`,
  classId,
  run: (store, prefix) => store.acquire(prefix + classId),
  expected(model) {
    const modelClass = model.get(classId)
    return modelClass === undefined ? 'unknown-class' : { ownerEpoch: ++modelClass.epoch }
  },
}))

const claim = fc.tuple(id, epoch).map(([classId, expectedEpoch]): Operation => ({
  text: `claim ${classId} from ${expectedEpoch}`,
  classId,
  run: (store, prefix) => store.claim(prefix + classId, expectedEpoch, 'process'),
  expected(model) {
    const modelClass = owned(model, classId, expectedEpoch)
    return typeof modelClass === 'string' ? modelClass : { ownerEpoch: ++modelClass.epoch }
  },
}))

const close = fc.tuple(id, epoch).map(([classId, ownerEpoch]): Operation => ({
  text: `close ${classId} as ${ownerEpoch}`,
  classId,
  run: (store, prefix) => store.closeClass(prefix + classId, ownerEpoch, 5),
  expected(model) {
    const modelClass = owned(model, classId, ownerEpoch)
    if (typeof modelClass === 'string') return modelClass
    modelClass.open = false
    return undefined
  },
}))

const remove = fc.tuple(id, epoch).map(([classId, ownerEpoch]): Operation => ({
  text: `delete ${classId} as ${ownerEpoch}`,
  classId,
  run: (store, prefix) => store.deleteClass(prefix + classId, ownerEpoch),
  expected(model) {
    const modelClass = owned(model, classId, ownerEpoch)
    if (typeof modelClass === 'string') return modelClass
    model.delete(classId)
    return undefined
  },
}))

const author = fc.constantFrom('host', 'seat:1', null)
const append = fc
  .tuple(
    id,
    epoch,
    fc.constantFrom(0, 0, 0, 0, 0, 0, 1, -1),
    fc.array(fc.tuple(author, fc.integer({ min: 1, max: 6 })), { maxLength: 3 }),
  )
  .map(([classId, ownerEpoch, skew, inputs]): Operation => ({
    text: `append ${classId} as ${ownerEpoch}, off by ${skew}: ${JSON.stringify(inputs)}`,
    classId,
    run: (store, prefix, nextSeq) =>
      store.append(
        prefix + classId,
        ownerEpoch,
        nextSeq + skew,
        inputs.map(([by, clientSeq]) => ({ round: 1, cluster: null, author: by, clientSeq, body: { clientSeq } })),
      ),
    expected(model) {
      const modelClass = owned(model, classId, ownerEpoch)
      if (typeof modelClass === 'string') return modelClass
      if (!modelClass.open) return 'class-closed'
      if (skew !== 0) return 'sequence-gap'
      const keys = inputs.map(([by, clientSeq]) => (by === null ? null : `${by} ${clientSeq}`))
      const real = [...modelClass.inputs, ...keys].filter(key => key !== null)
      if (new Set(real).size < real.length) return 'duplicate-input'
      modelClass.inputs.push(...keys)
      return { lastSeq: modelClass.inputs.length }
    },
  }))

const lastSeq = id.map((classId): Operation => ({
  text: `lastSeq ${classId}`,
  classId,
  run: (store, prefix) => store.lastSeq(prefix + classId),
  expected: model => model.get(classId)?.inputs.length ?? 'unknown-class',
}))

const readAll = id.map((classId): Operation => ({
  text: `read ${classId}`,
  classId,
  run: async (store, prefix) =>
    (await store.read(prefix + classId)).map(({ author: by, clientSeq }) =>
      by === null ? null : `${by} ${clientSeq}`,
    ),
  expected: model => [...(model.get(classId)?.inputs ?? [])],
}))

/**
 * Generates mostly appends, and occasionally calls that acquire, claim, close or delete a class. A failing run prints
 * each `text`.
 */
export const operation: fc.Arbitrary<Operation> = fc.oneof(
  { arbitrary: create, weight: 4 },
  { arbitrary: append, weight: 20 },
  { arbitrary: acquire, weight: 1 },
  { arbitrary: claim, weight: 1 },
  { arbitrary: close, weight: 1 },
  { arbitrary: remove, weight: 1 },
  { arbitrary: lastSeq, weight: 2 },
  { arbitrary: readAll, weight: 2 },
)
