import { sheetTitle } from '#shared/lesson/sheets/ids.ts'
import { exercisePath } from '#shared/wire/homework.ts'
import type { OwnWork } from '#shared/wire/work.ts'
import { pathTo } from '../../link/page/paths.ts'
import { sheetPath } from '../../link/page/sheet-address.ts'
import { loadSeat } from '../../link/storage/seats.ts'
import { homeworkOf, markedSheets, sheetToDo } from '../../model/sheets/own-work.ts'
import type { MarkedSheet } from '../../model/sheets/own-work.ts'
import { texts } from '../../texts/homework.ts'
import { language } from '../../texts/language.ts'
import { texts as sheetTexts } from '../../texts/sheet.ts'
import { exerciseTitle, momentText } from './exercise-words.ts'
import './open-homework.css'

/** Most grades listed here. The list of all worksheets shows the rest. */
const MARKS_MAX = 2

interface Seat {
  code: string
  token: string
}

/** Returns the URL fragment that carries the seat token, or '' if the browser has stored the token. */
const seatPart = ({ code, token }: Seat): string => (loadSeat(code)?.token === token ? '' : location.hash)

/** Returns a worksheet's URL. A homework's worksheet is on the page of its exercise. */
const pathOf = (seat: Seat, { sheet, occasion }: MarkedSheet): string =>
  'round' in occasion
    ? sheetPath({ code: seat.code, sheet, occasion }) + seatPart(seat)
    : pathTo(exercisePath(seat.code, { id: occasion.homework }))

/** Lists a student's open homework and latest grades. Renders nothing if there are neither. */
export function OpenHomework({ own, ...seat }: Seat & { own: OwnWork }) {
  const [open, marked] = [homeworkOf(own, Date.now()), markedSheets(own).slice(0, MARKS_MAX)]
  if (open.length + marked.length === 0) return null
  return (
    <ul class="open-homework" aria-label={texts.open.title}>
      {open.map(({ exercise, isDone, lateMs }) => (
        <li key={exercise.id}>
          <a href={pathTo(exercisePath(seat.code, exercise))} target="_blank" rel="noopener">
            {texts.title}: {exerciseTitle(exercise)}
          </a>{' '}
          <small>
            {isDone ? texts.open.done : lateMs > 0 ? texts.open.overdue : texts.open.due(momentText(exercise.dueAtMs))}
          </small>
        </li>
      ))}
      {marked.map(one => (
        <li key={pathOf(seat, one) + one.sheet}>
          <a href={pathOf(seat, one)} target="_blank" rel="noopener">
            {sheetTexts.mark.short}: {sheetTitle(one.sheet, language)}
          </a>{' '}
          {one.mark.line !== '' && <small>{texts.open.withLine}</small>}
        </li>
      ))}
    </ul>
  )
}

/**
 * Links for the top bar after a round of `mission`: the round's worksheet and the next homework until they are
 * submitted, and the latest grade. The grade itself is not displayed, because neighbours can see the screen.
 */
export function WorkKeys({ own, mission, ...seat }: Seat & { own: OwnWork; mission: string }) {
  const sheet = sheetToDo(own, mission)
  const homework = homeworkOf(own, Date.now()).find(({ isDone }) => !isDone)
  const [marked] = markedSheets(own)
  const key = (label: string, path: string) => (
    <a href={path} target="_blank" rel="noopener">
      {label}
    </a>
  )
  return (
    <span class="work-keys">
      {sheet !== null && key(sheetTexts.ofRound, sheetPath({ code: seat.code, sheet }) + seatPart(seat))}
      {homework !== undefined && key(texts.title, pathTo(exercisePath(seat.code, homework.exercise)))}
      {marked !== undefined && key(sheetTexts.mark.short, pathOf(seat, marked))}
    </span>
  )
}
