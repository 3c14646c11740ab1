import { gradingStatusOf, itemKey, takeHomeItemOf } from '#shared/wire/work.ts'
import { texts } from '#text/class-home'
import { gradesPath } from '../../../components/class/grades-link.tsx'
import { exerciseTitle, formatDateTime } from '../../../components/homework/exercise-text.ts'
import { formatSubmitted } from '../../../components/homework/hand-ins.ts'
import { usePolled } from '../../../components/hooks/use-polled.ts'
import type { ClassAccess } from '../../../link/api/access.ts'
import { fetchClassWork } from '../../../link/api/work.ts'
import { sheetName } from '../session/names.ts'

const POLL_INTERVAL_MS = 10_000

/** Counts what a class has handed in, and links to the tabs of the grading page. */
export function WorkSummary({ access }: { access: ClassAccess }) {
  const { value: work } = usePolled(fetchClassWork, access, POLL_INTERVAL_MS)
  if (work === null) return null
  const linkTo = (tab: string, exercise?: string) => ({
    href: gradesPath(access.code, access.key, tab, exercise),
    target: '_blank',
    rel: 'noreferrer',
  })
  const sheets = work.pieces.filter(({ item }) => item.kind === 'sheet')
  const ungraded = sheets.filter(piece => gradingStatusOf(piece) !== 'marked').length
  return (
    <>
      <section class="home-work">
        <h2>{texts.grades}</h2>
        <p>
          <a {...linkTo('sheets')}>{texts.sheets}</a> <small>{texts.toGrade({ count: sheets.length, ungraded })}</small>
        </p>
        <p>
          <a {...linkTo('term')}>{texts.term}</a>
        </p>
        <p>
          <a {...linkTo('students')}>{texts.classList}</a>
        </p>
      </section>
      <section class="home-work">
        <h2>{texts.homework}</h2>
        {work.exercises.toReversed().map(exercise => (
          <p key={exercise.id}>
            <a {...linkTo('homework', exercise.id)}>{exerciseTitle(exercise)}</a>{' '}
            <small>{formatSubmitted(work, exercise)}</small>{' '}
            <small>{texts.due({ date: formatDateTime(exercise.dueAtMs) })}</small>
          </p>
        ))}
        {work.takeHome?.toReversed().map(assigned => (
          <p key={itemKey(takeHomeItemOf(assigned))}>
            <a {...linkTo('sheets')}>{sheetName(assigned.sheet)}</a>{' '}
            <small>{formatSubmitted(work, takeHomeItemOf(assigned))}</small>{' '}
            {assigned.round > 0 && <small>{texts.setAfter({ round: assigned.round })}</small>}
          </p>
        ))}
        <a class="button" {...linkTo('homework', 'new')}>
          {texts.setHomework}
        </a>
      </section>
    </>
  )
}
