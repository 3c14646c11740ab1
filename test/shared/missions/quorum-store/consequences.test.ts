import { describe, expect, test } from 'vitest'
import { mission } from '#shared/missions/quorum-store/index.ts'
import type { Operation, QuorumStoreTypes, Reply, Version } from '#shared/missions/quorum-store/state.ts'
import type { FinishedRequest } from '#shared/sim/model/clients.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { runDecisionCards } from '../card-students.ts'
import { measureConsequences } from '../consequences.ts'
import { createInvariantHarness } from '../invariant-harness.ts'

const key = 'x'
const sizes = { readQuorum: 3, writeQuorum: 3 }

const finished = (node: string, operation: Operation, reply: Reply | null): FinishedRequest<QuorumStoreTypes> => ({
  n: 1,
  node,
  operation,
  reply,
  startedMs: 0,
  endedMs: 0,
})
const wrote = (node: string, value: string, version: Version | null) =>
  finished(node, { kind: 'write', key, value, ...sizes }, version && { kind: 'stored', key, version })
const read = (node: string, value: string, version: Version) =>
  finished(node, { kind: 'read', key, ...sizes }, { kind: 'value', key, value, version })

function complaintAbout(...history: FinishedRequest<QuorumStoreTypes>[]): string | null {
  const anomaly = mission.workload.findAnomaly?.(history)
  return anomaly ? mission.view.describeComplaint(anomaly) : null
}

describe('a client', () => {
  test('of a student alone always uses the same R and W', () => {
    const used = new Set<string>()
    runDecisionCards(mission, {
      seed: 1,
      stage: 'unguided',
      isSolo: true,
      isSelfPaced: true,
      untilMs: 60_000,
      onFact(fact) {
        if (fact.kind !== 'requested') return
        const { readQuorum, writeQuorum } = fact.operation as Operation
        used.add(`${readQuorum} ${writeQuorum}`)
      },
    })
    expect([...used]).toEqual(['3 3'])
  })

  test('complains if a read misses its confirmed write', () => {
    expect(complaintAbout(wrote('A', '7', [2, 'A1']), read('D', '5', [1, 'B1']))).toBe(
      'Node A confirmed x = 7, then node D gave me 5.',
    )
  })

  test('complains if its write lost to an earlier one', () => {
    const history = [wrote('B', '5', [1, 'B1']), wrote('A', '7', [1, 'A1']), read('D', '5', [1, 'B1'])]
    expect(complaintAbout(...history)).toBe('Node A confirmed x = 7, then node D gave me 5.')
  })

  test('complains if a read goes back in time', () => {
    expect(complaintAbout(read('A', '7', [2, 'A1']), read('D', '5', [1, 'B1']))).toBe(
      'Node A gave me x = 7, then node D gave me the older 5.',
    )
  })

  test('accepts that a write without a reply had no effect', () => {
    expect(complaintAbout(wrote('B', '5', [1, 'B1']), wrote('A', '7', null), read('D', '5', [1, 'B1']))).toBeNull()
  })

  test('accepts another client’s newer value', () => {
    expect(complaintAbout(wrote('A', '7', [2, 'A1']), read('D', '9', [3, 'B1']))).toBeNull()
  })
})

test('most central mistakes harm a client', tierOf(mission), () => {
  const { trials } = measureConsequences(mission, { seed: 1, stage: 'guided' }, 4)
  expect(trials.filter(({ isHarmful }) => isHarmful).length).toBeGreaterThan(6)
})

test('"Quorum before confirming" does not count newer writes on replicas that the write never reached', () => {
  const harness = createInvariantHarness(mission, 'quorum-before-ack')
  const causes = { before: [], because: [] }
  const { operation, reply } = wrote('A', '7', [1, 'A1'])
  const persist = (node: string, version: Version) =>
    harness.emit(1, { ...causes, kind: 'stored', node, disk: { registers: { x: { value: '7', version } } } })
  harness.emit(0, {
    ...causes,
    kind: 'requested',
    node: 'A',
    request: 'c0/1',
    client: 0,
    local: 1,
    hop: 0,
    operation,
    deadlineAtMs: 9,
  })
  persist('A', [1, 'A1'])
  for (const node of ['C', 'D', 'E']) persist(node, [2, 'C1'])
  harness.reply(2, 'A', reply!)
  expect(harness.verdicts).toMatchObject([{ values: { count: 1, writeQuorum: 3 } }])
})
