import { askRounds } from '../../link/api/rounds.ts'
import { keptSeat, seatInAddress } from '../../link/storage/seats.ts'
import { useLoaded } from '../hooks/use-loaded.ts'

/** The mission of the latest round of a seat; null where there is none, or the server does not tell. */
async function lastPlayed(code: string, token: string | null): Promise<string | null> {
  const rounds = token === null ? [] : await askRounds(code, token)
  return typeof rounds === 'string' ? null : (rounds[0]?.scenario ?? null)
}

/** The ways from a class to its worksheets. `mission`: the one that was just played, where the page knows it. */
export function ToSheets({ code, mission }: { code: string; mission?: string }) {
  const kept = keptSeat(code)?.token ?? null
  const token = seatInAddress(location.hash)?.token ?? kept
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
  // A seat travels in an address only where the browser does not keep it.
  const seat = token === kept ? '' : location.hash
  return <SheetLinks mission={played} pathOf={sheet => sheetPath({ code, sheet }) + seat} />
}
