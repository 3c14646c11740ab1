import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { sampleRound } from '../../review/story/samples.ts'
import { sentencesOf, storyWhere } from '../../review/story/sentences.ts'
import { playRepeatedMistake } from '../cause-samples.ts'

const mission = missions['exactly-once']!

describe('the story', tierOf(mission), () => {
  test('names the lost confirmation behind a hidden charge', () => {
    const recording = sampleRound(mission, 2, 'violation')
    const sentences = sentencesOf(mission, recording, 'no-hidden-charge')
    expect(sentences['fault']).toBe('The network dropped the “charged” message from node A to node B.')
    expect(sentences['context']).toBe(
      'Hidden charge: node B told a client “not charged” at 1:11, but node A charged purchase c3-2 at 1:03.',
    )
  })

  test('shows that the same key is charged only once', () => {
    const recording = sampleRound(mission, 1, 'violation')
    const sentences = sentencesOf(mission, recording, 'no-double-charge')
    expect(sentences['what-if']).toBe(
      'Had node A kept the key c1-1, purchase c1-1 would have been charged exactly once, before client 1 was told “paid”.',
    )
  })

  test('draws every retry, because each can be charged', () => {
    const round = playRepeatedMistake(mission, 'needlessRetry', 30_000)
    const { incident, steps } = storyWhere(mission, round, ({ decision }) => decision.atMs > 25_000)
    const { messages } = steps[0]!.diagram
    const charges = round.watcher.trace.messages.filter(
      ({ exchange, sent }) => exchange === incident.request && sent.n < incident.decision.n,
    )
    expect(charges.length).toBeGreaterThan(2)
    expect(charges.filter(({ sent }) => !messages.some(({ id }) => id === sent.message))).toHaveLength(0)
  })
})
