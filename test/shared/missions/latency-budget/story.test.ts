import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { tierOf } from '../../../missions.ts'
import { sampleRound } from '../../review/story/samples.ts'
import { sentencesOf } from '../../review/story/sentences.ts'

const mission = missions['latency-budget']!

describe('the story', tierOf(mission), () => {
  test('says where the missing part of a page was', () => {
    const recording = sampleRound(mission, 4, 'violation')
    const sentences = sentencesOf(mission, recording, 'whole-means-whole')
    expect(sentences['context']).toBe(
      'A page needs three parts, and the GET for the picture had to wait in the queue of node E.',
    )
    expect(sentences['what-if']).toBe('Had A kept fetching, client 1 would have got all 3 parts, 26 s after asking.')
  })

  test('shows the failover that load shedding allows', () => {
    const recording = sampleRound(mission, 1, 'violation')
    const sentences = sentencesOf(mission, recording, 'short-line')
    expect(sentences['what-if']).toBe('Had A shed the load, C would have got BUSY and asked the other replica, B.')
  })
})
