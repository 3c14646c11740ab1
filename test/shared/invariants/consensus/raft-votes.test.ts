import { describe, expect, test } from 'vitest'
import { reported, violations, witnessErrors } from './raft-mission.ts'
import { leadWithVotes, RaftScript, twoWinners, voteAcrossPowerFailure } from './raft-script.ts'

describe('one-vote', () => {
  test('is violated when a node loses an unpersisted vote in a power failure and votes again', () => {
    const script = voteAcrossPowerFailure({ persisted: false })
    expect(reported(script)).toEqual([
      { invariant: 'one-vote', values: { node: 'C', term: 1, first: 'A', second: 'B' } },
    ])
    expect(witnessErrors(script)).toEqual([])
  })

  test('holds when the vote waits for the disk, because the first vote is never sent', () => {
    const script = voteAcrossPowerFailure({ persisted: true })
    expect(script.facts.filter(fact => fact.kind === 'acted' && fact.action.kind === 'grant-vote')).toHaveLength(2)
    expect(violations(script)).toEqual([])
  })
})

describe('election-safety', () => {
  test('is violated when a double vote elects two leaders in one term', () => {
    const script = twoWinners(['A', 'B'])
    expect(reported(script).slice(1)).toEqual([
      { invariant: 'election-safety', values: { term: 1, first: 'A', second: 'B' } },
    ])
    expect(witnessErrors(script)).toEqual([])
  })

  test('holds when an isolated leader does not know that the next term has a leader', () => {
    const script = new RaftScript(3)
    script.elect('A', ['C'])
    script.isolate('A')
    script.elect('B', ['C'])
    expect([script.self('A').memory.role, script.self('B').memory.role]).toEqual(['leader', 'leader'])
    expect(violations(script)).toEqual([])
  })
})

describe('quorum-to-lead', () => {
  test('is violated when a node leads with two of five votes', () => {
    const script = leadWithVotes(['B'])
    expect(reported(script)).toEqual([
      {
        invariant: 'quorum-to-lead',
        values: { node: 'A', term: 1, count: 2, nodes: 5, majority: 3, voters: ['A', 'B'] },
      },
    ])
    expect(witnessErrors(script)).toEqual([])
  })

  test('holds with three of five votes', () => expect(violations(leadWithVotes(['B', 'C']))).toEqual([]))
})
