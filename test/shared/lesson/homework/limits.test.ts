import { expect, test } from 'vitest'
import { createLocalConnection } from '#client/room/local-connection.ts'
import { FACTS_MAX, hasRoomForMove, MOVES_MAX } from '#shared/lesson/homework/limits.ts'
import { setUpSoloRound } from '#shared/recording/solo-round.ts'
import { taskOf } from './solved.ts'

const task = taskOf('election')
const action = { kind: 'heartbeat' }

test('the page accepts no more moves than a code may have', { tags: 'slow' }, async () => {
  const inputs = Array.from(
    { length: MOVES_MAX - 1 },
    (_, n) => ({ kind: 'act', seat: 0, atMs: n * 20, action }) as const,
  )
  const { settings } = setUpSoloRound(task.mission, { ...task.exercise, minutes: 2, seed: 1 }, 0)
  const round = { mission: task.mission, seed: 1, settings, steps: [], seat: 0, name: '', cluster: '' }
  const link = createLocalConnection({ ...round, played: { inputs, untilMs: 110_000 } }, {}, () => undefined)
  await Promise.resolve()
  const results = [await link.request('act', { action }), await link.request('act', { action })]
  link.close()
  expect(results.map(({ ok }) => ok)).toEqual([true, false])
})

test('an attempt takes another move only while it can still reach its end within the limits', () => {
  expect(hasRoomForMove(MOVES_MAX - 1, FACTS_MAX / 2, 0)).toBe(true)
  expect(hasRoomForMove(MOVES_MAX, 0, 0)).toBe(false)
  expect(hasRoomForMove(0, FACTS_MAX - 100, 0)).toBe(false)
  expect(hasRoomForMove(0, FACTS_MAX / 2, 6_000_000)).toBe(false)
})
