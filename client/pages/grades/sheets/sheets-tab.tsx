import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { sheetTitle } from '#shared/lesson/sheets/ids.ts'
import { parseOccasion } from '#shared/wire/work.ts'
import type { SubmittedPiece } from '#shared/wire/work.ts'
import { sheetsDoneInClass } from '../../../components/homework/homework-list.ts'
import type { ClassWorkProps } from '../../../api/work.ts'
import { buildGradingQueues, needsGrading } from '../../../model/grading/grading-queues.ts'
import type { GradingQueue } from '../../../model/grading/grading-queues.ts'
import { language } from '#language'
import { texts as all } from '#text/grades'
import { findPieceInUrl } from '../addresses.ts'
import { GradingView } from './grading.tsx'
import { outbox, saveGrade } from '../grade-outbox.ts'
import './sheets-tab.css'

const texts = all.sheets
const dayFormat = new Intl.DateTimeFormat(language, { day: 'numeric', month: 'short' })

function formatQueueLabel({ item, sheet, submissions }: GradingQueue): string {
  const occasion = parseOccasion(item.occasion)
  const when =
    occasion === null
      ? item.occasion
      : 'round' in occasion
        ? texts.afterRound({ round: occasion.round })
        : texts.homework
  return [
    sheetTitle(sheet),
    `${when}, ${dayFormat.format(submissions[0]?.submission.firstAtMs)}`,
    texts.toGrade({ count: submissions.filter(needsGrading).length }),
  ].join(' · ')
}

/** The tab for the worksheets that were done in class. */
export function SheetsTab(props: ClassWorkProps) {
  return <SheetGrading {...props} pieces={sheetsDoneInClass(props.work)} />
}

interface SheetGradingProps extends ClassWorkProps {
  pieces: readonly SubmittedPiece[]
  /** Goes before the menu of worksheets. */
  children?: ComponentChildren
}

/** Shows the worksheets among `pieces`, to be read and graded one at a time. */
export function SheetGrading({ pieces, children, ...props }: SheetGradingProps) {
  const { access, work } = props
  const queues = buildGradingQueues(pieces.map(outbox.withPendingGrade))
  const [selectedKey, setSelectedKey] = useState(
    () => queues.find(({ submissions }) => findPieceInUrl(submissions))?.key ?? null,
  )
  const pile =
    queues.find(({ key }) => key === selectedKey) ??
    queues.findLast(({ submissions }) => submissions.some(needsGrading)) ??
    queues.at(-1)
  if (pile === undefined)
    return (
      <div class="grades-plain">
        <h2>{texts.none.title}</h2>
        <p>{texts.none.description}</p>
      </div>
    )
  // Pin the selection, so that it does not change when the last submission is graded or a new worksheet appears.
  if (pile.key !== selectedKey) setSelectedKey(pile.key)
  const pendingCount = outbox.pending.value.size
  return (
    <div class="marking">
      <div class="marking-head">
        {children}
        <select aria-label={texts.which} value={pile.key} onChange={event => setSelectedKey(event.currentTarget.value)}>
          {queues.map(candidate => (
            <option key={candidate.key} value={candidate.key}>
              {formatQueueLabel(candidate)}
            </option>
          ))}
        </select>
        <span class="quiet">{pendingCount === 0 ? texts.allSaved : texts.saving({ count: pendingCount })}</span>
      </div>
      <GradingView
        key={pile.key}
        access={access}
        pile={pile}
        work={work}
        outbox={outbox}
        saveGrade={(piece, grade) => saveGrade(props, piece, grade)}
      />
    </div>
  )
}
