import { expect, test, vi } from 'vitest'
import {
  deleteSessionPlan,
  saveSessionPlan,
  loadSessionPlans,
  encodeSessionFragment,
  readSessionFile,
  decodeSessionFragment,
} from '#client/link/storage/session-plans.ts'
import { formatSessionPlanError } from '#client/pages/instructor/session/plans/format-error.ts'
import { SESSION_BYTES_MAX, STEPS_MAX } from '#shared/classroom/session/plan.ts'
import { encodeSessionPlan, parseSessionPlan } from '#shared/lesson/sessions/plan-file.ts'
import { conceptsLecture as lesson, firstLesson, missionLesson } from '#shared/lesson/sessions/presets.ts'
import { courseEntries } from '#shared/missions/registry.ts'

const missionLessons = courseEntries.map(({ id }) => missionLesson(id))
const withStep = (step: object): string =>
  JSON.stringify({ ...lesson, steps: [lesson.steps[0], { ...lesson.steps[1], ...step }] })
const longStep = { ...lesson.steps[0], say: 'ñ'.repeat(200), students: 'ñ'.repeat(200) }

test('a plan round-trips through a file and a link', async () => {
  for (const plan of [lesson, firstLesson, ...missionLessons, { ...lesson, title: 'Año “2”' }]) {
    expect(await readSessionFile(new Blob([`\uFEFF${encodeSessionPlan(plan)}`]))).toEqual({ ok: true, plan })
    expect(await decodeSessionFragment((await encodeSessionFragment(plan)) ?? '')).toEqual({ ok: true, plan })
  }
  expect(await decodeSessionFragment((await encodeSessionFragment(lesson))?.slice(0, -9) ?? '')).toBeNull()
})

test('reads a plan whose steps name a script, as earlier versions wrote them', () =>
  expect(parseSessionPlan(withStep({ script: 'first-concepts' }))).toEqual({
    ok: true,
    plan: { ...lesson, steps: lesson.steps.slice(0, 2) },
  }))

test.each([
  ['a picture', '\u0089PNG', 'a JSON file was expected'],
  ['a chaos plan', '{"format":"netsplit-plan/1"}', 'its "format" must be "netsplit-session/1"'],
  ['nothing', 'null', 'its "format" must be'],
  ['no steps', JSON.stringify({ ...lesson, steps: [] }), 'The lesson plan: "steps" must have at least 1 entry.'],
  ['no minutes', withStep({ minutes: 0 }), 'Step 2: "minutes" must be 1 or more.'],
  ['half minutes', withStep({ minutes: 1.5 }), 'Step 2: "minutes" must be a whole number.'],
  ['a speech', withStep({ say: 'x'.repeat(201) }), 'Step 2: "say" may have 200 characters at most.'],
  ['a slip of the pen', withStep({ minuts: 3 }), 'Step 2 must not have a field "minuts".'],
  ['another kind', withStep({ cues: [{ kind: 'film' }] }), 'Step 2: "cues.1.kind" must be one of: card, sheet,'],
  [
    'another card',
    withStep({ cues: [{ kind: 'card', card: 'zab' }] }),
    'There is no card "zab". Use one of: definition,',
  ],
  [
    'a mission to come',
    JSON.stringify({ ...lesson, mission: { ...lesson.mission, missionId: 'warp' } }),
    'no mission "warp"',
  ],
  [
    'more than a message holds',
    JSON.stringify({ ...lesson, steps: Array.from({ length: STEPS_MAX }, () => longStep) }),
    `${SESSION_BYTES_MAX} bytes`,
  ],
  ['a book', ' '.repeat(100_000), 'too large'],
])('rejects %s with an explanation', (_what, text, expected) => {
  const result = parseSessionPlan(text)
  expect(result.ok || formatSessionPlanError(result.error)).toContain(expected)
})

test('stores plans by title and preserves one that this version cannot read', () => {
  let text = '{"format":"netsplit-session/2"}'
  vi.stubGlobal('localStorage', { getItem: () => text, setItem: (_key: string, next: string) => (text = next) })
  for (const title of ['Monday', 'Friday', 'Monday']) expect(saveSessionPlan({ ...lesson, title })).toBe(true)
  expect(loadSessionPlans().map(({ title }) => title)).toEqual(['Monday', 'Friday'])
  for (const plan of loadSessionPlans()) deleteSessionPlan(plan)
  expect(text).toBe('{"format":"netsplit-session/2"}')
  vi.stubGlobal('localStorage', undefined)
  expect([saveSessionPlan(lesson), loadSessionPlans()]).toEqual([false, []])
})
