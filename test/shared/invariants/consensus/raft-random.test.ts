import { describe, expect, test } from 'vitest'
import type { ActionInFact } from '#shared/missions/replicated-log/state.ts'
import type { InvariantCheck } from '#shared/sim/model/invariant.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { createRandomInt } from '../../sim/fuzz.ts'
import { runInvariant } from '../contract.ts'
import { checkRaftInvariants } from './raft-oracle.ts'
import { mission } from './raft-mission.ts'

/** An entry of a tree in which every log is a path. Log Matching therefore holds, but no other invariant has to. */
interface TreeEntry {
  index: number
  term: number
  before: number
}

const ids = nodeIds(3)
const cluster = { nodes: ids, timings: {}, majority: 2 }

/**
 * Generates facts that no protocol would produce: any node stores any log, leads any term and commits any entry. All
 * disks are reported at the start.
 */
function arbitraryFacts(seed: number): Fact[] {
  const rng = createRandomInt(seed, 'anything')
  const tree: TreeEntry[] = [{ index: 0, term: 0, before: -1 }]
  const logs = new Map(ids.map(id => [id, { entries: [] as { entryId: number; writeNumber: number }[], writes: 0 }]))
  const facts: Fact[] = []
  const led = new Set<string>()
  const emit = (fact: object): void => {
    facts.push({ n: facts.length, atMs: facts.length, before: [], because: [], ...fact } as unknown as Fact)
  }
  const entryAt = (entryId: number): TreeEntry => tree[entryId] as TreeEntry
  const pathTo = (entryId: number): number[] => (entryId === 0 ? [] : [...pathTo(entryAt(entryId).before), entryId])
  const store = (node: string, entryId: number): void => {
    const log = logs.get(node)
    if (log === undefined) return
    const path = pathTo(entryId)
    const differs = path.findIndex((item, index) => log.entries[index]?.entryId !== item)
    const unchanged = differs < 0 ? path.length : differs
    log.entries = [
      ...log.entries.slice(0, unchanged),
      ...path.slice(unchanged).map(item => ({ entryId: item, writeNumber: ++log.writes })),
    ]
    emit({
      kind: 'stored',
      node,
      disk: {
        log: log.entries.map(item => ({
          term: entryAt(item.entryId).term,
          command: item.entryId,
          writeNumber: item.writeNumber,
        })),
      },
    })
  }
  /** Returns a new entry after `before`, or the existing entry with that index and term. */
  const extend = (before: number): number => {
    const index = entryAt(before).index + 1
    const term = Math.max(entryAt(before).term, rng(1, 4))
    const known = tree.findIndex(item => item.index === index && item.term === term)
    return known < 0 ? tree.push({ index, term, before }) - 1 : known
  }
  for (const id of ids) store(id, 0)
  for (let left = rng(3, 14); left > 0; left--) {
    const node = ids[rng(0, 2)] as string
    const what = rng(0, 9)
    const last = logs.get(node)?.entries.at(-1)?.entryId ?? 0
    if (what < 3) store(node, extend(rng(0, 2) === 0 ? rng(0, tree.length - 1) : last))
    else if (what < 5) store(node, rng(0, tree.length - 1))
    else if (what < 7 || !led.has(node)) {
      led.add(node)
      emit({
        kind: 'sent',
        node,
        to: 'Z',
        message: `m${left}`,
        arrivals: [],
        body: { kind: 'append-entries', term: rng(1, 6) },
      })
    } else if (tree.length > 1) {
      const path = pathTo(rng(0, 3) === 0 ? rng(1, tree.length - 1) : last)
      const { index, term } = entryAt(path[rng(0, Math.max(0, path.length - 1))] ?? rng(1, tree.length - 1))
      emit({
        kind: 'acted',
        node,
        action: { kind: 'commit', index, entryTerm: term },
        rule: null,
        message: null,
        request: null,
      })
    }
  }
  return facts
}

/**
 * Returns the first seed at which the invariant and the oracle disagree, or null, and the number of runs with a
 * violation. After a lost commit, `leader-completeness` may miss a violation, because the highest commit no longer
 * implies the others. It must never report a false one.
 */
function compareWithOracle(
  id: 'leader-completeness' | 'no-lost-commit',
  invariant: InvariantCheck,
  seeds: number,
): { seed: number | null; violatingRuns: number } {
  let violatingRuns = 0
  for (let seed = 1; seed <= seeds; seed++) {
    const facts = arbitraryFacts(seed)
    const isViolated = runInvariant(invariant, cluster, facts, facts.length).length > 0
    const oracle = checkRaftInvariants(facts, ids)
    if (isViolated && (id === 'no-lost-commit' || oracle['no-lost-commit'])) violatingRuns++
    if (isViolated !== oracle[id] || (id === 'leader-completeness' && !oracle['no-lost-commit'] && !isViolated))
      continue
    return { seed, violatingRuns }
  }
  return { seed: null, violatingRuns }
}

const SEEDS = 6_000

/** Plants a bug in a checker: it ignores commits of index 2. */
const ignoringIndex2 = (checker: InvariantCheck): InvariantCheck => ({
  ...checker,
  folds: {
    ...checker.folds,
    acted(state, fact, reporter, info) {
      const action = fact.action as ActionInFact
      if (action.kind !== 'commit' || action.index !== 2) checker.folds.acted?.(state, fact, reporter, info)
    },
  },
})

describe.each(['leader-completeness', 'no-lost-commit'] as const)('%s on arbitrary facts', id => {
  const checker = mission.scoring.invariants[id]!

  test('agrees with the oracle', { tags: 'slow' }, () => {
    const { seed, violatingRuns } = compareWithOracle(id, checker, SEEDS)
    expect(seed).toBeNull()
    expect(violatingRuns).toBeGreaterThan(100)
    expect(violatingRuns).toBeLessThan(SEEDS * 0.9)
  })
  test('disagrees with the oracle if it ignores some commits', () =>
    expect(compareWithOracle(id, ignoringIndex2(checker), SEEDS).seed).not.toBeNull())
})
