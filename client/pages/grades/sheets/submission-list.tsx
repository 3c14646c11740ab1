import { useEffect, useRef } from 'preact/hooks'
import { gradingStatusOf } from '#shared/wire/work.ts'
import type { ClassWork, SubmittedPiece } from '#shared/wire/work.ts'
import { needsGrading } from '../../../model/grading/grading-queues.ts'
import { countMixedRoster } from '../../../model/grading/roster-count.ts'
import { language } from '#language'
import { texts as all } from '#text/grades'

const texts = all.sheets

export function formatGradingStatus(piece: SubmittedPiece): string {
  if (piece.grade === null) return texts.ungraded
  return gradingStatusOf(piece) === 'changed' ? texts.changed : texts.levels[piece.grade.level]
}

interface SubmissionListProps {
  pieces: readonly SubmittedPiece[]
  students: ClassWork['students']
  /** Id of the student whose worksheet is shown. */
  openStudent: string | null
  onOpen: (piece: SubmittedPiece) => void
}

/**
 * Lists the students who have submitted, with their grades, and those who have not. The list is a single tab stop;
 * arrow keys move between worksheets.
 */
export function SubmissionList({ pieces, students, openStudent, onOpen }: SubmissionListProps) {
  const list = useRef<HTMLElement>(null)
  const names = new Map(students.map(({ id, name }) => [id, name]))
  const submitters = new Set(pieces.map(({ student }) => student))
  const missing = students.filter(({ id }) => !submitters.has(id))
  const { compare } = new Intl.Collator(language, { numeric: true })
  const count = pieces.length
  const mixed = countMixedRoster(students)
  useEffect(() => {
    list.current?.querySelector('[aria-current="true"]')?.scrollIntoView({ block: 'nearest' })
  }, [openStudent])
  return (
    <nav class="marking-list" ref={list} aria-label={all.sheets.students}>
      <h2>
        {mixed === null
          ? texts.submittedOf({ count, of: students.length })
          : texts.submittedAndListed({ count, ...mixed })}
      </h2>
      <ul>
        {pieces.map(piece => (
          <li key={piece.student}>
            <button
              type="button"
              aria-current={piece.student === openStudent}
              tabIndex={openStudent === null || piece.student === openStudent ? 0 : -1}
              class={needsGrading(piece) ? 'is-waiting' : undefined}
              onClick={() => onOpen(piece)}
            >
              <bdi>{names.get(piece.student)}</bdi> <small>{formatGradingStatus(piece)}</small>
            </button>
          </li>
        ))}
      </ul>
      {missing.length > 0 && (
        <h2>{(mixed === null ? texts.missing : texts.missingNames)({ count: missing.length })}</h2>
      )}
      <ul class="quiet">
        {missing
          .toSorted((a, b) => compare(a.name, b.name))
          .map(({ id, name }) => (
            <li key={id} class="marking-missing">
              <bdi>{name}</bdi>
            </li>
          ))}
      </ul>
    </nav>
  )
}
