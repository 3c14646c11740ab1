import { describe, expect, test } from 'vitest'
import type { ApiResult } from '#client/api/http.ts'
import { GradeOutbox } from '#client/model/grading/outbox.ts'
import type { GradeApi } from '#client/model/grading/outbox.ts'
import { nextUngraded, buildGradingQueues } from '#client/model/grading/grading-queues.ts'
import type { SubmittedPiece, GradeResult } from '#shared/wire/work.ts'

/** `gradedVersion` is the version that has a grade. The latest version is 2. */
const submission = (
  student: string,
  firstAtMs: number,
  gradedVersion: number | null = null,
  occasion = 'r1',
): SubmittedPiece => ({
  student,
  item: { kind: 'sheet', name: 'explain', occasion },
  submission: { n: 2, atMs: 99 - firstAtMs, firstAtMs, by: 'student', found: null },
  grade: gradedVersion === null ? null : { level: 'minimum', line: '', of: gradedVersion, atMs: 1 },
})

test('groups submissions by worksheet and occasion, in order of first submission', () => {
  const round: SubmittedPiece = { ...submission('ada', 0), item: { kind: 'round', name: 'explain', occasion: 'h1' } }
  const queues = buildGradingQueues([
    submission('cy', 3, null, 'r2'),
    submission('ada', 2),
    round,
    submission('ben', 1),
  ])
  expect(queues.map(({ submissions }) => submissions.map(({ student }) => student))).toEqual([['ben', 'ada'], ['cy']])
})

test('finds the next ungraded or resubmitted work, wrapping around but skipping the current one', () => {
  const submissions = [submission('ada', 1, 1), submission('ben', 2, 2), submission('cy', 3)]
  expect([null, 'ada', 'cy'].map(after => nextUngraded(submissions, after)?.student)).toEqual(['ada', 'cy', 'ada'])
  expect(nextUngraded(submissions.slice(1), 'cy')).toBeNull()
})

test('shows a grade at once, sends corrections in order, and reports a failed save', async () => {
  const outbox = new GradeOutbox()
  const ada = submission('ada', 1)
  const resolvers: ((result: ApiResult<GradeResult>) => void)[] = []
  const api: GradeApi = { send: () => new Promise(resolve => void resolvers.push(resolve)), refresh: async () => {} }
  const first = outbox.submit(api, ada, { of: 2, level: 'minimum', line: '' })
  const second = outbox.submit(api, ada, { of: 2, level: 'target', line: '' })
  await Promise.resolve()
  expect([resolvers.length, outbox.withPendingGrade(ada).grade?.level]).toEqual([1, 'target'])
  resolvers[0]?.({ ok: true, value: { outcome: 'kept', piece: ada } })
  await first
  expect([resolvers.length, outbox.withPendingGrade(ada).grade?.level]).toEqual([2, 'target'])
  resolvers[1]?.({ ok: false, reason: 'No.', isNotFound: false })
  await second
  expect([outbox.withPendingGrade(ada).grade, outbox.failed.value]).toEqual([
    null,
    [{ submission: ada, reason: 'No.' }],
  ])
})

test('keeps typed feedback until the server has it, and then shows what another tab changes', async () => {
  const outbox = new GradeOutbox()
  const ada = submission('ada', 1)
  const grade = { of: 2, level: 'target', line: 'Who merges?' } as const
  const submit = (result: ApiResult<GradeResult>): Promise<void> =>
    outbox.submit({ send: async () => result, refresh: async () => {} }, ada, grade)
  outbox.setFeedback(ada, grade.line)
  await submit({ ok: false, reason: 'No.', isNotFound: true })
  expect([outbox.feedbackFor(ada), outbox.hasUnsavedInput()]).toEqual([grade.line, true])
  await submit({ ok: true, value: { outcome: 'kept', piece: ada } })
  const changed = { ...ada, grade: { ...grade, line: 'Changed.', atMs: 1 } }
  expect([outbox.feedbackFor(changed), outbox.hasUnsavedInput()]).toEqual(['Changed.', false])
})

describe('GradeOutbox', () => {
  const [ada, ben] = [submission('ada', 1), submission('ben', 2)]
  const grade = { of: 2, level: 'target', line: 'Good.' } as const
  const api = (outcome: GradeResult['outcome'], onRefresh = (): void => {}): GradeApi => ({
    send: async piece => ({ ok: true, value: { outcome, piece } }),
    refresh: async () => onRefresh(),
  })

  test('reports a grade that a resubmission has overtaken, until that student is graded again', async () => {
    const outbox = new GradeOutbox()
    await outbox.submit(api('changed'), ada, grade)
    await outbox.submit(api('kept'), ben, grade)
    expect([outbox.failed.value, outbox.hasUnsavedInput()]).toEqual([[{ submission: ada, reason: null }], true])
    await outbox.submit(api('kept'), ada, grade)
    expect(outbox.hasUnsavedInput()).toBe(false)
  })

  test('shows a grade as pending until the list has been refreshed', async () => {
    const outbox = new GradeOutbox()
    const seen: unknown[] = []
    await outbox.submit(
      api('kept', () => seen.push(outbox.withPendingGrade(ada).grade, outbox.hasUnsavedInput())),
      ada,
      grade,
    )
    expect(seen).toMatchObject([grade, true])
  })

  test.each(['Good. But why?', ''])(
    'retains the feedback %j, typed while an earlier one is being saved',
    async text => {
      const outbox = new GradeOutbox()
      outbox.setFeedback(ada, grade.line)
      await outbox.submit(
        api('kept', () => outbox.setFeedback(ada, text)),
        ada,
        grade,
      )
      expect(outbox.feedbackFor({ ...ada, grade: { ...grade, atMs: 1 } })).toBe(text)
    },
  )

  test('retains typed feedback when its grade is removed', async () => {
    const outbox = new GradeOutbox()
    outbox.setFeedback(ada, grade.line)
    await outbox.submit(api('kept'), ada, { ...grade, level: null })
    expect(outbox.feedbackFor(ada)).toBe(grade.line)
  })
})
