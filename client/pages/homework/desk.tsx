import { useState } from 'preact/hooks'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { sheetItemOf } from '#shared/wire/homework.ts'
import type { OwnPieceSummary } from '#shared/wire/work.ts'
import { Segmented } from '../../components/controls.tsx'
import { sheetTitles } from '../../components/homework/exercise-words.ts'
import { TopBar } from '../../components/panels.tsx'
import { Example } from '../../components/sheets/desk/example.tsx'
import { OwnMark } from '../../components/sheets/desk/notes.tsx'
import '../../components/sheets/desk/sheet-desk.css'
import { NotYours } from '../../components/sheets/parts/origin.tsx'
import { Counted, Rubric } from '../../components/sheets/rubric.tsx'
import { SheetForm } from '../../components/sheets/sheet-form.tsx'
import { Notice } from '../../components/slips.tsx'
import { getSheetText } from '../../localized/sheets.ts'
import { texts } from '../../texts/homework.ts'
import { Brief } from './brief.tsx'
import { HandIn } from './hand-in.tsx'
import type { Homework } from './homework.ts'
import { useOwnPieces } from './sending.ts'
import { useSheets } from './use-sheets.ts'

interface Props {
  homework: Homework
  /** Whether to open the first worksheet, if there is one. */
  atSheets: boolean
  onPlay: () => void
}

/** The homework screen outside a round: the exercise, its worksheets and the submit bar. */
export function Desk({ homework, atSheets, onPlay }: Props) {
  const { exercise } = homework.task
  const titles = sheetTitles(exercise)
  const chosen = homework.chosen.value
  const [step, setStep] = useState(atSheets && titles.length > 0 ? 1 : 0)
  const { sheets, write } = useSheets(homework)
  const own = useOwnPieces(homework)
  const work = sheets?.[step - 1]
  const steps = [texts.round, ...titles.map((_, at) => texts.sheet(at + 1))]
  return (
    <div class="homework">
      <TopBar
        left={
          <b>
            {texts.title} <span class="quiet">{homework.title}</span>
          </b>
        }
        right={
          chosen !== null &&
          titles.length > 0 && (
            <Segmented
              label={texts.steps}
              value={step}
              onChange={setStep}
              options={steps.map((label, value) => ({ value, label }))}
            />
          )
        }
      />
      <main key={step} aria-busy={step > 0 && work === undefined}>
        {!homework.isPersisted.value && <Notice kind="info">{texts.keepsNothing}</Notice>}
        {step === 0 && <Brief homework={homework} onPlay={onPlay} />}
        {work !== undefined && (
          <Worksheet
            title={titles[step - 1] ?? ''}
            work={work}
            head={own.pieceOf(sheetItemOf(exercise, work.sheet))}
            onChange={write}
          />
        )}
      </main>
      <HandIn homework={homework} sheets={sheets} own={own} />
    </div>
  )
}

interface WorksheetProps {
  title: string
  work: SheetWork
  head: OwnPieceSummary | undefined
  onChange: (work: SheetWork) => void
}

function Worksheet({ title, work, head, onChange }: WorksheetProps) {
  return (
    <div class="homework-sheet">
      <header>
        <h1>{title}</h1>
        <Example sheet={work.sheet} />
      </header>
      <p>{getSheetText(work.sheet).task}</p>
      {work.from === null && <NotYours />}
      {head !== undefined && <OwnMark head={head} />}
      <SheetForm work={work} onChange={onChange} />
      <Counted work={work} />
      <Rubric sheet={work.sheet} />
    </div>
  )
}
