import { describe, expect, test } from 'vitest'
import { digitOf } from '#client/model/read-key.ts'
import {
  runbookEntryStatus,
  scheduleRunbook,
  firstSentence,
  fitRunbookToPlan,
  filterFaultsWithTheirNotes,
} from '#client/model/faults/runbook.ts'
import type { ScheduledEntry, RunbookEntry } from '#client/model/faults/runbook.ts'
import { missionSteps } from '#shared/chaos/mission-plan.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { sampleCases, seedsUpTo } from '../../../sample-sizes.ts'
import { faultBetween, partitionBetween } from '#shared/missions/kit/stages.ts'

const heartbeat = missions['heartbeat'] as Mission
const { runbook } = heartbeat.lesson
const entryAt = (atMs: number) => runbook.find(entry => entry.atMs === atMs)!
const crash = runbook.find(({ faultType }) => faultType === 'crash')!
const planned = (steps: readonly PlanStep[]) => steps.map(step => ({ step, atMs: step.atMs }))
const startedFault = (type: string, startedMs: number, endedMs: number | null, id = 'plan2') => ({
  id,
  type,
  startedMs,
  endedMs,
})

describe('runbook status', () => {
  test.each(Object.entries(missions))("%s: matches every fault entry to a step of the mission's plan", (_, mission) => {
    const own = mission.lesson.runbook.filter(({ faultType }) => faultType !== undefined)
    expect(own.length).toBeGreaterThan(0)
    for (const entry of own) {
      expect(
        runbookEntryStatus(mission.lesson.runbook, entry, [], planned(mission.faults.plan), 0)?.state,
        `at ${entry.atMs}`,
      ).toBe('comes')
      expect(runbookEntryStatus(mission.lesson.runbook, entry, [], [], entry.atMs)).toBeNull()
    }
    // A plan step at the exact time of an entry without a fault would make the instructor inject it a second time.
    const same = mission.lesson.runbook.filter(
      ({ atMs, faultType }) =>
        atMs > 0 && faultType === undefined && mission.faults.plan.some(step => step.atMs === atMs),
    )
    expect(same).toEqual([])
  })

  test('goes from upcoming to active to done, is done at once if manual, and is null without a plan', () => {
    const plan = planned(heartbeat.faults.plan)
    expect(runbookEntryStatus(runbook, crash, [], plan, 60_000)).toEqual({ state: 'comes', atMs: crash.atMs })
    expect(runbookEntryStatus(runbook, crash, [startedFault('crash', 70_000, null)], [], 71_000)).toEqual({
      state: 'now',
      atMs: 70_000,
    })
    expect(runbookEntryStatus(runbook, crash, [startedFault('crash', 70_000, 100_000)], [], 99_000)?.state).toBe('now')
    expect(runbookEntryStatus(runbook, crash, [startedFault('crash', 70_000, 100_000)], [], 101_000)).toEqual({
      state: 'done',
      atMs: 70_000,
    })
    expect(runbookEntryStatus(runbook, crash, [startedFault('crash', 74_000, null, 'h12')], [], 75_000)).toEqual({
      state: 'done',
      atMs: 74_000,
    })
    expect(
      runbookEntryStatus(runbook, crash, [startedFault('crash', 74_000, null, 'h12-laptop')], [], 75_000)?.state,
    ).toBe('done')
    expect(runbookEntryStatus(runbook, crash, [], [], 75_000)).toBeNull()
  })

  test('ignores faults of another type or at another time', () => {
    expect(
      runbookEntryStatus(
        runbook,
        crash,
        [startedFault('pause', 70_000, null), startedFault('crash', 20_000, 40_000)],
        planned([
          { do: 'fault', atMs: 130_000, type: 'crash', params: {}, durationMs: null },
          { do: 'halt', atMs: 70_000 },
        ]),
        75_000,
      ),
    ).toBeNull()
    expect(
      runbookEntryStatus(runbook, entryAt(0), [startedFault('latency', 0, null)], planned(heartbeat.faults.plan), 0),
    ).toBeNull()
  })

  test('delays entries while the plan waits for a leader', () => {
    const {
      faults: { plan: faultPlan },
      lesson,
    } = missions['election'] as Mission
    const times = (
      ...args: [Parameters<typeof runbookEntryStatus>[2], Parameters<typeof runbookEntryStatus>[3], number]
    ) => scheduleRunbook(lesson.runbook, 300_000, ...args).map(({ atMs }) => atMs)
    expect(times([], planned(faultPlan), 0)).toEqual([0, 40_000, 110_000, 145_000, 215_000, 245_000])
    // There is still no leader at 1:30, so neither the partition nor its end is scheduled.
    expect(times([], planned(faultPlan), 90_000).slice(0, 3)).toEqual([0, null, null])
    expect(runbookEntryStatus(lesson.runbook, lesson.runbook[1]!, [], planned(faultPlan), 90_000)).toMatchObject({
      state: 'waits',
      when: { kind: 'leader' },
    })
    const late = [startedFault('partition', 92_000, 162_000, 'plan0')]
    expect(times(late, planned(faultPlan.slice(1)), 93_000)).toEqual([0, 92_000, 162_000, 162_000, 215_000, 245_000])
    expect(
      runbookEntryStatus(lesson.runbook, lesson.runbook[1]!, late, planned(faultPlan.slice(1)), 93_000)?.state,
    ).toBe('now')
  })

  test('schedules nothing after the end of a three-minute round', () => {
    for (const {
      faults: { plan: faultPlan },
      lesson,
    } of Object.values(missions)) {
      const scheduled = scheduleRunbook(lesson.runbook, 180_000, [], planned(faultPlan), 0)
      expect(scheduled.length).toBeGreaterThan(1)
      expect(scheduled.every(({ atMs }) => atMs !== null && atMs < 180_000)).toBe(true)
    }
  })

  test('extracts the first whole sentence', () => {
    for (const { lesson } of Object.values(missions))
      for (const { cue } of lesson.runbook) {
        expect(cue.startsWith(firstSentence(cue))).toBe(true)
        expect(firstSentence(cue)).toMatch(/^[^.?!]+[.?!]$/)
      }
    expect(firstSentence('It takes 2.5 s. Then it stops.')).toBe('It takes 2.5 s.')
    expect(firstSentence('No end')).toBe('No end')
  })
})

describe('runbook with jittered times and repeated fault types', () => {
  const entriesFixture: RunbookEntry[] = [
    { atMs: 40_000, cue: 'Cut.', faultType: 'partition' },
    { atMs: 80_000, cue: 'Heal.' },
    { atMs: 195_000, cue: 'Cut again.', faultType: 'partition' },
    { atMs: 230_000, cue: 'Heal again.' },
  ]
  const plannedPartitions = (...times: number[]) =>
    planned(times.map(atMs => ({ do: 'fault', atMs, type: 'partition', params: {}, durationMs: 20_000 })))
  const startedPartition = (atMs: number, id?: string) => startedFault('partition', atMs, atMs + 20_000, id)
  const timesOf = (scheduled: readonly ScheduledEntry[]) => scheduled.map(({ atMs }) => atMs)

  test("matches the first fault from an entry's time on", () => {
    expect(
      runbookEntryStatus(entriesFixture, entriesFixture[0]!, [], plannedPartitions(15_000, 44_000, 70_000), 0),
    ).toEqual({ state: 'comes', atMs: 44_000 })
    expect(
      runbookEntryStatus(
        entriesFixture,
        entriesFixture[0]!,
        [startedPartition(15_000)],
        plannedPartitions(44_000),
        20_000,
      ),
    ).toEqual({ state: 'comes', atMs: 44_000 })
    expect(
      runbookEntryStatus(
        entriesFixture,
        entriesFixture[0]!,
        [startedPartition(15_000), startedPartition(44_000), startedPartition(120_000)],
        [],
        121_000,
      ),
    ).toEqual({
      state: 'done',
      atMs: 44_000,
    })
    // If the plan has no other, the early one matches.
    expect(runbookEntryStatus(entriesFixture, entriesFixture[0]!, [startedPartition(15_000)], [], 20_000)).toEqual({
      state: 'now',
      atMs: 15_000,
    })
  })

  test('does not match the second partition to the first entry when the first is removed', () => {
    expect(timesOf(scheduleRunbook(entriesFixture, 300_000, [startedPartition(200_000)], [], 201_000))).toEqual([
      40_000, 80_000, 200_000, 235_000,
    ])
  })

  test("prefers the plan's partition to an earlier manual one", () => {
    const scheduled = scheduleRunbook(
      entriesFixture,
      300_000,
      [startedPartition(20_000, 'h3'), startedPartition(50_000)],
      plannedPartitions(195_000),
      51_000,
    )
    expect(timesOf(scheduled)).toEqual([50_000, 90_000, 195_000, 230_000])
  })

  test.each(Object.entries(missions))(
    "%s: schedules each entry at its fault's jittered time throughout the round",
    (_, mission) => {
      const entries = mission.lesson.runbook
      for (const seed of sampleCases(seedsUpTo(20), 4)) {
        const steps = missionSteps(mission, seed, 300_000).filter(step => step.do === 'fault')
        const jitteredTimes = entries
          .filter(({ faultType }) => faultType !== undefined)
          .map(entry => steps[mission.faults.plan.findIndex(({ atMs }) => atMs === entry.atMs)]?.atMs)
        for (let nowMs = 0; nowMs < 300_000; nowMs += 5_000) {
          const faults = steps
            .filter(({ atMs }) => atMs <= nowMs)
            .map(({ type, atMs }) => startedFault(type, atMs, null))
          const scheduled = scheduleRunbook(
            entries,
            300_000,
            faults,
            planned(steps.filter(({ atMs }) => atMs > nowMs)),
            nowMs,
          )
          expect(scheduled).toHaveLength(entries.length)
          expect(
            timesOf(scheduled.filter(({ entry }) => entry.faultType !== undefined)),
            `seed ${seed}, ${nowMs} ms`,
          ).toEqual(jitteredTimes)
        }
      }
    },
  )

  test('omits a fault that does not fit in a short round', () => {
    expect(timesOf(scheduleRunbook(entriesFixture, 214_000, [], plannedPartitions(40_000), 0))).toEqual([
      40_000, 80_000,
    ])
    expect(timesOf(scheduleRunbook(entriesFixture, 215_000, [], plannedPartitions(40_000, 205_000), 0))).toEqual([
      40_000, 80_000, 205_000,
    ])
  })
})

test('maps a key to its digit by position or character', () => {
  expect(digitOf({ code: 'Digit2', key: 'é' })).toBe(2)
  expect(digitOf({ code: 'Numpad7', key: '7' })).toBe(7)
  expect(digitOf({ code: '', key: '9' })).toBe(9)
  for (const [code, key] of [
    ['Digit0', '0'],
    ['KeyA', 'a'],
    ['F1', 'F1'],
    ['', '12'],
  ] as const)
    expect(digitOf({ code, key })).toBeNull()
})

test('drops entries for uncaused faults together with the notes that follow them', () => {
  const entries: RunbookEntry[] = [
    { atMs: 0, cue: 'calm' },
    { atMs: 1, cue: 'crash', faultType: 'crash' },
    { atMs: 2, cue: 'after the crash' },
    { atMs: 3, cue: 'cut', faultType: 'partition' },
    { atMs: 4, cue: 'after the cut' },
  ]
  const remaining = filterFaultsWithTheirNotes(
    entries.map(entry => ({ entry, atMs: entry.atMs })),
    ({ faultType }) => faultType === 'partition',
  )
  expect(remaining.map(({ entry }) => entry.cue)).toEqual(['calm', 'cut', 'after the cut'])
})

describe('fitRunbookToPlan', () => {
  const written = [
    { atMs: 10_000, cue: 'leader', faultType: 'partition', targets: ['leader'] },
    { atMs: 20_000, cue: 'healed', afterHealMs: 2_000 },
    { atMs: 30_000, cue: 'crash', faultType: 'crash' },
    { atMs: 40_000, cue: 'note' },
  ]
  const fit = (...steps: PlanStep[]) =>
    fitRunbookToPlan(written, steps).map(({ atMs, cue }) => `${atMs / 1_000} ${cue}`)

  test('moves cues to the start and the end of their faults, and leaves other notes in place', () => {
    expect(fit(faultBetween(5_000, 9_000, 'crash', {}), partitionBetween(100_000, 130_000, 'leader'))).toEqual([
      '5 crash',
      '40 note',
      '100 leader',
      '132 healed',
    ])
  })

  test('drops the cues of a fault that the plan lacks or aims at other nodes', () => {
    expect(fit(partitionBetween(10_000, 20_000, 'any-other'))).toEqual(['40 note'])
  })

  test.each(Object.entries(missions))(
    '%s: announces faults and heals when they happen, in every plot',
    (_, mission) => {
      const { guided, unguided } = mission.stages
      expect(fitRunbookToPlan(mission.lesson.runbook, mission.faults.plan)).toHaveLength(mission.lesson.runbook.length)
      for (const plan of [...guided.plans, ...unguided.plans]) {
        const fitted = fitRunbookToPlan(mission.lesson.runbook, plan)
        expect(fitted).not.toEqual([])
        for (const entry of fitted.filter(({ faultType }) => faultType !== undefined))
          expect(runbookEntryStatus(fitted, entry, [], planned(plan), 0), entry.cue).toEqual({
            state: 'comes',
            atMs: entry.atMs,
          })
        const unanchored = fitted.filter(({ faultType, afterHealMs }) => (faultType ?? afterHealMs) === undefined)
        expect(unanchored.map(({ cue }) => cue).join()).not.toMatch(/\bheal(s|ed)?\b/i)
      }
    },
  )
})
