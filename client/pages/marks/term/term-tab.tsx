import { useMemo, useState } from 'preact/hooks'
import { TERM_TABLES, termCsv } from '#shared/lesson/term/csv.ts'
import { withAutomaticGrades } from '#shared/lesson/term/homework-levels.ts'
import type { LabelContext } from '#shared/lesson/term/items.ts'
import { sortedBy, buildTermTable } from '#shared/lesson/term/table.ts'
import type { ComputedRounds, StudentRow } from '#shared/lesson/term/table.ts'
import type { SeatedRound } from '#shared/wire/rounds.ts'
import { useFileDrop } from '../../../components/hooks/use-file-drop.ts'
import { Button, Notice, Segmented } from '../../../components/index.ts'
import { SaveTables } from '../../../components/tables/save-tables.tsx'
import { language } from '../../../texts/language.ts'
import { texts } from '../../../texts/term.ts'
import type { TabProps } from '../tab.ts'
import { MEASURES, roundColumns, summaryColumns, workColumns } from './columns.tsx'
import type { Column, Measure } from './columns.tsx'
import { GradebookSheet } from './gradebook-sheet.tsx'
import { BY_NAME, Grid } from './grid.tsx'
import type { Order } from './grid.tsx'
import { storeTerm, loadStoredTerm } from './kept.ts'
import type { Scale } from './kept.ts'
import { listedAfter } from './listed.ts'
import type { Listed } from './listed.ts'
import { Paper } from './paper.tsx'
import { PointsSheet } from './points-sheet.tsx'
import { useRounds, useReckoned } from './use-rounds.ts'
import './term.css'

const SHOWN = ['all', 'work', 'rounds'] as const

/** The term tab: each student's results over all rounds, worksheets and homework, for reading, printing and export. */
export function TermTab({ access, work }: TabProps) {
  const rounds = useRounds(access)
  if (rounds === null) return null
  const isEmpty = rounds.length + work.pieces.length === 0
  if (!isEmpty && work.students.length > 0) return <Table code={access.code} work={work} rounds={rounds} />
  return (
    <div class="marks-plain">
      <h2>{texts.title}</h2>
      <p>{isEmpty ? texts.empty : texts.noStudents}</p>
    </div>
  )
}

/** Returns the current stage of the computation and its progress, or null when it has finished. */
function progressOf(
  ids: readonly string[],
  reckoned: ComputedRounds,
): { of: keyof ComputedRounds; done: number } | null {
  for (const of of ['figures', 'pars'] as const) {
    const done = ids.filter(id => reckoned[of].has(id)).length
    if (done < ids.length) return { of, done }
  }
  return null
}

/** Sorts rows by a column, breaking ties by name. */
function inOrder(rows: readonly StudentRow[], columns: readonly Column[], { key, descending }: Order): StudentRow[] {
  const { compare } = new Intl.Collator(language, { numeric: true })
  const byName = rows.toSorted((a, b) => compare(a.name, b.name))
  const column = columns.find(one => one.key === key)
  if (column !== undefined) return sortedBy(byName, column.value, descending)
  return key === BY_NAME && descending ? byName.toReversed() : byName
}

function Table({ code, work, rounds }: Pick<TabProps, 'work'> & { code: string; rounds: readonly SeatedRound[] }) {
  const [scale, setScale] = useState<Scale>(() => loadStoredTerm(code))
  const { points, thresholds } = scale
  const ids = rounds.toReversed().flatMap(({ clusters }) => clusters.map(({ id }) => id))
  const reckoned = useReckoned(code, ids)
  const term = useMemo(
    () => buildTermTable(withAutomaticGrades(work, thresholds), rounds, reckoned),
    [work, thresholds, rounds, reckoned],
  )
  const naming: LabelContext = { language, t: texts.text, exercises: work.exercises }
  const [shown, setShown] = useState<(typeof SHOWN)[number]>('all')
  const [measure, setMeasure] = useState<Measure>('quality')
  const [order, setOrder] = useState<Order>({ key: BY_NAME, descending: false })
  const [open, setOpen] = useState<'points' | 'csv' | 'gradebook' | null>(null)
  const [listed, setListed] = useState<Listed>({ roster: null, refusal: null })
  const close = (): void => setOpen(null)
  const chooseScale = (chosen: Scale): void => {
    setScale(chosen)
    storeTerm(code, chosen)
  }
  const takeList = (file: File): void => {
    setOpen('gradebook')
    void listedAfter(file, listed).then(setListed)
  }
  useFileDrop(takeList)

  const hasRounds = term.rounds.length > 0 && shown !== 'work'
  const columns = [
    ...summaryColumns(term, points),
    ...(shown === 'rounds' ? [] : workColumns(term, naming)),
    ...(hasRounds ? roundColumns(term, measure, naming) : []),
  ]
  const rows = inOrder(term.rows, columns, order)
  const sorted = { ...term, rows }
  const note = `${hasRounds ? texts.explained[measure] : texts.points.rule} ${texts.absentIsNoZero}`
  const progress = progressOf(ids, reckoned)
  const progressText = progress === null ? null : texts.progress[progress.of](progress.done, ids.length)
  const waiting = progress?.of === 'figures' ? progressText : null
  const unreadable = ids.filter(id => reckoned.figures.get(id) === null).length
  return (
    <>
      <div class="term">
        <div class="term-line">
          {term.rounds.length > 0 && term.items.length > 0 && (
            <Segmented
              label={texts.columns.label}
              value={shown}
              onChange={setShown}
              options={SHOWN.map(value => ({ value, label: texts.columns[value] }))}
            />
          )}
          {hasRounds && (
            <Segmented
              label={texts.measures.label}
              value={measure}
              onChange={setMeasure}
              options={MEASURES.map(value => ({ value, label: texts.measures[value] }))}
            />
          )}
          <div class="term-line term-actions">
            <Button onClick={() => setOpen('points')}>{texts.points.title}</Button>
            <Button onClick={() => print()}>{texts.print}</Button>
            <Button icon="save" onClick={() => setOpen('csv')}>
              {texts.csv}
            </Button>
            <Button icon="save" onClick={() => setOpen('gradebook')}>
              {texts.gradebook.title}
            </Button>
          </div>
        </div>
        {unreadable > 0 && <Notice kind="info">{texts.unreadable(unreadable)}</Notice>}
        <div class="term-scroll">
          <Grid columns={columns} rows={rows} sorting={{ order, onOrder: setOrder }} />
        </div>
        <footer>
          <small>
            {note} {texts.keys}
          </small>
          {progress !== null && (
            <label class="term-progress">
              <small>{progressText}</small>
              <progress max={ids.length} value={progress.done} />
            </label>
          )}
        </footer>
        {open === 'points' && <PointsSheet scale={scale} onChange={chooseScale} onClose={close} />}
        {open === 'csv' && (
          <SaveTables
            onClose={close}
            tables={TERM_TABLES.map(table => ({
              ...texts.tables[table],
              ...(table === 'rounds' && progress !== null ? { note: texts.tables.withoutPar } : {}),
              file: `netsplit-${code}-${table}`,
              refusal: table === 'work' ? null : waiting,
              csv: dialect => termCsv(table, sorted, points, naming, dialect),
            }))}
          />
        )}
        {open === 'gradebook' && (
          <GradebookSheet
            {...{ code, title: work.title, term: sorted, points, naming, waiting, listed }}
            onFile={takeList}
            onClose={close}
          />
        )}
      </div>
      <Paper title={`${texts.title}: ${work.title}`} note={note} columns={columns} rows={rows} />
    </>
  )
}
