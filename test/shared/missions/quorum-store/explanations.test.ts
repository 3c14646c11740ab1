import { describe, expect, test } from 'vitest'
import { describeFact } from '#shared/describe/facts.ts'
import { missions } from '#shared/missions/index.ts'
import { quorumStore } from '#shared/missions/quorum-store/index.ts'
import type { Coordination, Self, VersionedValue } from '#shared/missions/quorum-store/state.ts'
import { initialTimings } from '#shared/sim/create-world.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'

const store = missions['quorum-store']!
const versioned = (counter: number): VersionedValue => ({ value: String(counter), version: [counter, 'A1'] })

function createNode(id: string, counter: number, coordination?: Coordination): Self {
  const operation = { kind: 'write', key: 'x', value: '101', readQuorum: 2, writeQuorum: 2 } as const
  return {
    id,
    peers: ['A', 'B', 'C'].filter(other => other !== id),
    clockMs: 0,
    timings: { ...quorumStore.setup.timings('L2'), ...initialTimings(store, 'L2', 3) },
    disk: { registers: { x: versioned(counter) } },
    inbox: [],
    requests: coordination === undefined ? [] : [{ n: 1, operation, atMs: 0, deadlineAtMs: 40_000 }],
    memory: { coordinations: coordination === undefined ? {} : { 1: coordination } },
  }
}

describe('a student who does not persist', tierOf('quorum-store'), () => {
  test('is named as the cause of the early acknowledgement, and the witness says what each disk has', () => {
    const strategyOf = (seat: number): string => (seat === 1 ? 'ack-volatile' : 'slipping')
    const { watcher, facts } = playPacedClass(store, { seed: 12, paceMs: 3_000, strategyOf })
    const cause = watcher.occurrences()[0]!
    expect(cause.blamed).toMatchObject({ node: 'B', mistake: { code: 'notPersisted' } })
    const steps = cause.effect.because.map(n => describeFact(facts[n]!, store, cause.effect))
    expect(steps).toContainEqual(expect.stringMatching(/^Node [A-E] has persisted [xy] = \d+ \(version \d+\)\.$/))
  })
})

test.each([1, 2])(
  'every violation is traced to the one student who never waits for a quorum: seed %i',
  tierOf('quorum-store'),
  seed => {
    const strategyOf = (seat: number): string => (seat === 1 ? 'agreeing' : 'slipping')
    const causes = playPacedClass(store, { seed, paceMs: 3_000, strategyOf }).watcher.causes()
    expect(causes.length).toBeGreaterThan(0)
    for (const cause of causes)
      expect(cause.blamed).toMatchObject({ node: 'B', mistake: { severity: 'unsafe', values: { count: 1 } } })
  },
)

test('a violated session guarantee gives times as m:ss, and versions without the id that breaks ties', () => {
  const values = { session: 1, key: 'x', newest: [5, 'C3'], newestMs: 108_261, version: [5, 'B4'], atMs: 144_557 }
  expect(store.scoring.invariants['writes-follow-reads']?.sentence(values)).toBe(
    'Client 2 read version 5 of x at 1:48. Its later write at 2:24 got the same number and did not replace that value.',
  )
})

test('the badge of a node shows its value and version, so that a class can compare the replicas', () => {
  const node = createNode('B', 8)
  expect(quorumStore.view.badge(node)).toMatchObject({ label: 'v8', summary: { code: 'holds', key: 'x', value: '8' } })
})
