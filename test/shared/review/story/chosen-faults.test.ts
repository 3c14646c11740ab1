// The debrief of a round in which the instructor chose the faults or the settings.

import { describe, expect, test } from 'vitest'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { missions } from '#shared/missions/index.ts'
import { partitionBetween } from '#shared/missions/kit/stages.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { nodeCountOf } from '#shared/sim/create-world.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { PlannedFault } from '#shared/sim/model/plan.ts'
import { chooseFirstStories } from '#shared/review/story/choose.ts'
import { formatStoredStory } from '#shared/review/story/stored-story.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { answerCarelessly, playDecisionCards } from '../../missions/card-students.ts'
import { analyse } from './samples.ts'
import { storySourceOf } from './story-source.ts'

function storiesOf(mission: Mission, options: Partial<HeadlessOptions>) {
  const round = { seed: 1, nodes: nodeCountOf(mission, 5), durationMs: 90_000, rules: 'good', chaos: 'none' } as const
  return storiesOfRecording(mission, recordHeadlessRound(mission, { ...round, ...options }))
}

async function storiesOfRecording(mission: Mission, recording: Recording) {
  const { results } = analyse(mission, recording)
  const { stories } = await chooseFirstStories(storySourceOf(mission, [{ cluster: 0, recording, results }]))
  return stories.map(story => formatStoredStory(story, mission))
}

/** Returns a plan of one fault. Its id says whether a press started it, the instructor's plan or the mission's. */
function planOf(id: string, type: string, params: PlannedFault['params']): HeadlessOptions['chaos'] {
  const step = { do: 'fault', id, atMs: 20_000, type, params, durationMs: 30_000 } as const
  return { format: PLAN_FORMAT, title: 'One fault', missionId: null, seed: null, steps: [step] }
}

describe('a debrief without mistakes', () => {
  const heartbeat = missions['heartbeat']!
  const pauseOfB = (id: string) => ({ chaos: planOf(id, 'pause', { nodes: ['B'] }) })

  test.each(['h1', 'own.1'])('first tells that a correct node suspected the node that %s paused', async id => {
    const [first] = await storiesOf(heartbeat, pauseOfB(id))
    const sentences = Object.fromEntries(first!.steps.map(({ kind, sentence }) => [kind, sentence]))
    expect(first?.cluster).toBe(0)
    expect(first?.title).toMatch(/^Node . followed a rule$/)
    expect(sentences['fault']).toMatch(/^Node B .*paused/)
    expect(sentences['rule']).toMatch(/followed the rules when it suspected node B, but it was wrong/)
  })

  test("opens on the example after a fault of the mission's own plan", async () => {
    expect((await storiesOf(heartbeat, pauseOfB('1')))[0]?.cluster).toBeNull()
  })

  test('tells the stale read of R = W = 2 in place of the example', async () => {
    const chaos = planOf('1', 'partition', { side: ['A', 'B'] })
    const options = { chaos, durationMs: 180_000, parameters: { readQuorum: 2, writeQuorum: 2 } }
    const stories = await storiesOf(missions['quorum-store']!, options)
    expect(stories.map(({ cluster }) => cluster)).toEqual([0])
    expect(stories[0]?.steps.map(({ sentence }) => sentence).join(' ')).toContain('R = 2 and W = 2 with 5 replicas')
  })

  for (const mission of Object.values(missions))
    test(`opens on the instructor's crash in ${mission.id}`, tierOf(mission), async () => {
      const [first] = await storiesOf(mission, { chaos: planOf('h1', 'crash', { nodes: ['B'] }) })
      expect(first?.cluster).toBe(0)
      expect(first?.steps.find(({ kind }) => kind === 'fault')?.sentence).toMatch(/^Node B crashed/)
    })
})

describe('a debrief of many overlapping mistakes', () => {
  test.each([5, 8, 9])("opens on one of them, and not on the instructor's partition (seed %i)", async seed => {
    const mission = missions['quorum-store']!
    const extraSteps = [{ ...partitionBetween(20_000, 60_000, 'A'), id: 'h1' }]
    const strategy = answerCarelessly(seed === 5 ? 50 : 90)
    const recording = playDecisionCards(mission, { seed, stage: 'guided', strategy, untilMs: 70_000, extraSteps })
    const [first, second] = await storiesOfRecording(mission, recording)
    expect(first).toMatchObject({ cluster: 0, incident: { mistake: { severity: 'unsafe' }, violation: {} } })
    expect(second).toMatchObject({ cluster: 0, incident: null })
  })
})
