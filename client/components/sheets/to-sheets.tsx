import { fetchRounds } from '../../link/api/rounds.ts'
import { loadSeat, seatInAddress } from '../../link/storage/seats.ts'
import { useLoaded } from '../hooks/use-loaded.ts'

/** Returns the mission of a seat's latest round, or null if there is none or the request fails. */
async function lastPlayed(code: string, token: string | null): Promise<string | null> {
  const rounds = token === null ? [] : await fetchRounds(code, token)
  return typeof rounds === 'string' ? null : (rounds[0]?.mission ?? null)
}

/** Links from a class to its worksheets. `mission` is the mission just played, if the page knows it. */
export function ToSheets({ code, mission }: { code: string; mission?: string }) {
  const storedToken = loadSeat(code)?.token ?? null
  const token = seatInAddress(location.hash)?.token ?? storedToken
  const parts = useLoaded(
    () =>
      Promise.all([
        import('./sheet-links.tsx'),
        import('../../link/page/sheet-address.ts'),
        mission ?? lastPlayed(code, token),
      ]),
    [mission],
  )
  if (parts === null) return null
  const [{ SheetLinks }, { sheetPath }, played] = parts
  // Put the seat token in the URL only if the browser has not stored it.
  const seat = token === storedToken ? '' : location.hash
  return <SheetLinks mission={played} pathOf={sheet => sheetPath({ code, sheet }) + seat} />
}
