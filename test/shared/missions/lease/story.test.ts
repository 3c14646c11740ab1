import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { tierOf } from '../../../missions.ts'
import { sampleRound } from '../../review/story/samples.ts'
import { sentencesOf, stepsOf } from '../../review/story/sentences.ts'

const mission = missions['lease']!

describe('the story', tierOf(mission), () => {
  test('names the pause that made a rejected write late', () => {
    const recording = sampleRound(mission, 1, 'safe')
    const sentences = sentencesOf(mission, recording)
    expect(sentences['fault']).toBe('Node A was paused for 28 s without noticing.')
    expect(sentences['rule']).toBe('Node D rejected the write of 110, because token 5 is below 6.')
  })

  test('names no fault for an early grant among duplicated reads', () => {
    const recording = sampleRound(mission, 1, 'violation')
    const sentences = sentencesOf(mission, recording, 'one-holder')
    expect(sentences['fault']).toBeUndefined()
    expect(sentences['what-if']).toBe('Had B waited, C would have got the lock only after A had released it.')
  })

  test('names the lock service too if a stale write follows leases that overlapped', () => {
    const [opening] = stepsOf(mission, sampleRound(mission, 4, 'violation'), 'no-lost-update')
    expect(opening?.[1]).toContain('Node A granted token 2 to node D while an earlier lease was still valid')
  })

  test('spells out the rollback and the batch behind a lost update', () => {
    const sentences = sentencesOf(mission, sampleRound(mission, 13, 'violation'), 'no-lost-update')
    expect(sentences['context']).toBe('The stale write set the file back from 113 to 108, which B then read.')
    expect(sentences['harm']).toBe(
      'A lost update: B read 108 and wrote 112, for 4 clients (109 to 112), but E had already given a client 109.',
    )
  })

  test('does not blame a duplicate for a write that was stale the first time', () => {
    const recording = sampleRound(mission, 1, 'violation')
    const sentences = sentencesOf(mission, recording, 'fencing-monotonic')
    expect(sentences['fault']).toBeUndefined()
    expect(sentences['what-if']).toBe(
      'Had D rejected the write, A would have got “stale token 5”, and the file would have kept the count 106.',
    )
  })
})
