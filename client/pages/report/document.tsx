import { useRef, useState } from 'preact/hooks'
import { classReportJson, visibleSeats, reportJson } from '#shared/report/names.ts'
import type { VisibleSeat } from '#shared/report/names.ts'
import { OWN_SEAT_HASH } from '../../link/api/recording-info.ts'
import { REPORT_TABLES, reportCsv } from '#shared/report/csv.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { Button, SegmentedControl, TopBar } from '../../components/index.ts'
import { saveFile } from '../../link/storage/save-file.ts'
import { reportText } from '../../localized/report-text.ts'
import { texts } from '../../texts/report.ts'
import { ClusterReportView } from './cluster.tsx'
import { useClassReports } from './use-class-reports.ts'
import { ClassReportView } from './class.tsx'
import type { LoadedReport } from './load-report.ts'
import { SeatReportView } from './seat.tsx'
import { pathTo } from '../../link/page/paths.ts'
import { SaveTablesDialog } from '../../components/tables/save-tables.tsx'

/** The report to show: the cluster, the class, or one node. */
export type ReportView = 'cluster' | 'class' | { node: NodeId }

/** Returns the student's own seat if the URL's hash asks for it, otherwise the cluster. */
export function initialView(hash: string, seats: readonly VisibleSeat[]): ReportView {
  const own = hash === OWN_SEAT_HASH ? seats.find(seat => seat.isOwn) : undefined
  return own === undefined ? 'cluster' : { node: own.seat.node }
}

/** A report with its navigation, print and download controls. */
export function ReportDocument({ loaded }: { loaded: LoadedReport }) {
  const { recordingInfo, id } = loaded
  const seats = visibleSeats(loaded)
  const [view, setView] = useState<ReportView>(() => initialView(location.hash, seats))
  const [printsEachSeat, setPrintsEachSeat] = useState(false)
  const [saving, setSaving] = useState(false)
  // Only instructors may view the whole class.
  const clusters = recordingInfo?.clusters ?? []
  const isInstructor = recordingInfo?.viewer === 'instructor'
  const classReports = useClassReports(loaded, isInstructor && view === 'class')
  const visibleReports = view === 'class' ? classReports.loaded : [loaded]
  const stem = view === 'class' ? `${loaded.stem}-class` : loaded.stem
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
              <label class="report-each">
                <input
                  type="checkbox"
                  checked={printsEachSeat}
                  onChange={event => setPrintsEachSeat(event.currentTarget.checked)}
                />
                <span>{texts.each}</span>
              </label>
            )}
            <Button onClick={() => print()}>{texts.print}</Button>
            <Button icon="save" onClick={() => setSaving(true)}>
              {texts.csv}
            </Button>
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
      {saving && (
        <SaveTablesDialog
          onClose={() => setSaving(false)}
          tables={REPORT_TABLES.map(table => ({
            title: reportText.tables[table],
            file: `${stem}-${table}`,
            disabledReason: view === 'class' ? classReports.progress : null,
            csv: dialect => reportCsv(table, visibleReports, loaded.mission.title, reportText, dialect),
          }))}
        />
      )}
      <div class="report-ways">
        {clusters.length > 1 && (
          <nav aria-label={texts.clusters}>
            {clusters.map(item => (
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
        {view === 'class' ? (
          <ClassReportView loaded={classReports.loaded} progress={classReports.progress} failed={classReports.failed} />
        ) : selectedSeat === undefined ? (
          <ClusterReportView loaded={loaded} onSeat={open} />
        ) : (
          <SeatReportView loaded={loaded} own={selectedSeat} />
        )}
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
