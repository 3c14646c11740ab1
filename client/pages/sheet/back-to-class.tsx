import { useEffect, useState } from 'preact/hooks'
import { Button } from '../../components/controls.tsx'
import { hearClass } from '../../link/page/class-tab.ts'
import type { ClassNews } from '../../link/page/class-tab.ts'
import { pathTo } from '../../link/page/paths.ts'
import type { SheetAddress } from '../../link/page/sheet-address.ts'
import type { SheetKeeper } from '../../model/sheets/keeper.ts'
import { texts } from '../../texts/sheet.ts'

/** Longest wait for the server to store the draft before returning to the class. */
const SAVE_WAIT_MS_MAX = 1_500

/** The class's state, as a worksheet tab sees it. */
export interface ClassNow {
  /** Null while no tab of this browser is in the class. */
  news: ClassNews | null
  /** True if the instructor presented this sheet and has since moved on. */
  hasGoneOn: boolean
  /** Deadline for this sheet in epoch ms, by the server's clock. Null if there is none. */
  untilMs: number | null
}

export function useClassNow({ code, sheet, untilMs }: SheetAddress): ClassNow {
  const [news, setNews] = useState<ClassNews | null>(null)
  const [wasShown, setWasShown] = useState(untilMs !== undefined)
  const isShown = news?.sheets.some(one => one === sheet) === true
  useEffect(() => (code === undefined ? undefined : hearClass(code, setNews)), [code])
  useEffect(() => {
    if (isShown) setWasShown(true)
  }, [isShown])
  if (news === null) return { news, hasGoneOn: false, untilMs: untilMs ?? null }
  return { news, hasGoneOn: wasShown && !isShown, untilMs: isShown ? news.untilMs : null }
}

interface BackProps {
  code: string
  now: ClassNow
  keeper: SheetKeeper
}

/** Offers a way back when the class needs the student, or when the sheet has been submitted during a class. */
export function BackToClass({ code, now: { news, hasGoneOn, untilMs }, keeper }: BackProps) {
  const head = keeper.head.value
  const isHanded = head !== null && head.handed !== null && !head.hasDraft && !keeper.isAhead.value
  const why = news?.calls ?? (hasGoneOn ? 'goneOn' : isHanded && (news !== null || untilMs !== null) ? 'handed' : null)
  const goBack = async (): Promise<void> => {
    // If the draft is stored in the browser, do not wait long for a slow server.
    const saved = keeper.save()
    await (keeper.isInBrowser.value
      ? Promise.race([saved, new Promise(done => setTimeout(done, SAVE_WAIT_MS_MAX))])
      : saved)
    if (news !== null) window.close()
    // If the browser refuses to close the tab, the seat moves to this tab.
    if (!window.closed) location.assign(pathTo(`/play?code=${code}`) + location.hash)
  }
  return (
    <div class="sheet-back" role="status">
      {why !== null && (
        <p class={why === 'handed' ? undefined : 'is-called'}>
          <span>
            <b>{texts.back[why]}</b> {!isHanded && keeper.saveState.value !== 'nowhere' && texts.back.kept}
          </span>
          <Button kind="primary" icon="left" onClick={() => void goBack()}>
            {texts.back.key}
          </Button>
        </p>
      )}
    </div>
  )
}
