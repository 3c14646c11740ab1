import { useEffect, useState } from 'preact/hooks'
import { Button } from '../../components/controls.tsx'
import { subscribeToClass } from '../../link/page/class-tab.ts'
import type { ClassStatus } from '../../link/page/class-tab.ts'
import { pathTo } from '../../link/page/paths.ts'
import type { SheetAddress } from '../../link/page/sheet-address.ts'
import type { SheetSync } from '../../model/sheets/keeper.ts'
import { texts } from '../../texts/sheet.ts'

/** Longest wait for the server to store the draft before returning to the class. */
const SAVE_WAIT_MS_MAX = 1_500

/** The class's state, as a worksheet tab sees it. */
export interface ClassState {
  /** Null while no tab of this browser is in the class. */
  status: ClassStatus | null
  /** True if the instructor presented this sheet and has since moved on. */
  hasMovedOn: boolean
  /** Deadline for this sheet in epoch ms, by the server's clock. Null if there is none. */
  untilMs: number | null
}

export function useClassState({ code, sheet, untilMs }: SheetAddress): ClassState {
  const [status, setStatus] = useState<ClassStatus | null>(null)
  const [wasPresented, setWasPresented] = useState(untilMs !== undefined)
  const isPresented = status?.sheets.some(sheetId => sheetId === sheet) === true
  useEffect(() => (code === undefined ? undefined : subscribeToClass(code, setStatus)), [code])
  useEffect(() => {
    if (isPresented) setWasPresented(true)
  }, [isPresented])
  if (status === null) return { status, hasMovedOn: false, untilMs: untilMs ?? null }
  return { status, hasMovedOn: wasPresented && !isPresented, untilMs: isPresented ? status.deadlineMs : null }
}

interface BackToClassProps {
  code: string
  classState: ClassState
  store: SheetSync
}

/** Offers a way back when the class needs the student, or when the sheet has been submitted during a class. */
export function BackToClass({ code, classState: { status, hasMovedOn, untilMs }, store }: BackToClassProps) {
  const head = store.summary.value
  const isSubmitted = head !== null && head.handed !== null && !head.hasDraft && !store.isDirty.value
  const reason =
    status?.attention ??
    (hasMovedOn ? 'goneOn' : isSubmitted && (status !== null || untilMs !== null) ? 'handed' : null)
  const goBack = async (): Promise<void> => {
    // If the draft is stored in the browser, do not wait long for a slow server.
    const saved = store.save()
    await (store.isInBrowser.value
      ? Promise.race([saved, new Promise(resolve => setTimeout(resolve, SAVE_WAIT_MS_MAX))])
      : saved)
    if (status !== null) window.close()
    // If the browser refuses to close the tab, the seat moves to this tab.
    if (!window.closed) location.assign(pathTo(`/play?code=${code}`) + location.hash)
  }
  return (
    <div class="sheet-back" role="status">
      {reason !== null && (
        <p class={reason === 'handed' ? undefined : 'is-called'}>
          <span>
            <b>{texts.back[reason]}</b> {!isSubmitted && store.saveState.value !== 'nowhere' && texts.back.kept}
          </span>
          <Button kind="primary" icon="left" onClick={() => void goBack()}>
            {texts.back.key}
          </Button>
        </p>
      )}
    </div>
  )
}
