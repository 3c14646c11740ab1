import { columnsLike, nameColumns } from './platform.ts'
import type { Platform } from './platform.ts'

const END = 'End-of-Line Indicator'

/**
 * D2L Brightspace's grade import (community.d2l.com/brightspace/kb/articles/3538-importing-grades): `OrgDefinedId` or
 * `Username` and no name, a column `ITEM Points Grade` for each item, and `#` at the end of each row. The `#` before
 * an exported id goes back with it.
 */
export const brightspace: Platform = {
  layoutOf(head) {
    const keys = columnsLike(head, /^Org ?Defined ?Id$/i, /^Username$/i)
    if (keys.length === 0 || !head.some(heading => heading === END || /^Org ?Defined ?Id$/i.test(heading))) return null
    const name = nameColumns(head)
    return { identity: keys, keys, name: name.length > 0 ? name : keys.slice(-1) }
  },
  rows: (head, columns, people) => [
    [...head, ...columns.map(({ title }) => `${title} Points Grade`), END],
    ...people.map(({ identity, points }) => [...identity, ...points, '#']),
  ],
}
