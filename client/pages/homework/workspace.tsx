import { useState } from 'preact/hooks'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { sheetItemOf } from '#shared/wire/homework.ts'
import type { OwnPieceSummary } from '#shared/wire/work.ts'
import { SegmentedControl } from '../../components/controls.tsx'
import { sheetTitles } from '../../components/homework/exercise-text.ts'
import { TopBar } from '../../components/panels.tsx'
import { ExampleSheetButton } from '../../components/sheets/editor/example.tsx'
import { OwnGrade } from '../../components/sheets/editor/sheet-notices.tsx'
import '../../components/sheets/editor/sheet-editor.css'
import { ExampleBadge } from '../../components/sheets/parts/origin.tsx'
import { Rubric, RubricChecklist } from '../../components/sheets/rubric.tsx'
import { SheetForm } from '../../components/sheets/sheet-form.tsx'
import { Notice } from '../../components/inbox-cards.tsx'
import { getSheetText } from '../../localized/sheets.ts'
import { texts } from '../../texts/homework.ts'
import { ExerciseBrief } from './brief.tsx'
import { EnrolmentQuestion } from './enrolment.tsx'
import { SubmitBar } from './submit-bar.tsx'
import type { Attempt, Homework } from './homework.ts'
import { useOwnSubmissions } from './submissions.ts'
import { replayAttemptInSteps } from '#shared/lesson/homework/play.ts'
import { createBlankSheetsInSteps, serializeAnswers, withAnswers } from '#shared/lesson/homework/sheets.ts'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import { checksumHex } from '#shared/sim/engine/hash.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { useTimeSliced } from '../../components/hooks/use-time-sliced.ts'

/**
 * Returns the key under which a worksheet's answers are stored, derived from its set of fields. The fields depend on
 * the played round: attempts that produce the same fields share their answers, and other attempts get their own, so
 * playing again never loses answers.
 */
const formKey = ({ sheet, given: sheetData }: SheetWork): string =>
  `${sheet} ${checksumHex(JSON.stringify(sheetOf(sheet).blank(sheetData)))}`

function* prepareBlankSheetsInSteps({ task }: Homework, { solution }: Attempt): Generator<unknown, SheetWork[], void> {
  const played = yield* replayAttemptInSteps(task.mission, task.exercise, solution.moves)
  assert(played.ok, 'a try that was played here can be played again')
  return yield* createBlankSheetsInSteps(task, played.outcome)
}

/**
 * Returns the worksheets for the selected attempt, with the student's answers. `sheets` is null if there is no attempt
 * or while it is being replayed.
 */
function useSheets(homework: Homework): { sheets: SheetWork[] | null; write: (work: SheetWork) => void } {
  const selectedAttempt = homework.selectedAttempt.value
  const { answers } = homework.stored.value
  const blanks = useTimeSliced(
    () => selectedAttempt && prepareBlankSheetsInSteps(homework, selectedAttempt),
    [selectedAttempt?.code],
  )
  return {
    sheets: blanks?.map(blank => withAnswers(blank, answers[formKey(blank)] ?? '') ?? blank) ?? null,
    write: work =>
      homework.save({ answers: { ...homework.stored.peek().answers, [formKey(work)]: serializeAnswers(work) } }),
  }
}

interface Props {
  homework: Homework
  /** Whether to open the first worksheet, if there is one. */
  startsAtSheets: boolean
  onPlay: () => void
}

/** The homework screen outside a round: the exercise, its worksheets and the submit bar. */
export function HomeworkWorkspace({ homework, startsAtSheets, onPlay }: Props) {
  const { exercise } = homework.task
  const titles = sheetTitles(exercise)
  const selectedAttempt = homework.selectedAttempt.value
  const [step, setStep] = useState(startsAtSheets && titles.length > 0 ? 1 : 0)
  const { sheets, write } = useSheets(homework)
  const submissions = useOwnSubmissions(homework)
  const work = sheets?.[step - 1]
  const steps = [texts.round, ...titles.map((_, index) => texts.sheet(index + 1))]
  return (
    <div class="homework">
      <TopBar
        left={
          <b>
            {texts.title} <span class="quiet">{homework.title}</span>
          </b>
        }
        right={
          selectedAttempt !== null &&
          titles.length > 0 && (
            <SegmentedControl
              label={texts.steps}
              value={step}
              onChange={setStep}
              options={steps.map((label, value) => ({ value, label }))}
            />
          )
        }
      />
      <main key={step} aria-busy={step > 0 && work === undefined}>
        {!homework.isPersisted.value && <Notice kind="info">{texts.storageUnavailable}</Notice>}
        {step === 0 && <ExerciseBrief homework={homework} onPlay={onPlay} />}
        {work !== undefined && (
          <Worksheet
            title={titles[step - 1] ?? ''}
            work={work}
            submission={submissions.find(sheetItemOf(exercise, work.sheet))}
            onChange={write}
          />
        )}
      </main>
      <EnrolmentQuestion />
      <SubmitBar homework={homework} sheets={sheets} submissions={submissions} />
    </div>
  )
}

interface WorksheetProps {
  title: string
  work: SheetWork
  submission: OwnPieceSummary | undefined
  onChange: (work: SheetWork) => void
}

function Worksheet({ title, work, submission, onChange }: WorksheetProps) {
  return (
    <div class="homework-sheet">
      <header>
        <h1>{title}</h1>
        <ExampleSheetButton sheet={work.sheet} />
      </header>
      <p>{getSheetText(work.sheet).task}</p>
      {work.from === null && <ExampleBadge />}
      {submission !== undefined && <OwnGrade head={submission} />}
      <SheetForm work={work} onChange={onChange} />
      <RubricChecklist work={work} />
      <Rubric sheet={work.sheet} />
    </div>
  )
}
