import { useState } from 'preact/hooks'
import { personOf } from '#shared/lesson/term/gradebook/match.ts'
import type { ManualMatches, RosterMatch } from '#shared/lesson/term/gradebook/match.ts'
import type { Person } from '#shared/lesson/term/gradebook/roster.ts'
import type { StudentRow } from '#shared/lesson/term/table.ts'
import { Button } from '../../../components/index.ts'
import { language } from '../../../texts/language.ts'
import { texts as all } from '../../../texts/term.ts'

const texts = all.gradebook
/** Matches that need the instructor's attention come first. */
const ORDER: readonly RosterMatch['is'][] = ['open', 'guess', 'chosen', 'same']
/** Value of a select with nothing chosen. No person has this key. */
const OPEN = '?'

interface MatchListProps {
  students: readonly StudentRow[]
  people: readonly Person[]
  matches: ReadonlyMap<string, RosterMatch>
  onChoose: (more: ManualMatches) => void
}

/**
 * Shows each student beside their match in the platform's roster. Rows keep their initial order while matches are
 * corrected.
 */
export function MatchList({ students, people, matches, onChoose }: MatchListProps) {
  const [first] = useState(matches)
  const place = ({ id }: StudentRow): number => ORDER.indexOf(first.get(id)?.is ?? 'open')
  const taken = [...matches.values()].map(personOf)
  const byName = people.toSorted((a, b) => a.name.localeCompare(b.name, language))
  const options = (some: readonly Person[]) =>
    some.map(({ key, name, id }) => (
      <option key={key} value={key}>
        {`${name} (${id})`}
      </option>
    ))
  const row = ({ id, name }: StudentRow, match: RosterMatch) => {
    const fitting = match.is === 'open' ? match.candidates : []
    const person = personOf(match)
    return (
      <tr key={id}>
        <th scope="row">
          <bdi>{name}</bdi>
        </th>
        <td>
          <select
            aria-label={texts.personFor(name)}
            value={match.is === 'open' ? OPEN : (match.person?.key ?? '')}
            onChange={event => onChoose({ [id]: event.currentTarget.value })}
          >
            <option value={OPEN} disabled>
              {texts.pick}
            </option>
            <option value="">{texts.nobody}</option>
            {fitting.length > 0 && <optgroup label={texts.fitting}>{options(fitting)}</optgroup>}
            {fitting.length > 0 ? (
              <optgroup label={texts.others}>{options(byName.filter(one => !fitting.includes(one)))}</optgroup>
            ) : (
              options(byName)
            )}
          </select>
        </td>
        <td>
          {match.is === 'open' || match.is === 'guess' ? <b>{texts.matches[match.is]}</b> : texts.matches[match.is]}{' '}
          {match.is === 'guess' && (
            <Button label={`${texts.right}: ${name}`} onClick={() => onChoose({ [id]: match.person.key })}>
              {texts.right}
            </Button>
          )}
          {person !== null && taken.filter(one => one === person).length > 1 && <small>{texts.twice}</small>}
        </td>
      </tr>
    )
  }
  return (
    <table class="term-matches">
      <thead>
        <tr>
          <th scope="col">{texts.here}</th>
          <th scope="col">{texts.there}</th>
          <th scope="col">{texts.how}</th>
        </tr>
      </thead>
      <tbody>
        {students
          .toSorted((a, b) => place(a) - place(b))
          .map(student => row(student, matches.get(student.id) ?? { is: 'open', candidates: [] }))}
      </tbody>
    </table>
  )
}
