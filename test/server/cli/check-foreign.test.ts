// Tests `netsplit check` on histories in the conventions of Knossos, Porcupine, Elle and Jepsen.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { checks } from '#server/cli/checker/index.ts'
import { netsplit } from './run.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'

const folder = temporaryFolder()

/** Checks `text` as a file named `h`, and returns all output with whitespace collapsed. */
async function checkOutput(text: string, ...options: string[]): Promise<string> {
  writeFileSync(join(folder, 'h'), text)
  const { out, err } = await netsplit(['check', 'h', ...options], folder)
  return (out + err).replace(/\s+/g, ' ')
}
const FINE = 'h: fine.'
const VIOLATED = 'h: violated.'

/** Returns a Jepsen invocation immediately followed by its completion. */
const jepsenOp = (
  process: number,
  f: string,
  invokedValue = 'nil',
  completedValue = invokedValue,
  type = 'ok',
): string =>
  `{:process ${process}, :type :invoke, :f :${f}, :value ${invokedValue}}\n{:process ${process}, :type :${type}, :f :${f}, :value ${completedValue}}\n`
const read = (value: string): string => jepsenOp(9, 'read', 'nil', value)
const failed = (f: string, value: string): string => jepsenOp(1, f, value, value, 'fail')

/** Returns a `history/1` file. By default the operations are sequential, each by a different client. */
const file = (model: object, ...ops: object[]): string =>
  JSON.stringify({
    format: 'history/1',
    model,
    ops: ops.map((op, id) => ({ id, client: id, status: 'ok', call: 2 * id, ret: 2 * id + 1, ...op })),
  })
const register = { type: 'register', init: null }

describe('values', () => {
  test('takes the written value from the :ok', async () => {
    const write = jepsenOp(0, 'write', '"fig"', '{:v "fig" :rev 3}')
    expect(await checkOutput(write + read('{:rev 3 :v "fig"}'))).toMatch(/fine.* The value of the :ok counts.* line 2/)
    expect(await checkOutput(write + read('{:v "fig" :rev 2}'))).toContain('read {:rev 2, :v "fig"}, but nobody')
    expect(
      await checkOutput(jepsenOp(0, 'write', '1') + jepsenOp(0, 'cas', '[1 2]', '[1 [2 7]]') + read('[2 7]')),
    ).toContain(FINE)
  })

  test.each([
    ['a write of nil', jepsenOp(0, 'write', '4') + jepsenOp(0, 'write') + read('4')],
    ['a :delete', jepsenOp(0, 'write', '4') + jepsenOp(0, 'delete') + read('4')],
    [
      'a put of nil',
      jepsenOp(0, 'put', '[:k "a"]') + jepsenOp(0, 'put', '[:k nil]') + jepsenOp(1, 'get', '[:k nil]', '[:k "a"]'),
    ],
    [
      'a :delete in a store of numbers',
      jepsenOp(0, 'put', '[:k 4]') + jepsenOp(0, 'delete', '[:k nil]') + jepsenOp(1, 'get', '[:k nil]', '[:k 4]'),
    ],
    ['a write of null', file(register, { f: 'write', arg: 4 }, { f: 'write', arg: null }, { f: 'read', result: 4 })],
  ])('treats %s as a delete', async (_, text) =>
    expect(await checkOutput(text)).toMatch(/violated.* had completed by then/),
  )

  test('allows a timed-out delete to have taken effect', async () => {
    const text = jepsenOp(0, 'write', '4') + jepsenOp(0, 'write', 'nil', ':timed-out', 'info') + read('nil')
    expect(await checkOutput(text, '--nil', 'absent')).toContain(FINE)
  })

  test.each([
    '7.0',
    ':empty',
    '1.50M',
    '2/3',
    '18446744073709551616',
    '#{1 2}',
    '{:a [1.0 nil]}',
    '"#7"',
    '":a"',
    '[7.0]',
  ])('accepts %s as the initial value and prints it as written', async value => {
    expect(await checkOutput(read(value), '--init', value)).toContain(FINE)
    expect(await checkOutput(read(value))).toContain(`Client 9 read ${value}, but`)
  })

  test('parses --init like a value in the file', async () => {
    expect(await checkOutput(read('{"a" [nil 7.0]}'), '--init', '{"a":[null,7.0]}')).toContain(FINE)
    expect(await checkOutput(read('7'), '--init', '7.0')).toContain(VIOLATED)
    expect(await checkOutput(file(register, { f: 'read', result: 7 }), '--init', '7.0')).toContain(FINE)
    expect(await checkOutput(read('"a"'), '--init', 'a')).toContain('expected a string in double quotes')
  })

  test.each([
    [
      'compare-and-sets',
      jepsenOp(0, 'write', '[:a 1]') + jepsenOp(0, 'write', '[:b 5]') + jepsenOp(0, 'cas', '[:a [1 2]]'),
    ],
    ['locks', jepsenOp(0, 'acquire', '[:a nil]') + jepsenOp(1, 'acquire', '[:b nil]')],
    ['appends', jepsenOp(0, 'append', '[:a "x"]')],
  ])('detects the keys of %s without a read', async (_, text) =>
    expect(await checkOutput(text)).toMatch(/fine.*\[key value\]/),
  )

  test.each([
    ['register', jepsenOp(0, 'write', '4'), read('nil')],
    ['kv', jepsenOp(0, 'put', '[:k "a"]'), jepsenOp(1, 'get', '[:k nil]')],
    ['counter', jepsenOp(0, 'add', '4'), read('nil')],
    ['set', jepsenOp(0, 'add', ':a'), read('nil')],
  ])('%s: notes a nil read after a write, and reports a lost write with --nil absent', async (_, write, blank) => {
    expect(await checkOutput(write + blank)).toMatch(/fine.*--nil absent.* line 3/)
    expect(await checkOutput(write + blank, '--nil', 'absent')).toContain(VIOLATED)
    expect(await checkOutput(blank + write)).not.toContain('--nil')
    expect(await checkOutput(blank + write, '--nil', 'absent')).toContain(FINE)
  })
})

describe('completion values', () => {
  test.each([
    ['increment', 'nil'],
    ['add', '1'],
  ])('changes a counter by the invoked amount: %s %s', async (f, amount) => {
    const text = jepsenOp(0, f, amount, '1') + jepsenOp(0, f, amount, '2')
    expect(await checkOutput(text + read('2'))).toMatch(/fine.*NOT checked/)
    expect(await checkOutput(text + read('3'))).toContain(VIOLATED)
  })

  test.each(['"OK"', ':ok', 'true'])('treats %s as success', async reply => {
    const text = jepsenOp(0, 'write', '4', reply) + jepsenOp(0, 'cas', '[4 5]', reply)
    expect(await checkOutput(text + read('5'))).toMatch(/fine.*taken to mean done/)
    expect(await checkOutput(text + read('4'))).toContain(VIOLATED)
    expect(await checkOutput(jepsenOp(0, 'add', '4', reply) + read('[4]'))).toContain(FINE)
    expect(
      await checkOutput(jepsenOp(0, 'put', '[:k "a"]', reply) + jepsenOp(0, 'get', '[:k nil]', '[:k "a"]')),
    ).toContain(FINE)
  })

  test('treats false as refused', async () => {
    const cas = jepsenOp(0, 'cas', '[4 5]', 'false')
    expect(await checkOutput(jepsenOp(0, 'write', '3') + cas + read('3'))).toContain(FINE)
    expect(await checkOutput(jepsenOp(0, 'write', '4') + cas)).toMatch(/violated.*log it as :fail/)
    expect(await checkOutput(jepsenOp(0, 'acquire') + jepsenOp(1, 'acquire', 'nil', 'false'))).toMatch(
      /fine.*taken as failed/,
    )
  })

  test('notes an element that is read twice', async () => {
    expect(await checkOutput(jepsenOp(0, 'add', '4') + read('[4 4]'))).toMatch(/more than once.* line 3/)
    expect(await checkOutput(file({ type: 'set', init: [4] }, { f: 'read', result: [4, 4] }))).toContain(
      'more than once',
    )
    expect(await checkOutput(jepsenOp(0, 'add', '4') + read('[4]'))).not.toContain('more than once')
  })
})

describe('suggests --keyed instead of guessing ambiguous keys', () => {
  test.each([
    ['locks', jepsenOp(0, 'acquire', ':a') + jepsenOp(1, 'acquire', ':b'), jepsenOp(2, 'acquire', ':a')],
    [
      'registers',
      jepsenOp(0, 'write', '[:a 4]') + jepsenOp(0, 'write', '[:b 5]') + failed('read', 'nil') + read('[:a 4]'),
      read('[:b 4]'),
    ],
  ])('%s', async (_, text, violatingOp) => {
    expect(await checkOutput(text)).toMatch(/violated.*--keyed checks each/)
    expect(await checkOutput(text, '--keyed')).toContain(FINE)
    expect(await checkOutput(text + violatingOp, '--keyed')).toContain(VIOLATED)
  })
})

describe.each(['_', '[:k _]'])('versions in %s', form => {
  const put = (value: string): string => form.replace('_', value)
  const first = jepsenOp(0, 'write', put('[nil 4]'), put('[1 4]'))
  const timedOutWrite = (process: number, type = 'info'): string =>
    jepsenOp(process, 'write', put('[nil 5]'), ':timed-out', type)
  const readOp = (value: string): string => jepsenOp(9, 'read', put('[nil nil]'), put(value))

  test('are not taken for keys, and distinguish equal values', async () => {
    expect(await checkOutput(first + readOp('[1 4]'))).toMatch(/fine.*\[version value\]/)
    expect(await checkOutput(first + jepsenOp(0, 'write', put('[nil 4]'), put('[2 4]')) + readOp('[1 4]'))).toContain(
      VIOLATED,
    )
  })

  test('lets an indeterminate write explain one new version', async () => {
    expect(await checkOutput(timedOutWrite(1) + readOp('[1 5]') + timedOutWrite(2) + readOp('[2 5]'))).toMatch(
      /fine.*was given the version/,
    )
    for (const text of [
      timedOutWrite(1) + readOp('[1 5]') + readOp('[2 5]'),
      first + timedOutWrite(1) + readOp('[1 5]'),
      readOp('[1 5]') + timedOutWrite(1),
      timedOutWrite(1, 'fail') + readOp('[1 5]'),
    ])
      expect(await checkOutput(text)).toContain(VIOLATED)
  })

  test('checks only the values if there is a compare-and-set', async () => {
    const text = first + jepsenOp(0, 'cas', put('[nil [4 5]]'), put('[2 [4 5]]'))
    expect(await checkOutput(text + readOp('[2 5]'))).toMatch(/fine.*versions were NOT checked/)
    expect(await checkOutput(text + readOp('[1 4]'))).toContain(VIOLATED)
  })
})

describe('a drain', () => {
  const filled = jepsenOp(0, 'enqueue', '4') + jepsenOp(0, 'enqueue', '5')
  const drain = (items: string, meanwhile = ''): string =>
    jepsenOp(1, 'drain', 'nil', items).replace('\n', `\n${meanwhile}`)

  test('must return all items, once and in order', async () => {
    expect(await checkOutput(filled + drain('[4 5]'))).toContain(FINE)
    for (const items of ['[]', '[4]', '[5 4]', '[4 5 5]'])
      expect(await checkOutput(filled + drain(items))).toContain(VIOLATED)
    expect(await checkOutput(filled + drain('[5 4]'), '--model', 'unordered-queue')).toContain(FINE)
  })

  test('may share the items with concurrent dequeues', async () => {
    const others = jepsenOp(2, 'dequeue', 'nil', '5') + jepsenOp(2, 'enqueue', '6')
    expect(await checkOutput(filled + drain('[4 6]', others))).toMatch(/fine.*To check their order/)
    expect(await checkOutput(filled + drain('[6]', others))).toContain(VIOLATED)
    expect(await checkOutput(filled + drain('[4 6]', others), '--check', 'sequential')).toMatch(/h: (fine|unknown)/)
  })

  test('is rejected if it is indeterminate', async () =>
    expect(await checkOutput(filled + jepsenOp(1, 'drain', 'nil', 'nil', 'info'))).toMatch(
      /line 6: .*Log each :dequeue/,
    ))
})

describe('failed operations in a witness', () => {
  test.each(Object.keys(checks))('are included for the check %s', async check => {
    const text = await checkOutput(
      jepsenOp(0, 'write', '4') + failed('write', '5') + failed('write', '6') + read('5'),
      '--check',
      check,
    )
    expect(text).toContain(
      'Client 9 read 5, but only a failed operation can explain that: client 1 asked to write 5, and was told that it failed.',
    )
    expect(text).toContain('write 5 2 3 line 3, failed')
  })

  test.each([
    ['a compare-and-set', jepsenOp(0, 'write', '4') + failed('cas', '[4 5]') + read('5')],
    ['an old value', jepsenOp(0, 'write', '4') + jepsenOp(0, 'write', '5') + failed('write', '4') + read('4')],
    ['an enqueue', failed('enqueue', '4') + jepsenOp(0, 'dequeue', 'nil', '4')],
    ['two increments', failed('add', '1') + failed('add', '1') + read('2')],
  ])('appear in the drawing: %s', async (_, text) => {
    expect(await checkOutput(text, '--svg', 'h.svg')).toMatch(/was told that it failed.*line \d, failed/)
    expect(readFileSync(join(folder, 'h.svg'), 'utf8')).toContain('>failed: ')
  })
})

describe('models', () => {
  test('assumes a FIFO queue and suggests the unordered model', async () => {
    const take = jepsenOp(1, 'dequeue', 'nil', ':b')
    const text = jepsenOp(0, 'enqueue', ':a') + jepsenOp(0, 'enqueue', ':b') + take
    expect(await checkOutput(text)).toMatch(/violated.*first in, first out; with --model unordered-queue/)
    expect(await checkOutput(text, '--model', 'unordered-queue')).toContain(FINE)
    expect(await checkOutput(text + take, '--model', 'unordered-queue')).toContain(':b was dequeued twice')
  })

  test('assumes a lock without an owner and suggests the owned model', async () => {
    const text = jepsenOp(3, 'acquire') + jepsenOp(4, 'release')
    expect(await checkOutput(text)).toMatch(/fine.*--model owned-mutex/)
    expect(await checkOutput(text, '--model', 'owned-mutex')).toContain('but client 3 still held it.')
    expect(await checkOutput(file({ type: 'owned-mutex' }, { f: 'acquire' }, { f: 'release', arg: 0 }))).toContain(FINE)
  })

  test.each(['#{5 4}', '[5 4]', '(4 5)'])('infers a set from adds that are read as %s', async all => {
    expect(await checkOutput(jepsenOp(0, 'add', '4') + jepsenOp(0, 'add', '5') + read(all))).toMatch(/fine.*model set/)
    expect(await checkOutput(jepsenOp(0, 'add', '4') + read(all), '--init', '#{5}')).toContain(FINE)
  })

  test('shows only the lost element of a large set', async () => {
    const all = Array.from({ length: 300 }, (_, n) => String(n))
    const text = await checkOutput(
      all.map(n => jepsenOp(0, 'add', n)).join('') + read(`#{${all.toSpliced(250, 1).join(' ')}}`),
    )
    expect(text).toContain("Client 9 read the set without 250, but client 0's add of 250 had completed by then.")
    expect(text).toContain('to 251 0 add 250 500 501 line 501 301 9 read 299 elements 600 601 line 601 And 299 more')
  })

  test('orders a put by the old value that it returns', async () => {
    const puts = [
      { f: 'put', key: 'k', arg: 'a', call: 0, ret: 3 },
      { f: 'put', key: 'k', arg: 'b', call: 1, ret: 2, result: 'a' },
    ]
    const got = (result: string): string => file({ type: 'kv' }, ...puts, { f: 'get', key: 'k', result })
    expect(await checkOutput(got('b'))).toMatch(/fine.*taken as the value just before it/)
    expect(await checkOutput(got('a'))).toMatch(/violated.*put "b" at k where it found "a".*\(was "a"\)/)
    expect(await checkOutput(got('a'), '--check', 'causal')).toMatch(/unknown.*returns the value that it replaced/)
  })

  test('treats null as the old value only if other writes return theirs', async () => {
    const writes = [1, 2].map(arg => ({ f: 'write', arg, result: null }))
    expect(await checkOutput(file(register, ...writes))).toContain(FINE)
    expect(await checkOutput(file(register, ...writes, { f: 'write', arg: 3, result: 2 }))).toContain(VIOLATED)
  })

  test.each([
    ['by its name', jepsenOp(0, 'txn', '[[:read :x nil]]')],
    ['by its steps', jepsenOp(0, 'read', '[[:r 1 nil] [:r 2 nil]]')],
    ['without a name', '{:type :invoke, :value [[:append 1 2]]}'],
    ['in JSON', '[{"type": "invoke", "process": 0, "f": "txn", "value": [["w", "x", 1]]}]'],
    ['in history/1', file({ type: 'bank' }, { f: 'transfer' })],
  ])('rejects a transaction and recommends Elle: %s', async (_, text) =>
    expect(await checkOutput(text)).toMatch(/line 1: .*Transactions are not supported yet.*Elle.*elle-cli/),
  )
})

describe('input formats', () => {
  test.each(['', '17000000000000000'])(
    'treats intervals as closed and prints their original timestamps: %s10',
    async digitPrefix => {
      const readAt = (call: number): string =>
        file(register, { f: 'write', arg: 1, call: 10, ret: 15 }, { f: 'read', result: null, call, ret: call }).replace(
          /"(?:call|ret)":/g,
          `$&${digitPrefix}`,
        )
      expect(await checkOutput(readAt(15))).toMatch(/fine.*as in Porcupine/)
      expect(await checkOutput(readAt(16))).toContain(`read null ${digitPrefix}16 ${digitPrefix}16`)
    },
  )

  const events = [
    [0, 'invoke', 'write', ['k', 'a b']],
    [0, 'ok', 'write', ['k', 'a b']],
    ['nemesis', 'info', 'start', null],
    [1, 'invoke', 'read', ['k', null]],
    [1, 'ok', 'read', ['k', 'c']],
  ] as const
  const objects = events.map(([process, type, f, value]) => JSON.stringify({ process, type, f, value, time: 17e17 }))
  const lines = events.map(([process, type, f, value]) =>
    `${process}\t:${type}\t:${f}\t${JSON.stringify(value)}`.replace('null', 'nil').replace('nemesis', ':$&'),
  )
  const logged = (lead: string): string => lines.map(line => lead + line).join('\n')

  test.each([
    ['JSON, one a line', objects.join('\n')],
    ['JSON, in an array', `[${objects.join(',\n')}]`],
    ['history.txt', lines.join('\n')],
    ['history.txt, pasted', lines.join('\r\n').replaceAll('\t', '   ')],
    ['history.txt with errors', lines.join("\tcan't (say\n")],
    ['an old log, whose analysis repeats', `${logged('INFO  jepsen.util - ')}\n${lines[1]}`],
    ['the console', logged('INFO [2020-01-02 03:04:05,678] jepsen worker 0 - jepsen.util ')],
    ['jepsen.log', logged('2024-01-02 03:04:05,678{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ')],
  ])('%s', async (_, text) => {
    expect(await checkOutput(text)).toMatch(/2 operations.* Client 1 read "c" from k.* line 4/)
    expect(await checkOutput(text.replace('"c"', '"a b"'))).toContain(FINE)
  })

  test('reports skipped lines and rejects a truncated operation', async () => {
    expect(await checkOutput(lines.with(2, '...').join('\n'))).toMatch(/were skipped.* line 3/)
    expect(await checkOutput(lines.join('\n').slice(0, -2))).toMatch(/h: line 5: expected .*history\.edn/)
  })
})
