import { describe, expect, test } from 'vitest'
import type { LogEntry } from '#shared/invariants/consensus/logs.ts'
import type { ActionInFact, Command } from '#shared/missions/replicated-log/state.ts'
import type { FactNo } from '#shared/sim/model/types.ts'
import { createInvariantHarness as courtOf } from '../../missions/invariant-harness.ts'
import type { InvariantHarness } from '../../missions/invariant-harness.ts'
import { mission } from './raft-mission.ts'

/** Creates a harness for cases that are hard to script in the mission: unusual event orders and hand-built logs. */
const createHarness = (id: string): InvariantHarness => courtOf(mission, id)
type Entry = Pick<LogEntry, 'term' | 'command' | 'writeNumber'>

const write = (value: number): Command => ({ kind: 'write', client: 0, seq: 1, key: 'x', value })

/**
 * Builds entries of these terms, with write numbers starting at `from`. Each command writes 10 times its term plus its
 * index.
 */
const entries = (terms: readonly number[], from = 1): Entry[] =>
  terms.map((term, index) => ({ term, command: write(term * 10 + index + 1), writeNumber: from + index }))
const stores = (harness: InvariantHarness, node: string, log: readonly Entry[]): FactNo =>
  harness.emit(0, { kind: 'stored', node, disk: { log }, before: [], because: [] })
const leads = (harness: InvariantHarness, node: string, term: number): FactNo =>
  harness.send(0, node, 'Z', { kind: 'append-entries', term } as { kind: string })
const does = (harness: InvariantHarness, node: string, action: ActionInFact): FactNo => harness.act(0, node, action)
const applies = (harness: InvariantHarness, node: string, index: number, value: number): FactNo =>
  does(harness, node, { kind: 'apply', lastApplied: index - 1, commands: [write(value)] })

describe('log-matching', () => {
  test('is violated by different commands at the same index and term, and names both nodes', () => {
    const harness = createHarness('log-matching')
    const first = stores(harness, 'A', entries([1, 2]))
    const second = stores(harness, 'B', [...entries([1]), { term: 2, command: write(7), writeNumber: 2 }])
    expect(harness.verdicts).toMatchObject([
      {
        witness: [first, second],
        values: {
          index: 2,
          term: 2,
          first: 'A',
          second: 'B',
          firstPrevTerm: 1,
          secondPrevTerm: 1,
          firstCommand: write(22),
          secondCommand: write(7),
        },
      },
    ])
  })

  test('is violated when a node changes an entry but keeps its term', () => {
    const harness = createHarness('log-matching')
    const first = stores(harness, 'A', entries([1, 2]))
    const second = stores(harness, 'A', [...entries([1]), { term: 2, command: write(7), writeNumber: 3 }])
    expect(harness.verdicts).toMatchObject([
      {
        witness: [first, second],
        values: {
          index: 2,
          term: 2,
          first: 'A',
          second: 'A',
          firstPrevTerm: 1,
          secondPrevTerm: 1,
          firstCommand: write(22),
          secondCommand: write(7),
        },
      },
    ])
  })

  test('reports only the first entry after a divergence', () => {
    const harness = createHarness('log-matching')
    stores(harness, 'A', entries([1, 2, 4, 4, 4]))
    stores(harness, 'B', entries([1, 3, 4, 4, 4]))
    expect(harness.verdicts.map(verdict => verdict.values)).toEqual([
      {
        index: 3,
        term: 4,
        first: 'A',
        second: 'B',
        firstPrevTerm: 2,
        secondPrevTerm: 3,
        firstCommand: write(43),
        secondCommand: write(43),
      },
    ])
  })

  test('holds when logs diverge after a common prefix, are overwritten, or are rewritten identically', () => {
    const harness = createHarness('log-matching')
    stores(harness, 'A', entries([1, 2, 2]))
    stores(harness, 'B', entries([1, 3]))
    stores(harness, 'B', entries([1]))
    stores(harness, 'B', [...entries([1]), ...entries([1, 2, 2], 3).slice(1)])
    stores(harness, 'A', entries([1, 2, 2]))
    expect(harness.verdicts).toEqual([])
  })
})

test.each(['log-matching', 'leader-completeness', 'no-lost-commit', 'quorum-before-ack'])(
  '%s reads only the new entries of a long log',
  id => {
    const harness = createHarness(id)
    const log = entries(Array.from({ length: 20_000 }, () => 1))
    let accesses = 0
    const counted = (of: Entry[]): Entry[] =>
      new Proxy(of, {
        get: (target, index) => {
          if (typeof index === 'string' && /^\d+$/.test(index)) accesses++
          return Reflect.get(target, index) as unknown
        },
      })
    stores(harness, 'A', counted(log))
    expect(accesses).toBeGreaterThanOrEqual(20_000)
    does(harness, 'A', { kind: 'commit', index: 20_000, entryTerm: 1 })
    accesses = 0
    stores(harness, 'A', counted([...log, { term: 1, command: write(0), writeNumber: 20_001 }]))
    stores(harness, 'A', counted(log.slice(0, 10_000)))
    expect(accesses).toBeLessThanOrEqual(12)
  },
)

describe('leader-completeness', () => {
  /** A leads term 2 and has entry 2, which B lacks. */
  const setup = (): { harness: InvariantHarness; lead: FactNo; logFact: FactNo } => {
    const harness = createHarness('leader-completeness')
    stores(harness, 'A', entries([1, 2]))
    const lead = leads(harness, 'A', 2)
    return { harness, lead, logFact: stores(harness, 'B', entries([1])) }
  }

  test('is violated when a later leader has a shorter log', () => {
    const { harness, lead, logFact } = setup()
    const commit = does(harness, 'A', { kind: 'commit', index: 2, entryTerm: 2 })
    const led = leads(harness, 'B', 3)
    expect(harness.verdicts).toMatchObject([
      {
        witness: [lead, commit, logFact, led].toSorted((a, b) => a - b),
        values: {
          node: 'B',
          term: 3,
          index: 2,
          entryTerm: 2,
          committedBy: 'A',
          committedInTerm: 2,
          conflictingTerm: null,
        },
      },
    ])
  })

  test('is violated when a stale leader commits after the later leader was elected', () => {
    const { harness, lead, logFact } = setup()
    const led = leads(harness, 'B', 3)
    const commit = does(harness, 'A', { kind: 'commit', index: 2, entryTerm: 2 })
    expect(harness.verdicts).toMatchObject([{ witness: [lead, logFact, led, commit] }])
  })

  test('reports every later leader without the entry, in any order of appearance', () => {
    const { harness } = setup()
    stores(harness, 'C', entries([1]))
    leads(harness, 'C', 5)
    leads(harness, 'B', 3)
    leads(harness, 'B', 1)
    does(harness, 'A', { kind: 'commit', index: 2, entryTerm: 2 })
    expect(harness.verdicts.map(verdict => verdict.key)).toEqual(['C term 5 entry 2 term 2', 'B term 3 entry 2 term 2'])
  })

  test('checks the log that a leader had when it was elected', () => {
    const { harness } = setup()
    stores(harness, 'B', entries([1, 2]))
    leads(harness, 'B', 3)
    stores(harness, 'B', entries([1]))
    does(harness, 'A', { kind: 'commit', index: 2, entryTerm: 2 })
    expect(harness.verdicts).toEqual([])
  })

  test('ignores earlier leaders, the committer, unreported disks and commits by non-leaders', () => {
    const { harness } = setup()
    leads(harness, 'B', 1)
    leads(harness, 'E', 4)
    does(harness, 'D', { kind: 'commit', index: 2, entryTerm: 3 })
    does(harness, 'A', { kind: 'commit', index: 2, entryTerm: 2 })
    leads(harness, 'A', 5)
    expect(harness.verdicts).toEqual([])
  })

  test('ignores another leader of the same term', () => {
    const { harness } = setup()
    does(harness, 'A', { kind: 'commit', index: 2, entryTerm: 2 })
    leads(harness, 'B', 2)
    expect(harness.verdicts).toEqual([])
  })

  test("attributes a commit to its leader's latest term, even after a late message of an earlier term", () => {
    const { harness } = setup()
    leads(harness, 'A', 4)
    leads(harness, 'A', 2)
    does(harness, 'A', { kind: 'commit', index: 2, entryTerm: 2 })
    leads(harness, 'B', 3)
    expect(harness.verdicts).toEqual([])
  })

  test('keeps an entry committed when its leader later commits a lower index', () => {
    const harness = createHarness('leader-completeness')
    stores(harness, 'A', entries([1, 2, 2]))
    stores(harness, 'B', entries([1, 2]))
    leads(harness, 'A', 2)
    does(harness, 'A', { kind: 'commit', index: 3, entryTerm: 2 })
    does(harness, 'A', { kind: 'commit', index: 2, entryTerm: 2 })
    leads(harness, 'B', 3)
    expect(harness.verdicts.map(verdict => verdict.key)).toEqual(['B term 3 entry 3 term 2'])
  })

  test("applies a stale leader's late commit to later leaders, even if a later term committed less", () => {
    const harness = createHarness('leader-completeness')
    stores(harness, 'A', entries([1, 2, 2]))
    stores(harness, 'B', entries([1, 2]))
    stores(harness, 'C', entries([1, 2]))
    leads(harness, 'A', 2)
    leads(harness, 'B', 4)
    does(harness, 'B', { kind: 'commit', index: 2, entryTerm: 2 })
    does(harness, 'A', { kind: 'commit', index: 3, entryTerm: 2 })
    leads(harness, 'C', 5)
    expect(harness.verdicts.map(verdict => verdict.key)).toEqual(['B term 4 entry 3 term 2', 'C term 5 entry 3 term 2'])
  })

  test("requires only the entries committed before a leader's term", () => {
    const harness = createHarness('leader-completeness')
    stores(harness, 'A', entries([1, 2, 4]))
    stores(harness, 'B', entries([1, 2]))
    leads(harness, 'A', 2)
    does(harness, 'A', { kind: 'commit', index: 2, entryTerm: 2 })
    leads(harness, 'A', 4)
    does(harness, 'A', { kind: 'commit', index: 3, entryTerm: 4 })
    leads(harness, 'B', 3)
    expect(harness.verdicts).toEqual([])
    leads(harness, 'B', 5)
    expect(harness.verdicts.map(verdict => verdict.key)).toEqual(['B term 5 entry 3 term 4'])
  })
})

describe('state-machine-safety', () => {
  test('is violated when a node applies a different command after a crash', () => {
    const harness = createHarness('state-machine-safety')
    const first = applies(harness, 'A', 1, 5)
    harness.crash(0, 'A')
    harness.restart(0, 'A')
    applies(harness, 'A', 2, 6)
    const second = applies(harness, 'A', 1, 6)
    expect(harness.verdicts).toMatchObject([
      {
        witness: [first, second],
        values: { index: 1, first: 'A', firstCommand: write(5), second: 'A', secondCommand: write(6) },
      },
    ])
  })

  test('holds when nodes reapply the same commands and one lags behind', () => {
    const harness = createHarness('state-machine-safety')
    for (const node of ['A', 'B', 'A']) for (const index of [1, 2, 3]) applies(harness, node, index, index * 7)
    applies(harness, 'C', 1, 7)
    expect(harness.verdicts).toEqual([])
  })
})
