import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { termTables } from '#shared/lesson/term/export.ts'
import { withAutomaticGrades } from '#shared/lesson/term/homework-levels.ts'
import { buildTermTable, sortedBy } from '#shared/lesson/term/table.ts'
import type { StudentRow } from '#shared/lesson/term/table.ts'
import type { SeatedRound } from '#shared/wire/rounds.ts'
import { useFileDrop } from '../../../components/hooks/use-file-drop.ts'
import { Button, Notice, SegmentedControl } from '../../../components/index.ts'
import { language } from '#language'
import { texts } from '#text/term'
import { ROUND_MEASURES, roundColumns, summaryColumns, workColumns, NAME_COLUMN_KEY, TermGrid } from './grid.tsx'
import type { RoundMeasure, TermColumn, SortOrder } from './grid.tsx'
import { GradebookDialog } from './gradebook-dialog.tsx'
import { useListImport } from '../../../components/roster/column-picker.tsx'
import { useGradingScale, PointsDialog } from './points-dialog.tsx'
import { render } from 'preact'
import { usePolled } from '../../../components/hooks/use-polled.ts'
import { fetchSeatings } from '../../../api/rounds.ts'
import type { ClassAccess } from '../../../api/http.ts'
import { uploadCachedResults } from '../../../model/grading/term-cache.ts'
import './term.css'
import { classAndDate, fileStem } from '../../../storage/document-name.ts'
import { usePrintTitle } from '../../../components/hooks/use-print-title.ts'
import type { ClassWorkProps } from '../../../api/work.ts'
import { useWindowEvent } from '../../../components/hooks/use-window-event.ts'

/** Relative column widths on an A4 page. `PAGE_WIDTH` excludes the name column. */
const COLUMN_WIDTH: { readonly [K in TermColumn['kind']]: number } = { summary: 3, work: 4, round: 3 }
const PAGE_WIDTH = 27

function paginateColumns(columns: readonly TermColumn[]): TermColumn[][] {
  const pages: TermColumn[][] = []
  let remainingWidth = 0
  for (const column of columns) {
    if (remainingWidth < COLUMN_WIDTH[column.kind]) {
      pages.push([])
      remainingWidth = PAGE_WIDTH
    }
    pages.at(-1)?.push(column)
    remainingWidth -= COLUMN_WIDTH[column.kind]
  }
  return pages
}

interface PrintViewProps {
  title: string
  note: string
  columns: readonly TermColumn[]
  rows: readonly StudentRow[]
}

/**
 * Lays out the table for A4, with as many columns as fit on each page and the names repeated. Renders synchronously on
 * `beforeprint`, because the browser does not wait.
 */
function PrintView({ title, note, columns, rows }: PrintViewProps) {
  const containerRef = useRef<HTMLDivElement>(null)
  useWindowEvent('beforeprint', () => {
    const pages = paginateColumns(columns).map(pageColumns => (
      <section key={pageColumns[0]?.key}>
        <h2>{title}</h2>
        <p>{note}</p>
        <TermGrid columns={pageColumns} rows={rows} />
      </section>
    ))
    if (containerRef.current !== null) render(pages, containerRef.current)
  })
  return <div class="term-paper" data-theme="light" ref={containerRef} />
}

/** The page polls more often while the server is scoring earlier rounds. */
const POLL_INTERVAL_MS = { scoring: 2_000, complete: 10_000 }

const metricsOf = (rounds: readonly SeatedRound[]) =>
  rounds.flatMap(({ clusters }) => clusters.map(({ metrics }) => metrics))

/**
 * Returns a class's finished rounds, or null until they have loaded, and uploads the results that only this browser
 * has. The array's identity changes only when its content does.
 */
function useFinishedRounds(access: ClassAccess): { rounds: readonly SeatedRound[] | null; errorText: string | null } {
  const [intervalMs, setIntervalMs] = useState(POLL_INTERVAL_MS.complete)
  const { value, errorText, refresh } = usePolled(fetchSeatings, access, intervalMs)
  const state = value && (metricsOf(value.rounds).includes(undefined) ? 'scoring' : 'complete')
  useEffect(() => {
    if (state !== null) setIntervalMs(POLL_INTERVAL_MS[state])
    if (state === 'complete') void uploadCachedResults(access).then(count => (count > 0 ? refresh() : undefined))
  }, [state])
  return { rounds: value?.rounds ?? null, errorText }
}

const COLUMN_FILTERS = ['all', 'work', 'rounds'] as const

/** The term tab: each student's results over all rounds, worksheets and homework, for reading, printing and export. */
export function TermTab(props: ClassWorkProps) {
  const { access, work } = props
  const { rounds, errorText } = useFinishedRounds(access)
  if (rounds === null) return errorText === null ? null : <Notice kind="error">{errorText}</Notice>
  const isEmpty = rounds.length + work.pieces.length === 0
  if (!isEmpty && work.students.length > 0) return <TermTable {...props} rounds={rounds} />
  return (
    <div class="grades-plain">
      <h2>{texts.title}</h2>
      <p>{isEmpty ? texts.empty : texts.noStudents}</p>
    </div>
  )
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

function TermTable({ rounds, ...props }: ClassWorkProps & { rounds: readonly SeatedRound[] }) {
  const { access, work, refresh } = props
  const { code } = access
  const { scale, errorText: scaleError, setScale } = useGradingScale(props)
  const { points, thresholds } = scale
  usePrintTitle(fileStem(work.title, [code, texts.title]))
  const term = useMemo(() => buildTermTable(withAutomaticGrades(work, thresholds), rounds), [work, thresholds, rounds])
  const [columnFilter, setColumnFilter] = useState<(typeof COLUMN_FILTERS)[number]>('all')
  const [measure, setMeasure] = useState<RoundMeasure>('quality')
  const [order, setOrder] = useState<SortOrder>({ key: NAME_COLUMN_KEY, descending: false })
  const [openDialog, setOpenDialog] = useState<'points' | 'gradebook' | null>(null)
  const [exportError, setExportError] = useState<string | null>(null)
  const list = useListImport()
  const close = (): void => setOpenDialog(null)
  useFileDrop(file => {
    setOpenDialog('gradebook')
    void list.readFile(file)
  })

  const hasRounds = term.rounds.length > 0 && columnFilter !== 'work'
  const columns = [
    ...summaryColumns(term, points),
    ...(columnFilter === 'rounds' ? [] : workColumns(term, work.exercises)),
    ...(hasRounds ? roundColumns(term, measure) : []),
  ]
  const rows = sortRows(term.rows, columns, order)
  const sorted = { ...term, rows }
  const note = `${hasRounds ? texts.explained[measure] : texts.points.rule} ${texts.absentIsNoZero}`
  const metrics = metricsOf(term.rounds)
  const progress = { done: metrics.filter(item => item !== undefined).length, all: metrics.length }
  const roundsPendingText = progress.done < progress.all ? texts.progress(progress) : null
  const unreadableCount = metrics.filter(item => item === null).length
  const simVersions = rounds.findLast(round => round.simVersions !== undefined)?.simVersions
  const exportTerm = async (): Promise<void> => {
    const { saveExport } = await import('./save-export.ts')
    const tables = Object.values(termTables(sorted, points, work.exercises))
    setExportError(await saveExport(access, work.title, tables))
  }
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
            <Button opensDialog onClick={() => setOpenDialog('points')}>
              {texts.points.title}
            </Button>
            <Button onClick={() => print()}>{texts.print}</Button>
            <Button icon="save" disabledReason={roundsPendingText} onClick={() => void exportTerm()}>
              {texts.export}
            </Button>
            <Button icon="save" opensDialog onClick={() => setOpenDialog('gradebook')}>
              {texts.gradebook.title}
            </Button>
          </div>
        </div>
        {exportError !== null && <Notice kind="error">{exportError}</Notice>}
        {simVersions !== undefined && <Notice kind="info">{texts.otherSimVersion(simVersions)}</Notice>}
        {metrics.some(item => item?.result === null) && <Notice kind="info">{texts.outdated}</Notice>}
        {unreadableCount > 0 && <Notice kind="info">{texts.unreadable({ count: unreadableCount })}</Notice>}
        <div class="term-scroll">
          <TermGrid columns={columns} rows={rows} sorting={{ order, onOrder: setOrder }} />
        </div>
        <footer>
          <small>
            {note} {texts.keys}
          </small>
          {roundsPendingText !== null && (
            <label class="term-progress">
              <small>{roundsPendingText}</small>
              <progress max={progress.all} value={progress.done} />
            </label>
          )}
        </footer>
        {openDialog === 'points' && (
          <PointsDialog scale={scale} errorText={scaleError} onChange={setScale} onClose={close} />
        )}
        {openDialog === 'gradebook' && (
          <GradebookDialog
            {...{ access, work, refresh, term: sorted, points, roundsPendingText, list }}
            onClose={close}
          />
        )}
      </div>
      <PrintView title={`${texts.title}: ${classAndDate(work.title)}`} note={note} columns={columns} rows={rows} />
    </>
  )
}
