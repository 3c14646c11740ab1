import { expect, test } from 'vitest'
import { exercisesDue } from '#shared/classroom/exercises.ts'

test('the homework that is due is the next three, soonest first', () => {
  const exercise = { id: 'a', mission: 'cap', level: 'L2', nodes: 5, sheets: [] } as const
  const term = [40, 9, 30, 10, 20].map(dueAtMs => ({ ...exercise, dueAtMs }))
  expect(exercisesDue(term, 10).map(({ dueAtMs }) => dueAtMs)).toEqual([10, 20, 30])
})
