// For each invariant: the smallest history that violates it, with its witness, and near misses that do not.

import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { answerRule } from '#shared/missions/logical-clocks/protocol.ts'
import type { CausalRelation, Timestamp } from '#shared/missions/logical-clocks/state.ts'
import type { Invariant } from '#shared/sim/model/invariant.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { FactNo } from '#shared/sim/model/types.ts'
import { contractErrors } from '../../invariants/contract.ts'
import { runMission } from '../../invariants/missions.ts'
import { createInvariantHarness } from '../invariant-harness.ts'
import type { InvariantHarness } from '../invariant-harness.ts'
import { entry } from './fixtures.ts'
import { violationTextErrors } from '../violation-text.ts'

const mission = missions['logical-clocks'] as Mission
const startRun = (id: string): InvariantHarness => createInvariantHarness(mission, id, 3)
const creates = (run: InvariantHarness, atMs: number, node: string, seq: number, timestamp: Timestamp): FactNo =>
  run.act(atMs, node, { kind: 'create-operation', id: `${node}${seq}`, timestamp } as { kind: 'create-operation' })
const replies = (
  run: InvariantHarness,
  atMs: number,
  node: string,
  first: string,
  second: string,
  relation: CausalRelation,
): FactNo => run.reply(atMs, node, { kind: 'relation', first, second, relation } as { kind: 'relation' })
const applies = (run: InvariantHarness, atMs: number, node: string, name: string, timestamp: Timestamp): FactNo =>
  run.act(atMs, node, { kind: 'apply', message: 1, timestamp } as { kind: 'apply' }, {
    message: `${name.charAt(0)}>${node} op ${name} #1`,
  })

describe('clock-condition', () => {
  test('is violated when applying an operation does not exceed its Lamport clock, with both events as witness', () => {
    const run = startRun('clock-condition')
    const created = creates(run, 1_000, 'A', 1, [5, 1, 0, 0])
    const late = applies(run, 4_000, 'B', 'A1', [5, 1, 1, 0])
    expect(run.verdicts).toMatchObject([
      {
        witness: [created, late],
        values: {
          first: 'A1',
          firstNode: 'A',
          firstClock: 5,
          firstMs: 1_000,
          second: 'A1@B',
          secondNode: 'B',
          secondClock: 5,
          secondMs: 4_000,
        },
        // The mission words the events' names.
        sentence:
          'Clock inversion: the creation of A1 at A happened before the application of A1 at B, but their Lamport clocks are 5 and 5.',
      },
    ])
  })

  test("is violated when a node's clock does not advance", () => {
    const run = startRun('clock-condition')
    const first = creates(run, 1_000, 'A', 1, [1, 1, 0, 0])
    const second = creates(run, 2_000, 'A', 2, [1, 2, 0, 0])
    expect(run.verdicts).toMatchObject([{ witness: [first, second] }])
  })

  test('holds for skipped values, equal clocks of concurrent events, and acknowledgements', () => {
    const run = startRun('clock-condition')
    creates(run, 1_000, 'A', 1, [5, 1, 0, 0])
    creates(run, 1_000, 'B', 1, [5, 0, 1, 0])
    creates(run, 2_000, 'A', 2, [9, 2, 0, 0])
    run.act(3_000, 'B', { kind: 'ack', message: 1 } as { kind: 'ack' }, { message: 'A>B op A1 #1' })
    applies(run, 4_000, 'B', 'A1', [6, 1, 2, 0])
    expect(run.verdicts).toEqual([])
  })
})

describe('vector-exactness', () => {
  test('is violated when a node omits the maximum of the other components', () => {
    const run = startRun('vector-exactness')
    const created = creates(run, 1_000, 'A', 1, [1, 1, 0, 0])
    const late = applies(run, 4_000, 'B', 'A1', [2, 0, 1, 0])
    expect(run.verdicts).toMatchObject([
      {
        witness: [created, late],
        values: {
          first: 'A1',
          firstNode: 'A',
          firstMs: 1_000,
          firstVector: '[1, 0, 0]',
          second: 'A1@B',
          secondNode: 'B',
          secondMs: 4_000,
          secondVector: '[0, 1, 0]',
          happened: 'before',
          below: 'neither',
        },
        // The mission words the events' names.
        sentence:
          'Missed causality: the creation of A1 at A happened before the application of A1 at B, but [1, 0, 0] is not below [0, 1, 0].',
      },
    ])
  })

  test('is violated when a vector counts a concurrent event, as soon as that event happens', () => {
    const run = startRun('vector-exactness')
    const claimed = creates(run, 1_000, 'B', 1, [1, 1, 1, 0])
    expect(run.verdicts).toEqual([])
    const created = creates(run, 2_000, 'A', 1, [1, 1, 0, 0])
    expect(run.verdicts).toMatchObject([{ witness: [claimed, created] }])
  })

  test('holds for correct vectors of concurrent events', () => {
    const run = startRun('vector-exactness')
    creates(run, 1_000, 'A', 1, [1, 1, 0, 0])
    creates(run, 1_000, 'B', 1, [1, 0, 1, 0])
    applies(run, 4_000, 'C', 'A1', [2, 1, 0, 1])
    applies(run, 5_000, 'C', 'B1', [3, 1, 1, 2])
    expect(run.verdicts).toEqual([])
  })
})

describe('causal-delivery', () => {
  test('is violated when an operation is applied before a dependency, with three events as witness', () => {
    const run = startRun('causal-delivery')
    const cause = creates(run, 1_000, 'A', 1, [1, 1, 0, 0])
    const known = applies(run, 3_000, 'B', 'A1', [2, 1, 1, 0])
    const created = creates(run, 4_000, 'B', 1, [3, 1, 2, 0])
    const early = applies(run, 6_000, 'C', 'B1', [4, 1, 2, 1])
    expect([cause, known]).toEqual([0, 1])
    expect(run.verdicts).toMatchObject([
      {
        witness: [known, created, early],
        values: { node: 'C', operation: 'B1', atMs: 6_000, lacks: 'A1', knownMs: 3_000, maker: 'B', madeMs: 4_000 },
      },
    ])
  })

  test('holds when an operation is applied before one that its origin applied only later', () => {
    const run = startRun('causal-delivery')
    creates(run, 1_000, 'A', 1, [1, 1, 0, 0])
    creates(run, 2_000, 'B', 1, [1, 0, 1, 0])
    applies(run, 3_000, 'B', 'A1', [2, 1, 2, 0])
    applies(run, 6_000, 'C', 'B1', [2, 0, 1, 1])
    applies(run, 7_000, 'C', 'A1', [3, 1, 1, 2])
    expect(run.verdicts).toEqual([])
  })
})

describe('same-outcome', () => {
  const stores = (run: InvariantHarness, atMs: number, node: string, log: object[]): FactNo =>
    run.emit(atMs, {
      kind: 'stored',
      node,
      disk: { timestamp: [9, 0, 0, 0], log, outbox: [] },
      before: [],
      because: [],
    })
  const create = entry('A1', [1, 1, 0, 0])
  const cancel = entry('B1', [2, 0, 1, 0], { verb: 'cancel' })

  test('is violated when two logs with the same operations give an order different statuses', () => {
    const run = startRun('same-outcome')
    const first = stores(run, 1_000, 'A', [create, cancel])
    const second = stores(run, 2_000, 'B', [cancel, create])
    expect(run.verdicts).toMatchObject([{ witness: [first, second] }])
    expect(run.verdicts[0]?.values).toEqual({
      first: 'A',
      firstMs: 1_000,
      firstState: '["cancelled","none","none"]',
      second: 'B',
      secondMs: 2_000,
      secondState: '["open","none","none"]',
      updates: ['A1', 'B1'],
    })
  })

  test('holds for different sets of operations, and for operations that commute', () => {
    const run = startRun('same-outcome')
    const other = entry('B2', [3, 0, 2, 0], { order: 2 })
    stores(run, 1_000, 'A', [create])
    stores(run, 2_000, 'B', [create, cancel])
    stores(run, 3_000, 'A', [create, other])
    stores(run, 4_000, 'C', [other, create])
    expect(run.verdicts).toEqual([])
  })
})

describe('right-answer', () => {
  /** B creates B1 after applying A1. C1 is concurrent with both. C then answers a comparison. */
  function answerWith(
    first: string,
    second: string,
    relation: CausalRelation,
  ): { run: InvariantHarness; facts: { [name: string]: FactNo }; reply: FactNo } {
    const run = startRun('right-answer')
    const A1 = creates(run, 1_000, 'A', 1, [1, 1, 0, 0])
    const applied = applies(run, 3_000, 'B', 'A1', [2, 1, 1, 0])
    const facts = {
      A1,
      applied,
      B1: creates(run, 4_000, 'B', 1, [3, 1, 2, 0]),
      C1: creates(run, 5_000, 'C', 1, [1, 0, 0, 1]),
    }
    return { run, facts, reply: replies(run, 9_000, 'C', first, second, relation) }
  }
  const truths: [first: string, second: string, truth: CausalRelation, path: string[]][] = [
    ['A1', 'B1', 'before', ['A1', 'applied', 'B1']],
    ['B1', 'A1', 'after', ['A1', 'applied', 'B1']],
    ['A1', 'C1', 'concurrent', ['A1', 'C1']],
    ['C1', 'B1', 'concurrent', ['B1', 'C1']],
  ]

  test.each(truths)(
    'for %s and %s accepts only "%s", and otherwise reports %s and the reply as witness',
    (first, second, truth, path) => {
      expect(answerWith(first, second, truth).run.verdicts).toEqual([])
      for (const wrong of (['before', 'after', 'concurrent'] as const).filter(relation => relation !== truth)) {
        const { run, facts, reply } = answerWith(first, second, wrong)
        expect(run.verdicts.map(({ witness }) => witness)).toEqual([[...path.map(name => facts[name]), reply]])
      }
    },
  )

  test('uses the shortest causal path as witness, without intermediate events at a node', () => {
    const run = startRun('right-answer')
    const created = creates(run, 1_000, 'A', 1, [1, 1, 0, 0])
    const over = applies(run, 2_000, 'B', 'A1', [2, 1, 1, 0])
    const further = creates(run, 3_000, 'B', 1, [3, 1, 2, 0])
    const detour = applies(run, 4_000, 'C', 'B1', [4, 1, 2, 1])
    const direct = applies(run, 5_000, 'C', 'A1', [5, 1, 2, 2])
    creates(run, 6_000, 'C', 1, [6, 1, 2, 3])
    const last = creates(run, 7_000, 'C', 2, [7, 1, 2, 4])
    expect([over, further, detour]).toEqual([1, 2, 3])
    const reply = replies(run, 9_000, 'A', 'A1', 'C2', 'concurrent')
    expect(run.verdicts).toMatchObject([{ witness: [created, direct, last, reply] }])
  })

  test('describes the answer and the true relation', () => {
    expect(answerWith('C1', 'B1', 'before').run.verdicts[0]?.values).toEqual({
      node: 'C',
      first: 'C1',
      second: 'B1',
      answer: 'before',
      truth: 'concurrent',
    })
    expect(answerWith('A1', 'B1', 'concurrent').run.verdicts[0]?.values).toEqual({
      node: 'C',
      first: 'A1',
      second: 'B1',
      answer: 'concurrent',
      truth: 'before',
    })
  })

  test('accepts both the true relation and the one that wrong vectors give', () => {
    const run = startRun('right-answer')
    creates(run, 1_000, 'A', 1, [1, 1, 0, 0])
    applies(run, 3_000, 'B', 'A1', [2, 0, 1, 0])
    creates(run, 4_000, 'B', 1, [3, 0, 2, 0])
    replies(run, 5_000, 'B', 'A1', 'B1', 'before')
    replies(run, 6_000, 'B', 'A1', 'B1', 'concurrent')
    expect(run.verdicts).toEqual([])
    replies(run, 7_000, 'B', 'A1', 'B1', 'after')
    expect(run.verdicts).toHaveLength(1)
  })

  test.each(['before', 'after', 'concurrent'] as const)(
    'satisfies the invariant contract, with minimal witnesses, in rounds where every answer is "%s"',
    { tags: 'slow' },
    relation => {
      const always = {
        ...mission,
        protocol: {
          ...mission.protocol,
          rules: {
            ...mission.protocol.rules,
            answer: { ...mission.protocol.rules['answer'], ...answerRule(() => relation) },
          },
        },
      } as unknown as Mission
      let violations = 0
      for (let seed = 1; seed <= 2; seed++) {
        const result = runMission(always, { seed, nodes: 5, durationMs: 240_000, rules: 'good', chaos: 'default' })
        violations += result.facts.filter(fact => fact.kind === 'violated' && fact.invariant === 'right-answer').length
        expect(contractErrors('right-answer', always.scoring.invariants['right-answer'] as Invariant, result)).toEqual(
          [],
        )
        expect(
          result.facts.flatMap(fact => (fact.kind === 'violated' ? violationTextErrors(always.id, fact) : [])),
        ).toEqual([])
      }
      expect(violations).toBeGreaterThan(5)
    },
  )

  test('ignores a no-pair reply', () => {
    const run = startRun('right-answer')
    run.reply(1_000, 'A', { kind: 'no-pair' })
    expect(run.verdicts).toEqual([])
  })
})
