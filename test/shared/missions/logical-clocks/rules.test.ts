import { describe, expect, test } from 'vitest'
import { logicalClocks } from '#shared/missions/logical-clocks/index.ts'
import { backlogDueAtMs } from '#shared/missions/logical-clocks/protocol.ts'
import type {
  Action,
  LogicalClocksTypes,
  Message,
  Operation,
  Reply,
  Self,
} from '#shared/missions/logical-clocks/state.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { ALWAYS_MIN_RNG } from '#shared/sim/engine/rng.ts'
import type { InboxMessage, NodeEvent, PendingRequest } from '#shared/sim/model/types.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { compare, runRule, entry, ackMessage, node, operationMessage, perform, place } from './fixtures.ts'
import { playTestRound } from '../test-rounds.ts'

type Event = NodeEvent<LogicalClocksTypes>
const messageEvent = (message: InboxMessage<Message>): Event => ({ on: 'message', message })
const requestEvent = (request: PendingRequest<Operation>): Event => ({ on: 'request', request })
const timerEvent = (name: string): Event => ({ on: 'timer', name, dueMs: 100_000 })

const A1 = entry('A1', [1, 1, 0, 0])
const B1 = entry('B1', [4, 0, 4, 0])
const C1 = entry('C1', [7, 0, 4, 3], { dependencies: [0, 1, 0] })
const session = { id: 'B1', timestamp: B1.timestamp }

describe('rules', () => {
  test('hold back an operation until its dependencies are applied', () => {
    const self = node({ inbox: [operationMessage(1, 'C', C1)] })
    expect(runRule(self, 'apply', messageEvent(operationMessage(1, 'C', C1)))).toBeNull()
    self.inbox.push(operationMessage(2, 'B', B1))
    expect(runRule(self, 'apply', messageEvent(operationMessage(2, 'B', B1)))).toEqual([
      { kind: 'apply', message: 2, timestamp: [5, 1, 4, 0] },
    ])
    self.disk = { ...self.disk, timestamp: [5, 1, 4, 0], log: [B1] }
    expect(runRule(self, 'apply', timerEvent('backlog'))).toEqual([
      { kind: 'apply', message: 1, timestamp: [8, 2, 4, 3] },
    ])
  })

  test('skip handled messages, and acknowledge a duplicate instead of applying it', () => {
    const self = node({
      log: [B1],
      inbox: [
        operationMessage(1, 'B', B1),
        operationMessage(2, 'C', entry('C2', [1, 0, 0, 1], { seq: 1 }), { handled: true }),
      ],
    })
    expect(runRule(self, 'apply', timerEvent('backlog'))).toBeNull()
    expect(runRule(self, 'ack', messageEvent(operationMessage(1, 'B', B1)))).toEqual([{ kind: 'ack', message: 1 }])
    expect(runRule(node(), 'ack', messageEvent(operationMessage(1, 'B', B1)))).toBeNull()
  })

  test("delay a request until the client's previous operation is applied, then give it a higher timestamp", () => {
    const self = node({ requests: [place(1, session), place(2)] })
    const [blocked, unblocked] = self.requests as [PendingRequest<Operation>, PendingRequest<Operation>]
    expect(runRule(self, 'create-operation', requestEvent(blocked))).toBeNull()
    expect(runRule(self, 'create-operation', requestEvent(unblocked))).toEqual([
      { kind: 'create-operation', request: 2, timestamp: [1, 1, 0, 0] },
    ])
    self.disk = { ...self.disk, timestamp: [3, 1, 1, 0], log: [B1] }
    expect(runRule(self, 'create-operation', timerEvent('backlog'))).toEqual([
      { kind: 'create-operation', request: 1, timestamp: [5, 2, 4, 0] },
    ])
  })

  test('answer a comparison by the vectors, or with answer-no-pair if there is no pair', () => {
    const answerFor = (log: Self['disk']['log']): unknown => {
      const self = node({ log, requests: [compare(1)] })
      return runRule(self, 'answer', requestEvent(compare(1)))
    }
    expect(answerFor([B1, C1])).toEqual([{ kind: 'answer', request: 1, relation: 'before' }])
    expect(answerFor([A1, B1])).toEqual([{ kind: 'answer', request: 1, relation: 'concurrent' }])
    // After a wrong timestamp, a cause can follow its effect in the log.
    expect(answerFor([entry('C1', [2, 0, 4, 3]), B1])).toEqual([{ kind: 'answer', request: 1, relation: 'after' }])
    expect(answerFor([B1])).toBeNull()
    const noPairFor = (log: Self['disk']['log']): unknown =>
      runRule(node({ log, requests: [compare(1)] }), 'answer-no-pair', requestEvent(compare(1)))
    expect([noPairFor([B1]), noPairFor([A1, B1])]).toEqual([[{ kind: 'answer-no-pair', request: 1 }], null])
  })

  test('retransmit a non-empty outbox after 8 s, 16 s at L0, or the interval that a student set', () => {
    const waiting = node({ log: [A1], outbox: [{ id: 'A1', acks: [] }], retransmitTimerStartedAtMs: 92_000 })
    expect(logicalClocks.protocol.timers(waiting)).toMatchObject({ retransmit: 100_000 })
    expect(runRule(waiting, 'retransmit', timerEvent('retransmit'))).toEqual([{ kind: 'retransmit' }])
    expect(runRule({ ...waiting, clockMs: 99_999 }, 'retransmit', timerEvent('retransmit'))).toBeNull()
    for (const [level, retransmitIntervalMs] of [
      ['L0', 16_000],
      ['L2', 8_000],
    ] as const)
      expect(
        logicalClocks.protocol.initialState({
          id: 'A',
          peers: ['B', 'C'],
          clockMs: 0,
          timings: logicalClocks.setup.timings(level),
          restarted: false,
          rng: ALWAYS_MIN_RNG,
        }).disk,
      ).toMatchObject({
        retransmitIntervalMs,
      })
    expect(perform(waiting, { kind: 'set-retransmit-interval', retransmitIntervalMs: 3_000 })).toEqual(['sync'])
    expect(logicalClocks.protocol.timers(waiting)).toMatchObject({ retransmit: 95_000 })
    expect(logicalClocks.protocol.timers(node())).toEqual({ retransmit: null, backlog: null })
  })

  test('set the backlog timer only for a message or request that is not blocked', () => {
    expect(backlogDueAtMs(node({ inbox: [operationMessage(7, 'C', C1)], requests: [place(1, session)] }))).toBeNull()
    expect(backlogDueAtMs(node({ inbox: [operationMessage(7, 'C', C1), operationMessage(8, 'B', B1)] }))).toBe(90_108)
    expect(backlogDueAtMs(node({ log: [B1], requests: [place(3, session)] }))).toBe(90_103)
    expect(backlogDueAtMs(node({ requests: [compare(4)] }))).toBe(90_104)
  })
})

test('automates routines from L1, steps without a choice from L2, and held operations and answers at L3', () => {
  expect(logicalClocks.protocol.levels).toEqual({
    L0: [],
    L1: ['ack', 'record-ack', 'show-log', 'retransmit'],
    L2: ['apply', 'ack', 'record-ack', 'create-operation', 'answer-no-pair', 'show-log', 'retransmit'],
    L3: [
      'apply',
      'deliver-held',
      'ack',
      'record-ack',
      'create-operation',
      'answer',
      'answer-no-pair',
      'show-log',
      'retransmit',
    ],
  })
})

describe('judge', () => {
  const allows = (self: Self, event: Event, action: Action | 'nothing'): boolean =>
    logicalClocks.protocol.judge(self, event, action) === null
  /** Returns every timestamp that differs from the correct one by 1 in a single component. */
  const offByOne = (correct: readonly number[]): number[][] =>
    correct.flatMap((_, i) => [-1, 1].map(by => correct.map((value, j) => (j === i ? value + by : value))))

  test('accepts create-operation only with exactly the next timestamp', () => {
    const self = node({ timestamp: [5, 1, 4, 2], log: [B1], requests: [place(1, session)] })
    const event = requestEvent(place(1, session))
    expect(allows(self, event, { kind: 'create-operation', request: 1, timestamp: [6, 2, 4, 2] })).toBe(true)
    expect(
      offByOne([6, 2, 4, 2]).filter(timestamp =>
        allows(self, event, { kind: 'create-operation', request: 1, timestamp }),
      ),
    ).toEqual([])
    expect(
      allows({ ...self, requests: [] }, event, { kind: 'create-operation', request: 1, timestamp: [6, 2, 4, 2] }),
    ).toBe(false)
  })

  test('accepts apply only with the maximum of both timestamps, incremented', () => {
    const self = node({ timestamp: [5, 5, 0, 2], inbox: [operationMessage(1, 'B', B1)] })
    const event = messageEvent(operationMessage(1, 'B', B1))
    expect(allows(self, event, { kind: 'apply', message: 1, timestamp: [6, 6, 4, 2] })).toBe(true)
    expect(
      [...offByOne([6, 6, 4, 2]), [6, 6, 0, 2], [4, 0, 4, 0], [5, 5, 0, 2]].filter(timestamp =>
        allows(self, event, { kind: 'apply', message: 1, timestamp }),
      ),
    ).toEqual([])
  })

  test('rejects applying too early or twice, even with the correct timestamp', () => {
    const early = node({ inbox: [operationMessage(1, 'C', C1)] })
    const again = node({ timestamp: [5, 1, 4, 0], log: [B1], inbox: [operationMessage(1, 'B', B1)] })
    expect(
      allows(early, messageEvent(operationMessage(1, 'C', C1)), { kind: 'apply', message: 1, timestamp: [8, 1, 4, 3] }),
    ).toBe(false)
    expect(
      allows(again, messageEvent(operationMessage(1, 'B', B1)), { kind: 'apply', message: 1, timestamp: [6, 2, 4, 0] }),
    ).toBe(false)
  })

  test('accepts doing nothing only if nothing can proceed', () => {
    expect(
      allows(node({ inbox: [operationMessage(1, 'C', C1)] }), messageEvent(operationMessage(1, 'C', C1)), 'nothing'),
    ).toBe(true)
    expect(
      allows(node({ inbox: [operationMessage(1, 'B', B1)] }), messageEvent(operationMessage(1, 'B', B1)), 'nothing'),
    ).toBe(false)
    expect(allows(node(), messageEvent(ackMessage(1, 'B', 'A1')), 'nothing')).toBe(true)
    expect(allows(node({ requests: [place(1, session)] }), requestEvent(place(1, session)), 'nothing')).toBe(true)
    expect(allows(node({ log: [B1], requests: [place(1, session)] }), requestEvent(place(1, session)), 'nothing')).toBe(
      false,
    )
    expect(allows(node({ requests: [compare(1)] }), requestEvent(compare(1)), 'nothing')).toBe(false)
    expect([
      allows(node(), timerEvent('backlog'), 'nothing'),
      allows(node({ inbox: [operationMessage(1, 'B', B1)] }), timerEvent('backlog'), 'nothing'),
    ]).toEqual([true, false])
  })

  test('accepts only the answer that the vectors give, and answer-no-pair only without a pair', () => {
    const self = node({ log: [A1, B1], requests: [compare(1)] })
    const event = requestEvent(compare(1))
    expect(
      (['before', 'after', 'concurrent'] as const).map(relation =>
        allows(self, event, { kind: 'answer', request: 1, relation }),
      ),
    ).toEqual([false, false, true])
    expect(allows(self, event, { kind: 'answer-no-pair', request: 1 })).toBe(false)
    expect(allows(node({ log: [A1], requests: [compare(1)] }), event, { kind: 'answer-no-pair', request: 1 })).toBe(
      true,
    )
  })
})

test(
  'a client sends its last placed operation and its timestamp, even after comparisons in between',
  tierOf('logical-clocks'),
  () => {
    const last = new Map<number, object>()
    const seen = { nothing: 0, carried: 0, questions: 0 }
    for (let seed = 1; seed <= 10; seed++) {
      last.clear()
      playTestRound(
        missions['logical-clocks'] as Mission,
        { seed, nodes: 5, durationMs: 300_000, rules: 'good', chaos: 'default', skipDigest: true },
        fact => {
          if (fact.kind === 'replied') {
            const reply = fact.reply as Reply
            if (reply.kind === 'placed') last.set(fact.client, { id: reply.entry.id, timestamp: reply.entry.timestamp })
          }
          if (fact.kind !== 'requested') return
          const operation = fact.operation as Operation
          if (operation.kind !== 'place') {
            seen.questions++
            return
          }
          seen[operation.session === null ? 'nothing' : 'carried']++
          expect(operation.session).toEqual(last.get(fact.client) ?? null)
        },
      )
    }
    expect(Math.min(...Object.values(seen))).toBeGreaterThan(20)
  },
)
