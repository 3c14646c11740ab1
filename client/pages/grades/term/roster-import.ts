import { parseRoster, ROSTER_BYTES_MAX } from '#shared/lesson/term/gradebook/roster.ts'
import type { Roster, RosterError } from '#shared/lesson/term/gradebook/roster.ts'

/** The last roster that was read successfully, and the error of any later file. */
export interface RosterImport {
  roster: Roster | null
  refusal: RosterError | 'unreadable' | null
}

/** Reads a roster file. If it is invalid, returns the previous roster with the error. Never rejects. */
export async function importRosterFile(file: File, { roster }: RosterImport): Promise<RosterImport> {
  const bytes = await file
    .slice(0, ROSTER_BYTES_MAX + 1)
    .arrayBuffer()
    .catch(() => null)
  if (bytes === null) return { roster, refusal: 'unreadable' }
  const result = parseRoster(new Uint8Array(bytes))
  return result.ok ? { roster: result.roster, refusal: null } : { roster, refusal: result.reason }
}
