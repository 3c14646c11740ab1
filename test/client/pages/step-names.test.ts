import { describe, expect, test } from 'vitest'
import { runningStepName } from '#client/pages/instructor/lesson/names.ts'
import type { RunningLesson } from '#shared/classroom/lesson/plan.ts'
import { appendRound, newLesson } from '#shared/lesson/plans/own-lesson.ts'
import { partial } from '../../helpers/partial.ts'

const plan = appendRound(newLesson('heartbeat'), { kind: 'round', minutes: 3, missionId: 'quorum-store' })
const at = { step: 1, cue: 0 }

describe('runningStepName', () => {
  test.each([
    ['in the briefing', 1, 1],
    ['in the round', 2, 2],
    ['if only the lobby has the round yet', 2, 1],
    ['if only the lesson has the round yet', 1, 2],
  ])('numbers rounds and debriefs in the term, and names the missions, %s', (_when, round, seenRound) => {
    const progress = { at, played: seenRound === 2 ? [at] : [], seen: { round: seenRound } }
    const running = partial<RunningLesson>({ plan, shortened: [], earlierRounds: 1, ...progress })
    expect(plan.steps.map((_, step) => runningStepName(running, step, { round, roundNumber: round }))).toEqual([
      'Join',
      'Round 2: Failure detection',
      'Debrief 2',
      'Round 3: Quorums',
      'Debrief 3',
    ])
  })
})
