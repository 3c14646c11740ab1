import { useState } from 'preact/hooks'
import { personOf } from '#shared/lesson/term/gradebook/match.ts'
import type { ManualMatches, RosterMatch } from '#shared/lesson/term/gradebook/match.ts'
import type { Person } from '#shared/lesson/term/gradebook/roster.ts'
import type { StudentRow } from '#shared/lesson/term/table.ts'
import { Button } from '../../../components/index.ts'
import { language } from '../../../texts/language.ts'
import { texts as all } from '../../../texts/term.ts'

const t = all.gradebook
/** Matches that need the instructor's attention come first. */
const MATCH_ORDER: readonly RosterMatch['is'][] = ['open', 'guess', 'chosen', 'same']
/** Value of a select with nothing chosen. No person has this key. */
const NO_SELECTION = '?'

interface MatchListProps {
  students: readonly StudentRow[]
  people: readonly Person[]
  matches: ReadonlyMap<string, RosterMatch>
  onChoose: (newChoices: ManualMatches) => void
}

/**
 * Shows each student beside their match in the platform's roster. Rows keep their initial order while matches are
 * corrected.
 */
export function MatchList({ students, people, matches, onChoose }: MatchListProps) {
  const [initialMatches] = useState(matches)
  const rank = ({ id }: StudentRow): number => MATCH_ORDER.indexOf(initialMatches.get(id)?.is ?? 'open')
  const matchedPeople = [...matches.values()].map(personOf)
  const byName = people.toSorted((a, b) => a.name.localeCompare(b.name, language))
  const renderOptions = (subset: readonly Person[]) =>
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
