import { useState } from 'preact/hooks'
import { criteriaOf, isBlank, highestAttainableLevel } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { OwnPieceSummary } from '#shared/wire/work.ts'
import type { SheetSync } from '../../../model/sheets/sheet-sync.ts'
import { language } from '#language'
import { texts } from '#text/sheet'
import { ShortcutButton } from '../../controls.tsx'
import { readKey } from '../../../model/read-key.ts'
import { useWindowEvent } from '../../hooks/use-window-event.ts'

const t = texts.handIn

/** Describes when a worksheet was submitted and whether it has changed since. Returns '' if it was never submitted. */
export function describeSubmission({ handed, hasDraft }: OwnPieceSummary, hasUnsavedChanges = false): string {
  if (handed === null) return ''
  const time = new Date(handed.atMs).toLocaleString(language, {
    day: 'numeric',
    month: 'short',
    hour: 'numeric',
    minute: '2-digit',
  })
  return hasDraft || hasUnsavedChanges ? `${t.at({ time })} ${t.changed}` : t.at({ time })
}

/** Returns why the worksheet cannot be submitted now, or null if it can. */
function getDisabledReason({ work, conflict, submitState }: SheetSync): string | null {
  if (submitState.value === 'on-its-way') return t.submitting
  if (conflict.value !== null) return t.rival
  return isBlank(work.value) ? t.blank : null
}

/**
 * The submit button. Ctrl+Enter or Cmd+Enter triggers it, even in a text field. If the worksheet misses the rubric's
 * minimum, the first press warns and the second submits.
 */
export function SubmitButton({ store, head }: { store: SheetSync; head: OwnPieceSummary }) {
  const [warnedWork, setWarnedWork] = useState<SheetWork | null>(null)
  const work = store.work.value
  const isDone = head.handed !== null && !head.hasDraft && !store.isDirty.value
  const disabledReason = isDone ? t.done : getDisabledReason(store)
  const isWarned = warnedWork === work
  const reachableLevel = highestAttainableLevel(criteriaOf(work))
  const press = (): void => {
    if (disabledReason !== null) return
    if (reachableLevel === null && !isWarned) return setWarnedWork(work)
    setWarnedWork(null)
    void store.submit()
  }
  useWindowEvent('keydown', event => {
    if (readKey(event) !== 'Enter' || !(event.ctrlKey || event.metaKey) || event.repeat) return
    if (document.querySelector('dialog[open]') !== null) return
    event.preventDefault()
    press()
  })
  return (
    <div class="ws-hand-in" aria-live="polite">
      <ShortcutButton
        shortcut={null}
        label={isWarned ? t.anyway : head.handed === null ? t.first : t.again}
        consequence={t.keys}
        state={
          disabledReason !== null ? 'refused' : isWarned ? 'warned' : reachableLevel === 'excellent' ? 'hot' : 'rest'
        }
        reason={disabledReason ?? (isWarned ? t.lacking : null)}
        onPress={press}
      />
    </div>
  )
}
