import type { ComponentChildren } from 'preact'
import { formatDuration } from '#shared/i18n/format.ts'
import { Button } from '../../components/controls.tsx'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { useTick } from '../../components/hooks/use-tick.ts'
import { missionName, PrintedSheet } from '../../components/sheets/desk/printed-sheet.tsx'
import { SheetEditor } from '../../components/sheets/desk/sheet-desk.tsx'
import { pathTo } from '../../link/page/paths.ts'
import { sheetPath } from '../../link/page/sheet-address.ts'
import type { SheetAddress } from '../../link/page/sheet-address.ts'
import { texts } from '../../texts/sheet.ts'
import { BackToClass, useClassState } from './back-to-class.tsx'
import { Frame } from './frame.tsx'
import type { OpenSheet } from './open.ts'

/** A deadline further than this from now comes from a stale URL and is not displayed. */
const COUNTDOWN_MS_MAX = 3_600_000

/**
 * Returns how far the server's clock is ahead of the browser's. Uses the `Date` header, so it is accurate to a second.
 */
async function fetchClockOffsetMs(): Promise<number> {
  const response = await fetch(pathTo('/sheet'), { method: 'HEAD', cache: 'no-store' }).catch(() => null)
  const serverMs = Date.parse(response?.headers.get('date') ?? '')
  return Number.isNaN(serverMs) ? 0 : serverMs - Date.now()
}

function TimeLeft({ untilMs }: { untilMs: number }) {
  useTick(1_000)
  const offsetMs = useLoaded(fetchClockOffsetMs, [])
  const remainingMs = untilMs - Date.now() - (offsetMs ?? 0)
  if (offsetMs === null || Math.abs(remainingMs) > COUNTDOWN_MS_MAX) return null
  return remainingMs <= 0 ? (
    <span role="status">{texts.timeOver}</span>
  ) : (
    <span role="timer">
      <b class="sheet-time">{formatDuration(remainingMs)}</b> <small>{texts.left}</small>
    </span>
  )
}

export interface SheetPageProps {
  sheet: OpenSheet
  address: SheetAddress
  /** The student's name, or empty without a class. */
  name: string
  children: ComponentChildren
}

/** One worksheet, in an editable and a printable version. */
export function SheetPage({ sheet: { store, blankWork }, address, name, children }: SheetPageProps) {
  const work = store.work.value
  const { from } = work
  const { code, isHandedOver = false } = address
  const classState = useClassState(address)
  return (
    <>
      <Frame
        notice={code !== undefined && <BackToClass code={code} classState={classState} store={store} />}
        left={
          <>
            <b>{texts.sheet}</b>
            {from !== null && <span class="sheet-aside">{texts.fromRound(missionName(from.mission))}</span>}
            {classState.untilMs !== null && <TimeLeft untilMs={classState.untilMs} />}
          </>
        }
        right={
          <>
            <span class="sheet-aside">
              <bdi>{name}</bdi>
              {from !== null && `${name === '' ? '' : ', '}${texts.youWere(from.node)}`}
            </span>
            <a href={sheetPath({ code, isHandedOver }) + location.hash}>{texts.all}</a>
            <Button onClick={() => print()}>{texts.print}</Button>
          </>
        }
      >
        <SheetEditor store={store} initialWork={blankWork}>
          {children}
        </SheetEditor>
      </Frame>
      <PrintedSheet work={work} name={name} />
    </>
  )
}
