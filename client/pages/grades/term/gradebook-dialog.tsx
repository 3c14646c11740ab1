import { useMemo, useState } from 'preact/hooks'
import { gradebookCsv } from '#shared/lesson/term/gradebook/gradebook.ts'
import { matchStudents, personOf } from '#shared/lesson/term/gradebook/match.ts'
import type { ManualMatches, RosterMatch } from '#shared/lesson/term/gradebook/match.ts'
import type { RosterPerson, PlatformId, Roster } from '#shared/lesson/term/gradebook/roster.ts'
import { fullTitle } from '#shared/lesson/term/items.ts'
import type { LabelContext } from '#shared/lesson/term/items.ts'
import type { PointScale } from '#shared/lesson/term/points.ts'
import type { StudentRow, TermTableData } from '#shared/lesson/term/table.ts'
import { GRADE_LEVELS } from '#shared/wire/work.ts'
import { Button, Dialog, FilePicker, Notice } from '../../../components/index.ts'
import { saveFile } from '../../../link/storage/save-file.ts'
import { language } from '../../../texts/language.ts'
import { texts as all } from '../../../texts/term.ts'
import { loadStoredTerm, storeTerm } from './term-storage.ts'
import type { RosterImport } from './roster-import.ts'
import { fileStem } from '../../../link/storage/document-name.ts'

const t = all.gradebook
/** Matches that need the instructor's attention come first. */
const MATCH_ORDER: readonly RosterMatch['is'][] = ['open', 'guess', 'chosen', 'same']
/** Value of a select with nothing chosen. No person has this key. */
const NO_SELECTION = '?'

interface MatchListProps {
  students: readonly StudentRow[]
  people: readonly RosterPerson[]
  matches: ReadonlyMap<string, RosterMatch>
  onChoose: (newChoices: ManualMatches) => void
}

/**
 * Shows each student beside their match in the platform's roster. Rows keep their initial order while matches are
 * corrected.
 */
function MatchList({ students, people, matches, onChoose }: MatchListProps) {
  const [initialMatches] = useState(matches)
  const rank = ({ id }: StudentRow): number => MATCH_ORDER.indexOf(initialMatches.get(id)?.is ?? 'open')
  const matchedPeople = [...matches.values()].map(personOf)
  const byName = people.toSorted((a, b) => a.name.localeCompare(b.name, language))
  const renderOptions = (subset: readonly RosterPerson[]) =>
    subset.map(({ key, name, id }) => (
      <option key={key} value={key}>
        {`${name} (${id})`}
      </option>
    ))
  const renderRow = ({ id, name }: StudentRow, match: RosterMatch) => {
    const candidates = match.is === 'open' ? match.candidates : []
    const person = personOf(match)
    return (
      <tr key={id}>
        <th scope="row">
          <bdi>{name}</bdi>
        </th>
        <td>
          <select
            aria-label={t.personFor(name)}
            value={match.is === 'open' ? NO_SELECTION : (match.person?.key ?? '')}
            onChange={event => onChoose({ [id]: event.currentTarget.value })}
          >
            <option value={NO_SELECTION} disabled>
              {t.pick}
            </option>
            <option value="">{t.nobody}</option>
            {candidates.length > 0 && <optgroup label={t.fitting}>{renderOptions(candidates)}</optgroup>}
            {candidates.length > 0 ? (
              <optgroup label={t.others}>{renderOptions(byName.filter(other => !candidates.includes(other)))}</optgroup>
            ) : (
              renderOptions(byName)
            )}
          </select>
        </td>
        <td>
          {match.is === 'open' || match.is === 'guess' ? <b>{t.matches[match.is]}</b> : t.matches[match.is]}{' '}
          {match.is === 'guess' && (
            <Button label={`${t.right}: ${name}`} onClick={() => onChoose({ [id]: match.person.key })}>
              {t.right}
            </Button>
          )}
          {person !== null && matchedPeople.filter(other => other === person).length > 1 && <small>{t.twice}</small>}
        </td>
      </tr>
    )
  }
  return (
    <table class="term-matches">
      <thead>
        <tr>
          <th scope="col">{t.here}</th>
          <th scope="col">{t.there}</th>
          <th scope="col">{t.how}</th>
        </tr>
      </thead>
      <tbody>
        {students
          .toSorted((a, b) => rank(a) - rank(b))
          .map(student => renderRow(student, matches.get(student.id) ?? { is: 'open', candidates: [] }))}
      </tbody>
    </table>
  )
}

const texts = all.gradebook
/** Maximum number of unmatched people listed by name. The roster may cover a whole year group. */
const UNMATCHED_NAMES_MAX = 20

interface GradebookData {
  code: string
  /** Class title. It prefixes each column heading, so that two classes can export to one course. */
  title: string
  term: TermTableData
  points: PointScale
  naming: LabelContext
  /** Why the rounds cannot be counted yet, or null if they can. */
  roundsPendingText: string | null
}

interface GradebookDialogProps extends GradebookData {
  rosterImport: RosterImport
  onFile: (file: File) => void
  onClose: () => void
}

/**
 * Dialog that reads a learning platform's roster and exports grades in that platform's import format. All processing
 * happens in the browser.
 */
export function GradebookDialog({
  rosterImport: { roster, refusal },
  onFile,
  onClose,
  ...grades
}: GradebookDialogProps) {
  return (
    <Dialog title={texts.title} closeLabel={all.close} onClose={onClose}>
      {roster === null && (
        <>
          <p>{texts.why}</p>
          <dl class="term-platforms">
            {(Object.keys(texts.platforms) as PlatformId[]).map(id => (
              <div key={id}>
                <dt>{texts.platforms[id]}</dt>
                <dd>{texts.exportAt[id]}</dd>
              </div>
            ))}
          </dl>
        </>
      )}
      <div class="term-line">
        {roster !== null && <b>{texts.listSummary(texts.platforms[roster.platform], roster.people.length)}</b>}
        <FilePicker
          label={roster === null ? texts.choose : texts.another}
          kind={`button button-${roster === null ? 'primary' : 'plain'}`}
          icon="open"
          accept=".csv,.txt,.tsv"
          onFile={onFile}
        />
        <small>{texts.private}</small>
      </div>
      {refusal !== null && <Notice kind="error">{texts.refused[refusal]}</Notice>}
      {roster !== null && <MatchAndExport key={roster} roster={roster} {...grades} />}
    </Dialog>
  )
}

function MatchAndExport({
  roster,
  code,
  title,
  term,
  points,
  naming,
  roundsPendingText,
}: GradebookData & { roster: Roster }) {
  const [choices, setChoices] = useState(() => loadStoredTerm(code).choices)
  const [withRounds, setWithRounds] = useState(false)
  const matches = useMemo(() => matchStudents(term.rows, roster.people, choices), [term, roster, choices])
  const choose = (newChoices: ManualMatches): void => {
    setChoices({ ...choices, ...newChoices })
    storeTerm(code, { choices: { ...choices, ...newChoices } })
  }
  const matched = [...matches.values()].flatMap(match => personOf(match) ?? [])
  const guesses = [...matches].flatMap(([id, match]) => (match.is === 'guess' ? [[id, match.person.key] as const] : []))
  const unmatchedNames = roster.people.filter(person => !matched.includes(person)).map(({ name }) => name)
  const hasGrades = term.rows.some(({ pieces }) => pieces.some(piece => piece?.grade))
  const blockerText = withRounds ? roundsPendingText : hasGrades ? null : texts.nothingGraded
  const save = (): void => {
    const text = gradebookCsv(term, roster, matches, {
      points,
      titleOf: item => `${title} - ${fullTitle(item, naming)}`,
      roundsTitle: withRounds ? `${title} - ${all.text.summary.rounds}` : null,
    })
    saveFile(`${fileStem(title, [code, roster.platform])}.csv`, [text], 'text/csv')
  }
  return (
    <>
      <div class="term-line">
        <p role="status">
          {matched.length === matches.size ? texts.allMatched : texts.matched(matched.length, matches.size)}
        </p>
        {guesses.length > 0 && (
          <Button onClick={() => choose(Object.fromEntries(guesses))}>{texts.takeGuesses(guesses.length)}</Button>
        )}
      </div>
      <div class="term-matches-box">
        <MatchList students={term.rows} people={roster.people} matches={matches} onChoose={choose} />
      </div>
      {unmatchedNames.length > 0 && (
        <small>
          {texts.without(
            unmatchedNames.slice(0, UNMATCHED_NAMES_MAX).join('; ') +
              (unmatchedNames.length > UNMATCHED_NAMES_MAX ? ' …' : ''),
          )}
        </small>
      )}
      {term.rounds.length > 0 && (
        <label class="term-line">
          <input type="checkbox" checked={withRounds} onChange={event => setWithRounds(event.currentTarget.checked)} />
          {texts.withRounds}
        </label>
      )}
      <div class="term-line">
        <Button
          kind="primary"
          icon="save"
          disabledReason={matched.length === 0 ? texts.nobodyMatched : blockerText}
          onClick={save}
        >
          {texts.save(texts.platforms[roster.platform])}
        </Button>
        <small>
          {blockerText ??
            GRADE_LEVELS.map(level => `${all.text.levels[level]}: ${points[level].toLocaleString(language)}`).join(
              '; ',
            )}
        </small>
      </div>
      <small>{texts.importAt[roster.platform]}</small>
    </>
  )
}
