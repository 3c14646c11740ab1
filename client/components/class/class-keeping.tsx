import type { ComponentChildren } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { RETENTION_OPTIONS } from '#shared/wire/keeping.ts'
import type { ClassRetention as Keeping } from '#shared/wire/keeping.ts'
import type { ApiResult } from '../../link/api/http.ts'
import { fetchClassRetention, bringBack, setClassRetention, eraseClass, eraseNames } from '../../link/api/retention.ts'
import { forgetTerm } from '../../link/storage/held-classes.ts'
import { language } from '../../texts/language.ts'
import { texts as all } from '../../texts/privacy.ts'
import { Button, Segmented } from '../controls.tsx'
import './class-keeping.css'

const texts = all.retention
const dateOf = new Intl.DateTimeFormat(language, { dateStyle: 'long' })

export interface ClassRetentionProps {
  code: string
  /** The primary instructor's key. The server refuses any other. */
  secret: string
  /**
   * Called after the class is deleted, even if this component has unmounted: deleting an open class closes its pages.
   */
  onDeleted: () => void
  /** Called after a class that had expired is restored. */
  onBack?: () => void
  /** Rendered instead if the class has been deleted elsewhere. */
  children?: ComponentChildren
}

/** Shows and sets how long a class is retained, and deletes the class or its student names after a confirmation. */
export function ClassRetention({ code, secret, onDeleted, onBack, children }: ClassRetentionProps) {
  const [retention, setRetention] = useState<Keeping | null>(null)
  const [refused, setRefused] = useState('')
  const [pendingDeletion, setPendingDeletion] = useState<'sureNames' | 'sureAll' | null>(null)
  const [busy, setBusy] = useState(false)
  const [gone, setGone] = useState(false)
  const status = useRef<HTMLParagraphElement>(null)
  const refuse = ({ reason, gone: isGone }: { reason: string; gone: boolean }): void => {
    setRefused(reason)
    setGone(isGone)
  }
  const take = (result: ApiResult<Keeping>): void => {
    if (!result.ok) return refuse(result)
    setRetention(result.value)
    setRefused('')
  }
  useEffect(() => {
    void fetchClassRetention(code, secret).then(take)
  }, [code, secret])

  const erase = async (what: 'sureNames' | 'sureAll'): Promise<void> => {
    if (busy) return
    setBusy(true)
    const done = await (what === 'sureAll' ? eraseClass : eraseNames)(code, secret)
    setBusy(false)
    if (!done.ok) return refuse(done)
    if (what === 'sureAll') return onDeleted()
    forgetTerm(code)
    take(await fetchClassRetention(code, secret))
    leave()
  }
  const back = async (): Promise<void> => {
    if (busy) return
    setBusy(true)
    const result = await bringBack(code, secret)
    setBusy(false)
    take(result)
    if (!result.ok) return
    leave()
    onBack?.()
  }
  // The focused button disappears, so move the focus to the status text.
  const leave = (): void => {
    setPendingDeletion(null)
    status.current?.focus()
  }

  if (gone) return <>{children}</>
  return (
    <section class="class-keeping">
      <h3>{typeof retention?.restorableUntilMs === 'number' ? texts.wasDeletedTitle : texts.title}</h3>
      <p ref={status} tabIndex={-1} role="status">
        {retention !== null && describeRetention(retention)}
      </p>
      {retention !== null && retention.restorableUntilMs !== null && pendingDeletion === null && (
        <div class="class-keeping-row">
          <Button
            kind="primary"
            onClick={() => {
              void back()
            }}
          >
            {texts.bringBack}
          </Button>
          <Button onClick={() => setPendingDeletion('sureAll')}>{texts.all}</Button>
        </div>
      )}
      {retention !== null && retention.restorableUntilMs === null && pendingDeletion === null && (
        <>
          <div class="class-keeping-row">
            <span>{texts.retainFor}</span>
            <Segmented
              label={texts.retainFor}
              value={retention.retention}
              onChange={policy => {
                void setClassRetention(code, secret, policy).then(take)
              }}
              options={RETENTION_OPTIONS.map(value => ({
                value,
                label: value === 'usual' ? all.days(retention.retentionDays) : texts[value],
              }))}
            />
          </div>
          <div class="class-keeping-row">
            {retention.hasRecord && <Button onClick={() => setPendingDeletion('sureNames')}>{texts.names}</Button>}
            <Button onClick={() => setPendingDeletion('sureAll')}>{texts.all}</Button>
          </div>
        </>
      )}
      {retention !== null && pendingDeletion !== null && (
        <Sure
          what={pendingDeletion}
          open={retention.open}
          onYes={() => {
            void erase(pendingDeletion)
          }}
          onNo={() => {
            setRefused('')
            leave()
          }}
        />
      )}
      {refused !== '' && (
        <p class="class-keeping-refused" role="alert">
          {refused}
        </p>
      )}
    </section>
  )
}

function describeRetention({
  deletedAtMs,
  restorableUntilMs: backUntilMs,
  clockAnomaly: doubt,
  open,
  hasRecord: named,
}: Keeping): string {
  if (backUntilMs !== null) return texts.wasDeleted(dateOf.format(backUntilMs))
  const until =
    deletedAtMs === null
      ? texts.never
      : doubt === null
        ? (open ? texts.unused : texts.on)(dateOf.format(deletedAtMs))
        : texts.doubt(dateOf.format(doubt.clockMs), dateOf.format(doubt.lastRunMs))
  return named ? until : `${until} ${texts.nameless}`
}

/** Asks for confirmation. The cancel button has the initial focus. */
function Sure({
  what,
  open,
  onYes,
  onNo,
}: {
  what: 'sureNames' | 'sureAll'
  open: boolean
  onYes: () => void
  onNo: () => void
}) {
  const t = texts[what]
  const box = useRef<HTMLDivElement>(null)
  useEffect(() => {
    box.current?.querySelector('button')?.focus()
  }, [])
  return (
    <div
      class="class-keeping-sure"
      ref={box}
      role="group"
      aria-labelledby="class-keeping-sure"
      aria-describedby="class-keeping-gone"
    >
      <h4 id="class-keeping-sure">{t.title}</h4>
      <p id="class-keeping-gone">
        {t.description} {open && <b>{texts.ends}</b>}
      </p>
      <div class="class-keeping-row">
        <Button onClick={onNo}>{t.no}</Button>
        <Button kind="halt" onClick={onYes}>
          {t.yes}
        </Button>
      </div>
    </div>
  )
}
