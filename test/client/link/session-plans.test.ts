import { expect, test, vi } from 'vitest'
import {
  deleteSessionPlan,
  saveSessionPlan,
  loadSessionPlans,
  encodeSessionFragment,
  readSessionFile,
  decodeSessionFragment,
  withFreeTitle,
} from '#client/link/storage/session-plans.ts'
import { formatSessionPlanError } from '#client/pages/instructor/session/plans/format-error.ts'
import { CUES_MAX } from '#shared/classroom/session/plan.ts'
import { encodeSessionPlan, parseSessionPlan } from '#shared/lesson/sessions/plan-file.ts'
import { conceptsLecture as lesson, firstLesson, missionLesson } from '#shared/lesson/sessions/presets.ts'
import { courseEntries } from '#shared/missions/registry.ts'

const missionLessons = courseEntries.map(({ id }) => missionLesson(id))
const withStep = (step: object): string =>
  JSON.stringify({ ...lesson, steps: [lesson.steps[0], { ...lesson.steps[1], ...step }] })
const slide = { kind: 'text', title: 'Long', markdown: 'ñ'.repeat(1_500) }
const question = { kind: 'question', text: 'Safe?', options: ['Yes', 'No'] }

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
  ['no steps', JSON.stringify({ ...lesson, steps: [] }), 'The lesson: "steps" must have at least 1 entry.'],
  ['no minutes', withStep({ minutes: 0 }), 'Step 2: "minutes" must be 1 or more.'],
  ['half minutes', withStep({ minutes: 1.5 }), 'Step 2: "minutes" must be a whole number.'],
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
  const result = parseSessionPlan(text)
  expect(result.ok || formatSessionPlanError(result.error)).toContain(expected)
})

test('numbers a title that another saved plan has', () => {
  const saved = { ...lesson, title: 'Monday' }
  const edited = { ...firstLesson, title: 'Monday' }
  vi.stubGlobal('localStorage', { getItem: () => JSON.stringify(saved) })
  expect([firstLesson, saved].map(base => withFreeTitle(edited, base).title)).toEqual(['Monday 2', 'Monday'])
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
