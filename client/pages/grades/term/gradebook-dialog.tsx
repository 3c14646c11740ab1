import { useMemo, useState } from 'preact/hooks'
import { describeExcusedRounds, describeGaps, formatNames } from '#shared/lesson/term/gaps.ts'
import { gradebookCsv, selectEntries } from '#shared/lesson/term/gradebook/gradebook.ts'
import { matchStudents, toListedPeople } from '#shared/lesson/term/gradebook/match.ts'
import { PLATFORM_IDS } from '#shared/lesson/term/gradebook/roster.ts'
import type { Roster } from '#shared/lesson/term/gradebook/roster.ts'
import { fullTitle } from '#shared/lesson/term/items.ts'
import type { PointScale } from '#shared/lesson/term/points.ts'
import { GRADE_LEVELS } from '#shared/wire/work.ts'
import { texts as termText } from '#text/lesson/term'
import { texts as studentText } from '#text/students'
import { addToClassList } from '../../../api/work.ts'
import { Button, Checkbox, DescriptionList, Dialog } from '../../../components/index.ts'
import { saveFile } from '../../../storage/save-file.ts'
import { language } from '#language'
import { texts as all } from '#text/term'
import { ColumnPicker, ListFilePicker } from '../../../components/roster/column-picker.tsx'
import type { ListImport } from '../../../components/roster/column-picker.tsx'
import { ConfirmDialog } from '../../../components/roster/confirm-dialog.tsx'
import { PeopleToConfirm } from '../../../components/roster/people-to-confirm.tsx'
import { fileStem } from '../../../storage/document-name.ts'
import { SaveSection } from './save-section.tsx'
import type { ExportProps } from './save-section.tsx'

const texts = all.gradebook

const namesOf = (people: readonly { name: string }[]): string => formatNames(people.map(({ name }) => name))

interface GradebookData extends ExportProps {
  points: PointScale
}

/**
 * Dialog that reads a learning platform's list of people and exports grades in that platform's import format. The
 * instructor first checks the columns, and then confirms the students who have no match.
 */
export function GradebookDialog({ list, onClose, ...data }: GradebookData & { list: ListImport; onClose: () => void }) {
  const { table, roster } = list
  const [acceptedRoster, setAcceptedRoster] = useState<Roster | null>(null)
  if (roster !== null && roster === acceptedRoster && list.refusal === null)
    return (
      <Dialog name="gradebook" title={texts.title} onClose={onClose}>
        <div class="term-line">
          <b>{texts.listSummary({ platform: texts.platforms[roster.platform], people: roster.people.length })}</b>
          <Button onClick={() => setAcceptedRoster(null)}>{texts.changeList}</Button>
        </div>
        <MatchAndExport roster={roster} {...data} />
      </Dialog>
    )
  return (
    <Dialog name="gradebook" title={texts.title} onClose={onClose}>
      {table === null && (
        <>
          <p>{texts.why}</p>
          <DescriptionList
            class="term-platforms"
            items={PLATFORM_IDS.map(id => [texts.platforms[id], texts.exportAt[id]])}
          />
        </>
      )}
      <div class="term-line">
        <ListFilePicker list={list} label={table === null ? texts.choose : texts.another} isPrimary={table === null} />
        <small>{texts.private}</small>
      </div>
      <ColumnPicker list={list} />
      {roster !== null && (
        <div>
          <Button
            kind="primary"
            onClick={() => {
              list.dismissRefusal()
              setAcceptedRoster(roster)
            }}
          >
            {texts.useColumns}
          </Button>
        </div>
      )}
    </Dialog>
  )
}

function MatchAndExport({ roster, ...data }: GradebookData & { roster: Roster }) {
  const { access, work, refresh, term, points, staleText, roundsPendingText } = data
  const [withAttendance, setWithAttendance] = useState(false)
  const [isAdding, setAdding] = useState(false)
  const activeIds = term.rows.filter(({ isActive }) => isActive).map(({ id }) => id)
  const matching = useMemo(
    () => matchStudents(work.students, roster.people, new Set(activeIds)),
    [work.students, roster, activeIds.join()],
  )
  const { matches, suggestions } = matching
  const unmatched = roster.people.filter(person => !matches.has(person))
  // Confirming adds these, and adding them here could put one person on the class list twice.
  const suggested = new Set(suggestions.flatMap(({ candidates }) => candidates))
  const unlisted = unmatched.filter(person => !suggested.has(person))
  const { included, withheld } = selectEntries(term, roster, matching)
  const rows = included.map(({ row }) => row)
  const awaited = [...withheld.map(({ person }) => person), ...unmatched.filter(person => suggested.has(person))]
  const addButton = (
    <Button icon="plus" opensDialog onClick={() => setAdding(true)}>
      {texts.addToList}
    </Button>
  )
  const gaps = [
    ...(unlisted.length === 0 ? [] : [{ title: texts.unlisted, lines: [namesOf(unlisted)], action: addButton }]),
    ...(awaited.length === 0 ? [] : [{ title: texts.withheld, lines: [namesOf(awaited)] }]),
    ...describeGaps(rows, work.exercises),
    ...(withAttendance ? describeExcusedRounds(rows, term.rounds) : []),
  ]
  const hasPoints = rows.some(({ results }) => results.some(result => result.points !== null))
  const contentText = withAttendance ? roundsPendingText : hasPoints ? null : texts.nothingGraded
  const save = (): void => {
    const text = gradebookCsv(term, roster, included, {
      // The class title lets two classes export to one course.
      titleOf: item => `${work.title} - ${fullTitle(item, work.exercises)}`,
      attendanceTitle: withAttendance ? `${work.title} - ${termText.summary.attendance}` : null,
    })
    saveFile(`${fileStem(work.title, [access.code, roster.platform])}.csv`, [text], 'text/csv')
  }
  return (
    <>
      <PeopleToConfirm {...{ access, work, refresh, matching }} people={roster.people} />
      <p role="status">
        <b>{texts.matched({ count: included.length })}</b>{' '}
        {suggestions.length > 0 && texts.leftOut({ names: namesOf(suggestions.map(({ student }) => student)) })}
      </p>
      {term.rounds.length > 0 && (
        <Checkbox
          class="term-line"
          label={texts.withAttendance}
          checked={withAttendance}
          onChange={setWithAttendance}
        />
      )}
      <SaveSection
        {...{ work, refresh, gaps, save }}
        label={
          texts.save({ platform: texts.platforms[roster.platform] }) +
          (suggestions.length > 0 ? texts.saveWithout({ count: suggestions.length }) : '')
        }
        isPrimary={suggestions.length === 0}
        blockerText={staleText ?? (included.length === 0 ? texts.nobodyMatched : contentText)}
      />
      <small>
        {GRADE_LEVELS.map(level => `${termText.levels[level]}: ${points[level].toLocaleString(language)}`).join('; ')}.{' '}
        {texts.importAt[roster.platform]}
      </small>
      {isAdding && (
        <ConfirmDialog
          title={texts.addToList}
          confirmLabel={studentText.list.confirm({ count: unlisted.length })}
          request={() =>
            addToClassList(
              access,
              toListedPeople(work.students, unlisted, () => undefined),
            )
          }
          refresh={refresh}
          onClose={() => setAdding(false)}
        >
          <p>{namesOf(unlisted)}</p>
          <small>{studentText.list.stored}</small>
        </ConfirmDialog>
      )}
    </>
  )
}
