import { describe, expect, test } from 'vitest'
import {
  configureRound,
  createClassRecord,
  replaceUnplayableSetup,
  startDebrief,
  startRound,
} from '#shared/classroom/class-phases.ts'
import type { ClassChange, ClassRecord } from '#shared/classroom/class-record.ts'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { setupOfStage, stepsOfClassRound } from '#shared/classroom/stage-setup.ts'
import { cuePositionsOf, roundCueAt } from '#shared/lesson/plans/cues.ts'
import { conceptsLecture, firstLesson, missionLesson } from '#shared/lesson/plans/presets.ts'
import { beginLesson, goToCue } from '#shared/lesson/plans/transitions.ts'
import { missions } from '#shared/missions/index.ts'
import { fail } from '#shared/sim/model/assert.ts'
import { LAP_MS } from '#shared/sim/model/plan.ts'
import { ROUND_STAGES } from '#shared/sim/model/types.ts'
import type { RoundStage } from '#shared/sim/model/types.ts'

const quorumStore = missions['quorum-store']!
const context = { missions, connected: ['1', '2', '3', '4', '5'], nowMs: 0 }
const accepted = (change: ClassChange): ClassRecord => (change.ok ? change.record : fail(change.reason.code))

/** Returns the rounds of a lesson after its practice, which are all started with the faults switched off. */
function playLesson(plan: LessonPlan) {
  let record = accepted(beginLesson(createClassRecord(quorumStore, ''), plan, context))
  const rounds = cuePositionsOf(plan)
    .filter(position => roundCueAt(plan, position))
    .map(position => {
      const briefed = accepted(goToCue(record, position, context))
      const clusters = briefed.clusters.map(({ name }) => ({ recordingId: name, seed: 1 }))
      record = accepted(
        startDebrief(accepted(startRound(missions, briefed, clusters, false, new Set(context.connected)))),
      )
      return record.playing!
    })
  return rounds.slice(1)
}

describe('a lesson', () => {
  test.each(Object.values(missions))('plays both stages of $id with their presets', mission =>
    expect(
      playLesson(missionLesson(mission.id))
        .slice(0, 2)
        .map(({ setup }) => setup),
    ).toEqual(
      ROUND_STAGES.map(stage => ({
        ...setupOfStage(mission, stage, 5),
        minutes: mission.stages[stage].classMinutes ?? 5,
      })),
    ),
  )

  test.each([firstLesson, conceptsLecture])('gives the rounds of the ready plan $ready their presets', plan => {
    for (const { setup } of playLesson(plan).slice(0, 2))
      expect(setup).toEqual(setupOfStage(quorumStore, setup.stage as RoundStage, 5))
  })

  test.each(Object.values(missions).filter(({ setup }) => 'assignRoles' in setup || 'giveHeadStart' in setup))(
    'passes the turn in $id to the next seat in round 2',
    ({ id }) =>
      expect(
        playLesson(missionLesson(id))
          .slice(0, 2)
          .map(({ clusters }) => clusters[0]?.turn),
      ).toEqual([1, 2]),
  )
})

describe('stepsOfClassRound', () => {
  test('gives successive rounds different plans of the stage', () =>
    expect([1, 2].map(round => stepsOfClassRound(quorumStore, { stage: 'guided' }, round, LAP_MS))).toEqual(
      quorumStore.stages.guided.plans.slice(0, 2),
    ))

  const periodsOf = (id: string, minutes: number) =>
    stepsOfClassRound(missions[id]!, {}, 1, minutes * 60_000).map(
      step => step.do === 'fault' && `${step.type} ${step.atMs / 1_000}+${(step.durationMs ?? 0) / 1_000}`,
    )

  test('leaves a partition that ends within a shorter round where it is', () =>
    expect(periodsOf('quorum-store', 3)).toEqual(periodsOf('quorum-store', 4)))

  test('moves the partition of a short round forward, and leaves out the fault that would overlap it', () =>
    expect(periodsOf('heartbeat', 2)).toEqual(['adversary 0+80', 'partition 80+30', 'crash 20+30']))

  test('leaves time before the partition of the shortest round', () =>
    expect(periodsOf('election', 1)).toEqual(['adversary 0+140', 'partition 20+50']))

  test('gives a round without a stage a guided plan', () =>
    expect(stepsOfClassRound(quorumStore, {}, 2, LAP_MS)).toEqual(
      stepsOfClassRound(quorumStore, { stage: 'guided' }, 2, LAP_MS),
    ))
})

describe('a round that is no longer playable', () => {
  const lobby = createClassRecord(quorumStore, '')

  test.each([{ stage: 'challenge' }, { level: 'L3' }] as const)('cannot be set up with %j', changes =>
    expect(configureRound(missions, lobby, { ...lobby.setup, ...changes })).toEqual({
      ok: false,
      reason: { code: 'round-not-playable' },
    }),
  )

  test('at L3 keeps its other settings in a stored class', () => {
    const setup = { ...lobby.setup, minutes: 8, chosen: { readQuorum: 2 } }
    expect(replaceUnplayableSetup(missions, { ...lobby, setup: { ...setup, level: 'L3' } }).setup).toEqual(setup)
  })

  test('at L3 is played at L2 in a stored lesson', () => {
    const rounds = playLesson({ ...firstLesson, mission: { ...firstLesson.mission, level: 'L3' } })
    expect(new Set(rounds.map(({ setup }) => setup.level))).toEqual(new Set(['L2']))
  })
})
