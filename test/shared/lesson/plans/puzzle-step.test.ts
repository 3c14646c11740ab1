import { describe, expect, test } from 'vitest'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { ClassChange, ClassRecord } from '#shared/classroom/class-record.ts'
import { plannedMinutes } from '#shared/lesson/plans/clock.ts'
import { parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { firstLesson, topicLesson } from '#shared/lesson/plans/presets.ts'
import { countWinners, openPrediction, recordWin } from '#shared/lesson/plans/puzzle-step.ts'
import { beginLesson, goToCue, showSlide } from '#shared/lesson/plans/transitions.ts'
import { topics } from '#shared/lesson/topics.ts'
import { firstMission, missions } from '#shared/missions/index.ts'
import { topicIdOfPuzzle } from '#shared/puzzles/registry.ts'

const ONE_DROP = ['drop A>C store A1 #1']
const TWO_DROPS = ['drop A>B store A1 #1', ...ONE_DROP]
const context = { missions, connected: ['ada'], nowMs: 0 }

function commit(change: ClassChange): ClassRecord {
  if (!change.ok) throw new Error(change.reason.code)
  return change.record
}
const go = (record: ClassRecord, step: number): ClassRecord => commit(goToCue(record, { step, cue: 0 }, context))
const students = ['ada', 'ben'].map(id => ({ id, name: id, tokenHash: '' }))
const attacking = go(commit(beginLesson({ ...createClassRecord(firstMission, ''), students }, firstLesson, context)), 1)
const broken = commit(recordWin(attacking, 'ada', 'stale-read', TWO_DROPS))

describe('the wins of a puzzle step', () => {
  test('hold the first attack', () =>
    expect(commit(recordWin(broken, 'ben', 'stale-read', ONE_DROP)).puzzleWins?.attack).toEqual(TWO_DROPS))

  test('do not grow with a second win of one student', () =>
    expect(commit(recordWin(broken, 'ada', 'stale-read', ONE_DROP))).toBe(broken))

  test('are refused once the lesson has moved on', () =>
    expect(recordWin(go(attacking, 2), 'ada', 'stale-read', ONE_DROP)).toMatchObject({
      reason: { code: 'puzzle-closed' },
    }))

  test('remain when the instructor pages back', () => expect(countWinners(go(go(broken, 2), 1))).toBe(1))

  test('do not count for another puzzle', () =>
    expect(countWinners(commit(showSlide(broken, { kind: 'puzzle', puzzle: 'second-opinion' }, 0)))).toBe(0))

  test('do not count a removed student', () => expect(countWinners({ ...broken, students: students.slice(1) })).toBe(0))

  test.each([
    ['ends', null],
    ['starts again', firstLesson],
  ])('are discarded when the lesson %s', (_when, plan) =>
    expect(commit(beginLesson(broken, plan, context)).puzzleWins).toBeUndefined(),
  )
})

test('the next cue removes a prediction', () => {
  const puzzle = { id: 'stale-read', attack: ONE_DROP }
  const voting = commit(
    openPrediction(broken, { puzzle, options: ['won 2', 'rematch 2'], right: { option: 1, why: '' } }),
  )
  expect(go(voting, 0).question).toBeUndefined()
})

describe.each(topics)('the lesson of $id', topic => {
  const plan = topicLesson(topic)

  test('begins with five minutes for a puzzle, or in Quorums with eight for two', () =>
    expect(plan.steps[1]).toMatchObject(
      topic.id === 'quorum-store'
        ? { minutes: 8, cues: [{ puzzle: 'stale-read' }, { puzzle: 'no-write-back' }] }
        : { minutes: 5, cues: [{ kind: 'puzzle' }] },
    ))

  test('has only puzzles of its topic', () => {
    const cues = plan.steps.flatMap(step => step.cues).filter(cue => cue.kind === 'puzzle')
    expect(new Set(cues.map(({ puzzle }) => topicIdOfPuzzle(puzzle)))).toEqual(new Set([topic.id]))
  })

  test('takes 50 minutes, or 25 without a mission', () => expect(plannedMinutes(plan)).toBe(topic.hasMission ? 50 : 25))
})

describe('a lesson without a mission', () => {
  const plan = topicLesson(topics.find(topic => !topic.hasMission)!)
  const begun = commit(beginLesson(go(attacking, 2), plan, context))
  const end = (record: ClassRecord): ClassRecord => commit(beginLesson(record, null, context))

  test('leaves the briefing of an earlier mission', () => expect(begun.phase).toBe('lobby'))

  test('can be saved', () => expect(parseLessonPlan(JSON.stringify(plan))).toEqual({ ok: true, plan }))

  test('cannot have a round', () =>
    expect(beginLesson(attacking, { ...plan, steps: firstLesson.steps }, context).ok).toBe(false))

  test('suggests no homework', () => expect(end(go(begun, plan.steps.length - 1)).suggestedHomework).toBeUndefined())

  test('that ends early enters the history only after a vote', () => {
    const topic = { kind: 'text', text: '', options: [] } as const
    const pastVotes = [{ n: 1, atMs: 0, lessonMs: context.nowMs, round: 0, topic, right: null, counts: [] }]
    expect([begun, { ...begun, pastVotes }].map(record => end(record).lessons?.length)).toEqual([0, 1])
  })
})
