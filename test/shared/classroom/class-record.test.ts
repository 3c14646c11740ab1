import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { recordAppliedCommand } from '#shared/classroom/class-record.ts'
import { chooseFaults } from '#shared/classroom/class-faults.ts'
import {
  createClassRecord,
  startBriefing,
  closeClass,
  dropUnknownParameters,
  sharesSeed,
  startDebrief,
  configureRound,
  startRound,
} from '#shared/classroom/class-phases.ts'
import { formClusters } from '#shared/classroom/form-clusters.ts'
import { TYPED_NAMES_MAX } from '#shared/classroom/limits.ts'
import { findFreeSeat, seatOf, takeSeat } from '#shared/classroom/seats.ts'
import { joinClass, removeStudents, renameStudent } from '#shared/classroom/students.ts'
import type { ClassChange, ClassRecord } from '#shared/classroom/class-record.ts'
import { answerWithoutSeat, openQuestion, closeQuestion } from '#shared/classroom/questions/questions.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { missions, firstMission } from '#shared/missions/index.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { recordingHeadersOf } from '#server/round/recordings.ts'
import { propertyRuns } from '../../helpers/sample-sizes.ts'

const unwrap = (change: ClassChange): ClassRecord => {
  if (!change.ok) throw new Error(change.reason.code)
  return change.record
}
const rejectionOf = (change: ClassChange) => (change.ok ? null : change.reason)
const createClass = (students: number, size = 5): ClassRecord => {
  let record = unwrap(
    configureRound(missions, createClassRecord(firstMission, 'A class'), {
      missionId: 'election',
      level: 'L1',
      clusterSize: size,
    }),
  )
  for (let n = 0; n < students; n++) record = unwrap(joinClass(record, `s${n}`, `Student ${n}`, 'hash'))
  return record
}
const ids = (record: ClassRecord): string[] => record.students.map(({ id }) => id)
const recordingsFor = (record: ClassRecord) =>
  record.clusters.map((_, index) => ({ recordingId: `r${index}`, seed: index }))

describe('ClassRecord', () => {
  test('seats every student once, spreads them evenly and fills up with bots', async () => {
    expect(
      formClusters(
        Array.from({ length: 36 }, (_, n) => `s${n}`),
        3,
        [],
      ),
    ).toHaveLength(12)
    expect(
      formClusters(
        Array.from({ length: 301 }, (_, n) => `s${n}`),
        3,
        [],
      ),
    ).toBeNull()
    await fc.assert(
      fc.property(
        fc
          .integer({ min: 3, max: 7 })
          .chain(size => fc.tuple(fc.integer({ min: 0, max: 12 * size }), fc.constant(size))),
        ([students, size]) => {
          const names = Array.from({ length: students }, (_, n) => `s${n}`)
          const clusters = formClusters(names, size, []) ?? []
          expect(clusters).toHaveLength(Math.max(1, Math.ceil(students / size)))
          expect(clusters.flatMap(({ seats }) => seats.filter(student => student !== null)).sort()).toEqual(
            [...names].sort(),
          )
          const humans = clusters.map(({ seats }) => seats.filter(student => student !== null).length)
          expect(Math.max(...humans) - Math.min(...humans)).toBeLessThanOrEqual(1)
          expect(clusters.every(({ seats }) => seats.length === size)).toBe(true)
          expect(new Set(clusters.map(({ name }) => name)).size).toBe(clusters.length)
        },
      ),
      propertyRuns({ test: 100, soak: 800 }),
    )
  })

  test('students retain their seats between rounds as others join and leave', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 26 }),
        fc.integer({ min: 3, max: 7 }),
        fc.array(fc.integer({ min: 0, max: 39 }), { maxLength: 20 }),
        fc.integer({ min: 0, max: 10 }),
        (count, size, leaving, joining) => {
          let record = unwrap(startBriefing(missions, createClass(count, size), ids(createClass(count, size))))
          record = unwrap(startDebrief(unwrap(startRound(missions, record, recordingsFor(record), false, new Set()))))
          const before = record
          for (let n = 0; n < joining; n++) record = unwrap(joinClass(record, `late${n}`, 'Late', 'hash'))
          const connected = ids(record).filter(id => !leaving.includes(Number(id.slice(1))))
          const next = unwrap(startBriefing(missions, record, connected))
          for (const id of connected) {
            const location = seatOf(next, id)
            expect(location).not.toBeNull()
            const old = seatOf(before, id)
            if (old === null || location === null) continue
            expect(next.clusters[location.cluster]!.name).toBe(before.clusters[old.cluster]!.name)
            expect(location.seat).toBe(old.seat)
          }
        },
      ),
      propertyRuns({ test: 100, soak: 800 }),
    )
  })

  test("gives a latecomer a bot's seat in the cluster with the fewest students", () => {
    let record = unwrap(startBriefing(missions, createClass(5, 3), ['s0', 's1', 's2', 's3', 's4']))
    record = unwrap(startRound(missions, record, recordingsFor(record), true, new Set(['s0'])))
    expect(findFreeSeat(record)).toEqual({ cluster: 1, seat: 2 })
    record = unwrap(joinClass(record, 'late', 'Late', 'hash'))
    expect(seatOf(record, 'late')).toEqual({ cluster: 1, seat: 2 })
    expect(seatOf(unwrap(joinClass(record, 'later', 'Later', 'hash')), 'later')).toBeNull()
    expect(takeSeat(record, 's1')).toEqual({ ok: true, record })
    // A seat becomes available when its student is removed.
    record = removeStudents(record, ['s0'])
    expect(seatOf(unwrap(joinClass(record, 'last', 'Last', 'hash')), 'last')).toEqual({ cluster: 0, seat: 0 })
  })

  test('allows only valid phase transitions', () => {
    const lobby = createClass(3)
    expect(rejectionOf(startRound(missions, lobby, [], false, new Set()))).toEqual({ code: 'briefing-required' })
    expect(rejectionOf(startDebrief(lobby))).toEqual({ code: 'no-round' })
    const briefing = unwrap(startBriefing(missions, lobby, ids(lobby)))
    expect(rejectionOf(startBriefing(missions, briefing, []))).toEqual({ code: 'briefing-not-allowed' })
    expect(unwrap(configureRound(missions, briefing, lobby.setup))).toMatchObject({
      phase: 'lobby',
      clusters: briefing.clusters,
    })
    const round = unwrap(startRound(missions, briefing, recordingsFor(briefing), true, new Set(['s0'])))
    expect(rejectionOf(configureRound(missions, round, lobby.setup))).toEqual({ code: 'mission-locked' })
    expect(round).toMatchObject({
      phase: 'round',
      round: 1,
      playing: {
        round: 1,
        chaos: true,
        clusters: [{ recordingId: 'r0', seed: 0, playedBy: ['student', 'bot', 'bot', 'bot', 'bot'] }],
      },
    })
    expect(
      unwrap(
        startRound(
          missions,
          { ...briefing, setup: { ...briefing.setup, minutes: 8 } },
          recordingsFor(briefing),
          true,
          new Set(),
        ),
      ).playing,
    ).toMatchObject({ durationMs: 480_000 })
    expect(round.playing).toMatchObject({ durationMs: 300_000 })
    const closed = unwrap(closeClass(unwrap(startDebrief(round))))
    expect(rejectionOf(joinClass(closed, 'x', 'X', 'hash'))).toEqual({ code: 'class-ended' })
    expect(rejectionOf(closeClass(closed))).toEqual({ code: 'class-ended' })
  })

  test("converts a round's wall-clock minutes at the speed of its help level", () => {
    for (const [missionId, mission] of Object.entries(missions)) {
      for (const level of ['L0', 'L1', 'L2'] as const) {
        for (const minutes of [undefined, 3, 10]) {
          const record = unwrap(
            startBriefing(
              missions,
              unwrap(
                configureRound(missions, createClassRecord(firstMission, 'A class'), {
                  missionId,
                  level,
                  clusterSize: 5,
                  minutes,
                }),
              ),
              [],
            ),
          )
          const { durationMs = 0 } =
            unwrap(startRound(missions, record, recordingsFor(record), true, new Set())).playing ?? {}
          expect([level, durationMs / mission.setup.speed(level)]).toEqual([level, (minutes ?? 5) * 60_000])
        }
      }
    }
  })

  test('plays ten minutes of a longer round that an older record has set up', () => {
    const old = unwrap(
      startBriefing(
        missions,
        {
          ...createClassRecord(firstMission, 'A class'),
          setup: { missionId: 'heartbeat', level: 'L2', clusterSize: 5, minutes: 60 },
        },
        [],
      ),
    )
    expect(unwrap(startRound(missions, old, recordingsFor(old), true, new Set())).playing).toMatchObject({
      durationMs: 600_000,
    })
  })

  test('stores one answer per student outside a round, until the next briefing', () => {
    const briefing = unwrap(startBriefing(missions, createClass(3), ['s0', 's1', 's2']))
    const round = unwrap(startRound(missions, briefing, recordingsFor(briefing), true, new Set()))
    const over = unwrap(startDebrief(round))
    const question = { n: 1, text: 'Who led?', options: ['A', 'B'] }
    expect(rejectionOf(openQuestion(unwrap(closeClass(over)), question))).toEqual({ code: 'class-ended' })
    // Starting a round clears a question from the briefing.
    expect(
      unwrap(startRound(missions, unwrap(openQuestion(briefing, question)), recordingsFor(briefing), true, new Set()))
        .question,
    ).toBeUndefined()
    expect(unwrap(openQuestion(round, question)).question).toEqual({ ...question, open: true, answers: {} })
    let withQuestion = unwrap(openQuestion(over, question))
    for (const [student, option] of [
      ['s0', 0],
      ['s1', 1],
      ['s0', 1],
    ] as const)
      withQuestion = unwrap(answerWithoutSeat(withQuestion, student, 1, { option, confidence: 75 }))
    expect(withQuestion.question?.answers).toEqual({
      s0: { option: 1, confidence: 75 },
      s1: { option: 1, confidence: 75 },
    })
    expect(rejectionOf(answerWithoutSeat(withQuestion, 's0', 2, { option: 0, confidence: 50 }))).toEqual({
      code: 'question-closed',
    })
    expect(rejectionOf(answerWithoutSeat(withQuestion, 's0', 1, { option: 2, confidence: 50 }))).toEqual({
      code: 'answer-not-found',
    })
    const closed = unwrap(closeQuestion(withQuestion))
    expect(rejectionOf(answerWithoutSeat(closed, 's2', 1, { option: 0, confidence: 50 }))).toEqual({
      code: 'question-closed',
    })
    expect(unwrap(startBriefing(missions, closed, ['s0'])).question).toBeUndefined()
  })

  test('rejects invalid settings, names and students with a reason', { tags: 'slow' }, () => {
    const record = createClass(2)
    expect(
      rejectionOf(configureRound(missions, record, { missionId: '__proto__', level: 'L1', clusterSize: 5 })),
    ).toEqual({ code: 'mission-not-found' })
    for (const clusterSize of [2, 8])
      expect(
        rejectionOf(configureRound(missions, record, { missionId: 'election', level: 'L1', clusterSize })),
      ).toEqual({ code: 'cluster-size-out-of-range', min: 3, max: 7 })
    expect(rejectionOf(renameStudent(record, 's9', 'Ada'))).toEqual({ code: 'student-not-found' })
    expect(rejectionOf(renameStudent(record, 's0', '\u200b'))).toEqual({ code: 'name-empty' })
    expect(unwrap(renameStudent(record, 's0', 'student 1')).students[0]!.name).toBe('student 1 2')
    expect(unwrap(renameStudent(record, 's0', 'Student 0')).students[0]!.name).toBe('Student 0')
    const full = createClass(TYPED_NAMES_MAX, 3)
    expect(rejectionOf(startBriefing(missions, full, ids(full).slice(0, 301)))).toEqual({
      code: 'too-many-students',
      students: 301,
      clusters: 100,
      clusterSize: 3,
    })
    expect(rejectionOf(joinClass(full, 'x', 'X', 'hash'))).toEqual({ code: 'class-full' })
  })

  test.each([3, 4, 5, 6, 7])('seats 300 students in clusters of %i with distinct names', size => {
    const record = createClass(300, size)
    const briefing = unwrap(startBriefing(missions, record, ids(record)))
    expect(ids(record).filter(id => seatOf(briefing, id) === null)).toEqual([])
    const names = briefing.clusters.map(({ name }) => name).filter(name => /^\w{3,9}$/.test(name))
    expect(new Set(names).size).toBe(Math.ceil(300 / size))
  })

  test('remembers only the latest 64 applied commands', () => {
    let record = createClass(0)
    for (let seq = 1; seq <= 100; seq++) record = recordAppliedCommand(record, { author: 'host', seq })
    expect(record.applied).toHaveLength(64)
    expect(record.applied.at(-1)).toBe(100)
    expect(recordAppliedCommand(record, { author: 'host:tablet', seq: 1 }).applied.at(-1)).toBe('host:tablet 1')
  })

  test('validates cluster parameters and passes them to the round', () => {
    const lobby = createClass(3)
    const store = { ...lobby.setup, missionId: 'quorum-store', clusterSize: 5 }
    expect(rejectionOf(configureRound(missions, lobby, { ...store, chosen: { readQuorum: 6 } }))).toEqual({
      code: 'parameter-out-of-range',
      name: 'readQuorum',
      min: 1,
      max: 5,
    })
    expect(rejectionOf(configureRound(missions, lobby, { ...store, chosen: { lease: 6 } }))).toEqual({
      code: 'parameter-not-found',
      mission: 'quorum-store',
      name: 'lease',
    })
    expect(rejectionOf(configureRound(missions, lobby, { ...store, chosen: { wrongCosts: 9 } }))).toEqual({
      code: 'parameter-not-found',
      mission: 'quorum-store',
      name: 'wrongCosts',
    })
    const briefing = unwrap(
      startBriefing(
        missions,
        unwrap(configureRound(missions, lobby, { ...store, chosen: { readQuorum: 1, writeQuorum: 5 } })),
        ids(lobby),
      ),
    )
    const { playing } = unwrap(startRound(missions, briefing, recordingsFor(briefing), true, new Set()))
    expect(playing === null ? [] : recordingHeadersOf(playing).map(({ settings }) => settings.chosen)).toEqual([
      { readQuorum: 1, writeQuorum: 5 },
    ])
  })

  test('drops a stored parameter that the mission no longer has, and retains the others', () => {
    const lobby = createClass(3)
    const setup = { ...lobby.setup, missionId: 'quorum-store', chosen: { wrongCosts: 9, readQuorum: 2 } }
    expect(dropUnknownParameters(missions, { ...lobby, setup }).setup.chosen).toEqual({ readQuorum: 2 })
  })

  test('sets the fault plan only between rounds, without affecting a started round', () => {
    const plan: FaultPlan = {
      format: PLAN_FORMAT,
      title: 'Halt',
      missionId: null,
      seed: null,
      steps: [{ do: 'halt', atMs: 1 }],
    }
    const chosen = unwrap(chooseFaults(createClass(3), { plan }))
    const playing = unwrap(
      startRound(
        missions,
        unwrap(startBriefing(missions, chosen, ids(chosen))),
        [{ recordingId: 'r', seed: 1 }],
        true,
        new Set(),
      ),
    )
    expect(playing.playing?.plan).toEqual(plan)
    expect([
      rejectionOf(chooseFaults(playing, 'mission')),
      rejectionOf(chooseFaults(unwrap(closeClass(chosen)), 'mission')),
    ]).toEqual([{ code: 'plan-locked' }, { code: 'plan-locked' }])
    const after = unwrap(chooseFaults(unwrap(startDebrief(playing)), 'mission'))
    expect(after).not.toHaveProperty('plan')
    expect(after.playing?.plan).toEqual(plan)
    expect(
      unwrap(
        startRound(
          missions,
          unwrap(startBriefing(missions, after, ids(after))),
          [{ recordingId: 's', seed: 2 }],
          true,
          new Set(),
        ),
      ).playing,
    ).not.toHaveProperty('plan')
  })
})

test('clusters never share a seed in a mission with secret roles', () => {
  const isShared = (missionId: string) => sharesSeed(missions, { missionId, level: 'L2', clusterSize: 5 })
  expect(['election', 'byzantine'].map(isShared)).toEqual([true, false])
})
