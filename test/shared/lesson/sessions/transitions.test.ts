import { expect, test } from 'vitest'
import { validatePlan } from '#shared/chaos/validate-plan.ts'
import { startBriefing, startDebrief, startRound } from '#shared/classroom/class-phases.ts'
import { createClassRecord } from '#shared/classroom/class-record.ts'
import type { ClassChange, ClassRecord } from '#shared/classroom/class-record.ts'
import type { RunningSession, SessionPlan, SessionStep } from '#shared/classroom/session/plan.ts'
import { behindMs, plannedMinutes, stepLeftMs, stepToShorten } from '#shared/lesson/sessions/clock.ts'
import { cueAt, cuePositionsFrom, cuePositionsOf } from '#shared/lesson/sessions/cues.ts'
import {
  beginSession,
  blankProjector,
  syncSession,
  goToCue,
  shortenStep,
  showSlide,
} from '#shared/lesson/sessions/transitions.ts'
import { classNumberOf, coursePlans, presetPlans } from '#shared/lesson/sessions/presets.ts'
import { appliesAtCue } from '#shared/lesson/sessions/script-cues.ts'
import { canPrefillFrom, isSheetId } from '#shared/lesson/sheets/ids.ts'
import { missions } from '#shared/missions/index.ts'
import { courseEntries } from '#shared/missions/registry.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

const { lesson, game } = presetPlans
const atMinute = (minute: number) => ({ connected: ['ada'], nowMs: minute * 60_000 })

/** Unwraps a change and synchronises the session, as the server does. */
function commit(change: ClassChange, minute = 0): ClassRecord {
  if (!change.ok) throw new Error(change.reason.code)
  return syncSession(change.record, minute * 60_000)
}
const begun = (plan: SessionPlan): ClassRecord => commit(beginSession(createClassRecord('Tuesday'), plan, atMinute(0)))
const go = (record: ClassRecord, step: number, cue = 0, minute = 0): ClassRecord =>
  commit(goToCue(record, { step, cue }, atMinute(minute)), minute)
const started = (record: ClassRecord, minute = 0): ClassRecord =>
  commit(startRound(record, [{ recordingId: 'r', seed: 1 }], true, new Set(['ada'])), minute)
const sessionOf = ({ session }: ClassRecord): RunningSession => session as RunningSession

/** Returns the session's steps while the instructor runs rounds without using the session controls. */
function stepsByHand(first: ClassRecord, rounds: number): number[] {
  let record = first
  const moves = [
    (current: ClassRecord) => commit(startBriefing(current, ['ada'])),
    started,
    (current: ClassRecord) => commit(startDebrief(current)),
  ]
  return Array.from({ length: rounds }, () => moves.map(move => sessionOf((record = move(record))).at.step)).flat()
}

test('the session follows rounds that the instructor starts manually', () => {
  expect(stepsByHand(begun(game), 3)).toEqual([0, 2, 3, 3, 4, 5, 5, 5, 5])
  expect(stepsByHand(begun(lesson), 2)).toEqual([0, 2, 3, 3, 3, 3])
})

test('a round that starts at a manually chosen cue belongs to that cue', () => {
  const playing = started(go(begun(game), 4))
  expect(sessionOf(playing).at).toEqual({ step: 4, cue: 0 })
  expect(commit(startDebrief(playing))).toMatchObject({
    session: { at: { step: 5 } },
    shown: { slide: { kind: 'result' } },
  })
})

test("a step's timer runs across all its cues", () => {
  const playing = started(go(begun(lesson), 2, 0, 15), 16)
  expect(syncSession(playing, 17 * 60_000)).toBe(playing)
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
  const rules = go({ ...begun(game), plan: briefed.plan as never }, 0, 1)
  expect(rules).toMatchObject({ phase: 'briefing', setup: { missionId: 'election', sameSeed: true } })
  expect(rules.plan).toBeUndefined()
  expect(go(commit(startDebrief(started(rules))), 0, 1).phase).toBe('debrief')
})

test('no slide can cover a running round', () => {
  const playing = started(commit(showSlide(go(begun(lesson), 2), { kind: 'card', card: 'cap' }, 0)))
  const refused = { ok: false, reason: { code: 'round-in-progress' } }
  expect(playing.shown).toBeUndefined()
  expect(showSlide(playing, { kind: 'terms' }, 0)).toEqual(refused)
  expect(blankProjector(playing, true, 0)).toEqual(refused)
  expect(goToCue(playing, { step: 3, cue: 0 }, atMinute(0))).toEqual(refused)
  expect(commit(shortenStep(playing, 2, true, atMinute(0))).shown).toBeUndefined()
  expect(commit(beginSession(playing, game, atMinute(0)))).toMatchObject({
    phase: 'round',
    session: { at: { step: 2 } },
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

test('shortening updates the slide at once, and assigns a shortened worksheet as homework', () => {
  expect(commit(shortenStep(go(begun(lesson), 1), 1, true, atMinute(0))).shown?.slide).toEqual({
    kind: 'card',
    card: 'silence',
  })
  const short = commit(shortenStep(go(begun(lesson), 4, 0, 20), 4, true, atMinute(21)))
  expect(short.shown).toMatchObject({ slide: { sheet: 'partition-table', minutes: 2 }, sinceMs: 20 * 60_000 })
  expect(go(short, 8, 1).shown?.slide).toEqual({
    kind: 'home',
    sheets: ['time-budget', 'explain', 'reflection', 'partition-table'],
  })
  expect(commit(shortenStep(short, 4, false, atMinute(21))).shown?.slide).toMatchObject({ minutes: 5 })
  expect(commit(shortenStep(go(begun(game), 4), 4, true, atMinute(0))).setup.minutes).toBe(4)
})

test('unblanking restores the slide, and unknown slides and cues are rejected', () => {
  const writing = go(begun(lesson), 4)
  expect(commit(blankProjector(commit(blankProjector(writing, true, 5)), false, 9))).toEqual(writing)
  expect(commit(blankProjector(commit(blankProjector(createClassRecord(''), true, 5)), false, 9)).shown).toBeUndefined()
  expect(showSlide(writing, { kind: 'card', card: 'constructor' }, 0).ok).toBe(false)
  expect(showSlide(writing, { kind: 'demo', missionId: 'chess' }, 0).ok).toBe(false)
  expect(goToCue(writing, { step: 2, cue: 9 }, atMinute(0)).ok).toBe(false)
})

test('every preset runs to its end, has the right length, and can prefill its worksheets', () => {
  for (const plan of [lesson, game, ...coursePlans]) {
    const mission = missions[plan.mission.missionId] as Mission
    let record = begun(plan)
    for (const position of cuePositionsOf(plan)) {
      const cue = cueAt(plan, position)
      record = go(record, position.step, position.cue)
      expect(cue?.kind !== 'sheet' || (isSheetId(cue.sheet) && canPrefillFrom(cue.sheet, mission.id))).toBe(true)
      if (cue?.kind !== 'round') continue
      expect(record.plan === undefined ? null : validatePlan(record.plan, { mission, nodes: 3 })).toBeNull()
      record = commit(startDebrief(started(record)))
    }
    expect([record.round, plannedMinutes(plan)]).toEqual(plan.steps === lesson.steps ? [1, 60] : [2, 50])
    expect(plan.mission.level).toBe(mission.setup.defaultLevel ?? 'L2')
  }
})

test('each mission is played in the class with its number on the course map', () => {
  const classes = coursePlans.map(plan => [classNumberOf(plan), plan.mission.missionId])
  expect(classes).toEqual(courseEntries.map(({ id }, index) => [index + 1, id]))
})

test('rejects a plan with an unplayable round when the session starts', () => {
  const tryBegin = (mission: Partial<SessionPlan['mission']>, minutes: number): unknown => {
    const steps = [{ kind: 'play', minutes, cues: [{ kind: 'code' }, { kind: 'round', minutes }] }] as const
    return beginSession(
      createClassRecord(''),
      { ...lesson, mission: { ...lesson.mission, ...mission }, steps },
      atMinute(0),
    )
  }
  expect(tryBegin({ level: 'L3' }, 10)).toMatchObject({ ok: true })
  expect(tryBegin({ level: 'L3' }, 11)).toMatchObject({
    reason: { code: 'round-too-long', level: 'L3', maxMinutes: 10 },
  })
  expect(tryBegin({ faults: 'leader-paused' }, 5)).toMatchObject({
    reason: { code: 'mission-has-no-leader' },
  })
})

test('each preset round is followed by a debrief step whose results are never skipped', () => {
  for (const { steps } of [lesson, game, ...coursePlans]) {
    const after = steps.filter((_, index) => steps[index - 1]?.cues.at(-1)?.kind === 'round')
    expect(new Set(after.map(({ kind }) => kind))).toEqual(new Set(['debrief']))
    expect(after.flatMap(({ cues }) => cues).filter(cue => cue.kind === 'result' && cue.late !== undefined)).toEqual([])
  }
})

test("built-in text appears at its target cue, and custom notes at the step's first cue", () => {
  const where = (step: SessionStep, field: 'students' | 'say', first = 0): number[] =>
    step.cues.flatMap((_, index) => (appliesAtCue(step, field, index, first) ? [index] : []))
  const time = lesson.steps[5] as SessionStep
  expect([where(time, 'students'), where(time, 'say')]).toEqual([[1], [3]])
  expect(where({ ...time, cues: time.cues.toReversed() }, 'say')).toEqual([1])
  expect(where({ ...time, say: 'Hello.' }, 'say', 2)).toEqual([2])
  for (const step of [lesson, ...coursePlans].flatMap(({ steps }) => steps)) {
    expect(where(step, 'say')).toHaveLength(1)
    expect(where(step, 'students')).not.toEqual([])
  }
})

test('the replicated log class plays Figure 8 second with five nodes; unknown positions are rejected', () => {
  const plan = coursePlans.find(({ mission }) => mission.missionId === 'replicated-log') as SessionPlan
  const fresh = createClassRecord('Tuesday')
  const first = go(commit(beginSession({ ...fresh, setup: { ...fresh.setup, clusterSize: 3 } }, plan, atMinute(0))), 2)
  expect([first.setup.position, first.setup.clusterSize]).toEqual([undefined, 3])
  expect(go(first, 4)).toMatchObject({ phase: 'briefing', setup: { position: 'figure-8', clusterSize: 5 } })
  expect(go(go(first, 4), 2).setup.position).toBeUndefined()
  expect(beginSession(fresh, { ...plan, mission: game.mission }, atMinute(0))).toMatchObject({
    reason: { code: 'position-not-found', mission: 'election', position: 'figure-8', known: [] },
  })
})
