import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { tierOf } from '../../../missions.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'
import { sampleRound } from '../../review/story/samples.ts'
import { sentencesOf } from '../../review/story/sentences.ts'

const mission = missions['heartbeat']!

describe('the story', tierOf(mission), () => {
  test('shows the job that a false suspicion restarted', () => {
    const recording = sampleRound(mission, 1, 'violation')
    const sentences = sentencesOf(mission, recording, 'suspicion-earned')
    expect(sentences['harm']).toBe('A false suspicion: B was alive, but E cancelled job 114 and started it again on D.')
    expect(sentences['what-if']).toBe(
      'Had E waited for its timeout, B would have returned the result, and job 114 would have run only once.',
    )
  })

  test('blames an undetected crash on ignoring that very peer', () => {
    const recording = playPacedClass(mission, {
      seed: 1,
      paceMs: 2_000,
      minutes: 3,
      strategyOf: () => 'trusting',
    }).recording
    const sentences = sentencesOf(mission, recording, 'strong-completeness')
    expect(sentences['fault']).toBe('Node C crashed and lost its memory.')
    expect(sentences['decision']).toBe('Node D did not suspect node C when the timeout expired.')
    expect(sentences['what-if']).toBe(
      'Had D suspected C, job 122 would have restarted on B, and client 23 would have got its result.',
    )
  })
})
