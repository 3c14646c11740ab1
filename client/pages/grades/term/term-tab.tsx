import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { TERM_TABLES, termCsv } from '#shared/lesson/term/csv.ts'
import { withAutomaticGrades } from '#shared/lesson/term/homework-levels.ts'
import { buildTermTable, sortedBy } from '#shared/lesson/term/table.ts'
import type { ComputedRounds, StudentRow } from '#shared/lesson/term/table.ts'
import type { SeatedRound } from '#shared/wire/rounds.ts'
import { useFileDrop } from '../../../components/hooks/use-file-drop.ts'
import { Button, Notice, SegmentedControl } from '../../../components/index.ts'
import { SaveTablesDialog } from '../../../components/tables/save-tables.tsx'
import { language } from '#language'
import { texts } from '#text/term'
import type { GradesTabProps } from '../tab.ts'
import { ROUND_MEASURES, roundColumns, summaryColumns, workColumns } from './columns.tsx'
import type { RoundMeasure, TermColumn } from './columns.tsx'
import { GradebookDialog } from './gradebook-dialog.tsx'
import { NAME_COLUMN_KEY, TermGrid } from './grid.tsx'
import type { SortOrder } from './grid.tsx'
import { loadStoredTerm, storeTerm } from './term-storage.ts'
import { useListImport } from '../students/column-picker.tsx'
import { useGradingScale } from './use-grading-scale.ts'
import { render } from 'preact'
import { PointsDialog } from './points-dialog.tsx'
import { usePolled } from '../../../components/hooks/use-polled.ts'
import { fetchSeatings } from '../../../link/api/rounds.ts'
import type { ClassAccess } from '../../../link/api/access.ts'
import type { RoundMetrics } from '#shared/lesson/term/round-metrics.ts'
import { fetchRecordingText } from '../../../link/api/recording-text.ts'
import { startWorker } from '../../../workers/start-worker.ts'
import type { TermRequest, TermResponse } from '../../../workers/term-worker.ts'
import './term.css'
import { classAndDate, fileStem } from '../../../link/storage/document-name.ts'
import { usePrintTitle } from '../../../components/hooks/use-print-title.ts'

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
  useEffect(() => {
    const draw = (): void => {
      const pages = paginateColumns(columns).map(pageColumns => (
        <section key={pageColumns[0]?.key}>
          <h2>{title}</h2>
          <p>{note}</p>
          <TermGrid columns={pageColumns} rows={rows} />
        </section>
      ))
      if (containerRef.current !== null) render(pages, containerRef.current)
    }
    addEventListener('beforeprint', draw)
    return () => removeEventListener('beforeprint', draw)
  })
  return <div class="term-paper" data-theme="light" ref={containerRef} />
}

// Term results are computed in the instructor's browser, in web workers. A term can have hundreds of recordings, and
// replaying them on the server would take processor time from running rounds. Results are cached in the browser, so
// another browser computes them again.

/**
 * At most this many workers, and one core fewer than available: the instructor's laptop may also be running the class.
 */
const WORKERS_MAX = 4

/** Results by recording id, filled in as they are computed. */
type MutableTermResults = Map<string, RoundMetrics | null>

/**
 * Computes the entries that `results` lacks for these recordings, in order. Calls `onStep` after each entry, and stops
 * when `signal` aborts.
 */
function computeTermResults(
  ids: readonly string[],
  results: MutableTermResults,
  onStep: () => void,
  signal: AbortSignal,
): void {
  const jobs = ids.filter(id => !results.has(id))
  const runWorker = async (): Promise<void> => {
    const worker = await startWorker('term')
    if (signal.aborted) return worker.terminate()
    signal.addEventListener('abort', () => worker.terminate())
    for (let job = jobs.shift(); job !== undefined; job = jobs.shift()) {
      const response = await runJob(job, worker, signal)
      if (signal.aborted) return
      results.set(job, response)
      onStep()
    }
    worker.terminate()
  }
  const workerCount = Math.min(jobs.length, WORKERS_MAX, Math.max(1, navigator.hardwareConcurrency - 1 || 1))
  for (let n = 0; n < workerCount; n++) void runWorker()
}

/** Computes the metrics of one recording in a worker. Resolves to null if the server lacks the data for that. */
async function runJob(id: string, worker: Worker, signal: AbortSignal): Promise<TermResponse> {
  const text = await fetchRecordingText(id, signal)
  if (text === null) return null
  return new Promise(resolve => {
    worker.addEventListener('message', ({ data }: MessageEvent<TermResponse>) => resolve(data), { once: true })
    worker.postMessage({ text } satisfies TermRequest)
  })
}

const POLL_INTERVAL_MS = 10_000
/** Minimum interval between re-rendering and storing the results while they are being computed. */
const FLUSH_INTERVAL_MS = 700

/**
 * Returns a class's finished rounds, or null until they have loaded. The array's identity changes only when its content
 * does. Errors are ignored here, because the page shows them above all tabs.
 */
const useFinishedRounds = (access: ClassAccess): readonly SeatedRound[] | null =>
  usePolled(fetchSeatings, access, POLL_INTERVAL_MS).value?.rounds ?? null

/** Drops the missing results before storing, so that they are tried again on the next visit. */
const withoutNulls = <T,>(entries: ReadonlyMap<string, T | null>): { [id: string]: T } =>
  Object.fromEntries([...entries].flatMap(([id, value]) => (value === null ? [] : [[id, value]])))

/** Returns the results of these recordings: cached ones immediately, and the others as they are computed. */
function useTermResults(code: string, ids: readonly string[]): ComputedRounds {
  const results = useMemo((): MutableTermResults => new Map(Object.entries(loadStoredTerm(code).metrics)), [code])
  const takeSnapshot = (): ComputedRounds => new Map(results)
  const [snapshot, setSnapshot] = useState(takeSnapshot)
  useEffect(() => {
    const controller = new AbortController()
    let timer: number | undefined
    const flush = (): void => {
      timer = undefined
      setSnapshot(takeSnapshot())
      storeTerm(code, { metrics: withoutNulls(results) })
    }
    computeTermResults(ids, results, () => (timer ??= window.setTimeout(flush, FLUSH_INTERVAL_MS)), controller.signal)
    return () => controller.abort()
  }, [results, ids.join()])
  return snapshot
}

const COLUMN_FILTERS = ['all', 'work', 'rounds'] as const

/** The term tab: each student's results over all rounds, worksheets and homework, for reading, printing and export. */
export function TermTab(props: GradesTabProps) {
  const { access, work } = props
  const rounds = useFinishedRounds(access)
  if (rounds === null) return null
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

function TermTable({ rounds, ...props }: GradesTabProps & { rounds: readonly SeatedRound[] }) {
  const { access, work, refresh } = props
  const { code } = access
  const { scale, errorText: scaleError, setScale } = useGradingScale(props)
  const { points, thresholds } = scale
  usePrintTitle(fileStem(work.title, [code, texts.title]))
  const ids = rounds.toReversed().flatMap(({ clusters }) => clusters.map(({ id }) => id))
  const results = useTermResults(code, ids)
  const term = useMemo(
    () => buildTermTable(withAutomaticGrades(work, thresholds), rounds, results),
    [work, thresholds, rounds, results],
  )
  const [columnFilter, setColumnFilter] = useState<(typeof COLUMN_FILTERS)[number]>('all')
  const [measure, setMeasure] = useState<RoundMeasure>('quality')
  const [order, setOrder] = useState<SortOrder>({ key: NAME_COLUMN_KEY, descending: false })
  const [openDialog, setOpenDialog] = useState<'points' | 'csv' | 'gradebook' | null>(null)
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
  const doneCount = ids.filter(id => results.has(id)).length
  const roundsPendingText = doneCount < ids.length ? texts.progress({ done: doneCount, all: ids.length }) : null
  const unreadableCount = ids.filter(id => results.get(id) === null).length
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
            <Button opensDialog onClick={() => setOpenDialog('points')}>
              {texts.points.title}
            </Button>
            <Button onClick={() => print()}>{texts.print}</Button>
            <Button icon="save" opensDialog onClick={() => setOpenDialog('csv')}>
              {texts.csv}
            </Button>
            <Button icon="save" opensDialog onClick={() => setOpenDialog('gradebook')}>
              {texts.gradebook.title}
            </Button>
          </div>
        </div>
        {simVersions !== undefined && <Notice kind="info">{texts.otherSimVersion(simVersions)}</Notice>}
        {ids.some(id => results.get(id)?.result === null) && <Notice kind="info">{texts.outdated}</Notice>}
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
              <progress max={ids.length} value={doneCount} />
            </label>
          )}
        </footer>
        {openDialog === 'points' && (
          <PointsDialog scale={scale} errorText={scaleError} onChange={setScale} onClose={close} />
        )}
        {openDialog === 'csv' && (
          <SaveTablesDialog
            onClose={close}
            tables={TERM_TABLES.map(table => ({
              ...texts.tables[table],
              file: fileStem(work.title, [code, table]),
              disabledReason: table === 'work' ? null : roundsPendingText,
              csv: dialect => termCsv(table, sorted, points, work.exercises, dialect),
            }))}
          />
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
