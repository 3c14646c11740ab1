import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type { Identity } from '#server/class/attendance/admission.ts'
import { Connections } from '#server/class/attendance/connections.ts'
import { checkPermission } from '#server/class/attendance/admission.ts'
import { UserRateLimits } from '#server/class/attendance/user-rate-limits.ts'
import { replyWith } from '#server/class/receive.ts'
import { NotStoredError } from '#server/round/class-log.ts'
import { CLOSE_CODES } from '#shared/wire/messages.ts'
import { TestClock } from '../harness/clock.ts'
import { spyPage } from './small-class.ts'

const ADA: Identity = { role: 'student', id: 'ada' }
const INSTRUCTOR = { role: 'instructor', device: '', rank: 'primary' } as const

describe('Connections', () => {
  let clock: TestClock
  let connections: Connections
  beforeEach(() => {
    clock = new TestClock()
    connections = new Connections(clock)
  })

  test.each([
    ['tab', 'tab', 'duplicate'],
    ['tab', 'other', 'replaced'],
    [undefined, undefined, 'replaced'],
  ] as const)('closes the page load %s for %s as %s', (first, second, why) => {
    const page = spyPage({ load: first })
    connections.register(ADA, page)
    connections.register(ADA, spyPage({ load: second }))
    expect(page.close).toHaveBeenCalledExactlyOnceWith(CLOSE_CODES[why], expect.anything())
  })

  test('does not take an earlier connection of the same tab for another tab', () => {
    connections.register(ADA, spyPage({ load: 'tab' }))
    expect(['tab', 'other'].map(load => connections.isConnectedElsewhere('ada', load))).toEqual([false, true])
  })

  test.each([ADA, INSTRUCTOR])('keeps the newer page of a $role when the replaced one leaves', who => {
    const pages = [spyPage(), spyPage()]
    for (const page of pages) connections.register(who, page)
    expect(pages.map(page => [connections.unregister(who, page), connections.isEmpty])).toEqual([
      [false, false],
      [true, true],
    ])
  })

  test('ignores a second grace period while one runs, but not afterwards', async () => {
    const expired: number[] = []
    for (const n of [1, 2, 3]) {
      connections.startGracePeriod('ada', 100, () => expired.push(n))
      await clock.tick(50)
    }
    await clock.tick(50)
    expect(expired).toEqual([1, 3])
  })

  test.each<[string, () => void]>([
    [
      'a short return',
      () => {
        const page = spyPage()
        connections.register(ADA, page)
        connections.unregister(ADA, page)
      },
    ],
    ['a removal', () => connections.disconnectStudent('ada', 'removed')],
    ['the end of the round', () => connections.cancelGracePeriods()],
  ])('cancels a grace period after %s', async (_title, act) => {
    const onExpired = vi.fn()
    connections.startGracePeriod('ada', 100, onExpired)
    act()
    await clock.tick(100)
    expect(onExpired).not.toHaveBeenCalled()
  })

  test('keeps the last five notices for the next instructor, and sends them once', () => {
    const notices = ['a', 'b', 'c', 'd', 'e', 'f'].map(text => ({ text, kind: 'info' }) as const)
    for (const notice of notices) connections.notifyInstructors(notice)
    const page = spyPage()
    connections.register(INSTRUCTOR, page)
    connections.flushNotices()
    connections.flushNotices()
    expect(page.sent('notice')).toEqual(notices.slice(1))
  })
})

describe('UserRateLimits', () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  test.each([
    [ADA, 60, 20],
    [INSTRUCTOR, 120, 30],
  ])('allows %o a burst of %i messages, and then %i a second', (who, ...counts) => {
    const limits = new UserRateLimits()
    expect([0, 1_000].map(ms => Array.from({ length: 200 }).filter(() => limits.takeMessage(who, ms)).length)).toEqual(
      counts,
    )
  })

  test('counts messages by credential, whatever the device', () => {
    const limits = new UserRateLimits()
    limits.takeMessage(INSTRUCTOR, 0, 120)
    limits.takeMessage(ADA, 0, 60)
    const others: Identity[] = [
      { ...INSTRUCTOR, device: 'phone' },
      { ...INSTRUCTOR, rank: 'co' },
      { role: 'student', id: 'ben' },
    ]
    expect(others.map(who => limits.takeMessage(who, 0))).toEqual([false, true, true])
  })

  test('allows each rank 30 openings of the instructor view', async () => {
    const limits = new UserRateLimits()
    const allowed = await Promise.all(Array.from({ length: 31 }, () => limits.takeOpening('co')))
    expect([allowed.indexOf(false), await limits.takeOpening('primary')]).toEqual([30, true])
  })
})

test.each([
  [ADA, ['command', 'watch', 'look']],
  [INSTRUCTOR, ['act', 'play', 'table', 'answer', 'attack', 'propose']],
])('checkPermission refuses %o the messages %j', (who, refused) => {
  const types = [
    'command',
    'watch',
    'look',
    'act',
    'play',
    'table',
    'answer',
    'attack',
    'propose',
    'ping',
    'resync',
    'constructor',
  ]
  expect(types.filter(type => checkPermission(who, type) !== null)).toEqual(refused)
})

describe('replyWith', () => {
  test('answers a failed write with its reason', async () => {
    const page = spyPage()
    await replyWith(page, 3, () => Promise.reject(new NotStoredError({ code: 'write-failed' })))
    expect(page.send.mock.calls).toEqual([['nack', { seq: 3, error: { code: 'write-failed' } }]])
  })

  test('answers a bug without its details, and rethrows it', async () => {
    const page = spyPage()
    await expect(replyWith(page, 3, () => Promise.reject(new Error('bug')))).rejects.toThrow('bug')
    expect(page.send.mock.calls).toEqual([['nack', { seq: 3, error: { code: 'internal-error' } }]])
  })
})
