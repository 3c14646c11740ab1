import { describe, expect, test } from 'vitest'
import { mission } from '#shared/missions/sharding/index.ts'
import { tierOf } from '../../../missions.ts'
import { botSentences } from '../../review/story/bot-sentences.ts'

describe('the story of a round', tierOf(mission), () => {
  test('names the lost acknowledgement behind a duplicate that erased a write', () => {
    expect(botSentences(mission, { rules: 'take-again', seed: 190, nodes: 3 })).toEqual([
      'Node B sent shard 8 to node C, to be its owner in epoch 2.',
      'The network dropped “ack” on its way from C to B.',
      'Client 3 wrote 203 to key 84 at node C, in epoch 2.',
      'Node C had received shard 8 with epoch 2, and had already owned it in epoch 2.',
      'Node C took over shard 8 in epoch 2, although it had already owned epoch 2.',
      'A stale read: client 3 got 0 for key 84 after 203 had been acknowledged.',
      'Had C only acknowledged the duplicate, client 3 would have read 203 instead of 0.',
    ])
  })

  test('tells a move before the decision to keep serving its shard', () => {
    expect(botSentences(mission, { rules: 'no-forwarding', seed: 837, nodes: 5, chaos: 'random' })).toEqual([
      'Node B sent shard 3 to node E, to be its owner in epoch 2.',
      'Node B had no acknowledgement, so it could not tell whether E had taken over shard 3.',
      'Node B kept serving shard 3 after sending it to E, without forwarding the later writes.',
      'Client 6 wrote 106 to key 37 at node B, in epoch 1.',
      'A stale read: client 2 got 0 for key 37 after 106 had been acknowledged.',
      'Had B stopped serving the shard, the next answer for shard 3 would have come from its new owner, E.',
    ])
  })
})
