import { describe, expect, test } from 'vitest'
import { validatePlan } from '#shared/chaos/validate-plan.ts'
import {
  createClassRecord,
  setOptions,
  startBriefing,
  startDebrief,
  startRound,
} from '#shared/classroom/class-phases.ts'
import type { ClassChange, ClassRecord } from '#shared/classroom/class-record.ts'
import { previousResults, withResults } from '#shared/classroom/round-results.ts'
import type { ClusterResult } from '#shared/classroom/stored-results.ts'
import type { RunningLesson, LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { behindMs, plannedMinutes, stepLeftMs, stepToShorten } from '#shared/lesson/plans/clock.ts'
import { cueAt, cuePositionsFrom, cuePositionsOf, isChallengeCue, reviewsRound } from '#shared/lesson/plans/cues.ts'
import {
  beginLesson,
  blankProjector,
  syncLesson,
  goToCue,
  repeatRound,
  shortenStep,
  showSlide,
} from '#shared/lesson/plans/transitions.ts'
import { conceptsLecture as lesson, firstLesson, lessonOfClass, missionLesson } from '#shared/lesson/plans/presets.ts'
import { embedFaults } from '#shared/lesson/plans/upgrade.ts'
import { endLesson, suggestedHomeworkOf } from '#shared/lesson/plans/ending.ts'
import { parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { canPrefillFrom, isSheetId } from '#shared/lesson/sheets/ids.ts'
import { missionTopics } from '#shared/lesson/topics.ts'
import { missions, firstMission } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

const election = missionLesson('election')
const logLesson = missionLesson('replicated-log')
const withFigure8: LessonPlan = {
  ...logLesson,
  steps: logLesson.steps.with(9, {
    kind: 'play',
    minutes: 7,
    cues: [{ kind: 'round', minutes: 5, position: 'figure-8', late: 'short' }],
  }),
}
const missionLessons = missionTopics.map(({ id }) => missionLesson(id))
const atMinute = (minute: number) => ({ missions, connected: ['ada'], nowMs: minute * 60_000 })

/** Unwraps a change and synchronises the session, as the server does. */
function commit(change: ClassChange, minute = 0): ClassRecord {
  if (!change.ok) throw new Error(change.reason.code)
  return syncLesson(missions, change.record, minute * 60_000)
}
const begun = (plan: LessonPlan): ClassRecord =>
  commit(beginLesson(createClassRecord(firstMission, 'Tuesday'), plan, atMinute(0)))
const go = (record: ClassRecord, step: number, cue = 0, minute = 0): ClassRecord =>
  commit(goToCue(record, { step, cue }, atMinute(minute)), minute)
const started = (record: ClassRecord, minute = 0): ClassRecord =>
  commit(startRound(missions, record, [{ recordingId: 'r', seed: 1 }], true, new Set(['ada'])), minute)
const sessionOf = ({ session }: ClassRecord): RunningLesson => session as RunningLesson

/** Returns the session's steps while the instructor runs rounds without using the session controls. */
function stepsByHand(first: ClassRecord, rounds: number): number[] {
  let record = first
  const moves = [
    (current: ClassRecord) =>
      current.phase === 'briefing' ? current : commit(startBriefing(missions, current, ['ada'])),
    started,
    (current: ClassRecord) => commit(startDebrief(current)),
  ]
  return Array.from({ length: rounds }, () => moves.map(move => sessionOf((record = move(record))).at.step)).flat()
}

test('the session follows rounds that the instructor starts manually', () => {
  expect(stepsByHand(begun(election), 4)).toEqual([0, 3, 4, 4, 4, 5, 5, 8, 9, 9, 9, 9])
  expect(stepsByHand(begun(lesson), 2)).toEqual([0, 2, 3, 3, 3, 3])
})

test('a round that starts at a manually chosen cue belongs to that cue', () => {
  const playing = started(go(begun(election), 8))
  expect(sessionOf(playing).at).toEqual({ step: 8, cue: 0 })
  expect(commit(startDebrief(playing))).toMatchObject({
    session: { at: { step: 9 } },
    shown: { slide: { kind: 'result' } },
  })
})

test("a step's timer runs across all its cues", () => {
  const playing = started(go(begun(lesson), 2, 0, 15), 16)
  expect(syncLesson(missions, playing, 17 * 60_000)).toBe(playing)
  expect(stepLeftMs(sessionOf(go(commit(startDebrief(playing), 20), 3, 1, 21)), 22 * 60_000)).toBe(2 * 60_000)
})

test('a round cue sets up and briefs the round, and paging back retains its results', () => {
  const briefed = go(begun(lesson), 2)
  expect(briefed).toMatchObject({
    phase: 'briefing',
    setup: { missionId: 'quorum-store', level: 'L2', minutes: 4 },
    plan: { steps: [{ type: 'partition', atMs: 60_000 }] },
  })
  expect(briefed.shown).toBeUndefined()
  expect(go(commit(startDebrief(started(briefed))), 2).phase).toBe('debrief')
  const rules = go({ ...begun(election), plan: briefed.plan as never }, 7, 1)
  expect(rules).toMatchObject({ phase: 'briefing', setup: { missionId: 'election' } })
  expect(rules.plan).toBeUndefined()
  expect(go(commit(startDebrief(started(rules))), 7, 1).phase).toBe('debrief')
})

test('no slide can cover a running round', () => {
  const playing = started(commit(showSlide(go(begun(lesson), 2), { kind: 'card', card: 'cap' }, 0)))
  const refused = { ok: false, reason: { code: 'round-in-progress' } }
  expect(playing.shown).toBeUndefined()
  expect(showSlide(playing, { kind: 'terms' }, 0)).toEqual(refused)
  expect(goToCue(playing, { step: 3, cue: 0 }, atMinute(0))).toEqual(refused)
  expect(commit(shortenStep(playing, 2, true, atMinute(0))).shown).toBeUndefined()
  expect(commit(beginLesson(playing, election, atMinute(0)))).toMatchObject({
    phase: 'round',
    session: { at: { step: 4 } },
  })
})

test('reports how late a session is, and shortening a step recovers time', () => {
  const late = go(begun(lesson), 5, 0, 33)
  expect(behindMs(sessionOf(late), 34 * 60_000)).toBe(4 * 60_000)
  expect(behindMs(sessionOf(late), 49 * 60_000)).toBe(6 * 60_000)
  expect(stepToShorten(sessionOf(late))).toBe(5)
  const short = sessionOf(commit(shortenStep(late, 5, true, atMinute(34))))
  expect(behindMs(short, 34 * 60_000)).toBe(60_000)
  expect(stepToShorten(short)).toBe(6)
  expect(cuePositionsFrom(short, { step: 5, cue: 1 }, 1)[0]).toEqual({ step: 5, cue: 3 })
})

test('shortening updates the slide at once, and suggests a shortened worksheet as homework', () => {
  expect(commit(shortenStep(go(begun(lesson), 1), 1, true, atMinute(0))).shown?.slide).toEqual({
    kind: 'card',
    card: 'silence',
  })
  const short = commit(shortenStep(go(begun(lesson), 4, 0, 20), 4, true, atMinute(21)))
  expect(short.shown).toMatchObject({ slide: { sheet: 'partition-table', minutes: 2 }, sinceMs: 20 * 60_000 })
  expect(suggestedHomeworkOf(short)?.sheets).toEqual(['partition-table', 'time-budget', 'explain', 'reflection'])
  expect(commit(shortenStep(short, 4, false, atMinute(21))).shown?.slide).toMatchObject({ minutes: 5 })
  expect(commit(shortenStep(go(begun(withFigure8), 9), 9, true, atMinute(0))).setup.minutes).toBe(4)
})

test('another slide and the end of the lesson both restore a blank projector', () => {
  const blank = commit(blankProjector(begun(lesson), true))
  expect(blank.isProjectorBlank).toBe(true)
  expect(go(blank, 1).isProjectorBlank).toBeUndefined()
  expect(commit(beginLesson(blank, null, atMinute(0))).isProjectorBlank).toBeUndefined()
})

test('unblanking restores the slide, and unknown slides and cues are rejected', () => {
  const writing = go(begun(lesson), 4)
  expect(commit(blankProjector(commit(blankProjector(writing, true)), false))).toEqual(writing)
  expect(showSlide(writing, { kind: 'card', card: 'constructor' }, 0).ok).toBe(false)
  expect(showSlide(writing, { kind: 'demo', missionId: 'chess' }, 0).ok).toBe(false)
  expect(goToCue(writing, { step: 2, cue: 9 }, atMinute(0)).ok).toBe(false)
})

test('every preset runs to its end, has the right length, and can prefill its worksheets', () => {
  for (const plan of [lesson, firstLesson, ...missionLessons]) {
    const mission = missions[plan.mission.missionId] as Mission
    let record = begun(plan)
    for (const position of cuePositionsOf(plan)) {
      const cue = cueAt(plan, position)
      record = go(record, position.step, position.cue)
      expect(cue?.kind !== 'sheet' || (isSheetId(cue.sheet) && canPrefillFrom(cue.sheet, mission.id))).toBe(true)
      if (cue?.kind !== 'round') continue
      expect(record.plan === undefined ? null : validatePlan(missions, record.plan, { mission, nodes: 5 })).toBeNull()
      record = commit(startDebrief(started(record)))
    }
    expect(sessionOf(record).played).toHaveLength(record.round)
    expect(plannedMinutes(plan)).toBe(plan.ready === 'mission' ? 50 : 60)
  }
})

test('each mission has a lesson, and the first has the first lesson', () => {
  const lessons = missionTopics.map(lessonOfClass)
  expect(lessons.map(({ mission }) => mission.missionId)).toEqual(missionTopics.map(({ id }) => id))
  expect(lessons).toEqual([firstLesson, ...missionLessons.slice(1)])
})

test("a lesson's suggestion of homework outlasts its end, and a false start of the next", () => {
  const ended = endLesson(missions, go(begun(firstLesson), 12, 1))
  const abandoned = endLesson(missions, commit(beginLesson(ended, election, atMinute(70))))
  expect(suggestedHomeworkOf(abandoned)).toEqual({ mission: 'quorum-store', sheets: ['reflection'] })
})

test('rejects a plan with an unplayable round when the session starts', () => {
  const plan = embedFaults({ ...firstLesson, mission: { ...firstLesson.mission, faults: 'leader-paused' } })
  expect(beginLesson(createClassRecord(firstMission, ''), plan, atMinute(0))).toMatchObject({
    reason: { code: 'step-not-playable', step: 5, setting: 'faults' },
  })
})

test('a lesson file of version 1.1 plays at its help level, for at most ten minutes', () => {
  const mission = { missionId: 'election', level: 'L1', sameSeed: false, faults: 'none' }
  const steps = [{ kind: 'play', minutes: 30, cues: [{ kind: 'round', minutes: 30 }] }]
  const parsed = parseLessonPlan(JSON.stringify({ ...election, mission, steps }))
  expect(parsed.ok && started(begun(parsed.plan)).playing).toMatchObject({
    setup: { level: 'L1' },
    durationMs: 600_000,
  })
})

test('each preset round but the practice is reviewed at once, and only a final round is ever skipped', () => {
  for (const { steps } of [lesson, firstLesson, ...missionLessons]) {
    const cues = steps.flatMap(step => step.cues)
    const after = cues.filter((_, index) => {
      const before = cues[index - 1]
      return before?.kind === 'round' && before.isPractice !== true && !isChallengeCue(before)
    })
    expect(after.filter(cue => !reviewsRound(cue))).toEqual([])
    const required = steps.slice(0, -2).flatMap(step => step.cues)
    expect(required.filter(({ kind, late }) => ['round', 'result'].includes(kind) && late === 'skip')).toEqual([])
  }
})

test('each preset tells the story right after the vote and its answer', () => {
  for (const { steps } of [lesson, firstLesson, ...missionLessons])
    expect(steps.find(({ kind }) => kind === 'debrief')?.cues).toMatchObject(
      ['chart', 'cause', 'answer', 'story'].map(part => ({ part })),
    )
})

test('a plan plays Figure 8 with five nodes; unknown positions are rejected', () => {
  const plan = withFigure8
  const fresh = createClassRecord(firstMission, 'Tuesday')
  const first = go(commit(beginLesson({ ...fresh, setup: { ...fresh.setup, clusterSize: 3 } }, plan, atMinute(0))), 3)
  expect([first.setup.position, first.setup.clusterSize]).toEqual([undefined, 3])
  expect(go(first, 9)).toMatchObject({ phase: 'briefing', setup: { position: 'figure-8', clusterSize: 5 } })
  expect(go(go(first, 9), 3).setup.position).toBeUndefined()
  expect(beginLesson(fresh, { ...plan, mission: election.mission }, atMinute(0))).toMatchObject({
    reason: { code: 'step-not-playable', step: 10, setting: 'position' },
  })
})

const RESULTS: ClusterResult[] = [
  {
    name: 'Oak',
    availability: { served: 9, ended: 10 },
    safety: { causes: 0, violations: 0, isExercised: true },
    addedFaultCount: 0,
  },
]
const finished = (record: ClassRecord): ClassRecord => commit(startDebrief(withResults(started(record), RESULTS)))

describe('a practice round', () => {
  const briefed = go(begun(firstLesson), 2)

  test('has no faults', () => expect(started(briefed).playing?.plan?.steps).toEqual([]))

  test('ends in the briefing of round 1, in the same seats and without a result', () => {
    const after = finished(briefed)
    expect(after).toMatchObject({ phase: 'briefing', clusters: briefed.clusters, setup: { minutes: 4 } })
    expect([after.results, after.practiceRounds, sessionOf(after).at.step]).toEqual([undefined, [1], 4])
  })

  test('is not what a round in progress becomes when a lesson starts', () => {
    const playing = started(commit(startBriefing(missions, createClassRecord(firstMission, ''), ['ada'])))
    expect(commit(startDebrief(commit(beginLesson(playing, firstLesson, atMinute(0))))).phase).toBe('debrief')
  })
})

test.each([firstLesson, ...missionLessons])(
  'the $ready lesson of $mission.missionId compares round 2 with round 1',
  plan => {
    const briefing = plan.steps.findIndex(({ kind }) => kind === 'brief')
    const afterRound1 = finished(finished(go(begun(plan), briefing)))
    expect(previousResults(afterRound1)).toBeNull()
    expect(
      previousResults(finished(go(afterRound1, plan.steps.findIndex(({ kind }) => kind === 'compare') - 1)))?.round,
    ).toBe(1)
  },
)

describe('Compare screens', () => {
  const playing = started(go(begun(election), 4))
  const projectFaults = (record: ClassRecord, isOn: boolean) =>
    commit(setOptions(record, { projectorHidesFaults: !isOn }))
  const end = (record: ClassRecord, results = RESULTS) => commit(startDebrief(withResults(record, results)))
  const afterProjectedFaults = end(projectFaults(projectFaults(playing, true), false))
  const question = { kind: 'screens', part: 'question' }
  const chart = { kind: 'result', part: 'chart' }

  test('is in the lessons of three missions', () =>
    expect(
      missionLessons
        .filter(({ steps }) => steps[5]?.kind === 'screens')
        .map(({ mission }) => mission.missionId)
        .toSorted(),
    ).toEqual(['election', 'heartbeat', 'quorum-store']))

  test('asks its question in the same change that ends the round, and has 90 seconds', () => {
    const ended = end(playing)
    expect([ended.shown?.slide, stepLeftMs(sessionOf(ended), 0)]).toEqual([question, 90_000])
  })

  test('is passed over in both directions if the faults were projected at any time of the round', () => {
    const running = sessionOf(afterProjectedFaults)
    expect(afterProjectedFaults.shown?.slide).toEqual(chart)
    expect(cuePositionsFrom(running, running.at, -1)[0]).toEqual({ step: 4, cue: 0 })
  })

  test('is passed over after a round that was too short', () => {
    const results = RESULTS.map(result => ({ ...result, safety: { ...result.safety, isTooShort: true as const } }))
    expect(end(playing, results).shown?.slide).toEqual(chart)
  })

  test('returns when the round is played again without projected faults', () =>
    expect(finished(commit(repeatRound(afterProjectedFaults, atMinute(0)))).shown?.slide).toEqual(question))

  test('returns in the next round if the faults were projected until the end', () => {
    const repeated = commit(repeatRound(end(projectFaults(playing, true)), atMinute(0)))
    expect(finished(repeated).shown?.slide).toEqual(question)
  })

  test('leads to its answer if the instructor selects it although it was passed over', () => {
    const running = sessionOf(go(afterProjectedFaults, 5))
    expect(cuePositionsFrom(running, running.at, 1)[0]).toEqual({ step: 5, cue: 1 })
  })
})

describe('the first lesson', () => {
  function faultsAt(step: number, clusterSize: number) {
    const fresh = createClassRecord(firstMission, '')
    const edited = embedFaults({ ...firstLesson, mission: { ...firstLesson.mission, faults: 'partitions-and-crash' } })
    const record = commit(beginLesson({ ...fresh, setup: { ...fresh.setup, clusterSize } }, edited, atMinute(0)))
    const { plan } = go(record, step)
    expect(
      plan && validatePlan(missions, plan, { mission: missions['quorum-store'] as Mission, nodes: clusterSize }),
    ).toBeNull()
    return plan?.steps.flatMap(fault => (fault.do === 'fault' ? [fault] : [])) ?? []
  }

  test('starts its steps at the planned minutes', () =>
    expect(firstLesson.steps.map((_, end) => plannedMinutes({ steps: firstLesson.steps.slice(0, end) }))).toEqual([
      0, 4, 12, 13, 16, 21, 22.5, 30, 36, 40, 44, 50, 57,
    ]))

  test.each([3, 4, 5, 6, 7])('repeats preset faults on other nodes in round 2, with %i nodes', clusterSize => {
    const [first, second] = [faultsAt(4, clusterSize), faultsAt(8, clusterSize)]
    for (const faults of [first, second])
      expect(faults.map(({ type, atMs, durationMs }) => [type, atMs, durationMs])).toEqual([
        ['partition', 115_000, 60_000],
        ['crash', 270_000, 30_000],
        ['partition', 360_000, 90_000],
      ])
    for (const [index, { params }] of first.entries()) {
      const nodesLater = Object.values(second[index]?.params ?? {}).flat()
      expect(
        Object.values(params)
          .flat()
          .filter(node => nodesLater.includes(node)),
      ).toEqual([])
    }
  })

  test('when late, drops the card on silence, then sends the worksheet home, then drops the challenge', () => {
    let record = begun(firstLesson)
    for (const step of [7, 10, 11]) {
      expect(stepToShorten(sessionOf(record))).toBe(step)
      record = commit(shortenStep(record, step, true, atMinute(0)))
    }
    expect(stepToShorten(sessionOf(record))).toBeNull()
    expect(cuePositionsFrom(sessionOf(record), { step: 6, cue: 3 }, 1)[0]).toEqual({ step: 7, cue: 1 })
    expect(suggestedHomeworkOf(record)?.sheets).toEqual(['partition-table', 'reflection'])
  })
})
