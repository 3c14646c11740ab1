import { describe, expect, test, vi } from 'vitest'
import {
  deleteClassAsOperator,
  deleteClassNow,
  deleteExpiredClasses,
  deleteExpiredShares,
  homeworkRetentionEndMs,
  workRetentionDays,
} from '#server/ownership/retention.ts'
import { DAY_MS } from '#server/ownership/wall-clock.ts'
import type { WallClock } from '#server/ownership/wall-clock.ts'
import { storeErrors } from '#server/store/errors.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { partial } from '../../helpers/partial.ts'
import { holdNext } from '../store/hold.ts'
import { memoryStore } from '../store/memory.ts'
import { aClass, aShare } from '../store/samples.ts'
import { aPiece } from '../store/work-contract.ts'

/** The last use of the class. The tests count days from here. */
const USED_AT_MS = 1_000 * DAY_MS
const dayMs = (day: number): number => Math.round(USED_AT_MS + day * DAY_MS)

async function setUp(kind: 'open' | 'closed' | 'graded' = 'closed') {
  const store = memoryStore()
  await store.createClass(aClass('C'))
  await store.updateBody('C', 1, {}, USED_AT_MS)
  if (kind === 'graded') await store.putWork('C', 1, aPiece('ada'), USED_AT_MS)
  if (kind !== 'open') await store.closeClass('C', 1, USED_AT_MS)
  /** Deletes what has expired on `day`, and returns the state of the class. */
  async function expire(day: number, { confirmedDay = day, isTrusted = true } = {}): Promise<string> {
    const clock = { nowMs: () => dayMs(day), sureMs: dayMs(confirmedDay), doubt: isTrusted ? null : {} }
    await deleteExpiredClasses(store, 30, partial<WallClock>(clock))
    const retention = await store.readRetention('C')
    return retention === null ? 'deleted' : retention.binnedAtMs === null ? 'stored' : 'binned'
  }
  return { store, expire }
}

describe('an unused class', () => {
  test.each([
    ['closed', 30],
    ['open', 33],
    ['graded', 180],
  ] as const)('that is %s is binned after %i days, and deleted a week later', async (kind, days) => {
    const { expire } = await setUp(kind)
    const states = []
    for (const day of [days, days + 0.1, days + 7, days + 7.1]) states.push(await expire(day))
    expect(states).toEqual(['stored', 'binned', 'binned', 'deleted'])
  })

  test.each([
    ['distrusted', { isTrusted: false }],
    ['not confirmed', { confirmedDay: 33 }],
  ])('is neither binned while open nor deleted on a date that is %s', async (_title, clock) => {
    const { expire } = await setUp('open')
    expect([await expire(34, clock), await expire(34), await expire(45, clock)]).toEqual(['stored', 'binned', 'binned'])
  })

  test('leaves the bin if the clock is set back, but not for the skew between servers', async () => {
    const { expire } = await setUp()
    expect([await expire(30.02), await expire(29.99), await expire(29.9)]).toEqual(['binned', 'binned', 'stored'])
  })
})

describe('a deletion', () => {
  test('erases the names first, and is finished after a failure even while the date is distrusted', async () => {
    const { store, expire } = await setUp()
    holdNext(store, 'trimClass').release(storeErrors.overloaded())
    await expect(deleteClassNow(store, 'C', 1, USED_AT_MS)).rejects.toMatchObject({ code: 'overloaded' })
    expect([(await store.readClass('C'))?.body, await expire(0, { isTrusted: false })]).toEqual([null, 'deleted'])
  })

  test('by a sweep is left to the server that has taken it over', async () => {
    const { store, expire } = await setUp()
    await expire(31)
    holdNext(store, 'trimClass').release(storeErrors.staleOwner('C', 3, 4))
    expect(await expire(40)).toBe('binned')
  })

  test('by an operator is taken back from a server', async () => {
    const { store } = await setUp()
    vi.spyOn(store, 'trimClass').mockRejectedValueOnce(storeErrors.staleOwner('C', 2, 3))
    await deleteClassAsOperator(store, 'C', USED_AT_MS)
    expect(await store.readRetention('C')).toBeNull()
  })
})

test('an expired share link is remembered for 30 days', async () => {
  const { store } = await setUp('open')
  await store.createRecording({ recordingId: 'R', classId: 'C', round: 1, cluster: 0, header: {} }, 1)
  for (const share of [aShare('older', USED_AT_MS - 1), aShare('newer', USED_AT_MS)]) await store.createShare(share)
  await deleteExpiredShares(store, dayMs(30))
  expect(await store.listShares('R')).toMatchObject([{ shareId: 'newer' }])
})

test('work is retained for 180 days or the longer default, unless the default is a strict one', () =>
  expect([29, 30, 200].map(workRetentionDays)).toEqual([29, 180, 200]))

test('homework retains its class until a week after the last due date, but at most a year', () => {
  const endOf = (...days: number[]) =>
    homeworkRetentionEndMs(partial<ClassRecord>({ exercises: days.map(day => ({ dueAtMs: dayMs(day) })) }), dayMs(0))
  expect([endOf(), endOf(1, 20, 2), endOf(400)]).toEqual([null, dayMs(27), dayMs(365)])
})
