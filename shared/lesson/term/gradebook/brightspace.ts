import type { LearningPlatform } from './platform.ts'

const END_OF_LINE_HEADING = 'End-of-Line Indicator'

/**
 * D2L Brightspace's grade import (community.d2l.com/brightspace/kb/articles/3538-importing-grades): `OrgDefinedId` or
 * `Username` and no name, a column `ITEM Points Grade` for each item, and `#` at the end of each row. The `#` before
 * an exported id goes back with it.
 */
export const brightspace: LearningPlatform = {
  identityColumns(headings) {
    const id = headings.findIndex(heading => /^Org ?Defined ?Id$/i.test(heading))
    const username = headings.findIndex(heading => /^Username$/i.test(heading))
    const isExport = id >= 0 || (username >= 0 && headings.includes(END_OF_LINE_HEADING))
    return isExport ? [id, username].filter(index => index >= 0) : null
  },
  rows: (headings, columns, people) => [
    [...headings, ...columns.map(({ title }) => `${title} Points Grade`), END_OF_LINE_HEADING],
    ...people.map(({ identity, points }) => [...identity, ...points, '#']),
  ],
}
