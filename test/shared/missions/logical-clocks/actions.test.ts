import { describe, expect, test } from 'vitest'
import {
  compare,
  entry,
  autofill,
  got,
  logNames,
  node,
  offeredActions,
  op,
  perform,
  place,
  refusal,
  warning,
} from './fixtures.ts'
import type { Effect } from './fixtures.ts'

const B1 = entry('B1', [4, 0, 4, 0])
const C1 = entry('C1', [7, 0, 4, 3], { rests: [0, 1, 0] })

describe('autofill', () => {
  test("increments only the Lamport clock and the node's component of the vector", () => {
    expect(autofill(node({ stamp: [6, 3, 2, 1] }), 'stamp', place(1))).toEqual({ stamp: [7, 4, 2, 1] })
    expect(autofill(node({ id: 'C', stamp: [6, 3, 2, 1] }), 'stamp', place(1))).toEqual({ stamp: [7, 3, 2, 2] })
  })

  test('first takes the component-wise maximum with the received timestamp', () => {
    const higher = op(1, 'B', entry('B1', [9, 1, 5, 2]))
    const lower = op(1, 'B', entry('B1', [2, 1, 1, 0]))
    expect(autofill(node({ stamp: [6, 3, 2, 4] }), 'apply', higher)).toEqual({ stamp: [10, 4, 5, 4] })
    expect(autofill(node({ stamp: [6, 3, 2, 4] }), 'apply', lower)).toEqual({ stamp: [7, 4, 2, 4] })
  })

  test("merges the client's timestamp, even if an earlier mistake left the node's lower", () => {
    expect(
      autofill(node({ stamp: [3, 2, 0, 0], log: [B1] }), 'stamp', place(1, { name: 'B1', stamp: B1.stamp })),
    ).toEqual({ stamp: [5, 3, 4, 0] })
  })
})

describe('stamp', () => {
  const typed = [8, 3, 4, 0]
  const nodeWithRequest = (): ReturnType<typeof node> =>
    node({ stamp: [5, 2, 4, 0], log: [entry('A1', [1, 1, 0, 0]), B1], requests: [place(3)] })

  test('persists the operation, then sends it to the peers, then replies to the client', () => {
    const self = nodeWithRequest()
    const created = entry('A3', [8, 3, 4, 0], { nth: 2, verb: 'pay', order: 2, rests: [1, 1, 0] })
    expect(perform(self, { kind: 'stamp', request: 3, stamp: typed })).toEqual<Effect[]>([
      'sync',
      ['B', { kind: 'op', entry: created }],
      ['C', { kind: 'op', entry: created }],
      [3, { kind: 'placed', entry: created }],
    ])
    expect(self.disk).toEqual({
      stamp: typed,
      log: [entry('A1', [1, 1, 0, 0]), B1, created],
      outbox: [{ name: 'A3', acks: [] }],
      repeatMs: 8_000,
    })
  })

  test('accepts and stores a wrong timestamp', () => {
    const self = nodeWithRequest()
    expect(refusal(self, { kind: 'stamp', request: 3, stamp: [1, 0, 0, 0] })).toBeNull()
    perform(self, { kind: 'stamp', request: 3, stamp: [1, 0, 0, 0] })
    expect(self.disk.stamp).toEqual([1, 0, 0, 0])
    expect(logNames(self)).toEqual(['A1', 'A3', 'B1'])
  })

  test('starts the retransmission timer only if the outbox was empty', () => {
    const alone = nodeWithRequest()
    const behind = nodeWithRequest()
    behind.disk.outbox = [{ name: 'A1', acks: ['B'] }]
    perform(alone, { kind: 'stamp', request: 3, stamp: typed })
    perform(behind, { kind: 'stamp', request: 3, stamp: typed })
    expect([alone.memory.retransmitTimerStartedAtMs, behind.memory.retransmitTimerStartedAtMs]).toEqual([
      100_000, 99_000,
    ])
  })

  test("is refused until the client's previous operation is applied", () => {
    const blocked = node({ requests: [place(1, { name: 'B1', stamp: B1.stamp })] })
    expect(refusal(blocked, { kind: 'stamp', request: 1, stamp: [1, 1, 0, 0] })).toEqual({
      code: 'not-in-book',
      name: 'B1',
    })
    blocked.disk.log.push(B1)
    expect(refusal(blocked, { kind: 'stamp', request: 1, stamp: [1, 1, 0, 0] })).toBeNull()
  })

  test('is not offered, is refused and has no effect on a compare request', () => {
    const self = node({ requests: [compare(1)] })
    expect(offeredActions(self, self.requests[0] ?? null)).toEqual(['too-few'])
    expect(refusal(self, { kind: 'stamp', request: 1, stamp: [1, 1, 0, 0] })).toEqual({ code: 'asks-which-first' })
    expect(perform(self, { kind: 'stamp', request: 1, stamp: [1, 1, 0, 0] })).toEqual([])
    expect(self.disk.log).toEqual([])
  })
})

describe('apply', () => {
  test('inserts the operation in timestamp order, and persists it before acknowledging', () => {
    const self = node({ stamp: [9, 2, 4, 3], log: [B1, entry('A2', [9, 2, 4, 3])], inbox: [op(1, 'B', C1)] })
    expect(perform(self, { kind: 'apply', letter: 1, stamp: [10, 3, 4, 3] })).toEqual<Effect[]>([
      'sync',
      ['B', { kind: 'got', name: 'C1' }],
    ])
    expect(logNames(self)).toEqual(['B1', 'C1', 'A2'])
    expect(self.disk.stamp).toEqual([10, 3, 4, 3])
  })

  test('is refused and has no effect on a duplicate', () => {
    const self = node({ stamp: [5, 1, 4, 0], log: [B1], inbox: [op(1, 'B', B1)] })
    expect(offeredActions(self, self.inbox[0] ?? null)).toEqual(['ack'])
    expect(refusal(self, { kind: 'apply', letter: 1, stamp: [6, 2, 4, 0] })).toEqual({ code: 'in-book' })
    expect(perform(self, { kind: 'apply', letter: 1, stamp: [6, 2, 4, 0] })).toEqual([])
    expect(self.disk).toMatchObject({ stamp: [5, 1, 4, 0], log: [B1] })
  })

  test('is refused on a message that it has already handled', () => {
    const self = node({ stamp: [5, 1, 4, 0], log: [B1], inbox: [op(1, 'B', B1, { handled: true })] })
    expect(refusal(self, { kind: 'apply', letter: 1, stamp: [5, 1, 4, 0] })).toEqual({ code: 'in-book' })
  })

  test('warns of a missing dependency, but is still performed', () => {
    const self = node({ inbox: [op(1, 'C', C1)] })
    const action = { kind: 'apply', letter: 1, stamp: [8, 1, 4, 3] } as const
    expect(refusal(self, { ...action, stamp: [...action.stamp] })).toBeNull()
    expect(warning(self, { ...action, stamp: [...action.stamp] })).toBe(
      'C1 depends on operations that you lack. Press again to apply it anyway.',
    )
    perform(self, { ...action, stamp: [...action.stamp] })
    expect(logNames(self)).toEqual(['C1'])
  })

  test.each([
    ['the dependency', { rests: [0, 1, 0] }, [B1], true],
    ['more than the dependency', { rests: [0, 1, 0] }, [B1, entry('B2', [6, 0, 5, 0])], true],
    ['as many operations of another node', { rests: [0, 1, 0] }, [entry('A1', [1, 1, 0, 0])], false],
    ['one of two dependencies', { rests: [0, 2, 0] }, [B1], false],
    ["the origin's earlier operations", { nth: 2, rests: [0, 0, 0] }, [entry('C1', [1, 0, 0, 1])], true],
    ["none of the origin's earlier operations", { nth: 2, rests: [0, 0, 0] }, [B1], false],
  ] as const)('warns only of a missing dependency when the log has %s', (_case, change, log, ready) => {
    const late = entry('C3', [9, 0, 4, 5], { nth: 1, ...change, rests: [...change.rests] })
    expect(
      warning(node({ log: [...log], inbox: [op(1, 'C', late)] }), {
        kind: 'apply',
        letter: 1,
        stamp: [10, 1, 4, 5],
      }) === null,
    ).toBe(ready)
  })

  test('is not offered on a handled message', () => {
    expect(offeredActions(node(), op(1, 'B', B1, { handled: true }))).toEqual([])
  })
})

describe('acknowledgements', () => {
  test('are sent only for an applied operation', () => {
    const has = node({ log: [B1], inbox: [op(1, 'C', B1)] })
    const lacks = node({ inbox: [op(1, 'C', B1)] })
    expect(perform(has, { kind: 'ack', letter: 1 })).toEqual<Effect[]>(['sync', ['C', { kind: 'got', name: 'B1' }]])
    expect(perform(lacks, { kind: 'ack', letter: 1 })).toEqual([])
    expect(offeredActions(lacks, lacks.inbox[0] ?? null)).toEqual(['apply'])
  })

  test('count once per peer, and remove the operation from the outbox when all peers have sent one', () => {
    const self = node({
      outbox: [
        { name: 'A1', acks: [] },
        { name: 'A2', acks: [] },
      ],
      inbox: [got(1, 'B', 'A1'), got(2, 'B', 'A1'), got(3, 'C', 'A1'), got(4, 'C', 'A9')],
    })
    perform(self, { kind: 'note', letter: 1 })
    perform(self, { kind: 'note', letter: 2 })
    expect(self.disk.outbox).toEqual([
      { name: 'A1', acks: ['B'] },
      { name: 'A2', acks: [] },
    ])
    perform(self, { kind: 'note', letter: 3 })
    perform(self, { kind: 'note', letter: 4 })
    expect(self.disk.outbox).toEqual([{ name: 'A2', acks: [] }])
  })
})

describe('repeat', () => {
  test('sends each operation only to the peers that have not acknowledged it, and restarts the timer', () => {
    const A1 = entry('A1', [1, 1, 0, 0])
    const A2 = entry('A2', [2, 2, 0, 0])
    const self = node({
      log: [A1, A2],
      outbox: [
        { name: 'A1', acks: ['B'] },
        { name: 'A2', acks: [] },
      ],
    })
    expect(perform(self, { kind: 'repeat' })).toEqual<Effect[]>([
      'sync',
      ['C', { kind: 'op', entry: A1 }],
      ['B', { kind: 'op', entry: A2 }],
      ['C', { kind: 'op', entry: A2 }],
    ])
    expect(self.memory.retransmitTimerStartedAtMs).toBe(100_000)
  })

  test('is offered only while the outbox is not empty', () => {
    expect(offeredActions(node(), null)).toEqual(['set-repeat'])
    expect(offeredActions(node({ outbox: [{ name: 'A1', acks: ['B'] }] }), null)).toEqual(['repeat', 'set-repeat'])
  })
})

describe('a compare request', () => {
  const nodeWithLog = (log: Parameters<typeof entry>[]): ReturnType<typeof node> =>
    node({ log: log.map(item => entry(...item)), requests: [compare(1)] })

  test('is about the last operation and the last one with another origin', () => {
    const self = nodeWithLog([
      ['A1', [1, 1, 0, 0]],
      ['B1', [4, 0, 4, 0]],
      ['C1', [5, 0, 4, 1]],
      ['C2', [6, 0, 4, 2]],
    ])
    expect(perform(self, { kind: 'answer', request: 1, relation: 'before' })).toEqual<Effect[]>([
      [1, { kind: 'relation', first: 'B1', second: 'C2', relation: 'before' }],
    ])
    expect(self.requests).toEqual([])
  })

  test('gets the chosen answer, even a wrong one', () => {
    const self = nodeWithLog([
      ['B1', [4, 0, 4, 0]],
      ['C1', [5, 0, 4, 1]],
    ])
    expect(refusal(self, { kind: 'answer', request: 1, relation: 'concurrent' })).toBeNull()
    expect(perform(self, { kind: 'answer', request: 1, relation: 'concurrent' })).toEqual<Effect[]>([
      [1, { kind: 'relation', first: 'B1', second: 'C1', relation: 'concurrent' }],
    ])
  })

  test.each([
    ['no operations', []],
    ['one operation', [['B1', [4, 0, 4, 0]]]],
    [
      'two operations of one origin',
      [
        ['B1', [4, 0, 4, 0]],
        ['B2', [5, 0, 5, 0]],
      ],
    ],
  ] as [string, Parameters<typeof entry>[]][])(
    'can only be answered with too-few when the log has %s',
    (_case, log) => {
      const self = nodeWithLog(log)
      expect(offeredActions(self, self.requests[0] ?? null)).toEqual(['too-few'])
      expect(refusal(self, { kind: 'answer', request: 1, relation: 'before' })).toEqual({ code: 'too-few-operations' })
      expect(perform(self, { kind: 'too-few', request: 1 })).toEqual<Effect[]>([[1, { kind: 'too-few' }]])
    },
  )

  test('is the only kind of request that answer and too-few accept', () => {
    const self = node({ log: [B1, C1], requests: [place(1), compare(2)] })
    expect(self.requests.map(item => offeredActions(self, item))).toEqual([['stamp'], ['answer']])
    for (const action of [
      { kind: 'answer', request: 1, relation: 'before' },
      { kind: 'too-few', request: 1 },
    ] as const)
      expect(refusal(self, action)).toEqual({ code: 'places-order' })
  })
})
