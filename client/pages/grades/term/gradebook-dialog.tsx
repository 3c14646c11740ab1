import { useMemo, useState } from 'preact/hooks'
import { gradebookCsv } from '#shared/lesson/term/gradebook/gradebook.ts'
import { matchStudents } from '#shared/lesson/term/gradebook/match.ts'
import { PLATFORM_IDS, normalizeKey } from '#shared/lesson/term/gradebook/roster.ts'
import type { Roster, RosterPerson } from '#shared/lesson/term/gradebook/roster.ts'
import { fullTitle } from '#shared/lesson/term/items.ts'
import type { PointScale } from '#shared/lesson/term/points.ts'
import type { StudentRow, TermTableData } from '#shared/lesson/term/table.ts'
import { GRADE_LEVELS } from '#shared/wire/work.ts'
import { texts as termText } from '#text/lesson/term'
import { Button, Checkbox, DescriptionList, Dialog, Notice } from '../../../components/index.ts'
import { saveFile } from '../../../storage/save-file.ts'
import { language } from '#language'
import { texts as all } from '#text/term'
import { groupBy } from '#shared/util/group-by.ts'
import type { RosterEntry } from '#shared/wire/work.ts'
import { ColumnPicker, ListFilePicker } from '../../../components/roster/column-picker.tsx'
import type { ListImport } from '../../../components/roster/column-picker.tsx'
import { MergeDialog } from '../../../components/roster/confirm-dialog.tsx'
import { nameWithKey } from '../../../components/roster/student-name.tsx'
import { SuggestionTable } from '../../../components/roster/suggestion-table.tsx'
import type { Pairing } from '../../../components/roster/suggestion-table.tsx'
import type { ClassAccess, ApiResult } from '../../../api/http.ts'
import { addToClassList, fetchClassWork, mergeStudents } from '../../../api/work.ts'
import { fileStem } from '../../../storage/document-name.ts'
import type { ClassWorkProps } from '../../../api/work.ts'

const texts = all.gradebook

/** Returns a function that finds the student who has a person's key on the class list, if any. */
function createKeyLookup(students: readonly RosterEntry[]): (person: RosterPerson) => RosterEntry | undefined {
  const byKey = groupBy(students, ({ listKey }) => listKey && normalizeKey(listKey))
  return ({ key }) => byKey.get(normalizeKey(key))?.[0]
}

/**
 * Stores on the server that students are these people of a gradebook: it adds each person to the class list, unless
 * `matches` has a record for them, and merges the student into that record. Safe to repeat after a failure.
 */
async function confirmPeople(
  access: ClassAccess,
  pairings: readonly Pairing<RosterPerson>[],
  matches: ReadonlyMap<RosterPerson, RosterEntry>,
): Promise<ApiResult<unknown>> {
  const unlisted = pairings.flatMap(({ person }) =>
    matches.has(person) ? [] : [{ key: person.key, name: person.name }],
  )
  if (unlisted.length > 0) {
    const added = await addToClassList(access, unlisted)
    if (!added.ok) return added
  }
  const work = await fetchClassWork(access)
  if (!work.ok) return work
  const { students } = work.value
  const findKeyHolder = createKeyLookup(students)
  const ids = new Set(students.map(({ id }) => id))
  const merges = pairings.flatMap(({ student, person }) => {
    const into = matches.get(person) ?? findKeyHolder(person)
    const isDone = into?.id === student.id || !ids.has(student.id)
    return into === undefined || isDone ? [] : [{ from: student.id, into: into.id }]
  })
  return merges.length === 0 ? work : mergeStudents(access, merges)
}

/** Maximum number of people without a match who are listed by name. The list may cover a whole year group. */
const UNMATCHED_NAMES_MAX = 20

const formatNames = (names: readonly string[]): string =>
  names.slice(0, UNMATCHED_NAMES_MAX).join('; ') + (names.length > UNMATCHED_NAMES_MAX ? ' …' : '')

interface GradebookData extends ClassWorkProps {
  term: TermTableData
  points: PointScale
  /** Why the rounds cannot be counted yet, or null if they can. */
  roundsPendingText: string | null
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

const hasWork = ({ pieces, participations }: StudentRow): boolean =>
  pieces.some(piece => piece !== null) || participations.some(({ status }) => status === 'played')

function MatchAndExport({ roster, ...data }: GradebookData & { roster: Roster }) {
  const { access, work, refresh, term, points, roundsPendingText } = data
  const [withRounds, setWithRounds] = useState(false)
  const [pairings, setPairings] = useState<readonly Pairing<RosterPerson>[] | null>(null)
  const [errorText, setErrorText] = useState<string | null>(null)
  const activeIds = term.rows.filter(hasWork).map(({ id }) => id)
  const { matches, suggestions } = useMemo(
    () => matchStudents(work.students, roster.people, new Set(activeIds)),
    [work.students, roster, activeIds.join()],
  )
  const propose = (proposed: readonly Pairing<RosterPerson>[]): void => {
    const findKeyHolder = createKeyLookup(work.students)
    // Adding such a person would rename another student, and give them this student's work.
    const [conflict] = proposed.flatMap(({ student, person }) => {
      const holder = matches.has(person) ? undefined : findKeyHolder(person)
      return holder === undefined || holder.id === student.id
        ? []
        : [texts.keyTaken({ key: person.key, name: holder.name })]
    })
    setErrorText(conflict ?? null)
    if (conflict === undefined) setPairings(proposed)
  }
  const unmatchedNames = roster.people.filter(person => !matches.has(person)).map(({ name }) => name)
  const hasGrades = term.rows.some(({ pieces }) => pieces.some(piece => piece?.grade))
  const blockerText = withRounds ? roundsPendingText : hasGrades ? null : texts.nothingGraded
  const save = (): void => {
    const text = gradebookCsv(term, roster, matches, {
      points,
      // The class title lets two classes export to one course.
      titleOf: item => `${work.title} - ${fullTitle(item, work.exercises)}`,
      roundsTitle: withRounds ? `${work.title} - ${termText.summary.rounds}` : null,
    })
    saveFile(`${fileStem(work.title, [access.code, roster.platform])}.csv`, [text], 'text/csv')
  }
  return (
    <>
      <SuggestionTable
        suggestions={suggestions}
        people={roster.people}
        idOf={({ key }) => key}
        labelOf={({ name, key }) => nameWithKey(name, key)}
        holderOf={person => matches.get(person)}
        onConfirm={propose}
      />
      {errorText !== null && <Notice kind="error">{errorText}</Notice>}
      <p role="status">
        <b>{texts.matched({ count: matches.size })}</b>{' '}
        {suggestions.length > 0 &&
          texts.leftOut({ names: formatNames(suggestions.map(({ student }) => student.name)) })}
      </p>
      {unmatchedNames.length > 0 && <small>{texts.without({ names: formatNames(unmatchedNames) })}</small>}
      {term.rounds.length > 0 && (
        <Checkbox class="term-line" label={texts.withRounds} checked={withRounds} onChange={setWithRounds} />
      )}
      <div class="term-line">
        <Button
          kind={suggestions.length === 0 ? 'primary' : 'plain'}
          icon="save"
          disabledReason={matches.size === 0 ? texts.nobodyMatched : blockerText}
          onClick={save}
        >
          {texts.save({ platform: texts.platforms[roster.platform] })}
          {suggestions.length > 0 && texts.saveWithout({ count: suggestions.length })}
        </Button>
        <small>
          {blockerText ??
            GRADE_LEVELS.map(level => `${termText.levels[level]}: ${points[level].toLocaleString(language)}`).join(
              '; ',
            )}
        </small>
      </div>
      <small>{texts.importAt[roster.platform]}</small>
      {pairings !== null && (
        <MergeDialog
          work={work}
          merges={pairings.map(({ student, person }) => ({
            from: student,
            into: matches.get(person) ?? { name: person.name, listKey: person.key },
          }))}
          request={() => confirmPeople(access, pairings, matches)}
          refresh={refresh}
          onClose={() => setPairings(null)}
        />
      )}
    </>
  )
}
