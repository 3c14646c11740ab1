import { expect, test } from 'vitest'
import type { ApiResult } from '#client/link/api/http.ts'
import { GradeOutbox } from '#client/model/marks/outbox.ts'
import type { GradeApi } from '#client/model/marks/outbox.ts'
import { nextUngraded, buildGradingQueues } from '#client/model/marks/piles.ts'
import type { SubmittedPiece, GradeResult } from '#shared/wire/work.ts'

/** `gradedVersion` is the version that has a grade. The latest version is 2. */
const piece = (
  student: string,
  firstAtMs: number,
  markedOf: number | null = null,
  occasion = 'r1',
): SubmittedPiece => ({
  student,
  item: { kind: 'sheet', name: 'explain', occasion },
  submission: { n: 2, atMs: 99 - firstAtMs, firstAtMs, by: 'student', found: null },
  grade: markedOf === null ? null : { level: 'minimum', line: '', of: markedOf, atMs: 1 },
})

test('groups submissions by worksheet and occasion, in order of first submission', () => {
  const round: SubmittedPiece = { ...piece('ada', 0), item: { kind: 'round', name: 'explain', occasion: 'h1' } }
  const piles = buildGradingQueues([piece('cy', 3, null, 'r2'), piece('ada', 2), round, piece('ben', 1)])
  expect(piles.map(({ submissions: pieces }) => pieces.map(({ student }) => student))).toEqual([['ben', 'ada'], ['cy']])
})

test('finds the next ungraded or resubmitted work, wrapping around but skipping the current one', () => {
  const pieces = [piece('ada', 1, 1), piece('ben', 2, 2), piece('cy', 3)]
  expect([null, 'ada', 'cy'].map(after => nextUngraded(pieces, after)?.student)).toEqual(['ada', 'cy', 'ada'])
  expect(nextUngraded(pieces.slice(1), 'cy')).toBeNull()
})

test('shows a grade at once, sends corrections in order, and reports a failed save', async () => {
  const outbox = new GradeOutbox()
  const ada = piece('ada', 1)
  const answers: ((result: ApiResult<GradeResult>) => void)[] = []
  const post: GradeApi = { send: () => new Promise(answer => void answers.push(answer)), refresh: async () => {} }
  const first = outbox.submit(post, ada, { of: 2, level: 'minimum', line: '' })
  const second = outbox.submit(post, ada, { of: 2, level: 'target', line: '' })
  await Promise.resolve()
  expect([answers.length, outbox.withPendingGrade(ada).grade?.level]).toEqual([1, 'target'])
  answers[0]?.({ ok: true, value: { outcome: 'kept', piece: ada } })
  await first
  expect([answers.length, outbox.withPendingGrade(ada).grade?.level]).toEqual([2, 'target'])
  answers[1]?.({ ok: false, reason: 'No.', isNotFound: false })
  await second
  expect([outbox.withPendingGrade(ada).grade, outbox.failed.value]).toEqual([
    null,
    [{ submission: ada, reason: 'No.' }],
  ])
})
