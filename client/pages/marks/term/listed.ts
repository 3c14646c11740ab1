import { readRoster, ROSTER_BYTES_MAX } from '#shared/lesson/term/gradebook/roster.ts'
import type { Roster, RosterRefusal } from '#shared/lesson/term/gradebook/roster.ts'

/** The list that was read last, and what was wrong with a file that came after it. */
export interface Listed {
  roster: Roster | null
  refusal: RosterRefusal | 'unreadable' | null
}

/** Reads a file that the lecturer chose. One that is refused leaves the list as it was. Never rejects. */
export async function listedAfter(file: File, { roster }: Listed): Promise<Listed> {
  const bytes = await file
    .slice(0, ROSTER_BYTES_MAX + 1)
    .arrayBuffer()
    .catch(() => null)
  if (bytes === null) return { roster, refusal: 'unreadable' }
  const read = readRoster(new Uint8Array(bytes))
  return read.ok ? { roster: read.roster, refusal: null } : { roster, refusal: read.why }
}
