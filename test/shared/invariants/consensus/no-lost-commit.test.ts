import { describe, expect, test } from 'vitest'
import { createInvariantHarness } from '../../missions/invariant-harness.ts'
import type { FactNo } from '#shared/sim/model/types.ts'
import { mission, reported, violations, witnessErrors } from './raft-mission.ts'
import { RaftScript } from './raft-script.ts'

const FOLLOWERS = ['B', 'C', 'D', 'E']

/** All five nodes have entry 1, which is committed. A has just won term 2, and only A has its entry 2. */
function secondTerm(): RaftScript {
  const script = new RaftScript(5)
  script.elect('A', FOLLOWERS)
  script.replicate('A', FOLLOWERS)
  script.commit('A')
  script.elect('A', FOLLOWERS)
  return script
}

describe('no-lost-commit', () => {
  test('is violated when a leader commits an entry that only two of five nodes have', () => {
    const script = secondTerm()
    script.replicate('A', ['B'])
    script.act('A', { kind: 'commit', index: 2 })
    expect(reported(script)).toEqual([
      {
        invariant: 'no-lost-commit',
        values: {
          index: 2,
          term: 2,
          committedBy: 'A',
          missingAt: ['C', 'D', 'E'],
          replicasMax: 2,
          nodes: 5,
          majority: 3,
          conflictingTerm: null,
        },
      },
    ])
    expect(witnessErrors(script)).toEqual([])
  })

  test('names no more disks than the violation needs', () => {
    const script = secondTerm()
    script.act('A', { kind: 'commit', index: 2 })
    expect(reported(script)).toEqual([
      {
        invariant: 'no-lost-commit',
        values: {
          index: 2,
          term: 2,
          committedBy: 'A',
          missingAt: ['B', 'C', 'D'],
          replicasMax: 2,
          nodes: 5,
          majority: 3,
          conflictingTerm: null,
        },
      },
    ])
    expect(witnessErrors(script)).toEqual([])
  })

  test('keeps an entry committed when its leader later commits a lower index', () => {
    const harness = createInvariantHarness(mission, 'no-lost-commit', 3)
    harness.act(0, 'A', { kind: 'commit', index: 2, entryTerm: 1 } as { kind: string })
    harness.act(0, 'A', { kind: 'commit', index: 1, entryTerm: 1 } as { kind: string })
    for (const node of ['B', 'C'])
      harness.emit(0, {
        kind: 'stored',
        node,
        disk: { log: [{ term: 1, command: 1, writeNumber: 1 }] },
        before: [],
        because: [],
      })
    expect(harness.verdicts.map(verdict => verdict.key)).toEqual(['entry 2 term 1'])
  })

  test('holds when three of five nodes have the entry', () => {
    const script = secondTerm()
    script.replicate('A', ['B', 'C'])
    script.act('A', { kind: 'commit', index: 2 })
    expect(violations(script)).toEqual([])
  })

  /** B and C accept entry 1 and lose power in the same millisecond. Then A commits what they have acknowledged. */
  function commitAfterPowerFailures({ durable }: { durable: boolean }): RaftScript {
    const script = new RaftScript(3)
    script.elect('A', ['B', 'C'])
    for (const node of ['B', 'C']) {
      script.act(node, { kind: 'accept', message: script.messageId(node, 'A', 'append-entries'), durable }, 0)
      script.powerFailure(node)
    }
    script.wait()
    script.commit('A')
    return script
  }

  test('is violated when followers acknowledge an entry before they persist it, and lose power', () => {
    const script = commitAfterPowerFailures({ durable: false })
    expect(reported(script)).toEqual([
      {
        invariant: 'no-lost-commit',
        values: {
          index: 1,
          term: 1,
          committedBy: 'A',
          missingAt: ['B', 'C'],
          replicasMax: 1,
          nodes: 3,
          majority: 2,
          conflictingTerm: null,
        },
      },
    ])
    expect(witnessErrors(script)).toEqual([])
  })

  test('holds when acknowledgements wait for the disk, because none is sent and nothing is committed', () => {
    const script = commitAfterPowerFailures({ durable: true })
    expect(script.self('A').memory.commitIndex).toBe(0)
    expect(violations(script)).toEqual([])
  })

  test('holds when a node outside the majority replaces a committed entry with one from an earlier leader', () => {
    const script = secondTerm()
    script.replicate('A', ['D'])
    // E wins term 3. D receives its entry, but does not process it yet, and hears nothing of later terms.
    script.crash('A')
    script.elect('E', ['B', 'C'])
    script.isolate('D')
    script.crash('E')
    // A loses term 3, wins term 4, and commits entry 2 together with entry 3.
    script.restart('A')
    script.elect('A', ['B', 'C'])
    script.elect('A', ['B', 'C'])
    script.replicate('A', ['B', 'C'])
    script.commit('A')
    expect(script.self('A').memory.commitIndex).toBe(3)
    expect(script.logs()[3]).toBe('1 2')
    script.answerAppend('D', 'E')
    expect(script.logs()[3]).toBe('1 3')
    expect(violations(script)).toEqual([])
  })

  test('is violated when another entry is committed at the same index, and names both leaders', () => {
    const harness = createInvariantHarness(mission, 'no-lost-commit')
    const first = harness.act(1_000, 'A', { kind: 'commit', index: 2, entryTerm: 2 } as { kind: string })
    harness.act(1_500, 'B', { kind: 'commit', index: 2, entryTerm: 2 } as { kind: string })
    const second = harness.act(2_000, 'E', { kind: 'commit', index: 2, entryTerm: 3 } as { kind: string })
    expect(harness.verdicts).toMatchObject([
      {
        witness: [first, second],
        values: { index: 2, term: 2, committedBy: 'A', conflictingTerm: 3, otherCommitter: 'E' },
      },
    ])
  })

  test('is violated when an entry below the highest commit is committed without a majority', () => {
    const harness = createInvariantHarness(mission, 'no-lost-commit', 3)
    const stores = (node: string, ...terms: number[]): FactNo =>
      harness.emit(0, {
        kind: 'stored',
        node,
        disk: { log: terms.map((term, index) => ({ term, command: index, writeNumber: index + 1 })) } as never,
        before: [],
        because: [],
      })
    const [a, b] = [stores('A', 1, 1), stores('B', 1, 1)]
    stores('C', 2)
    harness.act(1_000, 'A', { kind: 'commit', index: 2, entryTerm: 1 } as { kind: string })
    const commit = harness.act(2_000, 'C', { kind: 'commit', index: 1, entryTerm: 2 } as { kind: string })
    expect(harness.verdicts).toMatchObject([
      {
        witness: [a, b, commit],
        values: {
          index: 1,
          term: 2,
          committedBy: 'C',
          missingAt: ['A', 'B'],
          replicasMax: 1,
          nodes: 3,
          majority: 2,
          conflictingTerm: null,
        },
      },
    ])
  })

  test('ignores disks that no fact has reported', () => {
    const harness = createInvariantHarness(mission, 'no-lost-commit')
    harness.act(1_000, 'A', { kind: 'commit', index: 2, entryTerm: 2 } as { kind: string })
    expect(harness.verdicts).toEqual([])
  })
})
