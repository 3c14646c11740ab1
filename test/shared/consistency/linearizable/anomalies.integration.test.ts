import { describe, expect, test } from 'vitest'
import type { Operation } from '#shared/consistency/history.ts'
import { explainViolation, anomalyDetectors } from '#shared/consistency/linearizable/explain/anomalies.ts'
import { createModel, models } from '#shared/consistency/models/index.ts'
import type { Json } from '#shared/util/json.ts'
import { hasOrder } from './has-order.ts'
import { anomalyMutations } from './anomaly-mutations.ts'
import { withMutations } from './mutation.ts'
import { showsAnomaly } from './shows-anomaly.ts'
import { compareDetectors } from './witnesses.ts'
import type { AnomaliesModule } from './witnesses.ts'
import { sampleSize } from '../../../helpers/sample-sizes.ts'

const types = Object.keys(models)
const COUNT = sampleSize({ test: 1_500, soak: 20_000 })

describe('anomaly detectors match only histories for which brute force finds no order', () => {
  test.each(types)('in random histories: %s', type => {
    const compared = compareDetectors(anomalyDetectors, type, COUNT)
    expect(compared.fault).toBeNull()
    expect([...compared.matchCounts].filter(([, count]) => count < COUNT / 3_000)).toEqual([])
  })

  test.each(anomalyMutations)('the comparison detects a mutation: %s: %s', async (type, _, changes) => {
    expect(
      await withMutations(
        'linearizable/explain/anomalies.ts',
        changes,
        (mutant: AnomaliesModule) => compareDetectors(mutant.anomalyDetectors, type, COUNT).fault,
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
]

describe('violation explanations', () => {
  test.each(cases)('%s: %s', (type, anomaly, from, operations, sentence, ...nearMisses) => {
    const history = { operations, from }
    expect(hasOrder(createModel(type, from[0]!), operations, from)).toBe(false)
    expect(explainViolation(type, history)).toMatchObject({ anomaly, sentence })
    expect(showsAnomaly(anomaly, type, history)).toBe(true)
    for (const nearMiss of nearMisses) {
      expect(hasOrder(createModel(type, from[0]!), nearMiss, from)).toBe(true)
      expect(showsAnomaly(anomaly, type, { operations: nearMiss, from })).toBe(false)
    }
  })

  test('every anomaly has an example', () => {
    const covered = new Set(cases.map(([type, anomaly]) => `${type} ${anomaly}`))
    const all = types.flatMap(type => Object.keys(anomalyDetectors[type]!).map(anomaly => `${type} ${anomaly}`))
    // Compare-and-set registers share the register's explanations.
    const baseName = (name: string): string => name.replace('cas-register', 'register')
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
    expect(explainViolation('register', { operations, from: [null] }).sentence).toBe(
      "Client 3 read 1 from x (at 2:14), but client 2's write of 2 had completed by then (at 1:03), and 1 had last been written before it, by client 1.",
    )
  })

  test('list the operations and initial states if no named anomaly matches', () => {
    const operations = [op(1, 'increment', 2, [0, 3]), op(2, 'decrement', 2, [1, null]), read(3, 1, [2, 4])]
    expect(explainViolation('counter', { operations, from: [0] })).toEqual({
      anomaly: 'no-order',
      mentioned: operations,
      sentence:
        'No order of these 3 operations explains their answers (at the start: 0): client 1 added 2; client 2 asked to take 2; client 3 read 1.',
    })
    expect(explainViolation('counter', { operations, from: [0, 2, 4, 6, 8, 10] }).sentence).toBe(
      'No order of these 3 operations explains their answers, whatever came before: client 1 added 2; client 2 asked to take 2; client 3 read 1.',
    )
  })
})
