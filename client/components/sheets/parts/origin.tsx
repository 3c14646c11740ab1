import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import { formatClock } from '#shared/i18n/format.ts'
import type { SheetOrigin } from '#shared/lesson/sheets/sheet-work.ts'
import { pathTo } from '../../../navigation/paths.ts'
import { texts } from '#text/sheet'
import { NewTabLink } from '../../controls.tsx'

/** The round that the enclosing worksheet is about. Null for example data. */
export const SheetOriginContext = createContext<SheetOrigin | null>(null)

/**
 * Returns the node that the student played in the round that the enclosing worksheet is about, or null for example
 * data.
 */
export const useOwnNode = (): string | null => useContext(SheetOriginContext)?.node ?? null

/** Links to an instant in the replay of the worksheet's round. Renders nothing if the server has no recording. */
export function ReplayLink({ atMs }: { atMs: number }) {
  const recording = useContext(SheetOriginContext)?.recording ?? null
  if (recording === null) return null
  return (
    <NewTabLink
      class="ws-see"
      href={pathTo(`/replay/${recording}#t=${atMs}`)}
      aria-label={texts.seeItAt({ time: formatClock(atMs, 'm:ss') })}
    >
      {texts.seeIt}
    </NewTabLink>
  )
}

/** Labels a part that uses example data instead of the student's round. */
export const ExampleBadge = () => <small class="ws-not-yours">{texts.notYours}</small>
