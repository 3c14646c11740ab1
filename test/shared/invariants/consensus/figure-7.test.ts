import { describe, expect, test } from 'vitest'
import { reported, violations, witnessErrors } from './raft-mission.ts'
import { figure7AfterCommit } from './raft-script.ts'

const OTHERS_THAN_A = ['B', 'C', 'D', 'E', 'F', 'G']
const OTHERS_THAN_G = ['A', 'B', 'C', 'D', 'E', 'F']

describe('Figure 7 of the Raft paper', () => {
  test('starts with the logs shown in the figure, and records every disk', () => {
    const script = figure7AfterCommit()
    expect(script.logs()).toEqual([
      '1 1 1 4 4 5 5 6 6 6',
      '1 1 1 4 4 5 5 6 6',
      '1 1 1 4',
      '1 1 1 4 4 5 5 6 6 6 6',
      '1 1 1 4 4 5 5 6 6 6 7 7',
      '1 1 1 4 4 4 4',
      '1 1 1 2 2 2 3 3 3 3 3',
    ])
    expect(script.facts.filter(fact => fact.kind === 'stored').map(fact => fact.node)).toEqual(script.cluster.nodes)
  })

  test('the leader of term 6 commits up to entry 9', () =>
    expect(figure7AfterCommit().self('D').memory.commitIndex).toBe(9))

  test('A wins term 8 with five votes and repairs every log without a violation', () => {
    const script = figure7AfterCommit()
    expect(script.elect('A', OTHERS_THAN_A)).toBe(true)
    expect(script.self('A').memory.votes).toEqual({ A: true, B: true, C: true, D: false, E: false, F: true, G: true })
    script.replicate('A', OTHERS_THAN_A)
    script.commit('A')
    expect(new Set(script.logs())).toEqual(new Set(['1 1 1 4 4 5 5 6 6 6 8']))
    expect(script.self('A').memory.commitIndex).toBe(11)
    expect(violations(script)).toEqual([])
  })

  test('log-matching is violated when G accepts an entry without having the previous one', () => {
    const script = figure7AfterCommit()
    script.elect('A', OTHERS_THAN_A)
    expect(violations(script)).toEqual([])
    script.act('G', { kind: 'truncate-and-accept', message: script.messageId('G', 'A', 'append-entries') })
    expect(reported(script)).toEqual([
      {
        invariant: 'log-matching',
        values: {
          index: 11,
          term: 8,
          first: 'A',
          second: 'G',
          firstPrevTerm: 6,
          secondPrevTerm: 3,
          firstCommand: null,
          secondCommand: null,
        },
      },
    ])
    expect(witnessErrors(script)).toEqual([])
  })

  test('log-matching holds when D and E, which have the previous entry, truncate their logs and accept it', () => {
    const script = figure7AfterCommit()
    script.elect('A', OTHERS_THAN_A)
    for (const node of ['D', 'E'])
      script.act(node, { kind: 'truncate-and-accept', message: script.messageId(node, 'A', 'append-entries') })
    expect(script.logs().slice(3, 5)).toEqual(['1 1 1 4 4 5 5 6 6 6 8', '1 1 1 4 4 5 5 6 6 6 8'])
    expect(violations(script)).toEqual([])
  })

  test('leader-completeness is violated when voters do not compare logs and elect G', () => {
    const script = figure7AfterCommit('any-log')
    expect(script.elect('G', OTHERS_THAN_G)).toBe(true)
    expect(reported(script)).toEqual([
      {
        invariant: 'leader-completeness',
        values: {
          node: 'G',
          term: 8,
          index: 9,
          entryTerm: 6,
          committedBy: 'D',
          committedInTerm: 6,
          conflictingTerm: 3,
        },
      },
    ])
    expect(witnessErrors(script)).toEqual([])
  })

  test('leader-completeness holds when voters compare logs, because nobody votes for G', () => {
    const script = figure7AfterCommit()
    expect(script.elect('G', OTHERS_THAN_G)).toBe(false)
    expect(OTHERS_THAN_G.filter(voter => script.self('G').memory.votes[voter])).toEqual([])
    expect(violations(script)).toEqual([])
  })
})
