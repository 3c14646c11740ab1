import { hashOnce } from '../../../sim/engine/hash.ts'
import { brightspace } from './brightspace.ts'
import { canvas } from './canvas.ts'
import { moodle } from './moodle.ts'
import type { Platform } from './platform.ts'
import { readTable } from './read-table.ts'

/** A list is taken for that of the first platform that knows it; Moodle takes nearly any. */
export const platforms = { canvas, brightspace, moodle } as const satisfies Record<string, Platform>
export type PlatformId = keyof typeof platforms

/** A whole gradebook of a course of a thousand is smaller. */
export const ROSTER_BYTES_MAX = 5_000_000
export const PEOPLE_MAX = 2_000

export interface Person {
  /** A hash of what the platform knows them by: a choice can be remembered by it, without a name or an address. */
  key: string
  name: string
  /** The address or the id, which tells two of one name apart. */
  id: string
  /** The cells that go back to the platform. */
  identity: readonly string[]
}

/** The people of a course, as its platform exported them. `head`: the headings of their identities. */
export interface Roster {
  platform: PlatformId
  head: readonly string[]
  people: readonly Person[]
}

/** `not-text`: a workbook, say. `unknown`: no column says who somebody is. */
export type RosterRefusal = 'too-large' | 'not-text' | 'unknown' | 'empty'

/** How a ZIP file begins (.xlsx, .ods), and an old workbook (.xls). */
const WORKBOOKS = [
  [0x50, 0x4b, 0x03, 0x04],
  [0xd0, 0xcf, 0x11, 0xe0],
]

/** Reads a platform's export. Grades in it are not looked at. Who stands in it twice is one person. */
export function readRoster(bytes: Uint8Array): { ok: true; roster: Roster } | { ok: false; why: RosterRefusal } {
  if (bytes.length > ROSTER_BYTES_MAX) return { ok: false, why: 'too-large' }
  if (WORKBOOKS.some(start => start.every((byte, at) => bytes[at] === byte))) return { ok: false, why: 'not-text' }
  const [head = [], ...rows] = readTable(bytes)
  if (rows.length === 0) return { ok: false, why: 'empty' }
  if (rows.length > PEOPLE_MAX) return { ok: false, why: 'too-large' }
  for (const platform of Object.keys(platforms) as PlatformId[]) {
    const layout = platforms[platform].layoutOf(head, rows)
    if (layout === null) continue
    const people = new Map<string, Person>()
    for (const row of rows) {
      const id = cellsAt(row, layout.keys).find(cell => cell !== '')
      if (id === undefined) continue
      // Two hashes: with one, two of a thousand people would be the same in one course of 8,000.
      const key = [id, `${platform} ${id}`].map(text => hashOnce(text).toString(36)).join('-')
      const name = cellsAt(row, layout.name).join(' ').trim()
      people.set(key, { key, name, id, identity: cellsAt(row, layout.identity) })
    }
    if (people.size === 0) return { ok: false, why: 'empty' }
    return { ok: true, roster: { platform, head: cellsAt(head, layout.identity), people: [...people.values()] } }
  }
  return { ok: false, why: 'unknown' }
}

const cellsAt = (row: readonly string[], columns: readonly number[]): string[] => columns.map(at => row[at] ?? '')
