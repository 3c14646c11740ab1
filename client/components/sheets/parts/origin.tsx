import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import { clockText } from '#shared/i18n/format.ts'
import type { Origin } from '#shared/lesson/sheets/sheet-work.ts'
import { pathTo } from '../../../link/page/paths.ts'
import { texts } from '../../../texts/sheet.ts'

/** The round that the sheet around is about; null for the example's data. */
export const OriginContext = createContext<Origin | null>(null)

/** The student's node in that round; null for the example's data, in which nobody is "you". */
export const useOwnNode = (): string | null => useContext(OriginContext)?.node ?? null

/** A link to a moment of the round, where the server has its recording. */
export function SeeIt({ atMs }: { atMs: number }) {
  const recording = useContext(OriginContext)?.recording ?? null
  if (recording === null) return null
  return (
    <a
      class="ws-see"
      href={pathTo(`/replay/${recording}#t=${atMs}`)}
      target="_blank"
      rel="noreferrer"
      aria-label={texts.seeItAt(clockText(atMs, 'm:ss'))}
    >
      {texts.seeIt}
    </a>
  )
}

/** Marks a part that is the example's, on a sheet that is otherwise about the student's round. */
export const NotYours = () => <small class="ws-not-yours">{texts.notYours}</small>
