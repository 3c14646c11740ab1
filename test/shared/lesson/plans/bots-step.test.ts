import { describe, expect, test } from 'vitest'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import { botSetupOf, LESSON_FORMAT } from '#shared/classroom/lesson/plan.ts'
import type { BotsCue, LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { encodeLessonPlan, parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { beginLesson } from '#shared/lesson/plans/transitions.ts'
import { lacksMission, topics } from '#shared/lesson/topics.ts'
import { firstMission, missions } from '#shared/missions/index.ts'

const RETRIES: BotSetup = { missionId: 'exactly-once', rules: 'new-key', faults: 'none' }

const lessonWith = (bots: BotSetup | undefined, missionId = 'election'): LessonPlan => ({
  format: LESSON_FORMAT,
  ready: missionId,
  mission: { missionId },
  steps: [{ kind: 'demo', minutes: 3, cues: [{ kind: 'demo', ...(bots && { bots }) }] }],
})

const begin = (plan: LessonPlan) =>
  beginLesson(createClassRecord(firstMission, 'Tuesday'), plan, { missions, connected: [], nowMs: 0 })

describe('the step "A cluster of bots"', () => {
  test('keeps its set-up through an export and an import', () => {
    const plan = lessonWith(RETRIES)
    expect(parseLessonPlan(encodeLessonPlan(plan))).toEqual({ ok: true, plan })
  })

  test("in a file of 3.0, plays the lesson's mission by the correct rules under its fault plan", () => {
    const parsed = parseLessonPlan(`{ "format": "netsplit-session/1", "ready": "paxos",
      "mission": { "missionId": "paxos", "faults": "none" },
      "steps": [{ "kind": "demo", "minutes": 2, "cues": [{ "kind": "demo", "late": "skip" }] }] }`)
    if (!parsed.ok) throw new Error(parsed.error.code)
    const { steps, mission } = parsed.plan
    expect(botSetupOf(steps[0]?.cues[0] as BotsCue, mission.missionId)).toEqual({
      missionId: 'paxos',
      faults: 'mission',
    })
  })

  test('tells the class its own mission, but not what the bots believe', () => {
    const change = begin(lessonWith(RETRIES))
    expect(change.ok && change.record.shown?.slide).toEqual({ kind: 'demo', missionId: 'exactly-once' })
  })

  test('needs a set-up in a topic that has no mission', () => {
    const { id } = topics.find(topic => lacksMission(topic.id))!
    expect([begin(lessonWith(RETRIES, id)).ok, begin(lessonWith(undefined, id)).ok]).toEqual([true, false])
  })

  test('is refused in a file if its mission is unknown', () => {
    expect(parseLessonPlan(encodeLessonPlan(lessonWith({ ...RETRIES, missionId: 'chess' })))).toMatchObject({
      error: { code: 'unknown', what: 'mission', unknownName: 'chess', step: 0, cue: 0 },
    })
  })

  test.each<Partial<BotSetup>>([{ rules: 'constructor' }, { position: 'figure-8' }, { nodes: 1 }])(
    'keeps its lesson from starting if the mission lacks %o',
    change => {
      expect(begin(lessonWith({ ...RETRIES, ...change }))).toEqual({ ok: false, reason: { code: 'content-not-found' } })
    },
  )
})
