import { expect, test } from 'vitest'
import { assignSheets } from '#shared/classroom/take-home.ts'

test('a worksheet is listed once for each round after which it is assigned', () => {
  const twice = assignSheets(assignSheets([], ['explain', 'detector'], 1), ['explain'], 1)
  expect(assignSheets(twice, ['explain', 'explain'], 2)).toEqual([
    { sheet: 'detector', round: 1 },
    { sheet: 'explain', round: 1 },
    { sheet: 'explain', round: 2 },
  ])
})
