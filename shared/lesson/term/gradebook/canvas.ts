import type { Platform } from './platform.ts'

/**
 * Canvas's gradebook CSV, as its importer reads it (`lib/gradebook_importer.rb` of instructure/canvas-lms): the
 * export's columns from `Student` to `Section` in their order, a row `Points Possible`, and an empty cell for no grade.
 * A heading that no assignment has becomes a new one.
 */
export const canvas: Platform = {
  layoutOf(head) {
    const name = head[0] === 'LastName' && head[1] === 'FirstName' ? [1, 0] : [0]
    const section = head.indexOf('Section')
    if (section < 0 || head[name.length] !== 'ID' || (name.length === 1 && head[0]?.includes('Student') !== true))
      return null
    return { identity: Array.from({ length: section + 1 }, (_, at) => at), keys: [name.length], name }
  },
  rows: (head, columns, people) => [
    [...head, ...columns.map(({ title }) => title)],
    [...head.map((_, at) => (at === 0 ? 'Points Possible' : null)), ...columns.map(({ possible }) => possible)],
    ...people.map(({ identity, points }) => [...identity, ...points]),
  ],
}
