import { describe, expect, test } from 'vitest'
import type { Operation } from '#shared/consistency/history.ts'
import { realTimeOrder } from '#shared/consistency/linearizable/order.ts'
import { explainViolation, showsAnomaly, anomalyDetectors } from '#shared/consistency/linearizable/explain/anomalies.ts'
import { models } from '#shared/consistency/models/index.ts'
import type { Json } from '#shared/util/json.ts'
import { hasOrder } from '../../../server/cli/checker/orders/has-order.ts'
import { orders } from './partitions.ts'
import { anomalyMutations } from './anomaly-mutations.ts'
import { withMutations } from './mutation.ts'
import { compareDetectors } from './witnesses.ts'
import type { AnomaliesModule } from './witnesses.ts'
import { sampleSize } from '../../../helpers/sample-sizes.ts'

const types = Object.keys(models)
const COUNT = sampleSize({ test: 1_500, soak: 100_000 })

describe('anomaly detectors match only histories for which brute force finds no order', () => {
  describe.each(orders)('with %s', (_, before) => {
    test.each(types)('in random histories: %s', type => {
      const compared = compareDetectors(anomalyDetectors, type, before, COUNT)
      expect(compared.fault).toBeNull()
      // Program order constrains little, so some anomalies may never occur under it.
      const rare = before === realTimeOrder ? COUNT / 3_000 : 0
      expect([...compared.matchCounts].filter(([, count]) => count < rare)).toEqual([])
    })
  })

  test.each(anomalyMutations)('the comparison detects a mutation: %s: %s', async (type, _, changes) => {
    expect(
      await withMutations(
        'linearizable/explain/anomalies.ts',
        changes,
        (mutant: AnomaliesModule) => compareDetectors(mutant.anomalyDetectors, type, realTimeOrder, COUNT).fault,
      ),
    ).not.toBeNull()
  })
})

let id = 0
type Span = readonly [call: number, ret: number | null]
const op = (client: number, f: string, arg: Json, [call, ret]: Span, result?: Json): Operation => ({
  id: id++,
  client,
  f,
  key: null,
  arg,
  status: ret === null ? 'info' : 'ok',
  call,
  ret,
  result,
})
const write = (client: number, value: Json, span: Span): Operation => op(client, 'write', value, span)
const read = (client: number, value: Json, span: Span): Operation => op(client, 'read', null, span, value)
const cas = (client: number, from: Json, to: Json, span: Span, result?: boolean): Operation =>
  op(client, 'cas', [from, to], span, result)
const get = (client: number, value: string, span: Span): Operation => op(client, 'get', null, span, value)
const append = (client: number, value: string, span: Span): Operation => op(client, 'append', value, span)
const add = (client: number, value: Json, span: Span): Operation => op(client, 'add', value, span)
const lock = (client: number, span: Span): Operation => op(client, 'acquire', client, span)
const unlock = (client: number, span: Span): Operation => op(client, 'release', client, span)

/** A violation for each anomaly with its sentence, followed by similar histories that are valid. */
const cases: [
  type: string,
  anomaly: string,
  from: readonly Json[],
  operations: Operation[],
  sentence: string,
  ...nearMisses: Operation[][],
][] = [
  [
    'write-once',
    'two-values',
    [null],
    [op(1, 'propose', 1, [0, 3], 1), op(2, 'propose', 2, [1, 2], 2)],
    'Client 1 proposed 1 and got 1, but client 2 proposed 2 and got 2. The value can be set only once.',
    [op(1, 'propose', 1, [0, 3], 2), op(2, 'propose', 2, [1, 2], 2)],
    [read(1, null, [0, 3]), op(2, 'propose', 2, [1, 2], 2)],
  ],
  [
    'owned-mutex',
    'still-held',
    [null],
    [lock(1, [0, 1]), unlock(2, [2, 3])],
    'Client 1 acquired the lock, and after that client 2 released the lock, but client 1 still held it.',
    [lock(1, [0, 1]), op(2, 'release', 1, [2, 3])],
  ],
  [
    'owned-mutex',
    'held-no-more',
    ['a'],
    [op(1, 'release', 'a', [0, 1]), op(2, 'release', 'a', [2, 3])],
    'Client 1 released the lock for "a", and after that client 2 released the lock for "a", but "a" no longer held it.',
  ],
  [
    'owned-mutex',
    'not-held',
    [2],
    [unlock(1, [0, 1])],
    'Client 1 released the lock, but client 1 did not hold it.',
    [unlock(2, [0, 1])],
  ],
  ['set', 'thin-air', [[]], [read(1, [4], [0, 1])], 'Client 1 read the set with 4, but nobody had added 4.'],
  [
    'set',
    'read-before-write',
    [[]],
    [read(1, [4], [0, 1]), add(2, 4, [2, null])],
    'Client 1 read the set with 4 before anybody began to add it: the first to do so was client 2.',
    [read(1, [4], [0, 3]), add(2, 4, [2, null])],
  ],
  [
    'set',
    'lost-element',
    [[]],
    [add(1, 4, [0, 1]), read(2, [], [2, 3])],
    "Client 2 read the set without 4, but client 1's add of 4 had completed by then.",
    [add(1, 4, [0, 4]), read(2, [], [2, 3])],
  ],
  [
    'set',
    'lost-from-start',
    [[4]],
    [read(1, [], [0, 1])],
    'Client 1 read the set without 4, which was in it at the start.',
  ],
  [
    'set',
    'set-shrank',
    [[]],
    [add(1, 4, [0, null]), read(2, [4], [1, 2]), read(3, [], [3, 4])],
    'Client 2 read the set with 4, and after that client 3 read the set without 4, but the set only grows.',
    [add(1, 4, [0, null]), read(2, [4], [1, 5]), read(3, [], [3, 4])],
  ],
  [
    'set',
    'sets-disagree',
    [[]],
    [add(1, 4, [0, null]), add(2, 5, [1, null]), read(3, [4], [2, 4]), read(4, [5], [3, 5])],
    'Client 3 read the set with 4 and without 5, and client 4 read the set with 5 and without 4, but the set only grows.',
  ],
  [
    'set',
    'add-order',
    [[]],
    [read(1, [5], [0, 5]), add(2, 4, [1, 2]), add(3, 5, [3, null])],
    "Client 1 read the set with 5 and without 4, but client 2's add of 4 had completed before anybody began to add 5.",
    [read(1, [5], [0, 5]), add(2, 4, [1, 4]), add(3, 5, [3, null])],
  ],
  [
    'register',
    'thin-air',
    [null],
    [write(1, 1, [0, 1]), read(2, 7, [2, 3])],
    'Client 2 read 7, but nobody had written 7.',
    [write(1, 7, [0, null]), read(2, 7, [2, 3])],
    [read(2, null, [2, 3])],
  ],
  [
    'register',
    'read-before-write',
    [null],
    [read(2, 7, [0, 1]), write(1, 7, [2, 3])],
    'Client 2 read 7 before anybody began to write 7: the first to do so was client 1.',
    [read(2, 7, [0, 3]), write(1, 7, [2, 4])],
  ],
  [
    'register',
    'stale-read',
    [null],
    [write(1, 1, [0, 1]), write(2, 2, [2, 3]), read(3, 1, [4, 5])],
    "Client 3 read 1, but client 2's write of 2 had completed by then, and 1 had last been written before it, by client 1.",
    [write(1, 1, [0, 1]), write(2, 2, [2, 5]), read(3, 1, [4, 6])],
    [write(1, 1, [0, 3]), write(2, 2, [2, 4]), read(3, 1, [5, 6])],
  ],
  [
    'register',
    'stale-read',
    [null],
    [write(2, 2, [2, 3]), read(3, null, [4, 5])],
    "Client 3 read null, but client 2's write of 2 had completed by then, and nobody can have written null after it.",
    [write(2, 2, [2, null]), read(3, null, [4, 5])],
  ],
  [
    'register',
    'new-old-inversion',
    [null],
    [write(1, 1, [0, 1]), write(2, 2, [2, 9]), read(3, 2, [3, 4]), read(4, 1, [5, 6])],
    'Client 3 read 2, and after that client 4 read 1, but 1 had last been written before client 3 asked, by client 1.',
    [write(1, 1, [0, 1]), write(2, 2, [2, 9]), read(3, 2, [3, 5]), read(4, 1, [4, 6])],
  ],
  [
    'register',
    'came-back',
    [null],
    [write(1, 1, [0, 20]), write(2, 2, [1, 21]), read(3, 1, [2, 3]), read(4, 2, [4, 5]), read(3, 1, [6, 7])],
    'Client 3 read 1, then client 4 read 2, then client 3 read 1, but 1 can have been written only once by then.',
    [
      write(1, 1, [0, 20]),
      write(2, 2, [1, 21]),
      write(5, 1, [8, null]),
      read(3, 1, [2, 3]),
      read(4, 2, [4, 5]),
      read(3, 1, [6, 9]),
    ],
  ],
  [
    'register',
    'reads-disagree',
    [null],
    [write(1, 1, [0, 2]), write(2, 2, [1, 3]), read(3, 1, [4, 6]), read(4, 2, [5, 7])],
    'Client 3 read 1 and client 4 read 2, but no write can have changed the value between the two.',
    [write(1, 1, [0, 2]), write(2, 2, [1, null]), read(3, 1, [4, 6]), read(4, 2, [5, 7])],
  ],
  [
    'cas-register',
    'cas-twice',
    [null],
    [write(1, 1, [0, 1]), cas(2, 1, 2, [2, 4], true), cas(3, 1, 3, [3, 5], true)],
    '2 compare-and-sets from 1 were done, by client 2 and client 3, but 1 was written only once by then.',
    [write(1, 1, [0, 1]), cas(2, 1, 2, [2, 4], true), cas(3, 1, 3, [3, 5], false)],
  ],
  [
    'cas-register',
    'cas-refused',
    [null],
    [write(1, 1, [0, 1]), cas(2, 1, 2, [2, 3], false)],
    'Client 1 wrote 1, and after that client 2 was refused a compare-and-set from 1 to 2, though it held 1 all the time: nobody can have changed it in between.',
    [write(1, 1, [0, 1]), write(3, 3, [0, null]), cas(2, 1, 2, [2, 3], false)],
  ],
  [
    'cas-register',
    'cas-refused',
    [0],
    [cas(2, 0, 2, [2, 3], false)],
    'Client 2 was refused a compare-and-set from 0 to 2, though it held 0, the initial value, all the time.',
    [write(1, 1, [0, null]), cas(2, 0, 2, [2, 3], false)],
  ],
  [
    'cas-register',
    'refused-then-met',
    [0, 1],
    [cas(1, 1, 5, [0, 1], false), read(2, 1, [2, 3])],
    'Client 1 was refused a compare-and-set from 1 to 5, so it did not hold 1; and after that client 2 read 1, but nobody can have written 1 in between.',
    [cas(1, 1, 5, [0, 1], false), write(3, 1, [0, null]), read(2, 1, [2, 3])],
  ],
  [
    'kv',
    'thin-air',
    [''],
    [append(1, 'a', [0, 1]), get(2, 'ab', [2, 3])],
    'Client 2 got "ab", but the puts and appends up to then cannot produce that text.',
    [append(1, 'ab', [0, null]), get(2, 'ab', [2, 3])],
  ],
  [
    'kv',
    'read-before-write',
    [''],
    [append(1, 'a', [0, 1]), get(2, 'ab', [2, 3]), append(1, 'b', [4, 5])],
    'Client 2 got "ab" before client 1 began to append "b", without which there is no such text.',
    [append(1, 'a', [0, 1]), get(2, 'ab', [2, 5]), append(1, 'b', [4, 6])],
  ],
  [
    'kv',
    'lost-append',
    [''],
    [append(1, 'a', [0, 1]), append(2, 'b', [2, 3]), get(3, 'a', [4, 5])],
    `Client 2's append of "b" had completed before client 3 asked for the text, but the answer "a" lacks it, and no put in between explains that.`,
    [append(1, 'a', [0, 1]), append(2, 'b', [2, 6]), get(3, 'a', [4, 7])],
  ],
  [
    'kv',
    'text-shrank',
    [''],
    [append(1, 'a', [0, 20]), append(2, 'b', [1, 21]), get(3, 'ab', [2, 3]), get(4, 'a', [4, 5])],
    'Client 3 got "ab", and after that client 4 got "a", which does not begin with the earlier text, and no put in between explains that.',
    [append(1, 'a', [0, 20]), append(2, 'b', [1, 21]), get(3, 'a', [2, 3]), get(4, 'ab', [4, 5])],
  ],
  [
    'kv',
    'append-order',
    [''],
    [append(1, 'a', [0, 20]), append(2, 'b', [1, 21]), get(3, 'ab', [2, 4]), get(4, 'ba', [3, 5])],
    'Client 3 got "ab" and client 4 got "ba": neither is a prefix of the other, and no put in between explains that.',
    [append(1, 'a', [0, 20]), append(2, 'b', [1, 21]), get(3, 'ab', [2, 4]), get(4, 'a', [3, 5])],
  ],
  [
    'kv',
    'texts-disagree',
    ['', 'a', 'ab', 'aba'],
    [append(1, 'a', [0, 3]), get(2, 'a', [1, 5]), get(3, 'aba', [2, 4])],
    'Client 2 got "a" and client 3 got "aba", which extends it, but nobody can have appended the rest in between, and no put in between explains it.',
    [append(1, 'a', [0, 3]), append(4, 'b', [1, null]), get(2, 'ab', [1, 5]), get(3, 'aba', [2, 4])],
  ],
  [
    'mutex',
    'double-acquire',
    [false],
    [op(1, 'acquire', null, [0, 1]), op(2, 'acquire', null, [2, 3])],
    'Client 1 acquired the lock, and after that client 2 acquired it too, but nobody can have released it in between.',
    [op(1, 'acquire', null, [0, 1]), op(1, 'release', null, [2, null]), op(2, 'acquire', null, [3, 4])],
  ],
  [
    'mutex',
    'double-acquire',
    [false],
    [op(1, 'acquire', null, [0, 2]), op(2, 'acquire', null, [1, 3])],
    'Client 1 and client 2 both acquired the lock, but nobody can have released it in between.',
  ],
  [
    'mutex',
    'double-release',
    [true],
    [op(1, 'release', null, [0, 1]), op(2, 'release', null, [2, 3])],
    'Client 1 released the lock, and after that client 2 released it too, but nobody can have acquired it in between.',
    [op(1, 'release', null, [0, 1]), op(3, 'acquire', null, [0, null]), op(2, 'release', null, [2, 3])],
  ],
  [
    'mutex',
    'held-from-start',
    [false],
    [op(1, 'release', null, [0, 1]), op(2, 'acquire', null, [2, 3])],
    'Client 1 released the lock, but it was free at the start and nobody had acquired it yet.',
    [op(1, 'release', null, [0, 3]), op(2, 'acquire', null, [2, 4])],
  ],
  [
    'mutex',
    'too-often',
    [false],
    [
      op(1, 'acquire', null, [0, 10]),
      op(2, 'acquire', null, [1, 11]),
      op(3, 'acquire', null, [2, 12]),
      op(4, 'release', null, [3, 13]),
    ],
    'The lock was acquired 3 times, by client 1, client 2 and client 3, but can have been released only once in between.',
    [op(1, 'acquire', null, [0, 10]), op(2, 'acquire', null, [1, 11]), op(4, 'release', null, [3, 13])],
  ],
  [
    'mutex',
    'too-often',
    [false],
    [op(1, 'acquire', null, [0, 10]), op(2, 'release', null, [1, 11]), op(3, 'release', null, [2, 12])],
    'The lock was free at the start and released twice, by client 2 and client 3, but can have been acquired only once by then.',
    [op(1, 'acquire', null, [0, 10]), op(2, 'release', null, [1, 11]), op(3, 'acquire', null, [2, 12])],
  ],
  [
    'register',
    'new-old-inversion',
    [null],
    [write(1, 1, [0, 2]), read(3, 2, [1, 5]), write(2, 2, [3, null]), read(4, 1, [6, 7])],
    'Client 3 read 2, and after that client 4 read 1, but 1 had last been written before anybody began to write 2, by client 1.',
    [write(1, 1, [0, 4]), read(3, 2, [1, 5]), write(2, 2, [3, null]), read(4, 1, [6, 7])],
  ],
  [
    'counter',
    'count-too-low',
    [0],
    [op(1, 'increment', null, [0, 1]), op(2, 'increment', 2, [0, 2]), read(3, 2, [3, 4])],
    'Client 3 read 2, but given the operations completed by then, the value was at least 3.',
    [op(1, 'increment', null, [0, 5]), op(2, 'increment', 2, [0, 2]), read(3, 2, [3, 4])],
  ],
  [
    'counter',
    'count-too-high',
    [0],
    [op(1, 'increment', null, [0, 1]), read(3, 2, [3, 4])],
    'Client 3 read 2, but given the operations begun by then, the value was at most 1.',
    [op(1, 'increment', null, [0, 1]), op(1, 'increment', null, [2, null]), read(3, 2, [3, 4])],
  ],
  [
    'counter',
    'count-jump',
    [0],
    [op(1, 'increment', null, [0, null]), read(2, 1, [1, 2]), read(3, 0, [3, 4])],
    'Client 2 read 1, and after that client 3 read 0, but given the operations in between, the value was at least 1.',
    [op(1, 'increment', null, [0, null]), read(2, 0, [1, 2]), read(3, 1, [3, 4])],
  ],
  [
    'queue',
    'thin-air',
    [[]],
    [op(1, 'dequeue', null, [0, 1], 5)],
    'Client 1 dequeued 5, but nobody had enqueued 5.',
    [op(2, 'enqueue', 5, [0, null]), op(1, 'dequeue', null, [1, 2], 5)],
  ],
  [
    'queue',
    'read-before-write',
    [[]],
    [op(1, 'dequeue', null, [0, 1], 5), op(2, 'enqueue', 5, [2, 3])],
    'Client 1 dequeued 5 before anybody began to enqueue it: the first to do so was client 2.',
    [op(1, 'dequeue', null, [0, 3], 5), op(2, 'enqueue', 5, [2, 4])],
  ],
  [
    'queue',
    'double-dequeue',
    [[]],
    [op(1, 'enqueue', 5, [0, 1]), op(2, 'dequeue', null, [2, 3], 5), op(3, 'dequeue', null, [4, 5], 5)],
    '5 was dequeued twice, by client 2 and client 3, but was in the queue only once by then.',
    [
      op(1, 'enqueue', 5, [0, 1]),
      op(1, 'enqueue', 5, [2, null]),
      op(2, 'dequeue', null, [2, 3], 5),
      op(3, 'dequeue', null, [4, 5], 5),
    ],
  ],
  [
    'queue',
    'lost-item',
    [[]],
    [op(1, 'enqueue', 5, [0, 1]), op(2, 'dequeue', null, [2, 3], null)],
    "Client 2 found the queue empty, but client 1's enqueue of 5 was over by then, and nobody had taken it out.",
    [op(1, 'enqueue', 5, [0, 3]), op(2, 'dequeue', null, [2, 4], null)],
  ],
  [
    'queue',
    'lost-item',
    [[]],
    [
      op(1, 'enqueue', 5, [0, 1]),
      op(2, 'enqueue', 6, [2, 3]),
      op(3, 'dequeue', null, [4, null]),
      op(2, 'dequeue', null, [5, 6], null),
    ],
    "Client 2 found the queue empty, but client 1's enqueue of 5 and client 2's enqueue of 6 were over by then, and at most one of them can have been taken out.",
    [
      op(1, 'enqueue', 5, [0, 1]),
      op(2, 'enqueue', 6, [2, 3]),
      op(3, 'dequeue', null, [4, null]),
      op(4, 'dequeue', null, [4, null]),
      op(2, 'dequeue', null, [5, 6], null),
    ],
  ],
  [
    'queue',
    'out-of-order',
    [[]],
    [
      op(1, 'enqueue', 5, [0, 1]),
      op(2, 'enqueue', 6, [2, 3]),
      op(3, 'dequeue', null, [4, 5], 6),
      op(4, 'dequeue', null, [6, 7], 5),
    ],
    "Client 3 dequeued 6, but client 1's enqueue of 5 was over before anybody began to enqueue 6, and nobody had taken 5 out.",
    [op(1, 'enqueue', 5, [0, 3]), op(2, 'enqueue', 6, [2, 4]), op(3, 'dequeue', null, [5, 6], 6)],
  ],
]

describe('violation explanations', () => {
  test.each(cases)('%s: %s', (type, anomaly, from, operations, sentence, ...nearMisses) => {
    const history = { operations, from, before: realTimeOrder }
    expect(hasOrder(models[type]!.create(from[0]!), operations, from, realTimeOrder)).toBe(false)
    expect(explainViolation(type, history)).toMatchObject({ anomaly, sentence })
    expect(showsAnomaly(anomaly, type, history)).toBe(true)
    for (const nearMiss of nearMisses) {
      expect(hasOrder(models[type]!.create(from[0]!), nearMiss, from, realTimeOrder)).toBe(true)
      expect(showsAnomaly(anomaly, type, { operations: nearMiss, from, before: realTimeOrder })).toBe(false)
    }
  })

  test('every anomaly has an example', () => {
    const covered = new Set(cases.map(([type, anomaly]) => `${type} ${anomaly}`))
    const all = types.flatMap(type => Object.keys(anomalyDetectors[type]!).map(anomaly => `${type} ${anomaly}`))
    // Compare-and-set registers, and key-value stores without appends, share the register's explanations.
    const baseName = (name: string): string =>
      name.replace(/^(cas-register|kv)/, 'register').replace(/^(owned|unordered)-/, '')
    expect(all.filter(name => !covered.has(name) && !covered.has(baseName(name)))).toEqual([])
  })

  test('include keys and times', () => {
    const withTimes = (operation: Operation, ...atMs: readonly [number, number]): Operation => ({
      ...operation,
      key: 'x',
      atMs,
    })
    const operations = [
      withTimes(write(1, 1, [0, 1]), 60_000, 61_000),
      withTimes(write(2, 2, [2, 3]), 62_500, 63_000),
      withTimes(read(3, 1, [4, 5]), 134_999, 136_000),
    ]
    expect(explainViolation('register', { operations, from: [null], before: realTimeOrder }).sentence).toBe(
      "Client 3 read 1 from x (at 2:14), but client 2's write of 2 had completed by then (at 1:03), and 1 had last been written before it, by client 1.",
    )
  })

  test('list the operations and initial states if no named anomaly matches', () => {
    const operations = [
      op(1, 'enqueue', 1, [0, 4]),
      op(2, 'enqueue', 2, [1, 5]),
      op(3, 'dequeue', null, [6, 7], 2),
      op(3, 'dequeue', null, [8, 9], null),
      op(4, 'dequeue', null, [10, 11], 1),
    ]
    const three = [op(1, 'enqueue', 1, [0, null]), op(2, 'dequeue', null, [1, 2])]
    expect(explainViolation('stack', { operations, from: [[]], before: realTimeOrder })).toEqual({
      anomaly: 'no-order',
      mentioned: operations,
      sentence:
        'No order of these 5 operations explains their answers (at the start: []): client 1 enqueued 1; client 2 enqueued 2; client 3 dequeued 2; client 3 found the queue empty; client 4 dequeued 1.',
    })
    expect(
      explainViolation('stack', { operations: three, from: [[], [1], [2], [3], [4], [5]], before: realTimeOrder })
        .sentence,
    ).toBe(
      'No order of these 2 operations explains their answers, whatever came before: client 1 asked to enqueue 1; client 2 dequeued.',
    )
  })

  test('consider each key separately', () => {
    const x = { ...write(1, 1, [0, 1]), key: 'x' }
    const y = { ...read(2, 1, [2, 3]), key: 'y' }
    expect(explainViolation('register', { operations: [x, y], from: [null], before: realTimeOrder })).toMatchObject({
      anomaly: 'thin-air',
      sentence: 'Client 2 read 1 from y, but nobody had written 1.',
    })
    const stale = [
      { ...write(1, 1, [0, 1]), key: 'x' },
      { ...write(1, 2, [2, 3]), key: 'y' },
      { ...read(2, 1, [4, 5]), key: 'x' },
    ]
    expect(showsAnomaly('stale-read', 'register', { operations: stale, from: [null], before: realTimeOrder })).toBe(
      false,
    )
  })
})
