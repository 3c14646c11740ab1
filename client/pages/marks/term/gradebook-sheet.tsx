import { useMemo, useState } from 'preact/hooks'
import { gradebookCsv } from '#shared/lesson/term/gradebook/gradebook.ts'
import { matchStudents, personOf } from '#shared/lesson/term/gradebook/match.ts'
import type { ManualMatches } from '#shared/lesson/term/gradebook/match.ts'
import type { PlatformId, Roster } from '#shared/lesson/term/gradebook/roster.ts'
import { fullTitle } from '#shared/lesson/term/items.ts'
import type { LabelContext } from '#shared/lesson/term/items.ts'
import type { PointScale } from '#shared/lesson/term/points.ts'
import type { TermTableData } from '#shared/lesson/term/table.ts'
import { GRADE_LEVELS } from '#shared/wire/work.ts'
import { Button, FilePick, Notice, Sheet } from '../../../components/index.ts'
import { saveFile } from '../../../link/storage/save-file.ts'
import { language } from '../../../texts/language.ts'
import { texts as all } from '../../../texts/term.ts'
import { storeTerm, loadStoredTerm } from './kept.ts'
import type { Listed } from './listed.ts'
import { MatchList } from './match-list.tsx'

const texts = all.gradebook
/** Maximum number of unmatched people listed by name. The roster may cover a whole year group. */
const NAMED_MAX = 20

interface Grades {
  code: string
  /** Class title. It prefixes each column heading, so that two classes can export to one course. */
  title: string
  term: TermTableData
  points: PointScale
  naming: LabelContext
  /** Why the rounds cannot be counted yet, or null if they can. */
  waiting: string | null
}

interface GradebookSheetProps extends Grades {
  listed: Listed
  onFile: (file: File) => void
  onClose: () => void
}

/**
 * Dialog that reads a learning platform's roster and exports grades in that platform's import format. All processing
 * happens in the browser.
 */
export function GradebookSheet({ listed: { roster, refusal }, onFile, onClose, ...grades }: GradebookSheetProps) {
  return (
    <Sheet title={texts.title} closeLabel={all.close} onClose={onClose}>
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
        {roster !== null && <b>{texts.found(texts.platforms[roster.platform], roster.people.length)}</b>}
        <FilePick
          label={roster === null ? texts.choose : texts.another}
          kind={`button button-${roster === null ? 'primary' : 'plain'}`}
          icon="open"
          accept=".csv,.txt,.tsv"
          onFile={onFile}
        />
        <small>{texts.private}</small>
      </div>
      {refusal !== null && <Notice kind="error">{texts.refused[refusal]}</Notice>}
      {roster !== null && <Matching key={roster} roster={roster} {...grades} />}
    </Sheet>
  )
}

function Matching({ roster, code, title, term, points, naming, waiting }: Grades & { roster: Roster }) {
  const [choices, setChoices] = useState(() => loadStoredTerm(code).choices)
  const [withRounds, setWithRounds] = useState(false)
  const matches = useMemo(() => matchStudents(term.rows, roster.people, choices), [term, roster, choices])
  const choose = (more: ManualMatches): void => {
    setChoices({ ...choices, ...more })
    storeTerm(code, { choices: { ...choices, ...more } })
  }
  const matched = [...matches.values()].flatMap(match => personOf(match) ?? [])
  const guesses = [...matches].flatMap(([id, match]) => (match.is === 'guess' ? [[id, match.person.key] as const] : []))
  const without = roster.people.filter(person => !matched.includes(person)).map(({ name }) => name)
  const isMarked = term.rows.some(({ pieces }) => pieces.some(piece => piece?.grade))
  const lacking = withRounds ? waiting : isMarked ? null : texts.nothingMarked
  const save = (): void => {
    const text = gradebookCsv(term, roster, matches, {
      points,
      titleOf: item => `${title} - ${fullTitle(item, naming)}`,
      roundsTitle: withRounds ? `${title} - ${all.text.summary.rounds}` : null,
    })
    saveFile(`netsplit-${code}-${roster.platform}.csv`, [text], 'text/csv')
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
      {without.length > 0 && (
        <small>
          {texts.without(without.slice(0, NAMED_MAX).join('; ') + (without.length > NAMED_MAX ? ' …' : ''))}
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
          refusal={matched.length === 0 ? texts.nobodyMatched : lacking}
          onClick={save}
        >
          {texts.save(texts.platforms[roster.platform])}
        </Button>
        <small>
          {lacking ??
            GRADE_LEVELS.map(level => `${all.text.levels[level]}: ${points[level].toLocaleString(language)}`).join(
              '; ',
            )}
        </small>
      </div>
      <small>{texts.importAt[roster.platform]}</small>
    </>
  )
}
