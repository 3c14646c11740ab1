// What the stored cue of a challenge does in each topic, also in the lessons that version 2.0 saved or left running.

import { describe, expect, test } from 'vitest'
import { runningStepName } from '#client/pages/instructor/lesson/names.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { ClassChange, ClassRecord } from '#shared/classroom/class-record.ts'
import type { Cue, LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { RESULT_PARTS } from '#shared/classroom/lesson/slides.ts'
import {
  cueAt,
  cuePositionsFrom,
  cuePositionsOf,
  isResultWithoutRound,
  nextUnplayedRound,
  presentableCuesFrom,
} from '#shared/lesson/plans/cues.ts'
import { parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { firstLesson, missionLesson } from '#shared/lesson/plans/presets.ts'
import { beginLesson, goToCue } from '#shared/lesson/plans/transitions.ts'
import { findTopic, missionTopics } from '#shared/lesson/topics.ts'
import { firstMission, missions } from '#shared/missions/index.ts'
import { seriesByTopic } from '#shared/puzzles/registry.ts'

const STEP = 10
const AT_CHALLENGE = { step: STEP, cue: 0 }
const AFTER_STEP = { step: STEP + 1, cue: 0 }
const context = { missions, connected: ['ada'], nowMs: 0 }

const withChallenge = missionTopics.filter(({ hasChallenge }) => hasChallenge)
const withRound = missionTopics.filter(({ finalPosition }) => finalPosition !== undefined)
const withPuzzle = missionTopics.filter(topic => ![...withChallenge, ...withRound].includes(topic))

/** Returns a mission's ready lesson without Compare screens, so that its last activity has the index `STEP`. */
function readyLesson(missionId: string): LessonPlan {
  const plan = missionLesson(missionId)
  return { ...plan, steps: plan.steps.filter(({ kind }) => kind !== 'screens') }
}

/** Returns a mission's ready lesson as version 2.0 exported it, after a round trip through a file. */
function storedLesson(missionId: string): LessonPlan {
  const parts = findTopic(missionId)?.finalPosition ? RESULT_PARTS : (['chart', 'story'] as const)
  const cues: Cue[] = [
    { kind: 'round', minutes: 5, stage: 'challenge', late: 'skip' },
    ...parts.map(part => ({ kind: 'result', part, late: 'skip' }) as const),
  ]
  const plan = readyLesson(missionId)
  const steps = plan.steps.with(STEP, { kind: 'challenge', minutes: 7, cues })
  const parsed = parseLessonPlan(JSON.stringify({ ...plan, steps }))
  if (!parsed.ok) throw new Error(parsed.error.code)
  return parsed.plan
}

function recordOf(change: ClassChange): ClassRecord {
  if (!change.ok) throw new Error(change.reason.code)
  return change.record
}

function reach(plan: LessonPlan, position = AT_CHALLENGE): ClassRecord {
  const begun = recordOf(beginLesson(createClassRecord(firstMission, 'Tuesday'), plan, context))
  return recordOf(goToCue(begun, position, context))
}

describe.each([
  ['stored', storedLesson],
  ['ready', readyLesson],
])('the last activity of a %s lesson', (_name, lessonOf) => {
  const nameOf = ({ session, round }: ClassRecord): string => runningStepName(session!, STEP, { round, roundNumber: 2 })

  test.each(withChallenge)('is the challenge in $id', ({ id }) => {
    const record = reach(lessonOf(id))
    expect(record.shown?.slide).toEqual({ kind: 'challenge', missionId: id })
    expect(nameOf(record)).toBe('Challenge')
  })

  test.each(withRound)('is a numbered, unguided round of the length of its position in $id', topic => {
    const record = reach(lessonOf(topic.id))
    const position = topic.finalPosition!
    const { minutes } = missions[topic.id]!.setup.positions![position]!
    expect(record).toMatchObject({ phase: 'briefing', setup: { stage: 'unguided', position, minutes } })
    expect(nameOf(record)).toBe('Round 3')
    expect(cuePositionsFrom(record.session!, AT_CHALLENGE, 1)[0]).toEqual({ step: STEP, cue: 1 })
  })

  test.each(withPuzzle)('is the puzzle after the first one in $id', ({ id, lessonPuzzle }) => {
    const ids = seriesByTopic[id]!.flatMap(({ puzzles }) => puzzles.map(puzzle => puzzle.id))
    const record = reach(lessonOf(id))
    expect(record.shown?.slide).toEqual({ kind: 'puzzle', puzzle: ids[ids.indexOf(lessonPuzzle) + 1] })
    expect(nameOf(record)).toBe('Puzzle 2')
  })

  test.each([...withChallenge, ...withPuzzle])('is no round, and has no results, in $id', ({ id }) => {
    const session = reach(lessonOf(id)).session!
    expect(nextUnplayedRound(session, AT_CHALLENGE)).toBeUndefined()
    expect(cuePositionsFrom(session, AT_CHALLENGE, 1)[0]).toEqual(AFTER_STEP)
    expect(cuePositionsFrom(session, AFTER_STEP, -1)[0]).toEqual(AT_CHALLENGE)
  })
})

describe('a lesson that version 2.0 left at the results of its challenge', () => {
  const plan = storedLesson('election')
  const session = { ...reach(plan).session!, at: { step: STEP, cue: 1 }, played: [AT_CHALLENGE] }

  test('goes on with the next step, and back to the challenge', () => {
    expect(presentableCuesFrom(session, 1)[0]).toEqual(AFTER_STEP)
    expect(presentableCuesFrom(session, -1)[0]).toEqual(AT_CHALLENGE)
  })

  test('does not show the results of an earlier round at such a cue', () =>
    expect(reach(plan, session.at).session?.at).toEqual(AFTER_STEP))
})

test('a practice round stays one, whatever its stage', () => {
  const cue = { kind: 'round', minutes: 2, stage: 'challenge', isPractice: true } as const
  expect(cueAt({ ...firstLesson, steps: [{ kind: 'play', minutes: 2, cues: [cue] }] }, { step: 0, cue: 0 })).toBe(cue)
})

test('no ready lesson has a result without a round', () => {
  for (const plan of [firstLesson, ...missionTopics.map(({ id }) => missionLesson(id))])
    expect(cuePositionsOf(plan).filter(position => isResultWithoutRound(plan, position))).toEqual([])
})
