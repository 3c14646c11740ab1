import { describe, expect, test } from 'vitest'
import { mission } from '#shared/missions/sharding/index.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { botSentences } from '../../review/story/bot-sentences.ts'

describe('the story of a round', tierOf(mission), () => {
  test('names the retransmission behind a duplicate that erased a write', () => {
    expect(botSentences(mission, { rules: 'take-again', seed: 190, nodes: 3 })).toEqual([
      'Node B sent shard 8 to node C with epoch 2, and later retransmitted it.',
      'Client 3 wrote 203 to key 84 at node C, in epoch 2.',
      'Shard 8 had arrived with epoch 2. Node C had already taken it over in epoch 2.',
      'Node C took over shard 8 again, although epoch 2 was not higher than 2.',
      'Client 3 complained: “Node C confirmed key 84 = 203, then node C gave me 0.”',
      'Had node C only acknowledged the duplicate, client 3 would have read 203 instead of 0.',
    ])
  })

  test('tells a move before the decision to keep serving its shard', () => {
    expect(botSentences(mission, { rules: 'no-forwarding', seed: 837, nodes: 5, chaos: 'random' })).toEqual([
      'Node B sent shard 3 to node E with epoch 2.',
      'Node B had no acknowledgement, so it could not tell whether node E had taken over shard 3.',
      'Node B kept serving shard 3 after sending it to node E, without forwarding the later writes.',
      'Client 6 wrote 106 to key 37 at node B, in epoch 1.',
      'Stale read: client 2 got 0 for key 37 after 106 had been acknowledged.',
      'Had node B stopped serving the shard, the next answer for shard 3 would have come from its new owner, node E.',
    ])
  })
})
