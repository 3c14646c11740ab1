import { useEffect, useRef, useState } from 'preact/hooks'
import { classReportJson, reportJson, visibleSeats } from '#shared/review/report/names.ts'
import type { VisibleSeat } from '#shared/review/report/names.ts'
import { OWN_SEAT_HASH } from '../../api/recording-info.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { Button, Checkbox, SegmentedControl, TopBar } from '../../components/index.ts'
import { saveFile } from '../../storage/save-file.ts'
import { texts } from '#text/report'
import { ClusterReportView } from './cluster.tsx'
import { loadReport } from './load-report.ts'
import type { LoadedReport } from './load-report.ts'
import { ClassReportView } from './class.tsx'
import type { ClassReports } from './class.tsx'
import { SeatReportView } from './seat.tsx'
import { pathTo } from '../../navigation/paths.ts'
import { fileStem } from '../../storage/document-name.ts'
import { usePrintTitle } from '../../components/hooks/use-print-title.ts'
import { ErrorBoundary } from '../../components/error-boundary.tsx'

/** Loads the round's other clusters one by one while `isEnabled`. Loaded reports are retained. */
function useClassReports(first: LoadedReport, isEnabled: boolean): ClassReports {
  const [reports, setReports] = useState<ReadonlyMap<string, LoadedReport>>(
    new Map(first.id === null ? [] : [[first.id, first]]),
  )
  const [failed, setFailed] = useState<ReadonlyMap<string, string>>(new Map())
  const [progress, setProgress] = useState<string | null>(null)
  const clusters = first.recordingInfo?.clusters ?? []
  useEffect(() => {
    if (!isEnabled) return
    const controller = new AbortController()
    const loadAll = async (): Promise<void> => {
      for (const [index, { id, name }] of clusters.entries()) {
        if (reports.has(id)) continue
        setProgress(texts.wholeClass.loading({ n: index + 1, of: clusters.length, name }))
        await loadReport(
          id,
          state => {
            if (controller.signal.aborted) return
            if (state.state === 'ready') setReports(before => new Map([...before, [id, state.loaded]]))
            if (state.state === 'failed')
              setFailed(
                before => new Map([...before, [id, texts.wholeClass.failed({ name, errorText: state.statusText })]]),
              )
          },
          controller.signal,
        )
        if (controller.signal.aborted) return
      }
      setProgress(null)
    }
    setFailed(new Map())
    void loadAll()
    return () => controller.abort()
  }, [isEnabled])
  return {
    loaded: clusters.flatMap(({ id }) => reports.get(id) ?? []),
    progress,
    failed: [...failed.values()],
  }
}

/** The report to show: the cluster, the class, or one node. */
export type ReportView = 'cluster' | 'class' | { node: NodeId }

/** Returns the seat that the URL's hash names (the reader's own, or `#node=B`), otherwise the cluster. */
export function initialView(hash: string, seats: readonly VisibleSeat[]): ReportView {
  const named = seats.find(({ seat, isOwn }) => (hash === OWN_SEAT_HASH ? isOwn : hash === `#node=${seat.node}`))
  return named === undefined ? 'cluster' : { node: named.seat.node }
}

/** A report with its navigation, print and download controls. */
export function ReportDocument({ loaded }: { loaded: LoadedReport }) {
  const { recordingInfo, id } = loaded
  const seats = visibleSeats(loaded)
  const [view, setView] = useState<ReportView>(() => initialView(location.hash, seats))
  const [printsEachSeat, setPrintsEachSeat] = useState(false)
  // Only instructors may view the whole class.
  const clusters = recordingInfo?.clusters ?? []
  const isInstructor = recordingInfo?.viewer === 'instructor'
  const classReports = useClassReports(loaded, isInstructor && view === 'class')
  const visibleReports = view === 'class' ? classReports.loaded : [loaded]
  const stem =
    view === 'class'
      ? fileStem(recordingInfo?.classTitle ?? '', [`round ${loaded.report.round}`, 'class'], recordingInfo?.startedAtMs)
      : loaded.stem
  usePrintTitle(typeof view === 'object' ? `${stem}-${view.node}-report` : `${stem}-report`)
  const students = visibleReports.flatMap(item =>
    visibleSeats(item)
      .filter(({ seat }) => seat.playedBy !== 'bot')
      .map(seat => ({ item, seat })),
  )
  const paper = useRef<HTMLElement>(null)
  const show = (next: ReportView): void => {
    setView(next)
    scrollTo(0, 0)
  }
  // The pressed button disappears, so move focus to the page that it opened.
  const open = (node: NodeId): void => {
    show({ node })
    paper.current?.focus({ preventScroll: true })
  }
  const viewKey = typeof view === 'object' ? view.node : view
  const selectedSeat = seats.find(({ seat }) => seat.node === viewKey)
  return (
    <div class="report">
      <TopBar
        left={<b>{texts.title}</b>}
        right={
          <>
            {students.length > 0 && typeof view === 'string' && (
              <Checkbox
                class="report-each"
                label={<span>{texts.each}</span>}
                checked={printsEachSeat}
                onChange={setPrintsEachSeat}
              />
            )}
            <Button onClick={() => print()}>{texts.print}</Button>
            <Button
              icon="save"
              onClick={() =>
                saveFile(
                  `${stem}-report.json`,
                  [view === 'class' ? classReportJson(visibleReports) : reportJson(loaded)],
                  'application/json',
                )
              }
            >
              {texts.json}
            </Button>
          </>
        }
      />
      <div class="report-ways">
        {clusters.length > 1 && (
          <nav aria-label={texts.clusters}>
            {clusters
              .toSorted((a, b) => a.name.localeCompare(b.name))
              .map(item => (
                <a key={item.id} href={pathTo(`/report/${item.id}`)} aria-current={item.id === id ? 'page' : undefined}>
                  {item.name}
                </a>
              ))}
          </nav>
        )}
        <SegmentedControl
          label={texts.views}
          value={viewKey}
          onChange={next => show(next === 'cluster' || next === 'class' ? next : { node: next })}
          options={[
            { value: 'cluster', label: texts.cluster },
            ...(isInstructor && clusters.length > 0 ? [{ value: 'class', label: texts.wholeClass.open }] : []),
            ...seats.map(({ seat: { node } }) => ({ value: node, label: node })),
          ]}
        />
        {recordingInfo?.classCode !== undefined && (
          <a href={pathTo(`/privacy#${recordingInfo.classCode}`)}>{texts.retention}</a>
        )}
      </div>
      <main class="report-paper" ref={paper} tabIndex={-1}>
        <ErrorBoundary resetKey={viewKey}>
          {view === 'class' ? (
            <ClassReportView {...classReports} />
          ) : selectedSeat === undefined ? (
            <ClusterReportView loaded={loaded} onSeat={open} />
          ) : (
            <SeatReportView loaded={loaded} own={selectedSeat} />
          )}
        </ErrorBoundary>
      </main>
      {printsEachSeat && typeof view === 'string' && (
        <div class="report-each-pages">
          {students.map(({ item, seat }) => (
            <div class="report-paper" key={`${item.report.cluster} ${seat.seat.node}`}>
              <SeatReportView loaded={item} own={seat} />
            </div>
          ))}
        </div>
      )}
    </div>
  )
}
