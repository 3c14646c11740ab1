import type { LearningPlatform } from './platform.ts'

/**
 * Canvas's gradebook CSV, as its importer reads it (`lib/gradebook_importer.rb` of instructure/canvas-lms): the
 * export's columns from `Student` to `Section` in their order, a row `Points Possible`, and an empty cell for no grade.
 * A heading that no assignment has becomes a new one.
 */
export const canvas: LearningPlatform = {
  identityColumns(headings) {
    const hasSplitName = headings[0] === 'LastName' && headings[1] === 'FirstName'
    const hasName = hasSplitName || headings[0]?.includes('Student') === true
    const section = headings.indexOf('Section')
    if (!hasName || section < 0 || headings[hasSplitName ? 2 : 1] !== 'ID') return null
    return Array.from({ length: section + 1 }, (_, index) => index)
  },
  // The rows with points possible and the posting policy have no id.
  isPerson: (headings, row) => (row[headings.indexOf('ID')] ?? '') !== '',
  rows: (headings, columns, people) => [
    [...headings, ...columns.map(({ title }) => title)],
    [
      ...headings.map((_, index) => (index === 0 ? 'Points Possible' : null)),
      ...columns.map(({ possible }) => possible),
    ],
    ...people.map(({ identity, points }) => [...identity, ...points]),
  ],
}
