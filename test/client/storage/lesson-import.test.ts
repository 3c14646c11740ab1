import { deflateRawSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { readLessonsFile, decodeLessonFragment } from '#client/storage/lesson-import.ts'
import { formatLessonPlanError } from '#client/pages/instructor/lesson/plans/format-error.ts'
import { formatLessonsFileError } from '#client/pages/instructor/lesson/plans/import-lessons.ts'
import { CUES_MAX, SAVED_LESSONS_MAX } from '#shared/classroom/lesson/plan.ts'
import { lessonsFileOf } from '#shared/lesson/plans/lessons-file.ts'
import { encodeLessonPlan, parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { conceptsLecture as lesson, firstLesson, missionLesson } from '#shared/lesson/plans/presets.ts'
import { missionTopics } from '#shared/lesson/topics.ts'

const missionLessons = missionTopics.map(({ id }) => missionLesson(id))
const withStep = (step: object): string =>
  JSON.stringify({ ...lesson, steps: [lesson.steps[0], { ...lesson.steps[1], ...step }] })
const slide = { kind: 'text', title: 'Long', markdown: 'ñ'.repeat(1_500) }
const question = { kind: 'question', text: 'Safe?', options: ['Yes', 'No'] }

test('a plan round-trips through a file', async () => {
  for (const plan of [lesson, firstLesson, ...missionLessons, { ...lesson, title: 'Año “2”' }]) {
    expect(await readLessonsFile(new Blob([`\uFEFF${encodeLessonPlan(plan)}`]))).toEqual({ ok: true, plans: [plan] })
  }
})

const accented = { ...lesson, title: 'Quórum' }

test('reads a file in UTF-16 with a byte order mark', async () => {
  const bytes = Buffer.from(`\uFEFF${encodeLessonPlan(accented)}`, 'utf16le')
  expect(await readLessonsFile(new Blob([bytes]))).toEqual({ ok: true, plans: [accented] })
})

const fileOf = (...lessons: unknown[]): string => JSON.stringify({ ...lessonsFileOf([]), lessons }, null, 2)

test.each(['utf8', 'utf16le'] as const)('reads all lessons in order from %s with Windows line ends', async encoding => {
  const plans = [accented, firstLesson, ...missionLessons]
  const bytes = Buffer.from(`\uFEFF${fileOf(...plans).replaceAll('\n', '\r\n')}`, encoding)
  expect(await readLessonsFile(new Blob([bytes]))).toEqual({ ok: true, plans })
})

test.each([
  ['a bad lesson', fileOf(lesson, { ...accented, steps: [] }), '“Quórum” cannot be read. The lesson: "steps" must'],
  ['a bad lesson without a title', fileOf(lesson, null), 'Lesson 2 cannot be read.'],
  ['no lessons', fileOf(), 'no lessons'],
  ['too many lessons', fileOf(...Array.from({ length: SAVED_LESSONS_MAX + 1 }, () => lesson)), 'may have 50 lessons'],
])('refuses a whole file with %s', async (_what, text, expected) => {
  const result = await readLessonsFile(new Blob([text]))
  expect(result?.ok === false && formatLessonsFileError(result.error)).toContain(expected)
})

test('refuses a file in Windows-1252, and names the encoding that it needs', async () => {
  const result = await readLessonsFile(new Blob([Buffer.from(encodeLessonPlan(accented), 'latin1')]))
  expect(result?.ok === false && formatLessonsFileError(result.error)).toContain('UTF-8')
})

test.each([
  [200, 400],
  [400, 1],
])('gives the limits for a lesson of %i slides of %i bytes', (count, bytes) => {
  const cues = Array.from({ length: 50 }, () => ({ ...slide, markdown: 'x'.repeat(bytes) }))
  const steps = Array.from({ length: count / cues.length }, () => ({ kind: 'concepts', minutes: 50, cues }))
  const result = parseLessonPlan(JSON.stringify({ ...lesson, steps }))
  expect(result.ok || formatLessonPlanError(result.error)).toMatch(/60 kB.* 390 slides/)
})

test('rejects a link that was cut off', async () => {
  const fragment = `#session=${deflateRawSync(JSON.stringify(lesson)).toString('base64url')}`
  expect(await decodeLessonFragment(fragment.slice(0, -9))).toBeNull()
})

test('reads a plan whose steps name a script, as earlier versions wrote them', () =>
  expect(parseLessonPlan(withStep({ script: 'first-concepts' }))).toEqual({
    ok: true,
    plan: { ...lesson, steps: lesson.steps.slice(0, 2) },
  }))

test.each([
  ['a picture', '\u0089PNG', 'a JSON file was expected'],
  ['a chaos plan', '{"format":"netsplit-plan/1"}', 'its "format" must be "netsplit-session/1"'],
  ['nothing', 'null', 'its "format" must be'],
  ['no steps', JSON.stringify({ ...lesson, steps: [] }), 'The lesson: "steps" must have at least 1 entry.'],
  ['no minutes', withStep({ minutes: 0 }), 'Step 2: "minutes" must be 1 or more.'],
  ['quarter minutes', withStep({ minutes: 1.25 }), 'Step 2: "minutes" must be a multiple of 0.5.'],
  ['a speech', withStep({ say: 'x'.repeat(201) }), 'Step 2: "say" may have 200 characters at most.'],
  ['a slip of the pen', withStep({ minuts: 3 }), 'Step 2 must not have a field "minuts".'],
  ['another kind', withStep({ cues: [{ kind: 'film' }] }), 'Step 2, item 1: "kind" must be one of: card, sheet,'],
  [
    'an empty slide',
    withStep({ cues: [slide, { ...slide, title: ' ', markdown: '' }] }),
    'item 2: "title" must not be empty.',
  ],
  ['one option', withStep({ cues: [{ ...question, options: ['Yes'] }] }), '"options" must have at least 2 entries.'],
  ['equal options', withStep({ cues: [{ ...question, options: ['Yes', 'Yes '] }] }), 'the same entry twice'],
  [
    'an answer that is no option',
    withStep({ cues: [{ ...question, right: { option: 2, why: '' } }] }),
    '"right.option" must be 1 or less.',
  ],
  [
    'another card',
    withStep({ cues: [{ kind: 'card', card: 'zab' }] }),
    'Step 2, item 1: there is no card "zab". Use one of: definition,',
  ],
  [
    'a mission to come',
    JSON.stringify({ ...lesson, mission: { ...lesson.mission, missionId: 'warp' } }),
    'no mission "warp"',
  ],
  ['more than a message holds', withStep({ cues: Array.from({ length: CUES_MAX }, () => slide) }), '60 kB'],
  ['a book', ' '.repeat(300_000), 'too large'],
])('rejects %s with an explanation', (_what, text, expected) => {
  const result = parseLessonPlan(text)
  expect(result.ok || formatLessonPlanError(result.error)).toContain(expected)
})
