import { sheetTitle } from '#shared/lesson/sheets/ids.ts'
import { exercisePath } from '#shared/wire/homework.ts'
import type { OwnWork } from '#shared/wire/work.ts'
import { pathTo } from '../../navigation/paths.ts'
import { sheetPath } from '../../navigation/sheet-address.ts'
import { seatFragment } from '../../storage/seats.ts'
import { listHomework, listTakeHome, gradedSheets, sheetToDo } from '../../model/sheets/own-work.ts'
import type { GradedSheet } from '../../model/sheets/own-work.ts'
import { texts } from '#text/homework'
import { texts as sheetTexts } from '#text/sheet'
import { NewTabLink } from '../controls.tsx'
import { exerciseTitle, formatDateTime } from './exercise-text.ts'
import './open-homework.css'

/** The maximum number of grades listed here. The list of all worksheets shows the rest. */
const GRADES_MAX = 2

const homeworkPath = (code: string, id: string): string => pathTo(exercisePath(code, { id })) + seatFragment(code)

/** Returns a worksheet's URL. A homework's worksheet is on the page of its exercise. */
const gradedSheetPath = (code: string, { sheet, occasion }: GradedSheet): string =>
  'round' in occasion
    ? sheetPath({ code, sheet, occasion }) + seatFragment(code)
    : homeworkPath(code, occasion.homework)

/** Lists a student's open homework and latest grades. Renders nothing if there are neither. */
export function OpenHomeworkList({ ownWork, code }: { code: string; ownWork: OwnWork }) {
  const [open, graded] = [listHomework(ownWork, Date.now()), gradedSheets(ownWork).slice(0, GRADES_MAX)]
  const takeHome = listTakeHome(ownWork)
  if (takeHome.length + open.length + graded.length === 0) return null
  return (
    <ul class="open-homework" aria-label={texts.open.title}>
      {takeHome.map(({ sheet, round, isDone }) => (
        <li key={sheet}>
          <NewTabLink href={sheetPath({ code, sheet, occasion: { round } }) + seatFragment(code)}>
            {texts.title}: {sheetTitle(sheet)}
          </NewTabLink>{' '}
          {isDone && <small>{texts.open.done}</small>}
        </li>
      ))}
      {open.map(({ exercise, status }) => (
        <li key={exercise.id}>
          <NewTabLink href={homeworkPath(code, exercise.id)}>
            {texts.title}: {exerciseTitle(exercise)}
          </NewTabLink>{' '}
          <small>
            {status === 'due' ? texts.open.due({ when: formatDateTime(exercise.dueAtMs) }) : texts.open[status]}
          </small>
        </li>
      ))}
      {graded.map(gradedSheet => (
        <li key={gradedSheetPath(code, gradedSheet) + gradedSheet.sheet}>
          <NewTabLink href={gradedSheetPath(code, gradedSheet)}>
            {sheetTexts.grade.short}: {sheetTitle(gradedSheet.sheet)}
          </NewTabLink>{' '}
          {gradedSheet.grade.line !== '' && <small>{texts.open.withComment}</small>}
        </li>
      ))}
    </ul>
  )
}

/**
 * Links for the top bar after a round of `mission`. The round's worksheet and the next homework are linked until they
 * are submitted. A third link leads to the latest grade, which is not displayed here because neighbours can see the
 * screen.
 */
export function WorkLinks({ ownWork, mission, code }: { code: string; ownWork: OwnWork; mission: string }) {
  const sheet = sheetToDo(ownWork, mission)
  const homework = listHomework(ownWork, Date.now()).find(({ status }) => status === 'due' || status === 'overdue')
  const [graded] = gradedSheets(ownWork)
  const renderLink = (label: string, path: string) => (
    <NewTabLink class="work-link" href={path}>
      {label}
    </NewTabLink>
  )
  return (
    <span class="work-keys">
      {sheet !== null && renderLink(sheetTexts.ofRound, sheetPath({ code, sheet }) + seatFragment(code))}
      {homework !== undefined && renderLink(texts.title, homeworkPath(code, homework.exercise.id))}
      {graded !== undefined && renderLink(sheetTexts.grade.short, gradedSheetPath(code, graded))}
    </span>
  )
}
