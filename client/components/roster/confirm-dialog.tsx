import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { hasPersonalLink } from '#shared/classroom/tokens.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { itemKey } from '#shared/wire/work.ts'
import type { ClassWork, RosterEntry } from '#shared/wire/work.ts'
import { Button, Dialog, Notice } from '../index.ts'
import type { ApiResult } from '../../api/http.ts'
import { texts } from '#text/students'
import type { ClassWorkProps } from '../../api/work.ts'
import { describeOrigin, nameWithKey } from './student-name.tsx'
import '../identity/identity.css'
import './lists.css'

/** The props of a dialog that changes the students of a class. */
export type RosterDialogProps = ClassWorkProps & { onClose: () => void }

interface ConfirmDialogProps {
  title: string
  confirmLabel: string
  kind?: 'primary' | 'halt'
  disabledReason?: string | null
  /** Shown after the button. */
  alternative?: ComponentChildren
  /** Makes the change. The dialog shows its error, or closes if there is none. */
  request: () => Promise<ApiResult<unknown>>
  /** Refetches the class's work. It is also called after an error, because a part of the change may have been made. */
  refresh: () => Promise<void>
  onClose: () => void
  children: ComponentChildren
}

/** A dialog that describes a change to the roster and has a button that makes it. */
export function ConfirmDialog({ kind = 'primary', disabledReason = null, ...props }: ConfirmDialogProps) {
  const [errorText, setErrorText] = useState<string | null>(null)
  const [isBusy, setBusy] = useState(false)
  const confirm = async (): Promise<void> => {
    if (isBusy) return
    setBusy(true)
    const response = await props.request()
    await props.refresh()
    setBusy(false)
    if (response.ok) props.onClose()
    else setErrorText(response.reason)
  }
  return (
    <Dialog name="confirm" title={props.title} onClose={props.onClose}>
      {props.children}
      {errorText !== null && <Notice kind="error">{errorText}</Notice>}
      <div class="list-line">
        <Button kind={kind} disabledReason={disabledReason} onClick={() => void confirm()}>
          {props.confirmLabel}
        </Button>
        {props.alternative}
      </div>
    </Dialog>
  )
}

/** A record that is to be merged. `into` has no id if it is a person who is not on the class list yet. */
interface MergePreview {
  from: RosterEntry
  into: Pick<RosterEntry, 'name' | 'listKey' | 'isLinkUsed'> & { id?: string }
}

interface MergeDialogProps extends Pick<ConfirmDialogProps, 'request' | 'refresh' | 'onClose'> {
  work: ClassWork
  merges: readonly MergePreview[]
  children?: ComponentChildren
}

/** Says what merging does to each pair of records, and asks for confirmation. */
export function MergeDialog({ work, merges, children, ...props }: MergeDialogProps) {
  const piecesByStudent = groupBy(work.pieces, ({ student }) => student)
  const itemsOf = (id = ''): string[] => (piecesByStudent.get(id) ?? []).map(({ item }) => itemKey(item))
  const { merge: t } = texts
  const hasLink = (into: MergePreview['into']): boolean => hasPersonalLink({ id: '', ...into })
  return (
    <ConfirmDialog title={merges.length === 1 ? t.title : t.titleMany} confirmLabel={t.yes} {...props}>
      <ul class="merge-pairs" tabIndex={0} aria-label={texts.suggestions.title({ count: merges.length })}>
        {merges.map(({ from, into }) => (
          <li key={from.id}>
            <b>{t.pair({ from: nameWithKey(from.name, from.listKey), into: nameWithKey(into.name, into.listKey) })}</b>
            <small>
              {describeOrigin(from)} · {texts.pieces({ count: itemsOf(from.id).length })}
            </small>
            {into.isLinkUsed === true && (
              <p class="identity-warning">
                {texts.linkUsed({ name: into.name })} {t.askFirst}
              </p>
            )}
            {itemsOf(from.id).some(item => itemsOf(into.id).includes(item)) && (
              <span>{hasLink(into) ? t.overlapKept({ name: into.name }) : t.overlap}</span>
            )}
          </li>
        ))}
      </ul>
      {children}
      <p>{t.effect}</p>
      {merges.some(({ into }) => hasLink(into)) && <p>{t.signsOut}</p>}
      {merges.some(({ into }) => !hasLink(into)) && <p>{t.signsIn}</p>}
    </ConfirmDialog>
  )
}
