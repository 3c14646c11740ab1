import { describe, expect, test } from 'vitest'
import { mission } from '#shared/missions/crdt/index.ts'
import { tierOf } from '../../../missions.ts'
import { botSentences } from '../../review/story/bot-sentences.ts'

describe('the story of a round', tierOf(mission), () => {
  test('shows the concurrent add and remove behind a lost update', () => {
    expect(botSentences(mission, { rules: 'last-writer-wins', seed: 855, nodes: 3, chaos: 'random' })).toEqual([
      'Client 2 added milk at node C, which gave that add the tag C2.',
      'A partition dropped “milk C2” on its way from C to A.',
      'Client 16 removed milk at node A, which had not seen the add with tag C2.',
      'Node C held milk C2; A’s gossip lacked it, and showed that A had not seen C2 when sending it.',
      'Node C dropped C2, although node A had never seen it.',
      'A lost update: C told a client that it had no milk, although no remove had seen the add C2.',
      'Had C kept C2, client 15 would have found milk on the list.',
    ])
  })

  test('shows that a client finds its own add if the node waits', () => {
    expect(botSentences(mission, { rules: 'answers-at-once', seed: 5, nodes: 3, chaos: 'random' })).toEqual([
      'Client 1 added eggs at node C, which gave that add the tag C2.',
      'The client presented its own add C2, which node A had not yet merged.',
      'Node A answered the client that had added C2, without having seen C2.',
      'A stale read: client 1 added eggs at C as C2, and then found no eggs at A.',
      'Had A waited for C2, client 1 would have found eggs on the list.',
    ])
  })
})
