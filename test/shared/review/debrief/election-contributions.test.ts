// The elections that messy rounds hardly ever have. `contributions.test.ts` checks the others by replay.

import { describe, expect, test } from 'vitest'
import { findElectionContributions } from '#shared/missions/kit/raft-contributions.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { NodeId } from '#shared/sim/model/types.ts'

const MISTAKE = { mistake: { code: 'any' } }

/** Writes the facts of elections among five nodes, in which every message arrives at once. */
class Elections {
  readonly #facts: Fact[] = []
  readonly #messages = new Map<Fact, { sent: FactOf<'sent'>; action: Fact }>()

  #add(fields: object): Fact {
    const fact = { n: this.#facts.length, atMs: 0, ...fields } as Fact
    this.#facts.push(fact)
    return fact
  }

  #send(action: Fact, to: NodeId, body: object): this {
    const sent = this.#add({ kind: 'sent', node: action.node, to, body }) as FactOf<'sent'>
    for (const fact of [sent, this.#add({ kind: 'delivered', node: to })]) this.#messages.set(fact, { sent, action })
    return this
  }

  #act(node: NodeId, kind: string, fields: object = {}): Fact {
    return this.#add({ kind: 'acted', node, rule: null, action: { kind, ...fields } })
  }

  start(candidate: NodeId, term: number, fields?: object): this {
    return this.#send(this.#act(candidate, 'start-election', fields), 'E', { kind: 'request-vote', term })
  }

  vote(voters: readonly NodeId[], candidate: NodeId, term: number): this {
    for (const voter of voters)
      this.#send(this.#act(voter, 'grant-vote'), candidate, { kind: 'vote', term, granted: true })
    return this
  }

  lead(candidate: NodeId, fields?: object): this {
    this.#act(candidate, 'become-leader', fields)
    return this
  }

  sentencesOf(node: NodeId): string[] {
    const nodes = ['A', 'B', 'C', 'D', 'E']
    const trace = { nodes, facts: this.#facts, messageOf: (fact: Fact) => this.#messages.get(fact) }
    return findElectionContributions(trace as never, node, ({ kind }) => kind === 'delivered', {
      elected: ({ voters, term }) => `elected by ${voters.join('')} in ${term}`,
      voted: ({ leader, term }) => `elected ${leader} in ${term}`,
    }).map(contribution => contribution.describe())
  }
}

describe('findElectionContributions', () => {
  test('does not credit a second vote in a term, even if the node has forgotten the first', () => {
    const round = new Elections().start('B', 1).start('C', 1).vote(['A'], 'C', 1).vote(['A', 'D'], 'B', 1).lead('B')
    expect([round.sentencesOf('A'), round.sentencesOf('D')]).toEqual([[], ['elected B in 1']])
  })

  test('does not count a late vote of an earlier term', () => {
    const round = new Elections().start('A', 2).vote(['B'], 'A', 2).vote(['C'], 'A', 1).vote(['D'], 'A', 2).lead('A')
    expect(round.sentencesOf('A')).toEqual(['elected by BD in 2'])
  })

  test('finds no election in a wrong move to lead, such as after stepping down', () => {
    const round = new Elections().start('B', 1).vote(['A', 'C'], 'B', 1).lead('B').lead('B', MISTAKE)
    expect(round.sentencesOf('A')).toEqual(['elected B in 1'])
  })

  test('credits the voters, and not the candidate, of an election that it started too early', () => {
    const round = new Elections().start('B', 1, MISTAKE).vote(['A', 'C'], 'B', 1).lead('B')
    expect([round.sentencesOf('B'), round.sentencesOf('A')]).toEqual([[], ['elected B in 1']])
  })
})
