import { describe, expect, test } from 'vitest'
import { texts } from '#text/missions/logical-clocks'
import {
  compare,
  entry,
  autofill,
  ackMessage,
  logIds,
  node,
  offeredActions,
  operationMessage,
  perform,
  place,
  refusal,
  warning,
} from './fixtures.ts'
import type { Effect } from './fixtures.ts'

const B1 = entry('B1', [4, 0, 4, 0])
const C1 = entry('C1', [7, 0, 4, 3], { dependencies: [0, 1, 0] })

describe('autofill', () => {
  test("increments only the Lamport clock and the node's component of the vector", () => {
    expect(autofill(node({ timestamp: [6, 3, 2, 1] }), 'create-operation', place(1))).toEqual({
      timestamp: [7, 4, 2, 1],
    })
    expect(autofill(node({ id: 'C', timestamp: [6, 3, 2, 1] }), 'create-operation', place(1))).toEqual({
      timestamp: [7, 3, 2, 2],
    })
  })

  test('first takes the component-wise maximum with the received timestamp', () => {
    const higher = operationMessage(1, 'B', entry('B1', [9, 1, 5, 2]))
    const lower = operationMessage(1, 'B', entry('B1', [2, 1, 1, 0]))
    expect(autofill(node({ timestamp: [6, 3, 2, 4] }), 'apply', higher)).toEqual({ timestamp: [10, 4, 5, 4] })
    expect(autofill(node({ timestamp: [6, 3, 2, 4] }), 'apply', lower)).toEqual({ timestamp: [7, 4, 2, 4] })
  })

  test("merges the client's timestamp, even if an earlier mistake left the node's lower", () => {
    expect(
      autofill(
        node({ timestamp: [3, 2, 0, 0], log: [B1] }),
        'create-operation',
        place(1, { id: 'B1', timestamp: B1.timestamp }),
      ),
    ).toEqual({ timestamp: [5, 3, 4, 0] })
  })
})

describe('create-operation', () => {
  const typed = [8, 3, 4, 0]
  const nodeWithRequest = (): ReturnType<typeof node> =>
    node({ timestamp: [5, 2, 4, 0], log: [entry('A1', [1, 1, 0, 0]), B1], requests: [place(3)] })

  test('persists the operation, then sends it to the peers, then replies to the client', () => {
    const self = nodeWithRequest()
    const created = entry('A2', [8, 3, 4, 0], { verb: 'pay', order: 2, dependencies: [1, 1, 0] })
    expect(perform(self, { kind: 'create-operation', request: 3, timestamp: typed })).toEqual<Effect[]>([
      'sync',
      ['B', { kind: 'operation', entry: created }],
      ['C', { kind: 'operation', entry: created }],
      [3, { kind: 'placed', entry: created }],
    ])
    expect(self.disk).toEqual({
      timestamp: typed,
      log: [entry('A1', [1, 1, 0, 0]), B1, created],
      outbox: [{ id: 'A2', acks: [] }],
      retransmitIntervalMs: 8_000,
    })
  })

  test('accepts and stores a wrong timestamp', () => {
    const self = nodeWithRequest()
    expect(refusal(self, { kind: 'create-operation', request: 3, timestamp: [1, 0, 0, 0] })).toBeNull()
    perform(self, { kind: 'create-operation', request: 3, timestamp: [1, 0, 0, 0] })
    expect(self.disk.timestamp).toEqual([1, 0, 0, 0])
    expect(logIds(self)).toEqual(['A1', 'A2', 'B1'])
  })

  test('starts the retransmission timer only if the outbox was empty', () => {
    const alone = nodeWithRequest()
    const behind = nodeWithRequest()
    behind.disk.outbox = [{ id: 'A1', acks: ['B'] }]
    perform(alone, { kind: 'create-operation', request: 3, timestamp: typed })
    perform(behind, { kind: 'create-operation', request: 3, timestamp: typed })
    expect([alone.memory.retransmitTimerStartedAtMs, behind.memory.retransmitTimerStartedAtMs]).toEqual([
      100_000, 99_000,
    ])
  })

  test("is refused until the client's previous operation is applied", () => {
    const blocked = node({ requests: [place(1, { id: 'B1', timestamp: B1.timestamp })] })
    expect(refusal(blocked, { kind: 'create-operation', request: 1, timestamp: [1, 1, 0, 0] })).toEqual({
      code: 'missing-dependency',
      id: 'B1',
    })
    blocked.disk.log.push(B1)
    expect(refusal(blocked, { kind: 'create-operation', request: 1, timestamp: [1, 1, 0, 0] })).toBeNull()
  })

  test('is not offered, is refused and has no effect on a compare request', () => {
    const self = node({ requests: [compare(1)] })
    expect(offeredActions(self, self.requests[0] ?? null)).toEqual(['answer-no-pair'])
    expect(refusal(self, { kind: 'create-operation', request: 1, timestamp: [1, 1, 0, 0] })).toEqual({
      code: 'not-a-place-request',
    })
    expect(perform(self, { kind: 'create-operation', request: 1, timestamp: [1, 1, 0, 0] })).toEqual([])
    expect(self.disk.log).toEqual([])
  })
})

describe('apply', () => {
  test('inserts the operation in timestamp order, and persists it before acknowledging', () => {
    const self = node({
      timestamp: [9, 2, 4, 3],
      log: [B1, entry('A2', [9, 2, 4, 3])],
      inbox: [operationMessage(1, 'B', C1)],
    })
    expect(perform(self, { kind: 'apply', message: 1, timestamp: [10, 3, 4, 3] })).toEqual<Effect[]>([
      'sync',
      ['B', { kind: 'ack', id: 'C1' }],
    ])
    expect(logIds(self)).toEqual(['B1', 'C1', 'A2'])
    expect(self.disk.timestamp).toEqual([10, 3, 4, 3])
  })

  test('is refused and has no effect on a duplicate', () => {
    const self = node({ timestamp: [5, 1, 4, 0], log: [B1], inbox: [operationMessage(1, 'B', B1)] })
    expect(offeredActions(self, self.inbox[0] ?? null)).toEqual(['ack'])
    expect(refusal(self, { kind: 'apply', message: 1, timestamp: [6, 2, 4, 0] })).toEqual({ code: 'already-applied' })
    expect(perform(self, { kind: 'apply', message: 1, timestamp: [6, 2, 4, 0] })).toEqual([])
    expect(self.disk).toMatchObject({ timestamp: [5, 1, 4, 0], log: [B1] })
  })

  test('is refused on a message that it has already handled', () => {
    const self = node({ timestamp: [5, 1, 4, 0], log: [B1], inbox: [operationMessage(1, 'B', B1, { handled: true })] })
    expect(refusal(self, { kind: 'apply', message: 1, timestamp: [5, 1, 4, 0] })).toEqual({ code: 'already-applied' })
  })

  test('warns of a missing dependency, but is still performed', () => {
    const self = node({ inbox: [operationMessage(1, 'C', C1)] })
    const action = { kind: 'apply', message: 1, timestamp: [8, 1, 4, 3] } as const
    expect(refusal(self, { ...action, timestamp: [...action.timestamp] })).toBeNull()
    expect(warning(self, { ...action, timestamp: [...action.timestamp] })).toContain(
      texts.mistakes.earlyDelivery.warning({ id: 'C1' }),
    )
    perform(self, { ...action, timestamp: [...action.timestamp] })
    expect(logIds(self)).toEqual(['C1'])
  })

  test.each([
    ['the dependency', { dependencies: [0, 1, 0] }, [B1], true],
    ['more than the dependency', { dependencies: [0, 1, 0] }, [B1, entry('B2', [6, 0, 5, 0])], true],
    ['as many operations of another node', { dependencies: [0, 1, 0] }, [entry('A1', [1, 1, 0, 0])], false],
    ['one of two dependencies', { dependencies: [0, 2, 0] }, [B1], false],
    ["the origin's earlier operations", { seq: 2, dependencies: [0, 0, 0] }, [entry('C1', [1, 0, 0, 1])], true],
    ["none of the origin's earlier operations", { seq: 2, dependencies: [0, 0, 0] }, [B1], false],
  ] as const)('warns only of a missing dependency when the log has %s', (_case, change, log, ready) => {
    const late = entry('C3', [9, 0, 4, 5], { seq: 1, ...change, dependencies: [...change.dependencies] })
    expect(
      warning(node({ log: [...log], inbox: [operationMessage(1, 'C', late)] }), {
        kind: 'apply',
        message: 1,
        timestamp: [10, 1, 4, 5],
      }) === null,
    ).toBe(ready)
  })

  test('is not offered on a handled message', () => {
    expect(offeredActions(node(), operationMessage(1, 'B', B1, { handled: true }))).toEqual([])
  })
})

describe('acknowledgements', () => {
  test('are sent only for an applied operation', () => {
    const has = node({ log: [B1], inbox: [operationMessage(1, 'C', B1)] })
    const lacks = node({ inbox: [operationMessage(1, 'C', B1)] })
    expect(perform(has, { kind: 'ack', message: 1 })).toEqual<Effect[]>(['sync', ['C', { kind: 'ack', id: 'B1' }]])
    expect(perform(lacks, { kind: 'ack', message: 1 })).toEqual([])
    expect(offeredActions(lacks, lacks.inbox[0] ?? null)).toEqual(['apply'])
  })

  test('count once per peer, and remove the operation from the outbox when all peers have sent one', () => {
    const self = node({
      outbox: [
        { id: 'A1', acks: [] },
        { id: 'A2', acks: [] },
      ],
      inbox: [ackMessage(1, 'B', 'A1'), ackMessage(2, 'B', 'A1'), ackMessage(3, 'C', 'A1'), ackMessage(4, 'C', 'A9')],
    })
    perform(self, { kind: 'record-ack', message: 1 })
    perform(self, { kind: 'record-ack', message: 2 })
    expect(self.disk.outbox).toEqual([
      { id: 'A1', acks: ['B'] },
      { id: 'A2', acks: [] },
    ])
    perform(self, { kind: 'record-ack', message: 3 })
    perform(self, { kind: 'record-ack', message: 4 })
    expect(self.disk.outbox).toEqual([{ id: 'A2', acks: [] }])
  })
})

describe('retransmit', () => {
  test('sends each operation only to the peers that have not acknowledged it, and restarts the timer', () => {
    const A1 = entry('A1', [1, 1, 0, 0])
    const A2 = entry('A2', [2, 2, 0, 0])
    const self = node({
      log: [A1, A2],
      outbox: [
        { id: 'A1', acks: ['B'] },
        { id: 'A2', acks: [] },
      ],
    })
    expect(perform(self, { kind: 'retransmit' })).toEqual<Effect[]>([
      'sync',
      ['C', { kind: 'operation', entry: A1 }],
      ['B', { kind: 'operation', entry: A2 }],
      ['C', { kind: 'operation', entry: A2 }],
    ])
    expect(self.memory.retransmitTimerStartedAtMs).toBe(100_000)
  })

  test('is offered only while the outbox is not empty', () => {
    expect(offeredActions(node(), null)).toEqual(['set-retransmit-interval'])
    expect(offeredActions(node({ outbox: [{ id: 'A1', acks: ['B'] }] }), null)).toEqual([
      'retransmit',
      'set-retransmit-interval',
    ])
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
    'can only be answered with answer-no-pair when the log has %s',
    (_case, log) => {
      const self = nodeWithLog(log)
      expect(offeredActions(self, self.requests[0] ?? null)).toEqual(['answer-no-pair'])
      expect(refusal(self, { kind: 'answer', request: 1, relation: 'before' })).toEqual({ code: 'no-pair' })
      expect(perform(self, { kind: 'answer-no-pair', request: 1 })).toEqual<Effect[]>([[1, { kind: 'no-pair' }]])
    },
  )

  test('is the only kind of request that answer and answer-no-pair accept', () => {
    const self = node({ log: [B1, C1], requests: [place(1), compare(2)] })
    expect(self.requests.map(item => offeredActions(self, item))).toEqual([['create-operation'], ['answer']])
    for (const action of [
      { kind: 'answer', request: 1, relation: 'before' },
      { kind: 'answer-no-pair', request: 1 },
    ] as const)
      expect(refusal(self, action)).toEqual({ code: 'not-a-compare-request' })
  })
})
