import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { tierOf } from '../../../missions.ts'
import { sampleRound } from '../../review/story/samples.ts'
import { sentencesOf } from '../../review/story/sentences.ts'

const mission = missions['lease']!

describe('the story', tierOf(mission), () => {
  test('names the pause that made a rejected write late', () => {
    const recording = sampleRound(mission, 1, 'safe')
    const sentences = sentencesOf(mission, recording)
    expect(sentences['fault']).toBe('Node A was paused for 36 s without noticing.')
    expect(sentences['rule']).toBe('Node D rejected the write of 109, because token 5 is below 6.')
  })

  test('names no fault for an early grant among duplicated reads', () => {
    const recording = sampleRound(mission, 4, 'violation')
    const sentences = sentencesOf(mission, recording, 'one-holder')
    expect(sentences['fault']).toBeUndefined()
    expect(sentences['what-if']).toBe('Had A waited, D would have got the lock only after B had released it.')
  })

  test('names the lock service too if a stale write follows leases that overlapped', () => {
    const sentences = sentencesOf(mission, sampleRound(mission, 20, 'violation'), 'fencing-monotonic')
    expect(sentences['context']).toContain('Node A granted token 5 to node D while an earlier lease was still valid')
  })

  test('spells out the rollback and the batch behind a lost update', () => {
    const sentences = sentencesOf(mission, sampleRound(mission, 12, 'violation'), 'no-lost-update')
    expect(sentences['context']).toBe('The stale write set the file back from 105 to 103, which D then read.')
    expect(sentences['harm']).toBe(
      'A lost update: D read 103 and wrote 105, for two clients (104 and 105), but D had already given a client 104.',
    )
  })

  test('names the increment that an answer from a cache missed', () => {
    expect(sentencesOf(mission, sampleRound(mission, 1, 'violation'), 'lease-kept')).toMatchObject({
      context: 'Node A released the lock, and kept the count in its cache.',
      harm: 'A stale read: A answered 101 from its cache, although C had already confirmed 103.',
      'what-if': 'Had A redirected the read, client 18 would have read 103 from the file.',
    })
  })

  test('does not blame a later pause for the duplicate of a stored write', () => {
    const sentences = sentencesOf(mission, sampleRound(mission, 16, 'violation'), 'fencing-monotonic')
    expect(sentences['fault']).toContain('The network duplicated')
  })

  test('does not blame a duplicate for a write that was stale the first time', () => {
    const recording = sampleRound(mission, 20, 'violation')
    const sentences = sentencesOf(mission, recording, 'fencing-monotonic')
    expect(sentences['fault']).toBeUndefined()
    expect(sentences['what-if']).toBe(
      'Had C rejected the write, E would have got “stale token 3”, and the file would have kept the count 101.',
    )
  })
})
