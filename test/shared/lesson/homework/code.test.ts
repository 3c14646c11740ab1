import { describe, expect, test } from 'vitest'
import { countMoves } from '#shared/analysis/decisions/decision-quality.ts'
import { verifiedResultOf } from '#shared/lesson/homework/check.ts'
import { BitWriter } from '#shared/lesson/homework/code/bits.ts'
import type { Bit } from '#shared/lesson/homework/code/bits.ts'
import { BASE32_ALPHABET, CODE_CHARS_MAX, unwrapCode, wrapCode } from '#shared/lesson/homework/code/base32.ts'
import { encodeSolution, decodeSolution } from '#shared/lesson/homework/code/solution.ts'
import type { Solution } from '#shared/lesson/homework/code/solution.ts'
import { homeworkResultOf, latenessAt } from '#shared/lesson/homework/result.ts'
import { MOVES_MAX } from '#shared/lesson/homework/limits.ts'
import { missions } from '#shared/missions/index.ts'
import { inputsOf } from '#shared/recording/format.ts'
import { isVerified } from '#shared/recording/replay.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { check, DUE_AT_MS, solve, taskOf } from './solved.ts'
import { CodeFinder } from '#shared/lesson/homework/code/find.ts'
import { computeDecisionQuality } from '../../analysis/decisions.ts'
import { replay } from '../../../helpers/recordings.ts'
import { tierOf } from '../../../helpers/missions.ts'

const findCodes = (text: string): string[] => new CodeFinder().find(text).map(({ code }) => code)

const rounds: [string, Level, role?: string][] = [
  ...Object.keys(missions).map((id): [string, Level] => [id, 'L2']),
  // These cover typed timestamps and a role.
  ['logical-clocks', 'L0'],
  ['exactly-once', 'L2', 'till'],
]

describe.each(rounds)('the homework code for %s at %s', (id, level, role?: string) => {
  test('is short and replays to the same inputs, digest and moves', tierOf(id), () => {
    const task = taskOf(id, { level, role })
    const { solution, recording, digest } = solve(task)
    const code = encodeSolution(task, solution)
    expect(solution.moves.length).toBeGreaterThan(2)
    expect(code.length).toBeLessThan(80 + 15 * solution.moves.length)
    const checked = check(code, task)
    const { right, wrong, late } = countMoves(computeDecisionQuality(recording, task.mission)[0]!.decisions)
    expect(checked).toMatchObject({
      solution,
      outcome: {
        digest,
        result: { moves: { right, wrong, late } },
      },
    })
    expect(checked.ok && inputsOf(checked.outcome.recording)).toEqual(inputsOf(recording))
  })
})

describe('homework code verification', { tags: 'slow' }, () => {
  const task = taskOf('election', { sheets: ['explain', 'reflection'] })
  const solution = { ...solve(task).solution, sheets: ['{"text":"¿Por qué? 分区 🙂\\n"}', ''] }
  const code = encodeSolution(task, solution)
  const rejectionOf = (text: string, against = task): unknown => {
    const checked = check(text, against)
    return checked.ok ? 'accepted' : checked.refusal
  }
  const forged = (overrides: Partial<Solution>): string => encodeSolution(task, { ...solution, ...overrides })

  test('rejects a code if any character is changed, dropped, doubled or swapped with the next', () => {
    const others = `${BASE32_ALPHABET}U`
    const chars = code.replaceAll(' ', '')
    const changed = chars.split('').flatMap((char, index) => {
      const [before, after] = [chars.slice(0, index), chars.slice(index + 1)]
      return [
        ...Array.from({ length: others.length }, (_, n) => before + others.charAt((index + n) % others.length) + after),
        before + after,
        before + after.slice(0, 1) + char + after.slice(1),
        ...(index === 0 ? [] : [before + char + char + after]),
      ]
    })
    expect(changed.filter(item => item !== chars && decodeSolution(item, [task]).ok)).toEqual([])
  })

  test('tolerates wrapping, quoting, lower case, look-alikes and surrounding text', () => {
    const mailed = code.toLowerCase().replaceAll('0', 'O').replaceAll('1', 'l').replaceAll(/.{17}/g, '$&\u200b\r\n> ')
    const codes = findCodes(
      `Dear Dr Ito, my Netsplit homework:\n> ${mailed}\nRegards\n[10:31] Ben: *${forged({ name: 'Ben' })}*`,
    )
    expect(codes.map(item => decodeSolution(item, [taskOf('cap'), task]))).toMatchObject([
      { solution },
      { solution: { name: 'Ben' } },
    ])
  })

  test('rejects a truncated code without affecting its neighbours', () => {
    expect(findCodes(`${code.slice(0, 60)} ${code} ${code.slice(20)}`).map(item => rejectionOf(item))).toEqual([
      { code: 'cut-off', at: 'end' },
      'accepted',
      { code: 'cut-off', at: 'beginning' },
    ])
  })

  test('reports a distinct reason for each kind of failure', () => {
    const { moves, fingerprint } = solution
    const messageMoveIndex = moves.findIndex(({ action }) => 'message' in action)
    const withUnknownMessage = moves.map((move, index) =>
      index === messageMoveIndex ? { ...move, action: { ...move.action, message: 900 } } : move,
    )
    expect(rejectionOf(code.slice(0, 18) + code.slice(29))).toEqual({ code: 'changed' })
    expect(rejectionOf(code, taskOf('election', { ...task.exercise, nodes: 3 }))).toEqual({ code: 'other-exercise' })
    expect(rejectionOf(code, taskOf('election', { ...task.exercise, id: 'second' }))).toEqual({
      code: 'other-exercise',
    })
    expect(rejectionOf(code, { ...task, mission: { ...task.mission, version: 99 } })).toEqual({ code: 'other-version' })
    expect(rejectionOf(forged({ moves: withUnknownMessage }))).toMatchObject({
      code: 'impossible',
      move: messageMoveIndex + 1,
      reason: { code: 'message-gone' },
    })
    expect(rejectionOf(forged({ moves: [...moves, { ...moves[0]!, atMs: 2 ** 37 }] }))).toMatchObject({
      code: 'impossible',
      reason: null,
    })
    expect(rejectionOf(forged({ fingerprint: (fingerprint + 1) % 2 ** 32 }))).toEqual({ code: 'does-not-follow' })
  })

  test('rejects a code of an older format as made by another version', () => {
    const writer = new BitWriter()
    writer.natural(3)
    writer.text(solution.name)
    expect(rejectionOf(wrapCode(writer.bits))).toEqual({ code: 'other-version' })
  })

  test.each([task, taskOf('quorum-store')])('rejects a round of $mission.id played without its faults', whole => {
    const { stages } = whole.mission
    const mission = { ...whole.mission, stages: { ...stages, unguided: { ...stages.unguided, plans: [[]] } } }
    expect(rejectionOf(encodeSolution(whole, solve({ ...whole, mission }).solution), whole)).toMatchObject({
      code: expect.stringMatching(/impossible|skipped|does-not-follow/),
    })
  })

  test.each([0, 5, -1])('rejects a code that leaves out answer %i, and says when it was asked', index =>
    expect(rejectionOf(forged({ moves: solution.moves.toSpliced(index, 1) }))).toEqual({
      code: 'skipped',
      atMs: solution.moves.at(index)!.atMs,
    }),
  )

  test.each([
    ['between two questions', 1],
    ['instead of an answer', solution.moves[0]!.atMs],
  ])('rejects a move that no card offered %s', (_when, atMs) =>
    expect(rejectionOf(forged({ moves: [{ atMs, action: { kind: 'heartbeat' } }, ...solution.moves] }))).toEqual({
      code: 'impossible',
      move: 1,
      atMs,
      reason: null,
    }),
  )

  test('rejects the answers of one attempt under the seed of another', () =>
    expect(rejectionOf(forged({ seed: solution.seed + 1 }))).not.toBe('accepted'))

  test('gives a recording with its digests, so the instructor can watch it without a second replay', () => {
    const checked = check(code, task)
    expect(checked.ok && isVerified(replay(checked.outcome.recording))).toBe(true)
  })

  test('rejects malicious bits with a valid checksum', () => {
    const whole = unwrapCode(code)
    const bits = whole.ok ? whole.bits : []
    const endless = new BitWriter()
    endless.natural(2 ** 38)
    for (let n = 0; n < 300; n++) {
      const prefix = bits.slice(0, drawBetween(1, 'kept', n, 0, 0, bits.length))
      const noise = Array.from({ length: 1_000 }, (_, index): Bit =>
        drawBetween(1, 'noise', n, index, 0, n % 9) === 0 ? 1 : 0,
      )
      // Noise may happen to be well-formed moves, which only the replay refuses.
      expect(check(wrapCode([...prefix, ...(n % 2 === 0 ? endless.bits : []), ...noise]), task).ok).toBe(false)
    }
    const [first] = solution.moves
    expect(rejectionOf(forged({ moves: Array.from({ length: MOVES_MAX + 1 }, () => first!) }))).toEqual({
      code: 'unreadable',
    })
    expect(rejectionOf(`NSPLIT ${'7'.repeat(CODE_CHARS_MAX + 1)} TILPSN`)).toEqual({ code: 'too-long' })
  })

  test("trusts the server's clock for lateness, and marks the code's clock as unverified", () => {
    const checked = check(code, task)
    const lateness = (by: 'student' | 'instructor', afterMs: number, createdAfterMs: number): unknown =>
      checked.ok &&
      homeworkResultOf(task.exercise, {
        by,
        atMs: DUE_AT_MS + afterMs,
        firstAtMs: DUE_AT_MS + afterMs,
        found: { ...verifiedResultOf(checked), madeAtMs: DUE_AT_MS + createdAfterMs },
      }).lateness
    expect(lateness('student', 0, 999)).toEqual({ is: 'in-time' })
    expect(lateness('student', 1, -999)).toEqual({ is: 'late', byMs: 1 })
    expect(lateness('instructor', -1, 999)).toEqual({ is: 'in-time' })
    expect(lateness('instructor', 999, -1)).toEqual({ is: 'said-in-time' })
    expect(lateness('instructor', 999, 5)).toEqual({ is: 'late', byMs: 5 })
  })

  test('distinguishes late work from work that came in time and was changed later', () => {
    const times = { by: 'student', atMs: DUE_AT_MS + 5, firstAtMs: DUE_AT_MS } as const
    expect(latenessAt(DUE_AT_MS, times)).toEqual({ is: 'changed-late', byMs: 5 })
  })
})
