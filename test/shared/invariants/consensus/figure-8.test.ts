import { describe, expect, test } from 'vitest'
import { reported, violations, witnessErrors } from './raft-mission.ts'
import { figure8c, figure8d, RaftScript } from './raft-script.ts'

const LOGS_AT_C = ['1 2 4', '1 2', '1 2', '1', '1 3']

const commitsOf = ({ facts }: RaftScript) =>
  facts.filter(fact => fact.kind === 'acted' && fact.action.kind === 'commit')

/** Continues with (e): A replicates its entry of term 4 to a majority and commits it. E loses term 5, B wins term 6. */
function figure8e(script: RaftScript): void {
  script.replicate('A', ['B', 'C'])
  script.commit('A')
  expect(script.logs()).toEqual(['1 2 4', '1 2 4', '1 2 4', '1', '1 3'])
  script.crash('A')
  expect(script.elect('E', ['B', 'C', 'D'])).toBe(false)
  script.elect('B', ['C', 'D', 'E'])
  script.replicate('B', ['C', 'D', 'E'])
  script.commit('B')
}

describe('Figure 8 of the Raft paper', () => {
  test('stages (a) to (c) lead to the logs of the start position, without a violation', () => {
    const script = new RaftScript(5)
    script.elect('A', ['B', 'C', 'D', 'E'])
    script.replicate('A', ['B', 'C', 'D', 'E'])
    script.commit('A')

    script.elect('A', ['B', 'C', 'D', 'E'])
    script.replicate('A', ['B'])
    expect(script.logs(), '(a)').toEqual(['1 2', '1 2', '1', '1', '1'])

    script.crash('A')
    script.elect('E', ['C', 'D'])
    expect(script.logs(), '(b)').toEqual(['1 2', '1 2', '1', '1', '1 3'])

    script.crash('E')
    script.restart('A')
    // C and D have already voted in term 3, so A needs a second election.
    expect(script.elect('A', ['B', 'C', 'D'])).toBe(false)
    expect(script.elect('A', ['B', 'C', 'D'])).toBe(true)
    script.replicate('A', ['C'], 2)
    expect(script.logs(), '(c)').toEqual(LOGS_AT_C)
    expect(figure8c().logs()).toEqual(LOGS_AT_C)
    expect(violations(script)).toEqual([])
  })

  describe('with the commit rule of the paper', () => {
    test('(d) E overwrites entry 2 without a violation, because A has not committed it', () => {
      const script = figure8c()
      script.commit('A')
      figure8d(script)
      expect(new Set(script.logs())).toEqual(new Set(['1 3 5']))
      expect(commitsOf(script)).toMatchObject([{ node: 'E', action: { index: 3, entryTerm: 5 } }])
      expect(violations(script)).toEqual([])
    })

    test('(e) A commits entry 2 together with its entry of term 4, and E cannot be elected', () => {
      const script = figure8c()
      script.commit('A')
      figure8e(script)
      expect(commitsOf(script)).toMatchObject([
        { node: 'A', action: { index: 3, entryTerm: 4 } },
        { node: 'B', action: { index: 4, entryTerm: 6 } },
      ])
      expect(script.logs()).toEqual(['1 2 4', '1 2 4 6', '1 2 4 6', '1 2 4 6', '1 2 4 6'])
      expect(violations(script)).toEqual([])
    })
  })

  describe('when A commits an entry of an earlier term by counting replicas', () => {
    test('(d) violates three invariants, each with a minimal witness', () => {
      const script = figure8c('counts-old-terms')
      script.commit('A')
      figure8d(script)
      expect(new Set(script.logs())).toEqual(new Set(['1 3 5']))
      expect(reported(script)).toEqual([
        {
          invariant: 'leader-completeness',
          values: {
            node: 'E',
            term: 5,
            index: 2,
            entryTerm: 2,
            committedBy: 'A',
            committedInTerm: 4,
            conflictingTerm: 3,
          },
        },
        {
          invariant: 'no-lost-commit',
          values: {
            index: 2,
            term: 2,
            committedBy: 'A',
            missingAt: ['B', 'D', 'E'],
            replicasMax: 2,
            nodes: 5,
            majority: 3,
            conflictingTerm: null,
          },
        },
        { invariant: 'state-machine-safety', values: expect.objectContaining({ index: 2, first: 'A', second: 'E' }) },
      ])
      const [incompleteLeader, , differentCommands] = violations(script)
      expect(incompleteLeader?.because.map(n => script.facts[n])).toMatchObject([
        { kind: 'sent', node: 'A', body: { kind: 'append-entries', term: 4 } },
        { kind: 'acted', node: 'A', action: { kind: 'commit', index: 2, entryTerm: 2 } },
        { kind: 'stored', node: 'E', disk: { log: [{ term: 1 }, { term: 3 }, { term: 5 }] } },
        { kind: 'sent', node: 'E', body: { kind: 'append-entries', term: 5 } },
      ])
      expect(differentCommands?.values).toMatchObject({ firstCommand: { value: 2 }, secondCommand: { value: 3 } })
      expect(witnessErrors(script)).toEqual([])
    })

    test('(e) violates nothing', () => {
      const script = figure8c('counts-old-terms')
      script.commit('A')
      figure8e(script)
      expect(commitsOf(script)[0]).toMatchObject({ node: 'A', action: { index: 2, entryTerm: 2 } })
      expect(violations(script)).toEqual([])
    })
  })
})
