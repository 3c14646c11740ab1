import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { findUnexplainedRead } from '#server/programs/causality.ts'
import type { ClientRequest } from '#server/programs/client.ts'
import type { Message } from '#server/programs/network.ts'
import { buildReport } from '#server/programs/report.ts'
import { workloads } from '#server/programs/workloads/index.ts'
import type { Json } from '#shared/util/json.ts'
import { aFault, failed, FINAL_MS, gossip, historyOf, served, timedOut } from './histories.ts'

const VALUE = 7_000_001
const READ = { type: 'read' }

describe('unique-ids', () => {
  const generated = (atMs: number, node: string, id: Json) => served(atMs, node, { type: 'generate' }, { id })
  const { check } = workloads['unique-ids']

  test('tells a number from a string', () =>
    expect(check(historyOf([generated(0, 'n0', 1), generated(9, 'n1', '1')]))).toBeNull())

  test("ignores the order of an object's fields", () =>
    expect(check(historyOf([generated(0, 'n0', { a: 1, b: 2 }), generated(9, 'n1', { b: 2, a: 1 })]))?.sentence).toBe(
      'n0 and n1 both returned the id {"b":2,"a":1}.',
    ))

  const GENERATE = { type: 'generate' }
  const after = (request: ClientRequest, ...rest: [Message[]?, ReturnType<typeof aFault>[]?]) =>
    check(historyOf([generated(0, 'n0', 1), request], ...rest))

  test('requires a partitioned node to answer', () => {
    const partition = aFault('partition', 'n1', 50)
    expect(after(timedOut(100, 'n1', GENERATE), [gossip(101, 'n1', 'n0', 0, partition)], [partition])).toMatchObject({
      code: 'unavailable',
      sentence:
        'A request to n1 got no reply, although that node was running. Meanwhile, a message from n1 to n0 was lost.',
    })
  })

  test.each([
    ['a timeout', timedOut, true],
    ['an error', failed, undefined],
  ])('draws a reply only if there was one: %s', (_, end, isUnanswered) => {
    const history = historyOf([generated(0, 'n0', 1), end(100, 'n1', GENERATE)])
    expect(buildReport(check(history)!, history, () => '').view.diagram.requests[0]!.isUnanswered).toBe(isUnanswered)
  })

  test.each([
    ['n0', 'unavailable'],
    ['n1', undefined],
  ])('takes an error of n1 during a crash of %s as %s', (node, code) =>
    expect(after(failed(100, 'n1', GENERATE), [], [aFault('crash', node, 50)])?.code).toBe(code),
  )

  test('does not blame a node for a request that the runner delayed', () =>
    expect(() => after({ ...timedOut(100, 'n1', GENERATE), isDelayed: true })).toThrow('this machine was too busy'))
})

describe('broadcast', () => {
  const { check, topology, measure, listObservations } = workloads.broadcast
  const body = { type: 'broadcast', message: VALUE }
  const finalRead = (messages: Json) => served(FINAL_MS, 'n2', READ, { messages })
  const omission = [served(100, 'n0', body), finalRead([])]
  const partition = aFault('partition', 'n2', 50)

  test('connects the nodes as a grid', () =>
    expect(topology?.(['a', 'b', 'c', 'd', 'e'])).toEqual({
      a: ['b', 'd'],
      b: ['a', 'c', 'e'],
      c: ['b'],
      d: ['a', 'e'],
      e: ['b', 'd'],
    }))

  test.each([
    [
      'an earlier read that lacks a value',
      [served(0, 'n0', body), served(9, 'n1', READ, { messages: [] }), finalRead([VALUE])],
    ],
    ['a value whose request timed out', [timedOut(0, 'n0', body), finalRead([VALUE])]],
    ['the lack of a value whose request timed out', [timedOut(0, 'n0', body), finalRead([])]],
  ])('allows %s', (_, requests) => expect(check(historyOf(requests))).toBeNull())

  test.each([
    ['returned 5, which no client had sent', [finalRead([5])]],
    ['returned the string "7000001"', [served(0, 'n0', body), finalRead([String(VALUE)])]],
    ['an error that means "no effect"', [failed(0, 'n0', body), finalRead([VALUE])]],
  ])('reports an unexpected value: %s', (text, requests) =>
    expect(check(historyOf(requests))?.sentence).toContain(text),
  )

  test.each([
    [
      'A partition dropped every message that carried it to n2, and none was sent after the partition healed.',
      [gossip(110, 'n0', 'n2', VALUE, partition)],
      [partition],
    ],
    [
      'n2 had received it from n0.',
      [gossip(110, 'n0', 'n2', VALUE, partition), gossip(2_000, 'n0', 'n2', [VALUE])],
      [partition],
    ],
    [
      'n2 had received it from n0, then crashed, and no message visibly carried it there again.',
      [gossip(110, 'n0', 'n2', VALUE)],
      [aFault('crash', 'n2', 500)],
    ],
    [
      'n2 had received it from n1.',
      [gossip(110, 'n0', 'n2', VALUE), gossip(2_000, 'n1', 'n2', VALUE)],
      [aFault('crash', 'n2', 500)],
    ],
    ['No message visibly carried it to n2. n0 received it, then crashed.', [], [aFault('crash', 'n0', 500)]],
    [
      'No message visibly carried it to n2. Every message that carried it to n1 arrived while that node was down, and none was sent after its restart.',
      [gossip(110, 'n0', 'n1', VALUE, aFault('crash', 'n1', 50))],
      [],
    ],
    [
      'No message visibly carried it to n2, although one may have held it in an encoded form.',
      [gossip(110, 'n0', 'n2', [17_000_001, 70_000_012, 0.7000001])],
      [],
    ],
    [
      'A message that carried it to n2 was still in flight. It arrived 0.002 s too late.',
      [gossip(FINAL_MS - 1, 'n0', 'n2', VALUE)],
      [],
    ],
    [
      'Before the wrong reply, no message visibly carried it to n2. It arrived 4.003 s too late.',
      [gossip(FINAL_MS + 4_000, 'n0', 'n2', VALUE)],
      [],
    ],
  ])('explains an omission: %s', (text, messages, faults) =>
    expect(check(historyOf(omission, messages, faults))?.sentence).toBe(
      `n0 acknowledged 7000001, but the final read at n2 did not return it. ${text}`,
    ),
  )

  describe('without a violation', () => {
    const requests = [
      served(100, 'n0', body),
      served(250, 'n2', READ, { messages: [] }),
      ...['n0', 'n1', 'n2'].map(node => served(FINAL_MS, node, READ, { messages: [VALUE] })),
    ]
    const relay = (content: Json) => [gossip(110, 'n0', 'n1', content), gossip(395, 'n1', 'n2', content)]

    test('measures the time until the last arrival, and until the last read that lacked the value', () =>
      expect(measure?.(historyOf(requests, [...relay(VALUE), gossip(800, 'n0', 'n2', VALUE)]))).toEqual({
        propagationMs: { median: 300, max: 300 },
        stableLatencyMs: { median: 148, max: 148 },
      }))

    test('gives no time of arrival for a value that was encoded', () =>
      expect(measure?.(historyOf(requests, relay('encoded')))?.propagationMs).toBeNull())

    test.each([
      ['passes through another node', relay('encoded'), undefined],
      [
        'passes through a service',
        [gossip(110, 'n0', 'lin-kv', 0), gossip(200, 'lin-kv', 'n1', 0), relay(0)[1]!],
        undefined,
      ],
      ['began before the update', [gossip(90, 'n0', 'n1', 0), relay(0)[1]!], 'n1'],
      ['is in the wrong order', [gossip(110, 'n1', 'n2', 0), gossip(395, 'n0', 'n1', 0)], 'n2'],
      ['has a lost message', [relay(0)[0]!, gossip(395, 'n1', 'n2', 0, partition)], 'n2'],
      ['ends after the read', [relay(0)[0]!, gossip(FINAL_MS, 'n1', 'n2', 0)], 'n2'],
    ])('follows a chain of messages that %s', (_, messages, unexplainedAt) =>
      expect(findUnexplainedRead(listObservations!(historyOf(requests)), messages)?.read.node).toBe(unexplainedAt),
    )
  })

  describe('in a report', () => {
    const reportOf = (history: ReturnType<typeof historyOf>, log = '') =>
      buildReport(check(history)!, history, node => (node === 'n0' ? log : ''))

    test('draws only the first and the last loss on a link', () => {
      const retries = [110, 120, 130, 140].map(atMs => gossip(atMs, 'n0', 'n2', VALUE, partition))
      expect(reportOf(historyOf(omission, retries)).view.diagram.messages.map(({ sentMs }) => sentMs)).toEqual([
        110, 140,
      ])
    })

    test('gives its five lanes to the path to the reader first', () => {
      const flood = Array.from({ length: 20 }, (_, n) => gossip(110 + n, 'n0', `n${3 + n}`, VALUE))
      const { lanes } = reportOf(historyOf(omission, [...flood, gossip(200, 'n22', 'n2', VALUE, partition)])).view
        .diagram
      expect(lanes.map(({ node }) => node)).toEqual(['n0', 'n3', 'n4', 'n22', 'n2'])
    })

    test('keeps the two nodes of a minority together', () => {
      const split = { ...partition, nodes: ['n0', 'n3'], params: [{ side: ['n0', 'n3'] }] }
      const messages = [
        gossip(110, 'n0', 'n1', VALUE),
        gossip(120, 'n0', 'n3', VALUE),
        gossip(130, 'n3', 'n2', VALUE, split),
      ]
      expect(reportOf(historyOf(omission, messages)).view.diagram.lanes.map(({ node }) => node)).toEqual([
        'n0',
        'n3',
        'n1',
        'n2',
      ])
    })

    test('ends the received state at a crash', () => {
      const [lane] = reportOf(historyOf(omission, [], [aFault('crash', 'n0', 500)])).view.diagram.lanes
      expect(lane?.states.slice(1)).toMatchObject([
        { fromMs: 100, label: 'received 7000001' },
        { fromMs: 500, label: '' },
      ])
    })

    test('lists only the stderr near a drawn event', () => {
      const { sections } = reportOf(historyOf(omission), '00:00.101 got it\n00:05.000 much later\n')
      expect(sections.at(-1)?.rows).toEqual([{ label: '00:00.101', text: 'got it' }])
    })
  })
})

describe('a counter', () => {
  const { check } = workloads['pn-counter']
  const add = (delta: number) => ({ type: 'add', delta })
  const finalRead = (value: number) => served(FINAL_MS, 'n2', READ, { value })
  const adds = [served(100, 'n0', add(11_000)), served(200, 'n1', add(20_500))]
  const partition = aFault('partition', 'n2', 50)

  test('may include exactly the subsets of the indeterminate adds, and no failed one', async () => {
    const small = fc.integer({ min: -9, max: 9 })
    const property = fc.property(fc.array(small, { maxLength: 4 }), small, (deltas, excess) => {
      const sums = deltas.reduce((all, delta) => [...all, ...all.map(sum => sum + delta)], [0])
      const unserved = [failed(300, 'n0', add(1)), ...deltas.map(delta => timedOut(400, 'n0', add(delta)))]
      expect(check(historyOf([...adds, ...unserved, finalRead(31_500 + excess)])) === null).toBe(sums.includes(excess))
    })
    await fc.assert(property, { seed: 1, numRuns: 300 })
  })

  test.each([
    ['The difference equals 1 add that n0 acknowledged before crashing.', 20_500, [], [aFault('crash', 'n0', 500)]],
    ['n2 had also crashed and restarted.', 0, [], [aFault('crash', 'n2', 500)]],
    ['No node or service sent n2 a message.', 0, [], [aFault('crash', 'n0', 500)]],
    [
      'every message that carried the delta 11000 to n2 was lost.',
      20_500,
      [gossip(110, 'n0', 'n2', 11_000, partition)],
      [],
    ],
    [
      'the network delivered the delta 11000 to n2 twice.',
      42_500,
      [110, 120].map(atMs => gossip(atMs, 'n0', 'n2', 11_000)),
      [],
    ],
    [
      'The last message from n0 to n2 was lost, and was not sent again.',
      0,
      [gossip(10, 'n0', 'n2', 0), gossip(300, 'n0', 'n2', 31_500, partition)],
      [],
    ],
    [
      'Of 2 messages to n2, the network dropped 1 and duplicated none.',
      0,
      [gossip(300, 'n0', 'n2', 31_500, partition), gossip(2_000, 'n0', 'n2', 0)],
      [],
    ],
  ])('explains a wrong sum: %s', (text, value, messages, faults) =>
    expect(check(historyOf([...adds, finalRead(value)], messages, faults))?.sentence).toContain(text),
  )

  test.each([
    [11_000, undefined],
    [31_500, 'n0'],
  ])('takes an earlier read of %i for proof of an add at another node: %s', (value, unexplainedAt) => {
    const history = historyOf([...adds, served(300, 'n0', READ, { value })])
    expect(findUnexplainedRead(workloads['g-counter'].listObservations!(history), [])?.read.node).toBe(unexplainedAt)
  })

  test('draws no loss that a later message has followed', () => {
    const messages = [gossip(300, 'n0', 'n2', 31_500, partition), gossip(2_000, 'n0', 'n2', 0)]
    expect(check(historyOf([...adds, finalRead(0)], messages))?.messages).toEqual(messages.slice(1))
  })

  test('checks only the range of the sum if thousands of adds are indeterminate', () => {
    const unserved = Array.from({ length: 20_000 }, () => timedOut(400, 'n0', add(99_999)))
    const codes = [31_499, 31_500, 2e9, 3e9].map(sum => check(historyOf([...adds, ...unserved, finalRead(sum)]))?.code)
    expect(codes).toEqual(['wrong-sum', undefined, undefined, 'wrong-sum'])
  })
})

describe('lin-kv', () => {
  const { check } = workloads['lin-kv']
  const write = { type: 'write', key: 0, value: VALUE }
  const cas = { type: 'cas', key: 0, from: VALUE, to: VALUE + 1 }
  const read = { type: 'read', key: 0 }
  const keyMissing = served(900, 'n2', read, { type: 'error', code: 20 })

  test('lets a write that timed out take effect late', () =>
    expect(
      check(historyOf([timedOut(0, 'n0', write), keyMissing, served(950, 'n2', read, { value: VALUE })])),
    ).toBeNull())

  test('reports a missing key as the error that was sent, and traces the write that was missed', () =>
    expect(check(historyOf([served(0, 'n0', write), keyMissing], [gossip(5, 'n0', 'n2', write)]))?.sentence).toMatch(
      /^n2 answered a read of key 0 with error 20 .* n2 had received it from n0\. n2 sent no other message during the read\.$/,
    ))

  test('does not take a cas that expects a value for a delivery of that value', () => {
    const history = historyOf(
      [served(0, 'n0', write), failed(50, 'n1', cas), keyMissing],
      [gossip(51, 'n1', 'n2', cas)],
    )
    expect(check(history)?.sentence).toContain('No message visibly carried it to n2')
  })

  test.each([20, 22])('checks a cas that was refused with error %i', code =>
    expect(
      check(historyOf([served(0, 'n0', write), served(50, 'n1', cas, { type: 'error', code })]))?.sentence,
    ).toContain('was refused'),
  )

  test("draws the messages that contain the requests' values instead of others", () => {
    const second = { ...served(100, 'n2', { ...cas, to: VALUE + 2 }), toMs: 150 }
    const messages = [101, 102, 103, 104, 105].map(atMs => gossip(atMs, 'n2', 'n0', atMs === 105 ? VALUE + 2 : 0))
    const history = historyOf([served(0, 'n0', write), served(50, 'n2', cas), second], messages)
    expect(check(history)?.messages).toEqual(messages.slice(-1))
  })

  test('reports the earliest violation, although an older key has one too', () => {
    const [otherWrite, otherRead] = [
      { ...write, key: 1, value: VALUE + 1 },
      { ...read, key: 1 },
    ]
    const earlier = [served(10, 'n0', otherWrite), served(20, 'n1', otherRead, { type: 'error', code: 20 })]
    expect(check(historyOf([served(0, 'n0', write), ...earlier, keyMissing]))?.sentence).toContain('a read of key 1')
  })

  test('names a failed write whose value was read', () =>
    expect(check(historyOf([failed(0, 'n0', write), served(50, 'n1', read, { value: VALUE })]))?.sentence).toContain(
      'was told that it failed',
    ))
})
