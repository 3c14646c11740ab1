import { describe, expect, test } from 'vitest'
import { runningStepName } from '#client/pages/instructor/lesson/names.ts'
import type { RunningLesson } from '#shared/classroom/lesson/plan.ts'
import { appendRound, newLesson } from '#shared/lesson/plans/own-lesson.ts'
import { partial } from '../../helpers/partial.ts'

describe('runningStepName', () => {
  test("gives a debrief its round's number in the term, and names the missions of a lesson with several", () => {
    const plan = appendRound(newLesson('heartbeat'), { kind: 'round', minutes: 3, missionId: 'quorum-store' })
    const [at, played] = [{ step: 2, cue: 0 }, [{ step: 1, cue: 0 }]]
    const running = partial<RunningLesson>({ plan, at, played, shortened: [], earlierRounds: 1 })
    expect(plan.steps.map((_, step) => runningStepName(running, step, { roundNumber: 2 }))).toEqual([
      'Join',
      'Round 2: Failure detection',
      'Debrief 2',
      'Round 3: Quorums',
      'Debrief 3',
    ])
  })
})
