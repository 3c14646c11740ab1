import { expect, test } from 'vitest'
import { createLocalConnection } from '#client/room/local-connection.ts'
import { encodeAttempt } from '#shared/lesson/homework/code/solution.ts'
import { FACTS_MAX, hasRoomForMove, MOVES_MAX, MOVES_PER_SECOND_MAX } from '#shared/lesson/homework/limits.ts'
import { replayAttemptInSteps } from '#shared/lesson/homework/play.ts'
import { isVerified } from '#shared/recording/replay.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { setUpSoloRound } from '#shared/recording/solo-round.ts'
import { check, taskOf } from './solved.ts'
import { replay } from '../../../helpers/recordings.ts'

const task = taskOf('election')
const action = { kind: 'heartbeat' }
const movesAt = (timesMs: readonly number[]) => timesMs.map(atMs => ({ atMs, action }))
const fullSecond = Array.from({ length: MOVES_PER_SECOND_MAX }, () => 5)

test.for([
  [1_004, 'too-fast'],
  [1_005, 'does-not-follow'],
] as const)('after a full burst, a code with a move at %i ms is refused as %s', ([atMs, code]) => {
  const attempt = { moves: movesAt([...fullSecond, atMs]), fingerprint: 0 }
  expect(check(encodeAttempt(task, attempt), task)).toMatchObject({ refusal: { code } })
})

test.for([
  ['in one second', fullSecond, 5],
  ['in one round', Array.from({ length: MOVES_MAX }, (_, n) => n * 20), 110_000],
] as const)(
  'the page accepts no more moves %s than a code may have',
  { tags: 'slow' },
  async ([, timesMs, untilMs]) => {
    const inputs = movesAt(timesMs.slice(1)).map(move => ({ kind: 'act', seat: 0, ...move }) as const)
    const { settings } = setUpSoloRound(task.mission, task.exercise, 0)
    const round = { mission: task.mission, seed: 1, settings, steps: [], seat: 0, name: '', cluster: '' }
    const link = createLocalConnection({ ...round, played: { inputs, untilMs } }, {}, () => undefined)
    await Promise.resolve()
    const results = [await link.request('act', { action }), await link.request('act', { action })]
    link.close()
    expect(results.map(({ ok }) => ok)).toEqual([true, false])
  },
)

test(
  'a replayed attempt has its digests, so the instructor can watch it without a second replay',
  { tags: 'slow' },
  () => {
    const played = runToCompletion(replayAttemptInSteps(task.mission, { ...task.exercise, minutes: 10 }, movesAt([5])))
    expect(played.ok && isVerified(replay(played.outcome.recording))).toBe(true)
  },
)

test('an attempt takes another move only while it can still reach its end within the limits', () => {
  expect(hasRoomForMove(MOVES_MAX - 1, FACTS_MAX / 2, 0)).toBe(true)
  expect(hasRoomForMove(MOVES_MAX, 0, 0)).toBe(false)
  expect(hasRoomForMove(0, FACTS_MAX - 100, 0)).toBe(false)
  expect(hasRoomForMove(0, FACTS_MAX / 2, 6_000_000)).toBe(false)
})

test('a replay refuses a move that the page would have refused, and says which', () => {
  const moves = [...movesAt([5]), { atMs: 6, action: { kind: 'fly' } }]
  expect(runToCompletion(replayAttemptInSteps(task.mission, task.exercise, moves))).toEqual({
    ok: false,
    refusal: { code: 'impossible', move: 2, atMs: 6, reason: { code: 'unknown-action' } },
  })
})
