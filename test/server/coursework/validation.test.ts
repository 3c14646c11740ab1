import { describe, expect, test } from 'vitest'
import { withExercise, withExerciseChange } from '#server/coursework/homework.ts'
import { parseExercise, parseExerciseChange, parseGrade, parsePieceWrite } from '#server/coursework/parse.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import { firstMission } from '#shared/missions/index.ts'
import { CONTENT_DEPTH_MAX, FEEDBACK_LENGTH_MAX } from '#shared/wire/work.ts'
import { EXERCISE } from './work-fixtures.ts'

const { id, ...SPEC } = EXERCISE

describe('a request body', () => {
  const nested = (depth: number): string => '['.repeat(depth) + ']'.repeat(depth)
  const write = (json: string) =>
    parsePieceWrite({ baseRevision: 0, writer: 'laptop', count: 1, submit: false, content: JSON.parse(json) })
  const grade = (line: string) => parseGrade({ of: 1, level: 'target', line })

  test.each([
    ['too deep content', write(nested(CONTENT_DEPTH_MAX)), write(nested(CONTENT_DEPTH_MAX + 1))],
    ['a nested __proto__', write('[{"proto":1}]'), write('[{"__proto__":1}]')],
    ['null as its content', write('[null]'), write('null')],
    ['too long feedback', grade('a'.repeat(FEEDBACK_LENGTH_MAX)), grade('a'.repeat(FEEDBACK_LENGTH_MAX + 1))],
    [
      'a site that is no web address',
      parseExercise({ ...SPEC, site: 'https://school.example' }),
      parseExercise({ ...SPEC, site: 'javascript:alert(1)' }),
    ],
    ['a new seed for homework', parseExerciseChange({ dueAtMs: 1 }), parseExerciseChange({ dueAtMs: 1, seed: 1 })],
  ])('is refused with %s', (_title, valid, invalid) => expect([valid.ok, invalid.ok]).toEqual([true, false]))
})

describe('homework', () => {
  const record = { ...createClassRecord(firstMission, 'Class'), exercises: [EXERCISE, { ...EXERCISE, id: 'other' }] }

  test.each([
    [{ nodes: 1 }, 'cluster-size-out-of-range'],
    [{ nodes: 99 }, 'cluster-size-out-of-range'],
    [{ role: 'constructor' }, 'role-not-found'],
    [{ sheets: ['partition-table', 'partition-table'] }, 'invalid-sheet-list'],
    [{ sheets: ['partition-table', 'stamps'] }, 'invalid-sheet-list'],
  ])('with %j is refused as %s', (fields, code) =>
    expect(withExercise(record, 'new', { ...SPEC, ...fields })).toMatchObject({ reason: { code } }),
  )

  test('is changed and withdrawn without affecting other homework', () =>
    expect([withExerciseChange(record, id, { dueAtMs: 9 }), withExerciseChange(record, id, null)]).toMatchObject([
      { record: { exercises: [{ dueAtMs: 9 }, { dueAtMs: EXERCISE.dueAtMs }] } },
      { record: { exercises: [{ id: 'other' }] } },
    ]))
})
