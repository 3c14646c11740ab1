import { describe, expect, test } from 'vitest'
import { resolveAlike } from '#shared/chaos/counterparts.ts'
import type { ClusterSituation } from '#shared/chaos/counterparts.ts'
import { faultRegistry, faults } from '#shared/faults/index.ts'
import { exampleParamsOf } from '../faults/examples.ts'

type Changes = Partial<ClusterSituation>

const cluster = (changes: Changes): ClusterSituation => ({
  ids: [...'ABCDE'],
  leaders: null,
  students: [],
  faults: [],
  ...changes,
})
const partitioned = (side: string): Changes => ({
  faults: [{ type: 'partition', params: { side: [...side] }, phase: 0 }],
})
const crashed = (type: string, node: string): Changes => ({ faults: [{ type, params: { nodes: [node] }, phase: 0 }] })
const holding = (node: string): Changes => ({
  holder: { node, grantee: node, isInCriticalSection: true, hasCheckedLease: false },
})
const leaderInMinority = { ...partitioned('AB'), leaders: ['A'] }
const leaderInMajority = { ...partitioned('AB'), leaders: ['D'] }

describe('resolveAlike', () => {
  test.each<[string, string, Changes, Changes, string]>([
    ['the same letter if nothing differs', 'C', {}, {}, 'C'],
    ['the leader for the leader', 'A', { leaders: ['A'] }, { leaders: ['D'] }, 'D'],
    ['a follower for a follower', 'D', { leaders: ['A'] }, { leaders: ['D'] }, 'A'],
    ['the lock holder for the lock holder', 'C', holding('C'), holding('E'), 'E'],
    ['the lock holder of each cluster, if the fault asks for it', 'holder', holding('C'), holding('E'), 'E'],
    ['a role, if the fault asks for it', 'bank', { roles: { C: 'bank' } }, { roles: { B: 'bank' } }, 'B'],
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

  describe('for the Partition button', () => {
    const seeds = Array.from({ length: 20 }, (_, seed) => seed)
    const sidesOf = (changes: Changes, model = changes, side = ['leaders-minority']): string[] => {
      const resolved = seeds.map(seed =>
        resolveAlike(faults.partition, { side }, seed, cluster(model), cluster(changes)),
      )
      return [...new Set(resolved.map(params => [params['side']].flat().join('')))].toSorted()
    }

    test('puts the only student in the minority with the leader', () => {
      expect(sidesOf({ leaders: ['D'], students: ['B'] })).toEqual(['BD'])
    })

    test('prefers the only student to the leader in a minority of one', () => {
      expect(sidesOf({ ids: [...'ABC'], leaders: ['C'], students: ['B'] })).toEqual(['B'])
    })

    test.each([[null], [[]], [['C']]])('puts the only student in a minority of two if the leaders are %j', leaders => {
      for (const side of sidesOf({ leaders, students: ['C'] })) expect(side).toMatch(/^(?:C.|.C)$/)
    })

    test("finds the only student of a cluster other than the instructor's", () => {
      expect(sidesOf({ leaders: ['A'], students: ['E'] }, { leaders: ['B'], students: [...'ABC'] })).toEqual(['AE'])
    })

    test('cuts off the lock holder', () => {
      expect(sidesOf(holding('C'))).toEqual(['AC', 'BC', 'CD', 'CE'])
    })

    test('cuts off no bot-only node', () => {
      expect(sidesOf({ botOnlyNodes: 2 })).toEqual(['A', 'B', 'C'])
    })

    test('prefers neither of two students', () => {
      expect(sidesOf({ leaders: ['A'], students: ['B', 'C'] })).toEqual(['AB', 'AC', 'AD', 'AE'])
    })

    test('keeps the sides that the instructor has drawn', () => {
      expect(sidesOf({ students: ['A'] }, undefined, ['D', 'E'])).toEqual(['DE'])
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
