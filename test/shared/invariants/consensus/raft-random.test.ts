import { describe, expect, test } from 'vitest'
import type { Acted } from '#shared/missions/replicated-log/types.ts'
import type { Invariant } from '#shared/sim/model/claim.ts'
import { nodeIds } from '#shared/sim/create.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { chanceOf } from '../../sim/wild.ts'
import { judged } from '../contract.ts'
import { keeps } from './dumb.ts'
import { mission } from './raft-mission.ts'

/** An entry of a tree in which every log is a path. Log Matching therefore holds, but no other invariant has to. */
interface Place {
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
function anything(seed: number): Fact[] {
  const chance = chanceOf(seed, 'anything')
  const tree: Place[] = [{ index: 0, term: 0, before: -1 }]
  const logs = new Map(ids.map(id => [id, { entries: [] as { place: number; written: number }[], writes: 0 }]))
  const facts: Fact[] = []
  const led = new Set<string>()
  const lay = (fact: object): void => {
    facts.push({ n: facts.length, atMs: facts.length, before: [], because: [], ...fact } as unknown as Fact)
  }
  const at = (place: number): Place => tree[place] as Place
  const pathTo = (place: number): number[] => (place === 0 ? [] : [...pathTo(at(place).before), place])
  const store = (node: string, place: number): void => {
    const log = logs.get(node)
    if (log === undefined) return
    const path = pathTo(place)
    const differs = path.findIndex((one, index) => log.entries[index]?.place !== one)
    const unchanged = differs < 0 ? path.length : differs
    log.entries = [
      ...log.entries.slice(0, unchanged),
      ...path.slice(unchanged).map(one => ({ place: one, written: ++log.writes })),
    ]
    lay({
      kind: 'stored',
      node,
      disk: { log: log.entries.map(one => ({ term: at(one.place).term, command: one.place, written: one.written })) },
    })
  }
  /** Returns a new entry after `before`, or the existing entry with that index and term. */
  const grown = (before: number): number => {
    const index = at(before).index + 1
    const term = Math.max(at(before).term, chance(1, 4))
    const known = tree.findIndex(one => one.index === index && one.term === term)
    return known < 0 ? tree.push({ index, term, before }) - 1 : known
  }
  for (const id of ids) store(id, 0)
  for (let left = chance(3, 14); left > 0; left--) {
    const node = ids[chance(0, 2)] as string
    const what = chance(0, 9)
    const last = logs.get(node)?.entries.at(-1)?.place ?? 0
    if (what < 3) store(node, grown(chance(0, 2) === 0 ? chance(0, tree.length - 1) : last))
    else if (what < 5) store(node, chance(0, tree.length - 1))
    else if (what < 7 || !led.has(node)) {
      led.add(node)
      lay({
        kind: 'sent',
        node,
        to: 'Z',
        message: `m${left}`,
        arrivals: [],
        body: { kind: 'append', term: chance(1, 6) },
      })
    } else if (tree.length > 1) {
      const path = pathTo(chance(0, 3) === 0 ? chance(1, tree.length - 1) : last)
      const { index, term } = at(path[chance(0, Math.max(0, path.length - 1))] ?? chance(1, tree.length - 1))
      lay({ kind: 'acted', node, action: { kind: 'commit', index, term }, rule: null, message: null, request: null })
    }
  }
  return facts
}

/**
 * Returns the first seed at which the invariant and the oracle disagree, or null, and the number of runs with a
 * violation. After a lost commit, `leader-completeness` may miss a violation, because the highest commit no longer
 * implies the others. It must never report a false one.
 */
function parts(
  id: 'leader-completeness' | 'no-lost-commit',
  invariant: Invariant,
  seeds: number,
): { seed: number | null; broken: number } {
  let broken = 0
  for (let seed = 1; seed <= seeds; seed++) {
    const facts = anything(seed)
    const breaks = judged(invariant, cluster, facts, facts.length).length > 0
    const oracle = keeps(facts, ids)
    if (breaks && (id === 'no-lost-commit' || oracle['no-lost-commit'])) broken++
    if (breaks !== oracle[id] || (id === 'leader-completeness' && !oracle['no-lost-commit'] && !breaks)) continue
    return { seed, broken }
  }
  return { seed: null, broken }
}

const SEEDS = 6_000

/** Plants a bug in a checker: it ignores commits of index 2. */
const ignoringIndex2 = (checker: Invariant): Invariant => ({
  ...checker,
  folds: {
    ...checker.folds,
    acted(state, fact, judge, info) {
      const action = fact.action as Acted
      if (action.kind !== 'commit' || action.index !== 2) checker.folds.acted?.(state, fact, judge, info)
    },
  },
})

describe.each(['leader-completeness', 'no-lost-commit'] as const)('%s on arbitrary facts', id => {
  const checker = mission.invariants[id]!

  test('agrees with the oracle', () => {
    const { seed, broken } = parts(id, checker, SEEDS)
    expect(seed).toBeNull()
    expect(broken).toBeGreaterThan(100)
    expect(broken).toBeLessThan(SEEDS * 0.9)
  })
  test('disagrees with the oracle if it ignores some commits', () =>
    expect(parts(id, ignoringIndex2(checker), SEEDS).seed).not.toBeNull())
})
