import type { ComponentChildren } from 'preact'
import { formatDuration } from '#shared/i18n/format.ts'
import { Button } from '../../components/controls.tsx'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { useTick } from '../../components/hooks/use-tick.ts'
import { missionName, PrintedSheet } from '../../components/sheets/desk/printed-sheet.tsx'
import { SheetDesk } from '../../components/sheets/desk/sheet-desk.tsx'
import { pathTo } from '../../link/page/paths.ts'
import { sheetPath } from '../../link/page/sheet-address.ts'
import type { SheetAddress } from '../../link/page/sheet-address.ts'
import { texts } from '../../texts/sheet.ts'
import { BackToClass, useClassNow } from './back-to-class.tsx'
import { Frame } from './frame.tsx'
import type { OpenSheet } from './open.ts'

/** A deadline further than this from now comes from a stale URL and is not displayed. */
const TIME_SHOWN_MS_MAX = 3_600_000

/**
 * Returns how far the server's clock is ahead of the browser's. Uses the `Date` header, so it is accurate to a second.
 */
async function serverAheadMs(): Promise<number> {
  const answer = await fetch(pathTo('/sheet'), { method: 'HEAD', cache: 'no-store' }).catch(() => null)
  const serverMs = Date.parse(answer?.headers.get('date') ?? '')
  return Number.isNaN(serverMs) ? 0 : serverMs - Date.now()
}

function TimeLeft({ untilMs }: { untilMs: number }) {
  useTick(1_000)
  const aheadMs = useLoaded(serverAheadMs, [])
  const leftMs = untilMs - Date.now() - (aheadMs ?? 0)
  if (aheadMs === null || Math.abs(leftMs) > TIME_SHOWN_MS_MAX) return null
  return leftMs <= 0 ? (
    <span role="status">{texts.timeOver}</span>
  ) : (
    <span role="timer">
      <b class="sheet-time">{formatDuration(leftMs)}</b> <small>{texts.left}</small>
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
export function SheetPage({ sheet: { keeper, fresh }, address, name, children }: SheetPageProps) {
  const work = keeper.work.value
  const { from } = work
  const { code, isHanded = false } = address
  const now = useClassNow(address)
  return (
    <>
      <Frame
        notice={code !== undefined && <BackToClass code={code} now={now} keeper={keeper} />}
        left={
          <>
            <b>{texts.sheet}</b>
            {from !== null && <span class="sheet-aside">{texts.fromRound(missionName(from.mission))}</span>}
            {now.untilMs !== null && <TimeLeft untilMs={now.untilMs} />}
          </>
        }
        right={
          <>
            <span class="sheet-aside">
              <bdi>{name}</bdi>
              {from !== null && `${name === '' ? '' : ', '}${texts.youWere(from.node)}`}
            </span>
            <a href={sheetPath({ code, isHanded }) + location.hash}>{texts.all}</a>
            <Button onClick={() => print()}>{texts.print}</Button>
          </>
        }
      >
        <SheetDesk keeper={keeper} fresh={fresh}>
          {children}
        </SheetDesk>
      </Frame>
      <PrintedSheet work={work} name={name} />
    </>
  )
}
