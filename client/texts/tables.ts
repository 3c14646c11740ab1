import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text of the dialog that saves tables as CSV files. */
export const english = {
  title: 'Tables for a spreadsheet',
  close: 'Close',
  oneEach: 'Each table is one CSV file.',
  numbers: 'My spreadsheet writes numbers as',
  dialects: { point: '1.5', comma: '1,5', swiss: '1.5 (Switzerland)' },
  separators: { ',': 'Commas stand between the columns.', ';': 'Semicolons stand between the columns.' },
  hint: 'If everything lands in one column, choose another one here.',
}

export const texts: Translation<typeof english> = language === 'en' ? english : (await import('./es/tables.ts')).texts
