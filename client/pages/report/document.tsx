import { useRef, useState } from 'preact/hooks'
import { classReportJson, visibleSeats, reportJson } from '#shared/report/names.ts'
import type { NamedSeat } from '#shared/report/names.ts'
import { OWN_SEAT } from '../../link/api/recording-info.ts'
import { REPORT_TABLES, reportCsv } from '#shared/report/csv.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { Button, Segmented, TopBar } from '../../components/index.ts'
import { saveFile } from '../../link/storage/save-file.ts'
import { reportText } from '../../localized/report-words.ts'
import { texts } from '../../texts/report.ts'
import { ClusterView } from './cluster.tsx'
import { useClass } from './class-load.ts'
import { ClassView } from './class.tsx'
import type { Loaded } from './load-report.ts'
import { SeatView } from './seat.tsx'
import { pathTo } from '../../link/page/paths.ts'
import { SaveTables } from '../../components/tables/save-tables.tsx'

/** The report to show: the cluster, the class, or one node. */
export type View = 'cluster' | 'class' | { node: NodeId }

/** Returns the student's own seat if the URL's hash asks for it, otherwise the cluster. */
export function firstView(hash: string, seats: readonly NamedSeat[]): View {
  const own = hash === OWN_SEAT ? seats.find(seat => seat.isOwn) : undefined
  return own === undefined ? 'cluster' : { node: own.seat.node }
}

/** A report with its navigation, print and download controls. */
export function Document({ loaded }: { loaded: Loaded }) {
  const { recordingInfo: about, id } = loaded
  const seats = visibleSeats(loaded)
  const [view, setView] = useState<View>(() => firstView(location.hash, seats))
  const [each, setEach] = useState(false)
  const [saving, setSaving] = useState(false)
  // Only instructors may view the whole class.
  const clusters = about?.clusters ?? []
  const teaches = about?.viewer === 'instructor'
  const whole = useClass(loaded, teaches && view === 'class')
  const shown = view === 'class' ? whole.loaded : [loaded]
  const stem = view === 'class' ? `${loaded.stem}-class` : loaded.stem
  const students = shown.flatMap(one =>
    visibleSeats(one)
      .filter(({ seat }) => seat.playedBy !== 'bot')
      .map(seat => ({ one, seat })),
  )
  const paper = useRef<HTMLElement>(null)
  const show = (next: View): void => {
    setView(next)
    scrollTo(0, 0)
  }
  // The pressed button disappears, so move focus to the page that it opened.
  const open = (node: NodeId): void => {
    show({ node })
    paper.current?.focus({ preventScroll: true })
  }
  const at = typeof view === 'object' ? view.node : view
  const own = seats.find(({ seat }) => seat.node === at)
  return (
    <div class="report">
      <TopBar
        left={<b>{texts.title}</b>}
        right={
          <>
            {students.length > 0 && typeof view === 'string' && (
              <label class="report-each">
                <input type="checkbox" checked={each} onChange={event => setEach(event.currentTarget.checked)} />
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
                  [view === 'class' ? classReportJson(shown) : reportJson(loaded)],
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
        <SaveTables
          onClose={() => setSaving(false)}
          tables={REPORT_TABLES.map(table => ({
            title: reportText.tables[table],
            file: `${stem}-${table}`,
            refusal: view === 'class' ? whole.progress : null,
            csv: dialect => reportCsv(table, shown, loaded.mission.title, reportText, dialect),
          }))}
        />
      )}
      <div class="report-ways">
        {clusters.length > 1 && (
          <nav aria-label={texts.clusters}>
            {clusters.map(one => (
              <a key={one.id} href={pathTo(`/report/${one.id}`)} aria-current={one.id === id ? 'page' : undefined}>
                {one.name}
              </a>
            ))}
          </nav>
        )}
        <Segmented
          label={texts.views}
          value={at}
          onChange={next => show(next === 'cluster' || next === 'class' ? next : { node: next })}
          options={[
            { value: 'cluster', label: texts.cluster },
            ...(teaches && clusters.length > 0 ? [{ value: 'class', label: texts.wholeClass.open }] : []),
            ...seats.map(({ seat: { node } }) => ({ value: node, label: node })),
          ]}
        />
        {about?.classCode !== undefined && <a href={pathTo(`/privacy#${about.classCode}`)}>{texts.retention}</a>}
      </div>
      <main class="report-paper" ref={paper} tabIndex={-1}>
        {view === 'class' ? (
          <ClassView loaded={whole.loaded} progress={whole.progress} failed={whole.failed} />
        ) : own === undefined ? (
          <ClusterView loaded={loaded} onSeat={open} />
        ) : (
          <SeatView loaded={loaded} own={own} />
        )}
      </main>
      {each && typeof view === 'string' && (
        <div class="report-each-pages">
          {students.map(({ one, seat }) => (
            <div class="report-paper" key={`${one.report.cluster} ${seat.seat.node}`}>
              <SeatView loaded={one} own={seat} />
            </div>
          ))}
        </div>
      )}
    </div>
  )
}
