import './sheet-editor.css'
import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { sheetTitle } from '#shared/lesson/sheets/ids.ts'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import { isBlank } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { pathTo } from '../../../link/page/paths.ts'
import type { SheetSync } from '../../../model/sheets/sheet-sync.ts'
import { texts } from '#text/sheet'
import { Button, LinkButton, NewTabLink } from '../../controls.tsx'
import { Dialog, DialogButton } from '../../dialog.tsx'
import { ExampleBadge } from '../parts/origin.tsx'
import { Rubric, RubricChecklist } from '../rubric.tsx'
import { SheetForm } from '../sheet-form.tsx'
import { isGradeCurrent } from '../../../model/sheets/own-work.ts'
import { FilledSheet } from '../filled-sheet.tsx'
import { ExampleSheetButton } from './example.tsx'
import { describeSubmission, SubmitButton } from './submit-button.tsx'
import { ConflictNotice, OwnGrade } from './sheet-notices.tsx'
import { warnOfUnsavedWork } from '../../../link/page/sign-out.ts'

/** A button that shows a graded worksheet with its corrections. Renders nothing before grading or after an edit. */
function CorrectionsButton({ store: { work, summary, isDirty } }: { store: SheetSync }) {
  if (sheetOf(work.value.sheet).check === undefined) return null
  if (isDirty.value || summary.value === null || !isGradeCurrent(summary.value)) return null
  return (
    <div>
      <DialogButton name="corrections" icon="check" title={texts.grade.corrections}>
        <FilledSheet work={work.value} isGrading />
      </DialogButton>
    </div>
  )
}

/** How often a submitted worksheet in a visible tab polls for its grade. */
const GRADE_POLL_INTERVAL_MS = 30_000

/** Saves the worksheet when the student leaves the page, and refreshes it when they return. */
function useSheetSync(store: SheetSync): void {
  useEffect(() => {
    const controller = new AbortController()
    const { signal } = controller
    const stopWatching = store.watchTabs()
    const timer = setInterval(() => {
      if (!document.hidden && store.summary.value?.handed) void store.refresh()
    }, GRADE_POLL_INTERVAL_MS)
    document.addEventListener('visibilitychange', () => void (document.hidden ? store.pause() : store.resume()), {
      signal,
    })
    // Two windows side by side are both visible.
    addEventListener('blur', () => void store.pause(), { signal })
    addEventListener('focus', () => void store.resume(), { signal })
    addEventListener('pagehide', () => store.release(), { signal })
    addEventListener('online', () => void store.save(), { signal })
    warnOfUnsavedWork(
      () => (store.isDirty.peek() && !store.isInBrowser.peek()) || store.submitState.peek() === 'on-its-way',
      signal,
    )
    return () => {
      controller.abort()
      stopWatching()
      clearInterval(timer)
      void store.save()
    }
  }, [store])
}

/**
 * Shows where the answers are saved and whether they were submitted. Screen readers announce only submission and
 * errors.
 */
function SaveStatus({ store }: { store: SheetSync }) {
  const { saveState, summary, errorText, submitState, isDirty } = store
  const submissionText = summary.value === null ? '' : describeSubmission(summary.value, isDirty.value)
  return (
    <p class="ws-standing">
      <b role="status">{submitState.value === 'failed' ? texts.handIn.failed : submissionText}</b>{' '}
      <span class={saveState.value === 'nowhere' ? 'is-unsafe' : undefined}>{texts.kept[saveState.value]}</span>{' '}
      <span role="status">{errorText.value}</span>
    </p>
  )
}

export interface SheetEditorProps {
  store: SheetSync
  /** The worksheet that a reset produces. */
  initialWork: SheetWork
  /** Notices, shown below the task. */
  children?: ComponentChildren
}

/**
 * The worksheet editor. Shows the task, the form, the rubric and which of its criteria are met, the save status, the
 * grade, and buttons to view an example and to submit.
 */
export function SheetEditor({ store, initialWork, children }: SheetEditorProps) {
  useSheetSync(store)
  const [isConfirming, setConfirming] = useState(false)
  /** The form's key, so that a reset discards the form's own state. */
  const [resetCount, setResetCount] = useState(0)
  const [work, head, conflictingWork] = [store.work.value, store.summary.value, store.conflict.value]
  const close = (): void => setConfirming(false)
  const reset = (): void => {
    store.change(initialWork)
    setResetCount(resetCount + 1)
    close()
  }
  return (
    <div class="ws-desk">
      <div class="ws-page">
        <div class="ws-head">
          <h1>{sheetTitle(work.sheet)}</h1>
          <p class="quiet">{sheetOf(work.sheet).text.task}</p>
          {work.from === null && (
            <small>
              <ExampleBadge /> {sheetOf(work.sheet).text.prefillDescription} {texts.noneFound}
            </small>
          )}
        </div>
        {children}
        <div role="status">{head !== null && <OwnGrade head={head} />}</div>
        <CorrectionsButton store={store} />
        {conflictingWork !== null && (
          <ConflictNotice work={conflictingWork} onChoose={which => store.resolveConflict(which)} />
        )}
        <SheetForm key={resetCount} work={work} onChange={next => store.change(next)} />
        <section class="ws-asked" aria-label={texts.rubric}>
          <Rubric sheet={work.sheet} />
        </section>
      </div>
      <div class="ws-foot">
        <div>
          <RubricChecklist work={work} />
          <SaveStatus store={store} />
        </div>
        {(!isBlank(work) || JSON.stringify(work.given) !== JSON.stringify(initialWork.given)) && (
          <LinkButton opensDialog onClick={() => setConfirming(true)}>
            {texts.anew.button}
          </LinkButton>
        )}
        <NewTabLink href={pathTo('/cards#terms')}>{texts.glossary}</NewTabLink>
        <ExampleSheetButton sheet={work.sheet} />
        {head !== null && <SubmitButton store={store} head={head} />}
      </div>
      {isConfirming && (
        <Dialog name="restart-sheet" title={texts.anew.button} onClose={close}>
          <p>{texts.anew.what}</p>
          <Button onClick={reset}>{texts.anew.do}</Button>
        </Dialog>
      )}
    </div>
  )
}
