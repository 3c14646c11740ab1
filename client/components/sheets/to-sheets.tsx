import { useLoaded } from '../hooks/use-loaded.ts'
import { keptSeat, seatInAddress } from '../../link/storage/seats.ts'

/** The ways from a class to its worksheets. `mission`: the one that was just played, or null. */
export function ToSheets({ code, mission }: { code: string; mission: string | null }) {
  const parts = useLoaded(
    () => Promise.all([import('./sheet-links.tsx'), import('../../link/page/sheet-address.ts')]),
    [],
  )
  if (parts === null) return null
  const [{ SheetLinks }, { sheetPath }] = parts,
    // A seat travels in an address only where the browser does not keep it.
    seat = seatInAddress(location.hash)?.token === keptSeat(code)?.token ? '' : location.hash
  return <SheetLinks mission={mission} pathOf={sheet => sheetPath({ code, sheet }) + seat} />
}
