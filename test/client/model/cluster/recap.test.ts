import { describe, expect, test } from 'vitest'
import { buildRecapInSteps } from '#client/model/cluster/recap.ts'
import { openDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import { missions } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { answerCarelessly, playDecisionCards } from '../../../shared/missions/card-students.ts'
import type { DecisionCardRoundOptions } from '../../../shared/missions/card-students.ts'
import { hasTestPlan, withTestPlan } from '../../../shared/missions/test-rounds.ts'

const careless = { strategy: answerCarelessly(40) }

function recapOf(id: string, options: Partial<DecisionCardRoundOptions> = {}) {
  const mission = hasTestPlan(options) ? withTestPlan(missions[id]!) : missions[id]!
  const recording = playDecisionCards(mission, { seed: 1, level: 'L2', seats: [0], durationMs: 180_000, ...options })
  const { debrief, trace } = runToCompletion(openDebriefInSteps(mission, recording, 0))
  const clips = runToCompletion(buildRecapInSteps({ mission, recording, trace }, debrief, {}))
  return { debrief, clips, captions: clips.map(({ caption }) => caption) }
}

describe('a recap', { tags: 'slow' }, () => {
  test('shows an isolated leader who made no mistake the other leader', () => {
    const { debrief, clips } = recapOf('replicated-log')
    const { still, nodes } = clips.find(({ kind }) => kind === 'leader')!
    expect(debrief.moves.wrong).toBe(0)
    expect(still.partitions).toHaveLength(1)
    expect(still.nodes.filter(({ isLeader }) => isLeader)).toMatchObject([{ own: true }, { id: nodes[0], own: false }])
  })

  test('shows the split if an adversary isolated the leader', () => {
    expect(recapOf('election', { stage: 'guided', isSolo: true }).captions.slice(-2)).toEqual([
      'Messages from A stop reaching E.',
      'E also thinks it leads. That alone is not a violation.',
    ])
  })

  test('shows a follower the election beyond the partition', () => {
    expect(recapOf('election', { seed: 3 }).captions).toContain('On the other side, B becomes the leader.')
  })

  test('shows the client that a refusal left unserved', () => {
    expect(recapOf('cap', careless).captions.slice(0, 2)).toEqual(['You choose “Refuse”.', 'Client 3 is not served.'])
  })

  test('omits a later move that is the answer to the mistake', () => {
    const { debrief, captions } = recapOf('exactly-once', careless)
    expect(debrief.decisions.map(({ label }) => label)).toContain('Retry, same key')
    expect(captions.filter(caption => caption.includes('Retry'))).toEqual(['You choose “Retry, new key”.'])
  })

  test('never runs backwards, although two moments share an instant', () => {
    const { clips } = recapOf('election', careless)
    const timesMs = clips.flatMap(clip =>
      [clip.sceneAfter(0), clip.still, clip.sceneAfter(clip.durationMs)].map(({ nowMs }) => nowMs),
    )
    expect(clips[0]!.atMs).toBe(clips[1]!.atMs)
    expect(timesMs).toEqual(timesMs.toSorted((a, b) => a - b))
  })

  test('is empty if nothing happened', () => {
    expect(recapOf('election', { untilMs: 500 }).clips).toEqual([])
  })
})
