import { describe, expect, test } from 'vitest'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { LessonPlan, RoundCue } from '#shared/classroom/lesson/plan.ts'
import { changeTopic, misplacedMaterialOf, withCurrentTopic } from '#shared/lesson/plans/change-topic.ts'
import { plannedMinutes } from '#shared/lesson/plans/clock.ts'
import { mapCues, storedCueAt } from '#shared/lesson/plans/cues.ts'
import { appendQuestion, appendRound, newLesson } from '#shared/lesson/plans/own-lesson.ts'
import { parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { firstLesson, missionLesson, topicLesson } from '#shared/lesson/plans/presets.ts'
import { partitionsAndCrash } from '#shared/lesson/plans/ready-faults.ts'
import { scheduleRounds } from '#shared/lesson/plans/round-setup.ts'
import { missionIdAt, shortLessonTopicOf } from '#shared/lesson/plans/rounds.ts'
import { scriptIdAt } from '#shared/lesson/plans/scripts.ts'
import { beginLesson, editLesson } from '#shared/lesson/plans/transitions.ts'
import { missionTopics, topics } from '#shared/lesson/topics.ts'
import { firstMission, missions } from '#shared/missions/index.ts'

const round = (settings: Partial<RoundCue>): RoundCue => ({ kind: 'round', minutes: 5, ...settings })
const withSecondRound = (settings: Partial<RoundCue>): LessonPlan =>
  appendRound(newLesson('heartbeat'), round(settings))
const record = createClassRecord(firstMission, '')
const begin = (plan: LessonPlan) => beginLesson(record, plan, { missions, connected: [], nowMs: 0 })
const reread = (plan: LessonPlan) => parseLessonPlan(JSON.stringify(plan))

describe('a lesson of one’s own', () => {
  test('starts with 15 minutes: Join, a round and its debrief', () => {
    const plan = newLesson('election')
    expect([plannedMinutes(plan), plan.steps.map(({ kind }) => kind)]).toEqual([15, ['orient', 'play', 'debrief']])
  })

  test('takes a question before its ending', () => {
    const { steps } = appendQuestion(firstLesson, { kind: 'question', text: 'Why?', options: ['A', 'B'] })
    expect(steps.slice(-2).map(({ kind }) => kind)).toEqual(['discuss', 'slack'])
  })

  test('has rules about the next round, and anything else about the latest', () => {
    const { steps, ...rest } = withSecondRound({ missionId: 'paxos' })
    const between = { kind: 'concepts', minutes: 1, cues: [{ kind: 'demo' }, { kind: 'rules' }] } as const
    const plan = { ...rest, steps: steps.toSpliced(3, 0, between) }
    const at = (step: number, cue: number) => missionIdAt(plan, { step, cue })
    expect([at(0, 0), at(3, 0), at(3, 1), at(5, 0)]).toEqual(['heartbeat', 'heartbeat', 'paxos', 'paxos'])
  })

  test.each([
    ['heartbeat', 'compare'],
    ['paxos', 'chart'],
  ])('compares a second round of %s with the first only in the same mission', (missionId, script) =>
    expect(scriptIdAt(withSecondRound({ missionId }), { step: 4, cue: 0 })).toBe(script),
  )

  test('does not pass the parameters of a round on to the next', () => {
    const plan = appendRound(
      withSecondRound({ missionId: 'quorum-store', chosen: { readQuorum: 1 } }),
      round({ missionId: 'quorum-store' }),
    )
    expect(scheduleRounds(missions, plan, record.setup).map(({ setup }) => setup.chosen)).toEqual([
      {},
      { readQuorum: 1 },
      {},
    ])
  })

  test('announces another mission if its first round is edited while students join', () => {
    const begun = begin(newLesson('heartbeat'))
    const edit = { plan: newLesson('paxos'), origins: [0] }
    expect(begun.ok && editLesson(begun.record, edit, { missions, connected: [], nowMs: 0 })).toMatchObject({
      record: { phase: 'lobby', setup: { missionId: 'paxos' } },
    })
  })

  test('may add a round to a topic that has no mission', () => {
    const plan = appendRound(topicLesson(topics.find(({ hasMission }) => !hasMission)!), round({ missionId: 'paxos' }))
    expect([reread(plan).ok, shortLessonTopicOf(plan)]).toEqual([true, null])
    expect(begin(plan)).toMatchObject({ record: { setup: { missionId: 'paxos' } } })
  })

  test.each<[string, Partial<RoundCue>]>([
    ['nodes', { missionId: 'replicated-log', position: 'figure-8', clusterSize: 3 }],
    ['position', { position: 'figure-8' }],
    ['parameters', { chosen: { preVote: 1 } }],
    ['faults', { faults: { outage: 'cloudflare-2020' } }],
    ['faults', { clusterSize: 3, faults: { plan: partitionsAndCrash(0, 7) } }],
  ])('is refused before it starts for the %s of its fourth step, %j', (setting, settings) =>
    expect(begin(withSecondRound(settings))).toEqual({
      ok: false,
      reason: { code: 'step-not-playable', step: 4, setting },
    }),
  )

  test('names the round of a file whose faults are unknown', () =>
    expect(reread(withSecondRound({ faults: { outage: 'unheard-of' } }))).toEqual({
      ok: false,
      error: { code: 'field', step: 3, cue: 0, field: 'faults', expected: { is: 'faults' } },
    }))
})

describe('a ready lesson in another mission', () => {
  const inMission = (plan: LessonPlan, missionId: string): LessonPlan =>
    mapCues(plan, cue => (cue.kind === 'round' ? { ...cue, missionId } : cue))

  test('knows which of its material belongs to the former topic', () => {
    const plan = withCurrentTopic(inMission(missionLesson('heartbeat'), 'replicated-log'))
    const kinds = misplacedMaterialOf(plan).map(position => storedCueAt(plan, position)?.kind)
    expect(kinds).toEqual(['puzzle', 'card', 'card', 'lab', 'sheet'])
  })

  test.each(missionTopics.slice(1))('keeps none of it after a change to $id', ({ id, lessonPuzzle }) => {
    const plan = changeTopic(firstLesson, id)
    expect(misplacedMaterialOf({ ...inMission(plan, id), mission: firstLesson.mission })).toEqual([])
    expect(plan.steps[1]?.cues[0]).toEqual({ kind: 'puzzle', puzzle: lessonPuzzle })
    expect([plan.mission.missionId, reread(plan).ok, begin(plan).ok]).toEqual([id, true, true])
  })

  test('follows its only round if it has no material', () =>
    expect(withCurrentTopic(inMission(newLesson('heartbeat'), 'paxos')).mission).toEqual({ missionId: 'paxos' }))
})
