import { describe, expect, test } from 'vitest'
import type { History, Operation } from '#shared/consistency/history.ts'
import { ednLiteral } from '#shared/consistency/json.ts'
import { parseHistory } from '#server/cli/checker/parse/index.ts'
import type { ParseHistoryResult, HistoryParseOptions } from '#server/cli/checker/parse/index.ts'
import { historyOf } from '#shared/export/history.ts'
import { jepsenFormat } from '#shared/export/jepsen.ts'
import { shop, exportText, randomRound } from '../../../../shared/export/shop.ts'
import { formatEvent, formatJepsenHistory } from './print-jepsen.ts'
import { randomHistory, referenceObjects } from '../../../../shared/consistency/random.ts'
import { checkHistory, DEFAULT_STEP_BUDGET } from '../../../../shared/consistency/check-history.ts'

const defaultOptions: HistoryParseOptions = { model: null, init: undefined, keyed: false, nil: 'unknown' }
const read = (text: string, options: Partial<HistoryParseOptions> = {}): ParseHistoryResult =>
  parseHistory(text, { ...defaultOptions, ...options })

function operationsOf(text: string, options: Partial<HistoryParseOptions> = {}): readonly Operation[] {
  const result = read(text, options)
  if (!result.ok) throw new Error(`line ${result.line}: ${result.error}`)
  return result.history.operations
}

/** Formats an invocation that is immediately followed by its completion. */
const completedOp = (process: number, f: string, invoked: string, returned: string, type = 'ok'): string =>
  `${formatEvent(process, 'invoke', f, invoked)}\n${formatEvent(process, type, f, returned)}\n`

const sample = [
  formatEvent(0, 'invoke', 'write', '1', ', :time 1500000'),
  formatEvent(1, 'invoke', 'read', 'nil'),
  formatEvent(':nemesis', 'info', 'start', ':all'),
  formatEvent(0, 'ok', 'write', '1', ', :time 2999999, :index 7, :error [:x {}]'),
  formatEvent(1, 'ok', 'read', '1'),
  formatEvent(2, 'invoke', 'cas', '[1 2]'),
  formatEvent(2, 'info', 'cas', '[1 2]'),
  formatEvent(3, 'invoke', 'write', '5'),
]
const expected = [
  { id: 0, client: 0, f: 'write', key: null, arg: 1, status: 'ok', call: 0, ret: 2, result: undefined, atMs: [1, 2] },
  { id: 1, client: 1, f: 'read', key: null, arg: null, status: 'ok', call: 1, ret: 3, result: 1 },
  { id: 2, client: 2, f: 'cas', key: null, arg: [1, 2], status: 'info', call: 4, ret: null, result: undefined },
  { id: 3, client: 3, f: 'write', key: null, arg: 5, status: 'info', call: 6, ret: null, result: undefined },
]

test.each([
  ['a map a line', sample.join('\n')],
  ['a vector', `[${sample.join('\n ')}]`],
  ['a list with comments', `; recorded\n(${sample.join('\n ; next\n')}\n)`],
  ['records', sample.map(item => `#jepsen.history.Op${item}`).join('\n')],
  ['one line', sample.join(' ')],
])('%s gives the same operations', (_, text) => {
  expect(read(text)).toMatchObject({
    ok: true,
    notes: ['Model cas-register, inferred from the operation names.', defaultInitNote('null')],
    history: { model: { type: 'cas-register', init: null } },
  })
  expect(operationsOf(text)).toEqual(expected)
})

/** Returns the note about a default initial state. */
const defaultInitNote = (init: string): string =>
  `The initial state was assumed to be ${init}; use --init to change it.`

test('maps an operation to the line of its invocation', () => {
  const result = read(sample.join('\n'))
  expect(result.ok && [0, 1, 2, 3, 4].map(id => result.lineOf(id))).toEqual([1, 2, 6, 8, null])
})

describe('values', () => {
  test('a nil read has an unknown result, as do failed and indeterminate reads', () => {
    expect(
      operationsOf(
        completedOp(0, 'read', 'nil', 'nil') +
          completedOp(0, 'read', 'nil', '3', 'fail') +
          completedOp(0, 'read', 'nil', '3', 'info'),
      ).map(({ status, result }) => [status, result]),
    ).toEqual([
      ['ok', undefined],
      ['fail', undefined],
      ['info', undefined],
    ])
  })
  test('an :ok cas has the result true', () => {
    expect(
      operationsOf(completedOp(0, 'cas', '[1 2]', '[1 2]') + completedOp(0, 'cas', '[1 2]', '[1 2]', 'fail')).map(
        ({ status, result }) => [status, result],
      ),
    ).toEqual([
      ['ok', true],
      ['fail', undefined],
    ])
  })
  test('takes the argument from the completion if the invocation has none', () => {
    expect(
      operationsOf(
        completedOp(0, 'write', 'nil', '4') +
          formatEvent(1, 'invoke', 'write', '5') +
          formatEvent(1, 'ok', 'write', 'nil'),
      ).map(({ arg }) => arg),
    ).toEqual([4, 5])
  })
  test.each<[f: string, invoked: string, returned: string, model: string, call: object]>([
    ['acquire', ':me', ':token', 'mutex', { f: 'acquire', arg: null, result: undefined }],
    ['enqueue', '{:a 1}', '{:a 1}', 'queue', { f: 'enqueue', arg: ednLiteral('{:a 1}') }],
    ['dequeue', 'nil', '"x"', 'queue', { f: 'dequeue', arg: null, result: 'x' }],
    ['dequeue', 'nil', 'nil', 'queue', { f: 'dequeue', arg: null, result: null }],
    ['add', '3', '3', 'counter', { f: 'increment', arg: 3 }],
    ['increment', 'nil', 'nil', 'counter', { f: 'increment', arg: null }],
    ['decrement', '2', '2', 'counter', { f: 'decrement', arg: 2 }],
  ])('infers the model of :%s %s, completed with %s, as %s', (f, invoked, returned, model, call) => {
    const text = completedOp(0, f, invoked, returned)
    expect(read(text)).toMatchObject({ history: { model: { type: model } } })
    expect(operationsOf(text)).toMatchObject([call])
  })
  test('infers a register from reads and a counter from adds, unless a model is given', () => {
    expect(read(completedOp(0, 'read', 'nil', '1'))).toMatchObject({
      history: { model: { type: 'register' } },
      notes: ['Model register, inferred from the operation names.', defaultInitNote('null')],
    })
    expect(read(completedOp(0, 'read', 'nil', '1') + completedOp(0, 'add', '1', '1'))).toMatchObject({
      history: { model: { type: 'counter', init: 0 } },
    })
    expect(read(completedOp(0, 'read', 'nil', '1'), { model: 'counter', init: '5' })).toMatchObject({
      history: { model: { type: 'counter', init: 5 } },
      notes: [],
    })
  })
})

describe('keys', () => {
  const tuples =
    completedOp(0, 'write', '[:x 1]', '[:x 1]') +
    completedOp(0, 'read', '["y" nil]', '["y" 2]') +
    completedOp(0, 'cas', '[3 [1 2]]', '[3 [1 2]]', 'fail')
  const keyed = [
    [':x', 1, undefined],
    ['y', null, 2],
    ['3', [1, 2], undefined],
  ]
  const parts = (operations: readonly Operation[]): unknown[] =>
    operations.map(({ key, arg, result }) => [key, arg, result])

  test('detects [key value] if every value is a pair and every read is invoked with [key nil]', () => {
    expect(read(tuples)).toMatchObject({
      notes: [
        'Model cas-register, inferred from the operation names.',
        'Its values were taken as [key value].',
        defaultInitNote('null'),
      ],
    })
    expect(parts(operationsOf(tuples))).toEqual(keyed)
    expect(parts(operationsOf(tuples.replace('["y" nil]', '#jepsen.independent/tuple ["y" nil]')))).toEqual(keyed)
  })
  test('does not detect keys in a lone cas or a register of pairs, unless told to', () => {
    expect(parts(operationsOf(completedOp(0, 'cas', '[1 2]', '[1 2]')))).toEqual([[null, [1, 2], true]])
    const pairs = completedOp(0, 'write', '[1 2]', '[1 2]')
    expect(parts(operationsOf(pairs))).toEqual([[null, [1, 2], undefined]])
    expect(parts(operationsOf(pairs, { keyed: true }))).toEqual([['1', 2, undefined]])
    expect(parts(operationsOf(pairs + completedOp(0, 'read', 'nil', '[1 2]')))).toEqual([
      [null, [1, 2], undefined],
      [null, null, [1, 2]],
    ])
  })
  test('always uses an explicit :key', () => {
    const text = `${formatEvent(0, 'invoke', 'get', 'nil', ', :key "k"')}\n${formatEvent(0, 'ok', 'get', '"v"', ', :key "k"')}`
    expect(read(text)).toMatchObject({
      history: { model: { type: 'kv' }, operations: [{ f: 'get', key: 'k', arg: null, result: 'v' }] },
    })
  })
})

describe('reports errors with their line', () => {
  test.each<[what: string, text: string, line: number | null, error: RegExp, options?: Partial<HistoryParseOptions>]>([
    [
      'a completion of nothing',
      `${formatEvent(0, 'invoke', 'read', 'nil')}\n${formatEvent(1, 'ok', 'read', '1')}`,
      2,
      /process 1 completes :read with :ok: expected an :invoke of it before/,
    ],
    [
      'a completion after a completion',
      `${completedOp(0, 'read', 'nil', '1')}${formatEvent(0, 'ok', 'read', '1')}`,
      3,
      /expected an :invoke/,
    ],
    [
      'the completion of another operation',
      `${formatEvent(0, 'invoke', 'read', 'nil')}\n${formatEvent(0, 'ok', 'write', '1')}`,
      2,
      /completes :write: expected its :read/,
    ],
    [
      'two at a time',
      `${formatEvent(0, 'invoke', 'read', 'nil')}\n\n${formatEvent(0, 'invoke', 'write', '1')}`,
      3,
      /process 0 invokes :write before its :read is completed/,
    ],
    [
      'a dead process',
      `${completedOp(0, 'read', 'nil', 'nil', 'info')}${formatEvent(0, 'invoke', 'read', 'nil')}`,
      3,
      /after its :info: expected another process/,
    ],
    [
      'a write without its value',
      '{:process 0, :type :invoke, :f :write}',
      1,
      /expected :value to be the value written/,
    ],
    [
      'a delete of something',
      completedOp(0, 'delete', '5', '5'),
      1,
      /expected a :delete with nil or \[key nil\], found 5/,
    ],
    ['another key', completedOp(0, 'read', '[1 nil]', '[2 5]'), 2, /expected the key 1 that was invoked, found 2/],
    [
      'no key where there must be one',
      completedOp(0, 'write', '5', '5'),
      1,
      /expected a value \[key value\], found 5/,
      { keyed: true },
    ],
    [
      'keys that differ in quotes alone',
      completedOp(0, 'read', '[1 nil]', '[1 5]') + completedOp(0, 'read', '["1" nil]', '["1" 5]'),
      3,
      /expected keys that differ in more than their quotes, found 1 and "1"/,
    ],
    [
      'an unknown type',
      formatEvent(0, 'okay', 'read', 'nil'),
      1,
      /:type to be :invoke, :ok, :fail or :info, found :okay/,
    ],
    [
      'a process of another sort',
      formatEvent(':client', 'invoke', 'read', 'nil'),
      1,
      /:process to be a whole number from 0, or :nemesis, found :client/,
    ],
    ['no process', '{:type :invoke, :f :read}', 1, /:process.*found nothing/],
    ['no f', '{:type :invoke, :process 0, :f "read"}', 1, /:f to be a keyword.*found "read"/],
    [
      'a time that is none',
      formatEvent(0, 'invoke', 'read', 'nil', ', :time "now"'),
      1,
      /:time to be a number of ns, found "now"/,
    ],
    [
      'what is no map',
      `${formatEvent(0, 'invoke', 'read', 'nil')}\n[1 2]`,
      2,
      /expected an operation, a map such as .*; found \[1 2\]/,
    ],
    ['a number within a vector', `[${formatEvent(0, 'invoke', 'read', 'nil')}\n 7]`, 1, /found 7/],
    [
      'operations of no model',
      completedOp(0, 'pop', 'nil', '1'),
      1,
      /expected the operations of one model \(register: read, write, delete; .*\); found pop/,
    ],
    [
      'operations of two models',
      completedOp(0, 'read', 'nil', '1') + completedOp(0, 'acquire', 'nil', 'nil'),
      3,
      /found read, acquire/,
    ],
    [
      'an operation that the named model has not',
      completedOp(0, 'cas', '[1 2]', '[1 2]'),
      1,
      /does not fit the model register/,
      { model: 'register' },
    ],
    ['a cas of one value', completedOp(0, 'cas', '1', '1'), 1, /does not fit the model cas-register/],
    [
      'a state that is none',
      completedOp(0, 'acquire', 'nil', 'nil'),
      null,
      /does not fit the model mutex/,
      { init: '"x"' },
    ],
    ['a cut off file', `[${sample.join('\n')}`, 1, /expected \] at the end of this vector/],
  ])('%s', (_, text, errorLine, error, options) => {
    const result = read(text, options)
    expect(result.ok ? 'read' : [result.line, result.error]).toEqual([errorLine, expect.stringMatching(error)])
  })
})

/**
 * Removes what Jepsen's format cannot express: a rejected cas becomes a failure and, if `nil` is set, a null read loses
 * its result.
 */
const toJepsenSemantics = (history: History, nil = true): History => ({
  ...history,
  operations: history.operations.map((item): Operation =>
    item.f === 'cas' && item.result === false
      ? { ...item, status: 'fail', result: undefined }
      : nil && (item.f === 'read' || item.f === 'get') && item.result === null
        ? { ...item, result: undefined }
        : item,
  ),
})

/** Makes each client the owner of its locks, because Jepsen's format cannot name another owner. */
const ownedByClients = (history: History): History =>
  history.model.type === 'owned-mutex'
    ? { ...history, operations: history.operations.map(item => ({ ...item, arg: item.client })) }
    : history

const verdictOf = (history: History): string =>
  checkHistory(history, 'linearizable', { steps: DEFAULT_STEP_BUDGET }).verdict

test.each(Object.keys(referenceObjects))(
  "%s: random histories keep their verdict when printed in Jepsen's format and parsed",
  { tags: 'slow' },
  type => {
    const verdicts = new Set<string>()
    for (let seed = 0; seed < 300; seed++) {
      const history = ownedByClients(randomHistory(type, seed))
      // Jepsen's format can express an unknown result only for a read.
      if (
        history.operations.some(
          ({ f, status, result }) =>
            ['cas', 'dequeue', 'propose'].includes(f) && status === 'ok' && result === undefined,
        )
      )
        continue
      // Either every value has a key or none has, and the parser must be told which.
      const keyed = history.operations.some(({ key }) => key !== null)
      const result = read(formatJepsenHistory(history), {
        model: type,
        init: JSON.stringify(history.model.init),
        keyed,
      })
      if (!result.ok) throw new Error(`seed ${seed}, line ${result.line}: ${result.error}`)
      const verdict = verdictOf(toJepsenSemantics(history))
      expect(`seed ${seed}: ${verdictOf(result.history)}`).toBe(`seed ${seed}: ${verdict}`)
      verdicts.add(verdict)
    }
    expect(verdicts.size).toBe(2)
  },
)

test('the round-trip test would detect a parser that read nil as null', () => {
  const nilIsNull = (history: History): History => ({
    ...history,
    operations: history.operations.map((item): Operation =>
      item.f === 'read' && item.status === 'ok' && item.result === undefined ? { ...item, result: null } : item,
    ),
  })
  const seeds = Array.from({ length: 300 }, (_, seed) => toJepsenSemantics(randomHistory('register', seed)))
  expect(seeds.filter(history => verdictOf(history) !== verdictOf(nilIsNull(history))).length).toBeGreaterThan(5)
})

test('an exported round is parsed back with the same operations and verdict', () => {
  const verdicts = new Set<string>()
  for (let seed = 1; seed <= 8; seed++) {
    const round = randomRound(shop, seed, seed % 2 === 0 ? 1_000 : 10_000)
    const {
      workload: { history: spec },
    } = shop
    if (spec === undefined) throw new Error('the shop has lost its history')
    const original = historyOf(round.facts, spec)
    const reread = read(exportText(jepsenFormat.write(round, { key: null })))
    if (!reread.ok) throw new Error(`seed ${seed}, line ${reread.line}: ${reread.error}`)
    // The export writes null as :null, and an extra client first writes it to each register.
    const parts = ({ f, key, arg, status, result }: Operation): string =>
      JSON.stringify([
        f,
        key,
        arg,
        status,
        f === 'read' && status === 'ok' && result === null ? ednLiteral(':null') : result,
      ])
    const setupCount = new Set(original.operations.map(({ key }) => key)).size
    expect(reread.history.operations.slice(setupCount).map(parts)).toEqual(
      toJepsenSemantics(original, false).operations.map(parts),
    )
    expect(`seed ${seed}: ${verdictOf(reread.history)}`).toBe(`seed ${seed}: ${verdictOf(original)}`)
    verdicts.add(verdictOf(original))
  }
  expect(verdicts.size).toBe(2)
})
