import { useLayoutEffect, useState } from 'preact/hooks'
import { criteriaOf, isBlank, highestAttainableLevel } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { OwnPieceSummary } from '#shared/wire/work.ts'
import type { SheetKeeper } from '../../../model/sheets/keeper.ts'
import { language } from '../../../texts/language.ts'
import { texts } from '../../../texts/sheet.ts'
import { KeyButton } from '../../controls.tsx'

const t = texts.handIn

/** Describes when a worksheet was submitted and whether it has changed since. Returns '' if it was never submitted. */
export function describeSubmission({ handed, hasDraft }: OwnPieceSummary, isAhead = false): string {
  if (handed === null) return ''
  const time = new Date(handed.atMs).toLocaleString(language, {
    day: 'numeric',
    month: 'short',
    hour: 'numeric',
    minute: '2-digit',
  })
  return hasDraft || isAhead ? `${t.at(time)} ${t.changed}` : t.at(time)
}

/** Returns why the worksheet cannot be submitted now, or null if it can. */
function refusalOf({ work, rival, handIn }: SheetKeeper): string | null {
  if (handIn.value === 'on-its-way') return t.onItsWay
  if (rival.value !== null) return t.rival
  return isBlank(work.value) ? t.blank : null
}

/**
 * The submit button. Ctrl+Enter or Cmd+Enter triggers it, even in a text field. If the worksheet misses the rubric's
 * minimum, the first press warns and the second submits.
 */
export function HandIn({ keeper, head }: { keeper: SheetKeeper; head: OwnPieceSummary }) {
  const [warnedOf, setWarnedOf] = useState<SheetWork | null>(null)
  const work = keeper.work.value
  const isDone = head.handed !== null && !head.hasDraft && !keeper.isAhead.value
  const refusal = isDone ? t.done : refusalOf(keeper)
  const isWarned = warnedOf === work
  const reach = highestAttainableLevel(criteriaOf(work))
  const press = (): void => {
    if (refusal !== null) return
    if (reach === null && !isWarned) return setWarnedOf(work)
    setWarnedOf(null)
    void keeper.hand()
  }
  useLayoutEffect(() => {
    const down = (event: KeyboardEvent): void => {
      if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || event.repeat) return
      if (document.querySelector('dialog[open]') !== null) return
      event.preventDefault()
      press()
    }
    addEventListener('keydown', down)
    return () => removeEventListener('keydown', down)
  })
  return (
    <div class="ws-hand-in" aria-live="polite">
      <KeyButton
        number={null}
        label={isWarned ? t.anyway : head.handed === null ? t.first : t.again}
        consequence={t.keys}
        state={refusal !== null ? 'refused' : isWarned ? 'warned' : reach === 'excellent' ? 'hot' : 'rest'}
        reason={refusal ?? (isWarned ? t.lacking : null)}
        onPress={press}
      />
    </div>
  )
}
