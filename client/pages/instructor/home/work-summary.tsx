import { texts } from '#text/class-home'
import { texts as instructorTexts } from '#text/instructor'
import { gradesPath } from '../../../components/class/grades-link.tsx'
import { homeworkOfClass, sheetsDoneInClass } from '../../../components/homework/homework-list.ts'
import { usePolled } from '../../../components/hooks/use-polled.ts'
import type { ClassAccess } from '../../../link/api/access.ts'
import { fetchClassWork } from '../../../link/api/work.ts'
import { needsGrading } from '../../../model/grading/grading-queues.ts'
import { LinkButton, NewTabLink } from '../../../components/index.ts'
import { SetHomeworkLink } from './set-homework-link.tsx'

const POLL_INTERVAL_MS = 10_000

/** Counts what a class has handed in, and links to the tabs of the grading page. */
export function WorkSummary({ access, onManageStudents }: { access: ClassAccess; onManageStudents: () => void }) {
  const { value: work } = usePolled(fetchClassWork, access, POLL_INTERVAL_MS)
  if (work === null) return null
  const pathOf = (tab: string, exercise?: string): string => gradesPath(access.code, access.key, tab, exercise)
  const sheets = sheetsDoneInClass(work)
  const ungraded = sheets.filter(needsGrading).length
  return (
    <>
      <section class="home-work">
        <h2>{texts.grades}</h2>
        <p>
          <NewTabLink href={pathOf('sheets')}>{texts.sheets}</NewTabLink>{' '}
          <small>{texts.toGrade({ count: sheets.length, ungraded })}</small>
        </p>
        <p>
          <NewTabLink href={pathOf('term')}>{texts.term}</NewTabLink>
        </p>
        <p>
          <LinkButton opensDialog onClick={onManageStudents}>
            {instructorTexts.roster.manage}
          </LinkButton>
        </p>
      </section>
      <section class="home-work">
        <h2>{texts.homework}</h2>
        {homeworkOfClass(work).map(({ id, title, details }) => (
          <p key={id}>
            <NewTabLink href={pathOf('homework', id)}>{title}</NewTabLink>{' '}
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
