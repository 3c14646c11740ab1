import { describe, expect, test } from 'vitest'
import { mission } from '#shared/missions/cap/index.ts'
import { tierOf } from '../../../missions.ts'
import { botSentences } from '../../review/story/bot-sentences.ts'

describe('the story of a round', tierOf(mission), () => {
  test('names the payment that a confirmed balance missed', () => {
    expect(botSentences(mission, { rules: 'all-sure', seed: 25, nodes: 3, chaos: 'random' })).toEqual([
      'The account changed: node C paid out 10.',
      'Node B knew a balance of 60, which A and C had not confirmed.',
      'Node B called the balance confirmed with 0 of the 2 confirmations that it needed.',
      'A non-linearizable read: B answered “60, confirmed”, but during the request the account held 50.',
      'Had B required every peer’s confirmation, client 9 would have got a balance that the account really held: 50.',
    ])
  })

  test('names the partition that kept a post from its reply', () => {
    expect(botSentences(mission, { rules: 'shows-all', seed: 50, nodes: 3 })).toEqual([
      'A partition dropped “gossip: post” on its way from A to C.',
      'A post was written at node A, and a reply to it at node B.',
      'Node C had the reply, but not the post that it answers.',
      'Node C showed a reply, although it did not have the post that it answers.',
      'An effect before its cause: C showed a client a reply without the post that it answers.',
      'Had C hidden the reply, client 1 would have read the chat without it: incomplete, but in causal order.',
    ])
  })

  test('shows a balance marked as stale in a safe round', () => {
    expect(botSentences(mission, { rules: 'good', seed: 1, nodes: 5, durationMs: 60_000 })).toEqual([
      'A partition dropped “ledger request” on its way from D to B, C and E.',
      'The account changed: node C took a deposit of 35.',
      'Node D knew a balance of 45, which B, C and E had not confirmed.',
      'Node D marked 45 as “maybe stale”, because a confirmed balance needs every peer.',
      'The client was not misled: without its peers, a node can be available or consistent, but not both.',
    ])
  })
})
