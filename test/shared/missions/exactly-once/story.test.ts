import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { tierOf } from '../../../missions.ts'
import { sampleRound } from '../../review/story/samples.ts'
import { sentencesOf } from '../../review/story/sentences.ts'

const mission = missions['exactly-once']!

describe('the story', tierOf(mission), () => {
  test('names the lost confirmation behind a hidden charge', () => {
    const recording = sampleRound(mission, 1, 'violation')
    const sentences = sentencesOf(mission, recording, 'no-hidden-charge')
    expect(sentences['fault']).toBe('A partition dropped “charged c4-4” on its way from B to D.')
    expect(sentences['context']).toBe(
      'Node B, the bank, charged client 4 $8 and recorded the idempotency key c4-4 in its ledger.',
    )
  })

  test('shows that the same key is charged only once', () => {
    const recording = sampleRound(mission, 1, 'violation')
    const sentences = sentencesOf(mission, recording, 'no-double-charge')
    expect(sentences['what-if']).toBe(
      'Had D kept to the key c5-3, purchase c5-3 would have been charged exactly once, before client 5 was told “paid”.',
    )
  })
})
