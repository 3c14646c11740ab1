import type { LearningPlatform } from './platform.ts'

/**
 * Canvas's gradebook CSV, as its importer reads it (`lib/gradebook_importer.rb` of instructure/canvas-lms): the
 * export's columns from `Student` to `Section` in their order, a row `Points Possible`, and an empty cell for no grade.
 * A heading that no assignment has becomes a new one.
 */
export const canvas: LearningPlatform = {
  detectLayout(headings) {
    const name = headings[0] === 'LastName' && headings[1] === 'FirstName' ? [1, 0] : [0]
    const section = headings.indexOf('Section')
    if (
      section < 0 ||
      headings[name.length] !== 'ID' ||
      (name.length === 1 && headings[0]?.includes('Student') !== true)
    )
      return null
    return { identity: Array.from({ length: section + 1 }, (_, index) => index), keys: [name.length], name }
  },
  rows: (headings, columns, people) => [
    [...headings, ...columns.map(({ title }) => title)],
    [
      ...headings.map((_, index) => (index === 0 ? 'Points Possible' : null)),
      ...columns.map(({ possible }) => possible),
    ],
    ...people.map(({ identity, points }) => [...identity, ...points]),
  ],
}
