import { fetchRounds } from '../../link/api/rounds.ts'
import { findSeatToken, seatFragment } from '../../link/storage/seats.ts'
import { useLoaded } from '../hooks/use-loaded.ts'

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
    () =>
      Promise.all([
        import('./sheet-links.tsx'),
        import('../../link/page/sheet-address.ts'),
        mission === undefined ? fetchLastMission(code, findSeatToken(code)) : mission,
      ]),
    [mission],
  )
  if (loaded === null) return null
  const [{ SheetLinks }, { sheetPath }, lastMission] = loaded
  return <SheetLinks mission={lastMission} pathOf={sheet => sheetPath({ code, sheet }) + seatFragment(code)} />
}
