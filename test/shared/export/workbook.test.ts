import { expect, test } from 'vitest'
import { writeWorkbook } from '#shared/export/workbook.ts'
import { readWorkbook } from './workbook-reader.ts'

test('a workbook keeps zero apart from an empty cell, and text apart from formulas, numbers and markup', async () => {
  const rows = [[0, null, 7.5, '=1+1', '@SUM(1)', '007', 'Jan 2', '</t><f>1+1</f>&', 'Zoë 李']]
  expect(await readWorkbook(await writeWorkbook([{ name: 'Students', rows }]))).toEqual({ Students: rows })
})
