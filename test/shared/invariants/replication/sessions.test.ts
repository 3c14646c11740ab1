import { describe, expect, test } from 'vitest'
import { monotonicReads, monotonicWrites, readYourWrites, writesFollowReads } from '#shared/invariants/index.ts'
import { compareVersions } from '#shared/invariants/replication/session-step.ts'
import type { SessionStep, ObjectVersion } from '#shared/invariants/replication/session-step.ts'
import type { InvariantCheck } from '#shared/sim/model/invariant.ts'
import { createRandom } from '../../consistency/random.ts'
import { contractErrors, runInvariant } from '../contract.ts'
import { syntheticRun, syntheticExtractor } from '../synthetic-run.ts'

const invariants = {
  'read-your-writes': readYourWrites,
  'monotonic-reads': monotonicReads,
  'monotonic-writes': monotonicWrites,
  'writes-follow-reads': writesFollowReads,
}
type Id = keyof typeof invariants
const kinds: { readonly [I in Id]: readonly [first: SessionStep['kind'], then: SessionStep['kind']] } = {
  'read-your-writes': ['wrote', 'read'],
  'monotonic-reads': ['read', 'read'],
  'monotonic-writes': ['wrote', 'wrote'],
  'writes-follow-reads': ['read', 'wrote'],
}
const invariantOf = (id: Id): InvariantCheck => invariants[id](syntheticExtractor())
const step = (session: number, kind: SessionStep['kind'], version: ObjectVersion, key = 'x'): SessionStep => ({
  session,
  kind,
  version,
  key,
})
const runSteps = (id: Id, steps: readonly SessionStep[]) =>
  syntheticRun(
    id,
    invariantOf(id),
    steps.map((event, index) => ({ atMs: 1_000 * (index + 1), node: 'A', event })),
  )
const violations = (id: Id, steps: readonly SessionStep[]): string[] =>
  runSteps(id, steps).facts.flatMap(fact => (fact.kind === 'violated' ? [fact.key] : []))

/** The cross-object definition, checked naively over every four steps. */
const violatesAcrossObjects = (round: readonly SessionStep[], first: SessionStep['kind']): boolean =>
  round.some(
    (a, i) =>
      a.kind === first &&
      round.some(
        (b, j) =>
          j > i &&
          b.kind === 'wrote' &&
          b.session === a.session &&
          b.key !== a.key &&
          round.some(
            (c, k) =>
              k > i &&
              c.kind === 'read' &&
              c.session !== a.session &&
              c.key === b.key &&
              compareVersions(c.version, b.version) === 0 &&
              round
                .slice(k + 1)
                .some(
                  d =>
                    d.kind === 'read' &&
                    d.session === c.session &&
                    d.key === a.key &&
                    compareVersions(d.version, a.version) < 0,
                ),
          ),
      ),
  )

describe.each(['monotonic-writes', 'writes-follow-reads'] as const)('%s, across objects', id => {
  const [first] = kinds[id]
  const chain = [step(0, first, 2), step(0, 'wrote', 1, 'y'), step(1, 'read', 1, 'y'), step(1, 'read', 1)]

  test('is violated when a reader sees a write without its cause, however late the write completes', () => {
    for (const order of [
      [0, 1, 2, 3],
      [0, 2, 1, 3],
      [0, 2, 3, 1],
    ]) {
      const steps = order.map(index => chain[index]!)
      expect(violations(id, steps)).toEqual(['1 x 1 after y 1'])
      expect(contractErrors(id, invariantOf(id), runSteps(id, steps))).toEqual([])
    }
  })

  test('holds if the reader sees both, misses the write, reads in the other order, or is another session', () => {
    expect(violations(id, chain.with(3, step(1, 'read', 2)))).toEqual([])
    expect(violations(id, chain.with(2, step(1, 'read', 0, 'y')))).toEqual([])
    expect(violations(id, chain.with(2, chain[3]!).with(3, chain[2]!))).toEqual([])
    expect(violations(id, chain.with(3, step(2, 'read', 1)))).toEqual([])
  })
})

describe.each(Object.keys(invariants) as Id[])('%s', id => {
  const [first, then] = kinds[id]
  const steps = [
    step(0, first, [3, 'c1/1']),
    step(1, first, [9, 'c2/1']),
    step(0, first, [8, 'c1/2'], 'y'),
    step(0, then, [2, 'c9/1']),
  ]

  test('is violated when a session goes back, with a minimal witness of two facts', () => {
    const round = runSteps(id, steps)
    const violated = round.facts.filter(fact => fact.kind === 'violated')
    expect(violated.map(({ key, because }) => [key, because])).toEqual([['0 x 2-c9/1 after 3-c1/1', [0, 3]]])
    expect(contractErrors(id, invariantOf(id), round)).toEqual([])
    expect(runInvariant(invariantOf(id), round.cluster, [round.facts[0]!, round.facts[3]!], 9_000)[0]?.values).toEqual({
      session: 0,
      key: 'x',
      newest: [3, 'c1/1'],
      newestMs: 1_000,
      version: [2, 'c9/1'],
      atMs: 4_000,
    })
  })

  test('holds when another session, or another object of the same session, is ahead', () => {
    expect(violations(id, [...steps.slice(1, 3), step(0, then, [2, 'c9/1'])])).toEqual([])
    expect(violations(id, steps.with(3, step(0, then, [3, 'c1/2'])))).toEqual([])
    expect(violations(id, steps.with(3, step(0, then, [10, 'a'])))).toEqual([])
  })

  test('allows a version to be read again, but not written again', () => {
    expect(violations(id, steps.with(3, step(0, then, [3, 'c1/1'])))).toHaveLength(then === 'wrote' ? 1 : 0)
  })

  test('uses the first of equal versions as the witness, despite an older one in between', () => {
    const round = runSteps(id, [step(0, first, 5), step(0, first, 5), step(0, first, 4), step(0, then, 3)])
    expect(round.facts.findLast(fact => fact.kind === 'violated')?.because).toEqual([0, 3])
    expect(contractErrors(id, invariantOf(id), round)).toEqual([])
  })

  test('agrees with the definition on 1,000 random runs', { tags: 'slow' }, () => {
    let violatingRuns = 0
    for (let seed = 0; seed < 1_000; seed++) {
      const random = createRandom(seed)
      const round = Array.from({ length: 2 + random(9) }, () =>
        step(
          random(2),
          random(2) === 0 ? 'read' : 'wrote',
          random(2) === 0 ? random(4) : [random(4), ...(random(2) === 0 ? [] : ['ab'[random(2)]!])],
          `k${random(2)}`,
        ),
      )
      const wrong = round.filter(
        (b, index) =>
          b.kind === then &&
          round
            .slice(0, index)
            .some(
              a =>
                a.kind === first &&
                a.session === b.session &&
                a.key === b.key &&
                (compareVersions(a.version, b.version) > 0 ||
                  (then === 'wrote' && compareVersions(a.version, b.version) === 0)),
            ),
      )
      const facts = runSteps(id, round)
      const violated = facts.facts.filter(fact => fact.kind === 'violated')
      expect(violated.length > 0, `seed ${seed}`).toBe(
        wrong.length > 0 || (then === 'wrote' && violatesAcrossObjects(round, first)),
      )
      expect(contractErrors(id, invariantOf(id), facts), `seed ${seed}`).toEqual([])
      if (wrong.length > 0) violatingRuns++
    }
    expect(violatingRuns).toBeGreaterThan(100)
  })
})

test('orders versions numerically and lexicographically, with a list after its prefixes', () => {
  const rising: ObjectVersion[] = [[], 0, [0, 1], [0, 1, 'a'], [0, 'a'], [0, 'b'], 1, [2, 'A'], 10, ['a']]
  for (const [a, version] of rising.entries())
    for (const [b, other] of rising.entries())
      expect(compareVersions(version, other) < 0, `${JSON.stringify(version)} ${JSON.stringify(other)}`).toBe(a < b)
  expect(compareVersions(3, [3])).toBe(0)
})
