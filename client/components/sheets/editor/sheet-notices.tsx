import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { OwnPieceSummary } from '#shared/wire/work.ts'
import { texts } from '#text/sheet'
import { Button } from '../../controls.tsx'
import { FilledSheet } from '../filled-sheet.tsx'
import { InstructorText } from '../../slides/instructor-text.tsx'

/** Shows the student's grade and the instructor's comment. */
export function OwnGrade({ head: { mark, handed } }: { head: OwnPieceSummary }) {
  if (mark === null) return null
  return (
    <p class="ws-mark">
      {texts.grade.title} <b>{texts.grade.levels[mark.level]}</b>
      {mark.of !== handed?.n && <span class="quiet"> ({texts.grade.earlier})</span>}
      {mark.line !== '' && (
        <q dir="auto">
          <InstructorText text={mark.line} />
        </q>
      )}
    </p>
  )
}

/** Resolves an edit conflict: shows the other version of the worksheet and lets the student choose one. */
export function ConflictNotice({ work, onChoose }: { work: SheetWork; onChoose: (which: 'own' | 'rival') => void }) {
  const t = texts.rival
  return (
    <section class="ws-rival">
      <p role="alert">
        <b>{t.title}</b> {t.what}
      </p>
      <details>
        <summary>{t.look}</summary>
        <FilledSheet work={work} />
      </details>
      <div>
        <Button onClick={() => onChoose('own')}>{t.own}</Button>
        <Button onClick={() => onChoose('rival')}>{t.other}</Button>
      </div>
    </section>
  )
}
