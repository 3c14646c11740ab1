import { useMemo, useState } from 'preact/hooks'
import { TERM_TABLES, termCsv } from '#shared/lesson/term/csv.ts'
import { withAutomaticGrades } from '#shared/lesson/term/homework-levels.ts'
import type { LabelContext } from '#shared/lesson/term/items.ts'
import { sortedBy, buildTermTable } from '#shared/lesson/term/table.ts'
import type { ComputedRounds, StudentRow } from '#shared/lesson/term/table.ts'
import type { SeatedRound } from '#shared/wire/rounds.ts'
import { useFileDrop } from '../../../components/hooks/use-file-drop.ts'
import { Button, Notice, SegmentedControl } from '../../../components/index.ts'
import { SaveTablesDialog } from '../../../components/tables/save-tables.tsx'
import { language } from '../../../texts/language.ts'
import { texts } from '../../../texts/term.ts'
import type { GradesTabProps } from '../tab.ts'
import { ROUND_MEASURES, roundColumns, summaryColumns, workColumns } from './columns.tsx'
import type { TermColumn, RoundMeasure } from './columns.tsx'
import { GradebookDialog } from './gradebook-dialog.tsx'
import { NAME_COLUMN_KEY, TermGrid } from './grid.tsx'
import type { SortOrder } from './grid.tsx'
import { storeTerm, loadStoredTerm } from './term-storage.ts'
import type { GradingScale } from './term-storage.ts'
import { importRosterFile } from './roster-import.ts'
import type { RosterImport } from './roster-import.ts'
import { PrintView } from './print-view.tsx'
import { PointsDialog } from './points-dialog.tsx'
import { useFinishedRounds, useTermResults } from './use-rounds.ts'
import './term.css'

const COLUMN_FILTERS = ['all', 'work', 'rounds'] as const

/** The term tab: each student's results over all rounds, worksheets and homework, for reading, printing and export. */
export function TermTab({ access, work }: GradesTabProps) {
  const rounds = useFinishedRounds(access)
  if (rounds === null) return null
  const isEmpty = rounds.length + work.pieces.length === 0
  if (!isEmpty && work.students.length > 0) return <TermTable code={access.code} work={work} rounds={rounds} />
  return (
    <div class="grades-plain">
      <h2>{texts.title}</h2>
      <p>{isEmpty ? texts.empty : texts.noStudents}</p>
    </div>
  )
}

/** Returns the current stage of the computation and its progress, or null when it has finished. */
function progressOf(
  ids: readonly string[],
  results: ComputedRounds,
): { stage: keyof ComputedRounds; done: number } | null {
  for (const stage of ['metrics', 'pars'] as const) {
    const done = ids.filter(id => results[stage].has(id)).length
    if (done < ids.length) return { stage, done }
  }
  return null
}

/** Sorts rows by a column, breaking ties by name. */
function sortRows(
  rows: readonly StudentRow[],
  columns: readonly TermColumn[],
  { key, descending }: SortOrder,
): StudentRow[] {
  const { compare } = new Intl.Collator(language, { numeric: true })
  const byName = rows.toSorted((a, b) => compare(a.name, b.name))
  const column = columns.find(candidate => candidate.key === key)
  if (column !== undefined) return sortedBy(byName, column.value, descending)
  return key === NAME_COLUMN_KEY && descending ? byName.toReversed() : byName
}

function TermTable({
  code,
  work,
  rounds,
}: Pick<GradesTabProps, 'work'> & { code: string; rounds: readonly SeatedRound[] }) {
  const [scale, setScale] = useState<GradingScale>(() => loadStoredTerm(code))
  const { points, thresholds } = scale
  const ids = rounds.toReversed().flatMap(({ clusters }) => clusters.map(({ id }) => id))
  const results = useTermResults(code, ids)
  const term = useMemo(
    () => buildTermTable(withAutomaticGrades(work, thresholds), rounds, results),
    [work, thresholds, rounds, results],
  )
  const naming: LabelContext = { language, t: texts.text, exercises: work.exercises }
  const [columnFilter, setColumnFilter] = useState<(typeof COLUMN_FILTERS)[number]>('all')
  const [measure, setMeasure] = useState<RoundMeasure>('quality')
  const [order, setOrder] = useState<SortOrder>({ key: NAME_COLUMN_KEY, descending: false })
  const [openDialog, setOpenDialog] = useState<'points' | 'csv' | 'gradebook' | null>(null)
  const [rosterImport, setRosterImport] = useState<RosterImport>({ roster: null, refusal: null })
  const close = (): void => setOpenDialog(null)
  const chooseScale = (chosen: GradingScale): void => {
    setScale(chosen)
    storeTerm(code, chosen)
  }
  const importRoster = (file: File): void => {
    setOpenDialog('gradebook')
    void importRosterFile(file, rosterImport).then(setRosterImport)
  }
  useFileDrop(importRoster)

  const hasRounds = term.rounds.length > 0 && columnFilter !== 'work'
  const columns = [
    ...summaryColumns(term, points),
    ...(columnFilter === 'rounds' ? [] : workColumns(term, naming)),
    ...(hasRounds ? roundColumns(term, measure, naming) : []),
  ]
  const rows = sortRows(term.rows, columns, order)
  const sorted = { ...term, rows }
  const note = `${hasRounds ? texts.explained[measure] : texts.points.rule} ${texts.absentIsNoZero}`
  const progress = progressOf(ids, results)
  const progressText = progress === null ? null : texts.progress[progress.stage](progress.done, ids.length)
  const roundsPendingText = progress?.stage === 'metrics' ? progressText : null
  const unreadableCount = ids.filter(id => results.metrics.get(id) === null).length
  const simVersions = rounds.findLast(round => round.simVersions !== undefined)?.simVersions
  return (
    <>
      <div class="term">
        <div class="term-line">
          {term.rounds.length > 0 && term.items.length > 0 && (
            <SegmentedControl
              label={texts.columns.label}
              value={columnFilter}
              onChange={setColumnFilter}
              options={COLUMN_FILTERS.map(value => ({ value, label: texts.columns[value] }))}
            />
          )}
          {hasRounds && (
            <SegmentedControl
              label={texts.measures.label}
              value={measure}
              onChange={setMeasure}
              options={ROUND_MEASURES.map(value => ({ value, label: texts.measures[value] }))}
            />
          )}
          <div class="term-line term-actions">
            <Button onClick={() => setOpenDialog('points')}>{texts.points.title}</Button>
            <Button onClick={() => print()}>{texts.print}</Button>
            <Button icon="save" onClick={() => setOpenDialog('csv')}>
              {texts.csv}
            </Button>
            <Button icon="save" onClick={() => setOpenDialog('gradebook')}>
              {texts.gradebook.title}
            </Button>
          </div>
        </div>
        {simVersions !== undefined && <Notice kind="info">{texts.otherSimVersion(simVersions)}</Notice>}
        {unreadableCount > 0 && <Notice kind="info">{texts.unreadable(unreadableCount)}</Notice>}
        <div class="term-scroll">
          <TermGrid columns={columns} rows={rows} sorting={{ order, onOrder: setOrder }} />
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
        {openDialog === 'points' && <PointsDialog scale={scale} onChange={chooseScale} onClose={close} />}
        {openDialog === 'csv' && (
          <SaveTablesDialog
            onClose={close}
            tables={TERM_TABLES.map(table => ({
              ...texts.tables[table],
              ...(table === 'rounds' && progress !== null ? { note: texts.tables.withoutPar } : {}),
              file: `netsplit-${code}-${table}`,
              disabledReason: table === 'work' ? null : roundsPendingText,
              csv: dialect => termCsv(table, sorted, points, naming, dialect),
            }))}
          />
        )}
        {openDialog === 'gradebook' && (
          <GradebookDialog
            {...{ code, title: work.title, term: sorted, points, naming, roundsPendingText, rosterImport }}
            onFile={importRoster}
            onClose={close}
          />
        )}
      </div>
      <PrintView title={`${texts.title}: ${work.title}`} note={note} columns={columns} rows={rows} />
    </>
  )
}
