import { describe, expect, test } from 'vitest'
import { resolveAlike } from '#shared/chaos/counterparts.ts'
import type { ClusterSituation } from '#shared/chaos/counterparts.ts'
import { faultRegistry, faults } from '#shared/faults/index.ts'
import { exampleParamsOf } from '../faults/examples.ts'

type Changes = Partial<ClusterSituation>

const cluster = (changes: Changes): ClusterSituation => ({ ids: [...'ABCDE'], leaders: null, faults: [], ...changes })
const partitioned = (side: string): Changes => ({
  faults: [{ type: 'partition', params: { side: [...side] }, phase: 0 }],
})
const crashed = (type: string, node: string): Changes => ({ faults: [{ type, params: { nodes: [node] }, phase: 0 }] })
const holding = (node: string): Changes => ({ holder: { node, isInCriticalSection: true } })
const leaderInMinority = { ...partitioned('AB'), leaders: ['A'] }
const leaderInMajority = { ...partitioned('AB'), leaders: ['D'] }

describe('resolveAlike', () => {
  test.each<[string, string, Changes, Changes, string]>([
    ['the same letter if nothing differs', 'C', {}, {}, 'C'],
    ['the leader for the leader', 'A', { leaders: ['A'] }, { leaders: ['D'] }, 'D'],
    ['a follower for a follower', 'D', { leaders: ['A'] }, { leaders: ['D'] }, 'A'],
    ['the lock holder for the lock holder', 'C', holding('C'), holding('E'), 'E'],
    ['the same role', 'A', { roles: { A: 'bank' } }, { roles: { B: 'bank' } }, 'B'],
    ['a running node for a running one', 'B', crashed('crash', 'A'), crashed('power-cut', 'B'), 'A'],
    ['the minority, whichever side the partition names', 'A', partitioned('A'), partitioned('ABCD'), 'E'],
    ['the same side rather than the leader', 'A', leaderInMinority, leaderInMajority, 'A'],
    ['the leader on either side, if the fault asks for it', 'leader', leaderInMinority, leaderInMajority, 'D'],
  ])('chooses %s', (_, node, model, other, expected) => {
    expect(resolveAlike(faults.crash, { nodes: [node] }, 1, cluster(model), cluster(other))).toEqual({
      nodes: [expected],
    })
  })

  test('keeps a link within one of two equal sides', () => {
    const halves = (side: string) => cluster({ ids: [...'ABCD'], ...partitioned(side) })
    expect(resolveAlike(faults.loss, { from: ['A'], to: ['B'], share: 100 }, 1, halves('AB'), halves('AC'))).toEqual({
      from: ['A'],
      to: ['C'],
      share: 100,
    })
  })

  test.each(Object.entries(faultRegistry))('aims %s at equally many nodes of each minority', (type, fault) => {
    for (const params of exampleParamsOf(type))
      for (let seed = 0; seed < 5; seed++) {
        const countsIn = (side: string) =>
          Object.values(resolveAlike(fault, params, seed, cluster(partitioned('AB')), cluster(partitioned(side)))).map(
            value => [...side].filter(node => [value].flat().includes(node)).length,
          )
        expect(countsIn('CE')).toEqual(countsIn('AB'))
      }
  })
})
