// The last step of both exports. It lists what the file lacks, and saves only what the server has: a press first waits
// for this page's changes and reloads the class.

import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { Gap } from '#shared/lesson/term/gaps.ts'
import type { TermTableData } from '#shared/lesson/term/table.ts'
import { texts as all } from '#text/term'
import type { ClassWorkProps } from '../../../api/work.ts'
import { Button, Notice } from '../../../components/index.ts'
import { waitForChanges } from '../../../model/grading/pending-changes.ts'
import { describeUnsavedGrades } from '../grade-outbox.ts'

const texts = all.saving

/** What an export is made from. `refresh` reloads the rounds as well as the work. */
export interface ExportProps extends ClassWorkProps {
  term: TermTableData
  /** Why the table may differ from what the server has, or null if it does not. */
  staleText: string | null
  /** Why the rounds cannot be counted yet, or null if they can. */
  roundsPendingText: string | null
}

/** `action` is a control with which the instructor can supply what is missing. */
type ListedGap = Gap & { action?: ComponentChildren }

interface SaveSectionProps extends Pick<ExportProps, 'work' | 'refresh'> {
  label: string
  gaps: readonly ListedGap[]
  /** Why the file cannot be saved, or null. */
  blockerText: string | null
  isPrimary?: boolean
  /** Saves the file from the data of the latest render. */
  save: () => void
}

export function SaveSection({ work, refresh, label, blockerText, isPrimary = true, save, ...props }: SaveSectionProps) {
  const gaps: ListedGap[] = [...describeUnsavedGrades(work).map(title => ({ title, lines: [] })), ...props.gaps]
  const gapKeys = gaps.map(({ title, lines }) => JSON.stringify([title, lines]))
  const [status, setStatus] = useState<'ready' | 'waiting' | 'reloaded' | 'changed'>('ready')
  const [seenGapKeys, setSeenGapKeys] = useState<readonly string[]>([])
  const isBusy = status === 'waiting' || status === 'reloaded'
  const begin = async (): Promise<void> => {
    setSeenGapKeys(gapKeys)
    setStatus('waiting')
    await waitForChanges()
    await refresh()
    setStatus('reloaded')
  }
  // An effect, because only the next render has the reloaded data.
  useEffect(() => {
    if (status !== 'reloaded') return
    if (blockerText !== null) return setStatus('ready')
    if (gapKeys.some(key => !seenGapKeys.includes(key))) return setStatus('changed')
    save()
    setStatus('ready')
  }, [status])
  return (
    <>
      {gaps.length > 0 && (
        <ul class="term-gaps" aria-label={texts.gaps}>
          {gaps.map(({ title, lines, action }) => (
            <li key={title}>
              <b>{title}</b>
              {lines.map(line => (
                <small key={line}>{line}</small>
              ))}
              {action}
            </li>
          ))}
        </ul>
      )}
      <p>{texts.lowStakes}</p>
      {status === 'changed' && (
        <div role="alert">
          <Notice>{texts.changed}</Notice>
        </div>
      )}
      <div class="term-line">
        <Button
          kind={isPrimary ? 'primary' : 'plain'}
          icon="save"
          disabledReason={isBusy ? texts.waiting : blockerText}
          onClick={() => void begin()}
        >
          {label}
        </Button>
        <small role="status">{isBusy ? texts.waiting : blockerText}</small>
      </div>
    </>
  )
}
