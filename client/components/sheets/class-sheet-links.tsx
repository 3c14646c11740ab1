import { fetchRounds } from '../../api/rounds.ts'
import { sheetPath } from '../../navigation/sheet-address.ts'
import { findSeatToken, seatFragment } from '../../storage/seats.ts'
import { useLoaded } from '../hooks/use-loaded.ts'
import { SheetLinks } from './sheet-links.tsx'

/**
 * Returns the mission of the latest round played by the student with this seat token, or null if there is none or the
 * request fails.
 */
async function fetchLastMission(code: string, token: string | null): Promise<string | null> {
  const rounds = token === null ? [] : await fetchRounds(code, token)
  return typeof rounds === 'string' ? null : (rounds[0]?.mission ?? null)
}

/** Links to a class's worksheets. `mission` is the one just played, if known. Null links only to the list. */
export function ClassSheetLinks({ code, mission }: { code: string; mission?: string | null | undefined }) {
  const loaded = useLoaded(
    async () => ({ lastMission: mission === undefined ? await fetchLastMission(code, findSeatToken(code)) : mission }),
    [mission],
  )
  if (loaded === null) return null
  const { lastMission } = loaded
  return <SheetLinks mission={lastMission} pathOf={sheet => sheetPath({ code, sheet }) + seatFragment(code)} />
}
