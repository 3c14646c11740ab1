import { expect, test } from 'vitest'
import { SHEET_IDS } from '#shared/lesson/sheets/ids.ts'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import { createSheetWork, isWorkedExample, parseSheetWork } from '#shared/lesson/sheets/sheet-work.ts'

const invented = { mission: 'election', recording: null, cluster: 'Invented', round: 1, node: 'A' }

/** Returns the same JSON with the fields of every object in reverse order. */
const reorder = (value: unknown): unknown =>
  JSON.parse(JSON.stringify(value), (_key, item: unknown) =>
    typeof item === 'object' && item !== null && !Array.isArray(item)
      ? Object.fromEntries(Object.entries(item).toReversed())
      : item,
  )

test.for(SHEET_IDS)('the example data of %s never counts as a round of the student', id => {
  const { examplePrefill, practicePrefill = examplePrefill } = sheetOf(id)
  for (const given of [examplePrefill, practicePrefill]) {
    const work = { sheet: id, from: invented, given: reorder(given), answers: sheetOf(id).blank(given) }
    expect(parseSheetWork(work)).toMatchObject({ ok: true, work: { from: null } })
  }
})

test('tells the worked example from the problem that a student without a round gets', () => {
  const practice = createSheetWork('stamps')
  const copied = parseSheetWork({ ...practice, given: sheetOf('stamps').examplePrefill })
  expect([isWorkedExample(practice), copied.ok && isWorkedExample(copied.work)]).toEqual([false, true])
})
