import { findColumns, nameColumns } from './platform.ts'
import type { LearningPlatform } from './platform.ts'

const END_OF_LINE_HEADING = 'End-of-Line Indicator'

/**
 * D2L Brightspace's grade import (community.d2l.com/brightspace/kb/articles/3538-importing-grades): `OrgDefinedId` or
 * `Username` and no name, a column `ITEM Points Grade` for each item, and `#` at the end of each row. The `#` before
 * an exported id goes back with it.
 */
export const brightspace: LearningPlatform = {
  detectLayout(headings) {
    const keys = findColumns(headings, /^Org ?Defined ?Id$/i, /^Username$/i)
    if (
      keys.length === 0 ||
      !headings.some(heading => heading === END_OF_LINE_HEADING || /^Org ?Defined ?Id$/i.test(heading))
    )
      return null
    const name = nameColumns(headings)
    return { identity: keys, keys, name: name.length > 0 ? name : keys.slice(-1) }
  },
  rows: (headings, columns, people) => [
    [...headings, ...columns.map(({ title }) => `${title} Points Grade`), END_OF_LINE_HEADING],
    ...people.map(({ identity, points }) => [...identity, ...points, '#']),
  ],
}
