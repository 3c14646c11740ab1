import './sheet-desk.css'
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { sheetTitle } from '#shared/lesson/sheets/ids.ts'
import { isBlank } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { pathTo } from '../../../link/page/paths.ts'
import { getSheetText } from '../../../localized/sheets.ts'
import type { SheetKeeper } from '../../../model/sheets/keeper.ts'
import { language } from '../../../texts/language.ts'
import { texts } from '../../../texts/sheet.ts'
import { Button } from '../../controls.tsx'
import { Sheet as Dialog } from '../../sheet.tsx'
import { NotYours } from '../parts/origin.tsx'
import { Counted, Rubric } from '../rubric.tsx'
import { SheetForm } from '../sheet-form.tsx'
import { Corrections } from './corrections.tsx'
import { Example } from './example.tsx'
import { describeSubmission, HandIn } from './hand-in.tsx'
import { OwnMark, Rival } from './notes.tsx'
import { useSheetSync } from './use-kept.ts'

/** Shows where the answers are saved and whether they were submitted. Only submission and errors are announced. */
function Standing({ keeper }: { keeper: SheetKeeper }) {
  const { saveState, head, trouble, handIn, isAhead } = keeper
  const handed = head.value === null ? '' : describeSubmission(head.value, isAhead.value)
  return (
    <p class="ws-standing">
      <b role="status">{handIn.value === 'failed' ? texts.handIn.failed : handed}</b>{' '}
      <span class={saveState.value === 'nowhere' ? 'is-unsafe' : undefined}>{texts.kept[saveState.value]}</span>{' '}
      <span role="status">{trouble.value}</span>
    </p>
  )
}

export interface SheetDeskProps {
  keeper: SheetKeeper
  /** The worksheet that a reset produces. */
  fresh: SheetWork
  /** Notices, shown below the task. */
  children?: ComponentChildren
}

/** The worksheet editor: task, form, rubric, counts, example, saving, submission and grade. */
export function SheetDesk({ keeper, fresh, children }: SheetDeskProps) {
  useSheetSync(keeper)
  const [isConfirming, setConfirming] = useState(false)
  /** The form's key, so that a reset discards the form's own state. */
  const [begun, setBegun] = useState(0)
  const [work, head, rival] = [keeper.work.value, keeper.head.value, keeper.rival.value]
  const close = (): void => setConfirming(false)
  const beginAgain = (): void => {
    keeper.change(fresh)
    setBegun(begun + 1)
    close()
  }
  return (
    <div class="ws-desk">
      <div class="ws-page">
        <div class="ws-head">
          <h1>{sheetTitle(work.sheet, language)}</h1>
          <p class="quiet">{getSheetText(work.sheet).task}</p>
          {work.from === null && (
            <small>
              <NotYours /> {getSheetText(work.sheet).prefillDescription} {texts.noneFound}
            </small>
          )}
        </div>
        {children}
        <div role="status">{head !== null && <OwnMark head={head} />}</div>
        <Corrections keeper={keeper} />
        {rival !== null && <Rival work={rival} onChoose={which => keeper.choose(which)} />}
        <SheetForm key={begun} work={work} onChange={next => keeper.change(next)} />
        <section class="ws-asked" aria-label={texts.rubric}>
          <Rubric sheet={work.sheet} />
        </section>
      </div>
      <div class="ws-foot">
        <div>
          <Counted work={work} />
          <Standing keeper={keeper} />
        </div>
        {(!isBlank(work) || JSON.stringify(work.given) !== JSON.stringify(fresh.given)) && (
          <button type="button" class="link" onClick={() => setConfirming(true)}>
            {texts.anew.button}
          </button>
        )}
        <a href={pathTo('/cards#terms')} target="_blank" rel="noopener">
          {texts.glossary}
        </a>
        <Example sheet={work.sheet} />
        {head !== null && <HandIn keeper={keeper} head={head} />}
      </div>
      {isConfirming && (
        <Dialog title={texts.anew.button} closeLabel={texts.close} onClose={close}>
          <p>{texts.anew.what}</p>
          <Button onClick={beginAgain}>{texts.anew.do}</Button>
        </Dialog>
      )}
    </div>
  )
}
