import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { createClassRecord, startBriefing, startDebrief, startRound } from '#shared/classroom/class-phases.ts'
import type { ClassChange, ClassRecord, SeatedCluster } from '#shared/classroom/class-record.ts'
import { formClusters } from '#shared/classroom/form-clusters.ts'
import { CLUSTERS_MAX, STUDENTS_MAX } from '#shared/classroom/limits.ts'
import { chooseTable, moveStudent, seatOf, takeSeat } from '#shared/classroom/seats.ts'
import { clearExpiredTables, TABLE_LIFETIME_MS, tablesOf } from '#shared/classroom/tables.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { firstMission, missions } from '#shared/missions/index.ts'
import { sampleSize } from '../../helpers/sample-sizes.ts'

const RUNS = { seed: 1, numRuns: sampleSize({ test: 200, soak: 2_000 }) }

const idsOf = (count: number): string[] => Array.from({ length: count }, (_, n) => `s${n}`)
const studentsIn = ({ seats }: SeatedCluster): string[] => seats.filter(student => student !== null)
const sizes = fc.integer({ min: 3, max: 7 })

/** Who is present, and at which table. */
const attendances = (count: number) =>
  fc.integer({ min: 1, max: count / 2 }).chain(max =>
    fc.array(fc.option(fc.integer({ min: 1, max })), { minLength: count, maxLength: count }).chain(numbers =>
      fc.record({
        students: fc.oneof(fc.subarray(idsOf(count), { minLength: 1 }), fc.constant(idsOf(count))),
        tables: fc.constant(new Map(numbers.flatMap((table, n) => (table === null ? [] : [[`s${n}`, table]])))),
      }),
    ),
  )

/** A seating that follows an earlier one, with other students and tables, and sometimes another size. */
const seatings = (count: number) =>
  fc.tuple(attendances(count), attendances(count), sizes, fc.boolean()).map(([earlier, now, size, isResized]) => {
    const before = formClusters(earlier.students, isResized ? 4 : size, [], earlier.tables)!
    return { ...now, size, before, clusters: formClusters(now.students, size, before, now.tables)! }
  })

describe('formClusters', { tags: 'slow' }, () => {
  test('seats everybody once, in clusters with distinct names of which none is empty', async () => {
    const property = fc.property(seatings(STUDENTS_MAX), ({ students, size, clusters }) => {
      expect(clusters.flatMap(studentsIn).toSorted()).toEqual(students.toSorted())
      expect(clusters.every(cluster => cluster.seats.length === size && studentsIn(cluster).length > 0)).toBe(true)
      expect(new Set(clusters.map(({ name }) => name)).size).toBe(clusters.length)
      expect(clusters.length).toBeLessThanOrEqual(CLUSTERS_MAX)
    })
    await fc.assert(property, RUNS)
  })

  test('spreads each table evenly over as few clusters as possible', async () => {
    const property = fc.property(attendances(60), sizes, ({ students, tables }, size) => {
      const clusters = formClusters(students, size, [], tables)!
      for (const [table, neighbours] of groupBy(students, id => tables.get(id))) {
        if (table === undefined) continue
        const parts = groupBy(neighbours, id => clusters.find(({ seats }) => seats.includes(id)))
        const counts = [...parts.values()].map(({ length }) => length)
        expect(parts.size).toBe(Math.ceil(neighbours.length / size))
        expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(1)
      }
    })
    await fc.assert(property, RUNS)
  })

  test('leaves everybody in their seat, whatever the tables are', async () => {
    const property = fc.property(seatings(60), ({ students, size, before, clusters }) => {
      const placesIn = (seating: readonly SeatedCluster[]): string[] =>
        seating.flatMap(({ name, seats }) =>
          seats.flatMap((id, seat) =>
            seats.length === size && students.includes(id ?? '') ? `${id} ${name} ${seat}` : [],
          ),
        )
      expect(placesIn(clusters)).toEqual(expect.arrayContaining(placesIn(before)))
    })
    await fc.assert(property, RUNS)
  })

  test('moves nobody if nothing has changed', async () => {
    const property = fc.property(seatings(60), ({ students, tables, size, clusters }) => {
      expect(formClusters(students.toReversed(), size, clusters, tables)).toEqual(clusters)
    })
    await fc.assert(property, RUNS)
  })

  test('without tables, gives each new student the first free seat of the emptiest cluster', async () => {
    const property = fc.property(seatings(60), ({ students, size, before }) => {
      const expected = before
        .map(({ seats }) => seats.map(occupant => students.find(id => id === occupant) ?? null))
        .filter(seats => seats.length === size && seats.some(Boolean))
      while (expected.length * size < students.length) expected.push(Array.from({ length: size }, () => null))
      for (const student of students.filter(id => !expected.flat().includes(id))) {
        const emptiest = expected.toSorted((a, b) => a.filter(Boolean).length - b.filter(Boolean).length)[0]!
        emptiest[emptiest.indexOf(null)] = student
      }
      expect(formClusters(students, size, before)?.map(({ seats }) => seats)).toEqual(expected)
    })
    await fc.assert(property, RUNS)
  })

  const hall = idsOf(STUDENTS_MAX)
  const tablesOfSize = (size: number) => new Map(hall.map((id, n) => [id, 1 + Math.floor(n / size)]))

  test('seats a hall in which everybody has another number as if nobody had one', () => {
    expect(formClusters(hall, 5, [], tablesOfSize(1))).toEqual(formClusters(hall, 5, []))
  })

  test('splits pairs only when the class can have no more clusters', () => {
    const tables = tablesOfSize(2)
    const clusters = formClusters(hall, 3, [], tables)!
    expect(clusters.flatMap(studentsIn)).toHaveLength(STUDENTS_MAX)
    expect(clusters.every(cluster => groupBy(studentsIn(cluster), id => tables.get(id)).size === 2)).toBe(true)
  })
})

/** Each letter is a student, and a dash a bot. */
test.each([
  ['splits a large table evenly', 'abcdef', ['abcd'], [], ['abe', 'cdf']],
  ['adds a cluster for a table that fits nowhere', 'abcdef', ['ab', 'cd', 'ef'], [], ['ab-', 'cd-', 'ef-']],
  ['gives a new student a free seat at their table', 'abcd', ['ad'], ['ab-', 'c--'], ['abd', 'c--']],
  ['seats a new student elsewhere if their table is full', 'abcde', ['abce'], ['abc', 'd--'], ['abc', 'de-']],
])('formClusters %s', (_, students, tables, before, expected) => {
  const numbers = new Map(tables.flatMap((ids, number) => [...ids].map(id => [id, number] as const)))
  const earlier = before.map(name => ({ name, seats: [...name].map(id => (id === '-' ? null : id)) }))
  const clusters = formClusters([...students], 3, earlier, numbers)
  expect(clusters?.map(({ seats }) => seats.map(id => id ?? '-').join(''))).toEqual(expected)
})

describe('tables in a class', () => {
  const unwrap = (change: ClassChange): ClassRecord => {
    if (!change.ok) throw new Error(change.reason.code)
    return change.record
  }
  const lobbyOf = (count: number): ClassRecord => ({
    ...createClassRecord(firstMission, ''),
    setup: { missionId: 'election', level: 'L2', clusterSize: 5 },
    students: idsOf(count).map(id => ({ id, name: id, tokenHash: '' })),
  })
  const brief = (record: ClassRecord, count = record.students.length) =>
    unwrap(startBriefing(missions, record, idsOf(count)))
  const play = (record: ClassRecord) =>
    unwrap(
      startRound(
        missions,
        record,
        record.clusters.map(({ name }) => ({ recordingId: name, seed: 1 })),
        false,
        new Set(),
      ),
    )
  const sit = (record: ClassRecord, number: number, ...ids: string[]) =>
    ids.reduce((next, id) => unwrap(chooseTable(next, id, { number, enteredAtMs: 0 })), record)

  const fullTable = ['s0', 's1', 's2', 's3', 's4']

  test('moves nobody for a sixth student at a full table, in this briefing or the next', () => {
    const briefing = brief(sit(lobbyOf(10), 7, ...fullTable))
    const entered = sit(briefing, 7, 's5')
    expect(entered.clusters).toEqual(briefing.clusters)
    expect(brief(unwrap(startDebrief(play(entered)))).clusters).toEqual(briefing.clusters)
  })

  test('moves nobody for a student who returns to a full table during the briefing', () => {
    const briefing = brief(sit(lobbyOf(10), 7, ...fullTable, 's9'), 9)
    expect(unwrap(takeSeat(briefing, 's9')).clusters[0]).toEqual(briefing.clusters[0])
  })

  test('gives a student a free seat at their table during the briefing, and drops the cluster that they leave empty', () => {
    const clusters = [
      { name: 'first', seats: ['s0', null, null] },
      { name: 'second', seats: [null, 's1', null] },
    ]
    const entered = sit({ ...lobbyOf(2), phase: 'briefing', clusters }, 7, 's1', 's0')
    expect(entered.clusters).toEqual([{ name: 'second', seats: ['s0', 's1', null] }])
  })

  test('never moves another student when a number is entered, changed or cleared during the briefing', async () => {
    const changes = fc.array(fc.tuple(fc.constantFrom(...idsOf(12)), fc.option(fc.integer({ min: 1, max: 3 }))))
    const othersOf = ({ clusters }: ClassRecord, student: string): string[] =>
      clusters.flatMap(({ name, seats }) =>
        seats.flatMap((id, seat) => (id && id !== student ? `${id} ${name} ${seat}` : [])),
      )
    const property = fc.property(changes, steps => {
      let record = brief(sit(lobbyOf(12), 1, ...fullTable))
      for (const [id, number] of steps) {
        const next = unwrap(chooseTable(record, id, number === null ? undefined : { number, enteredAtMs: 0 }))
        expect(othersOf(next, id)).toEqual(othersOf(record, id))
        record = next
      }
    })
    await fc.assert(property, RUNS)
  })

  test("does not let a student undo the instructor's move with a number, in this briefing or the next", () => {
    const briefing = brief(sit(lobbyOf(7), 1, 's0', 's1', 's2'))
    const moved = unwrap(moveStudent(briefing, 's0', { cluster: 1, seat: 4 }))
    for (const record of [moved, brief(unwrap(startDebrief(play(moved))))])
      expect(() => sit(record, 1, 's0')).toThrow('seat-assigned')
  })

  test("keeps the instructor's move in the next round", () => {
    const briefing = brief(sit(sit(lobbyOf(10), 1, 's0', 's1', 's2'), 2, 's3', 's4', 's5'))
    const moved = unwrap(moveStudent(briefing, 's0', seatOf(briefing, 's3')!))
    expect(brief(unwrap(startDebrief(play(moved)))).clusters).toEqual(moved.clusters)
  })

  test('seats a latecomer at their table, although another cluster is emptier', () => {
    const round = play(brief(sit(lobbyOf(7), 1, 's0', 's1', 's2', 's3', 's6'), 6))
    expect(seatOf(unwrap(takeSeat(round, 's6')), 's6')?.cluster).toBe(seatOf(round, 's0')?.cluster)
  })

  test('adds a cluster for a latecomer during a briefing, but not during a round', () => {
    const briefing = brief(lobbyOf(6), 5)
    expect([briefing, play(briefing)].map(record => seatOf(unwrap(takeSeat(record, 's5')), 's5'))).toEqual([
      { cluster: 1, seat: 0 },
      null,
    ])
  })

  test('keeps the table of a student who is moved within their cluster', () => {
    const briefing = brief(sit(lobbyOf(5), 1, 's0', 's1'))
    expect(tablesOf(unwrap(moveStudent(briefing, 's0', { cluster: 0, seat: 1 }))).size).toBe(2)
  })

  test('does not let a student without a seat displace another', () => {
    expect(moveStudent(brief(lobbyOf(6), 5), 's5', { cluster: 0, seat: 0 })).toMatchObject({
      reason: { code: 'no-seat-to-swap' },
    })
  })

  test('forgets a table number at the end of its lifetime', () => {
    const record = sit(lobbyOf(1), 1, 's0')
    expect(clearExpiredTables(record, TABLE_LIFETIME_MS - 1)).toBe(record)
    expect(tablesOf(clearExpiredTables(record, TABLE_LIFETIME_MS)).size).toBe(0)
  })

  test('refuses a change during a round and its debrief', () => {
    const round = play(brief(lobbyOf(7)))
    for (const record of [round, unwrap(startDebrief(round))])
      expect(() => sit(record, 1, 's0')).toThrow('table-locked')
  })
})
