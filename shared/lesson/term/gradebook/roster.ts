import { hashOneOffText } from '../../../sim/engine/hash.ts'
import { brightspace } from './brightspace.ts'
import { canvas } from './canvas.ts'
import { moodle } from './moodle.ts'
import type { LearningPlatform } from './platform.ts'
import { parseCsv } from './parse-csv.ts'

/** Platforms in detection order. Moodle is last because it accepts almost any table. */
export const platforms = { canvas, brightspace, moodle } as const satisfies Record<string, LearningPlatform>
export type PlatformId = keyof typeof platforms

/** Larger than the full gradebook of a course with a thousand students. */
export const ROSTER_BYTES_MAX = 5_000_000
export const PEOPLE_MAX = 2_000

export interface RosterPerson {
  /** A hash of the platform's identifier, so that a match can be stored without a name or an address. */
  key: string
  name: string
  /** The e-mail address or id, which distinguishes people with the same name. */
  id: string
  /** The cells that are copied into the file for the platform. */
  identity: readonly string[]
}

/** The people of a course, as exported by its learning platform. `headings` belongs to the identity columns. */
export interface Roster {
  platform: PlatformId
  headings: readonly string[]
  people: readonly RosterPerson[]
}

/** `not-text`: e.g. an Excel workbook. `unknown`: no column identifies people. */
export type RosterError = 'too-large' | 'not-text' | 'unknown' | 'empty'

/** Magic numbers of ZIP files (.xlsx, .ods) and of legacy workbooks (.xls). */
const WORKBOOK_SIGNATURES = [
  [0x50, 0x4b, 0x03, 0x04],
  [0xd0, 0xcf, 0x11, 0xe0],
]

/** Parses a platform's export. Ignores grades and merges duplicate rows. */
export function parseRoster(bytes: Uint8Array): { ok: true; roster: Roster } | { ok: false; reason: RosterError } {
  if (bytes.length > ROSTER_BYTES_MAX) return { ok: false, reason: 'too-large' }
  if (WORKBOOK_SIGNATURES.some(start => start.every((byte, index) => bytes[index] === byte)))
    return { ok: false, reason: 'not-text' }
  const [headings = [], ...rows] = parseCsv(bytes)
  if (rows.length === 0) return { ok: false, reason: 'empty' }
  if (rows.length > PEOPLE_MAX) return { ok: false, reason: 'too-large' }
  for (const platform of Object.keys(platforms) as PlatformId[]) {
    const layout = platforms[platform].detectLayout(headings, rows)
    if (layout === null) continue
    const people = new Map<string, RosterPerson>()
    for (const row of rows) {
      const id = cellsAt(row, layout.keys).find(cell => cell !== '')
      if (id === undefined) continue
      // With a single hash, one in 8,000 courses of a thousand people would have a collision.
      const key = [id, `${platform} ${id}`].map(text => hashOneOffText(text).toString(36)).join('-')
      const name = cellsAt(row, layout.name).join(' ').trim()
      people.set(key, { key, name, id, identity: cellsAt(row, layout.identity) })
    }
    if (people.size === 0) return { ok: false, reason: 'empty' }
    return {
      ok: true,
      roster: { platform, headings: cellsAt(headings, layout.identity), people: [...people.values()] },
    }
  }
  return { ok: false, reason: 'unknown' }
}

const cellsAt = (row: readonly string[], columns: readonly number[]): string[] => columns.map(index => row[index] ?? '')
