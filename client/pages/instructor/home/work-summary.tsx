import { texts } from '#text/class-home'
import { texts as instructorTexts } from '#text/instructor'
import { gradesPath } from '../../../components/class/grades-link.tsx'
import { homeworkOfClass, sheetsDoneInClass } from '../../../components/homework/homework-list.ts'
import { usePolled } from '../../../components/hooks/use-polled.ts'
import type { ClassAccess } from '../../../link/api/access.ts'
import { fetchClassWork } from '../../../link/api/work.ts'
import { needsGrading } from '../../../model/grading/grading-queues.ts'
import { SetHomeworkLink } from './set-homework-link.tsx'

const POLL_INTERVAL_MS = 10_000

/** Counts what a class has handed in, and links to the tabs of the grading page. */
export function WorkSummary({ access, onManageStudents }: { access: ClassAccess; onManageStudents: () => void }) {
  const { value: work } = usePolled(fetchClassWork, access, POLL_INTERVAL_MS)
  if (work === null) return null
  const linkTo = (tab: string, exercise?: string) => ({
    href: gradesPath(access.code, access.key, tab, exercise),
    target: '_blank',
    rel: 'noreferrer',
  })
  const sheets = sheetsDoneInClass(work)
  const ungraded = sheets.filter(needsGrading).length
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
          <button type="button" class="link" aria-haspopup="dialog" onClick={onManageStudents}>
            {instructorTexts.roster.manage}
          </button>
        </p>
      </section>
      <section class="home-work">
        <h2>{texts.homework}</h2>
        {homeworkOfClass(work).map(({ id, title, details }) => (
          <p key={id}>
            <a {...linkTo('homework', id)}>{title}</a>{' '}
            {details.map(detail => (
              <small key={detail}>{detail} </small>
            ))}
          </p>
        ))}
        <SetHomeworkLink class="button" code={access.code} secret={access.key} />
      </section>
    </>
  )
}
