import type { ComponentChildren, RenderableProps } from 'preact'
import { formatMoves, formatServedCounts, formatVerdicts } from '#shared/describe/results.ts'
import { totalResult, formatMetricValue } from '#shared/review/report/metric-rows.ts'
import { isStudentViewer, visibleSeats } from '#shared/review/report/names.ts'
import type { Report, ReportedIncident } from '#shared/review/report/report.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { texts as reportText } from '#text/report-metrics'
import { texts as resultText } from '#text/results'
import {
  InvariantStatus,
  NewTabLink,
  StatePanel,
  ColumnHeadings,
  LinkButton,
  NodeGlyph,
} from '../../components/index.ts'
import { formatInvariantStatus } from '../../model/cluster/format-metric.ts'
import { describeVersions } from '../../model/replay/replay-text.ts'
import { texts } from '#text/report'
import { formatClock } from '#shared/i18n/format.ts'
import { kindOfMistake } from '#shared/lesson/mistakes/kinds.ts'
import { texts as mistakeNames } from '#text/lesson/mistakes'
import type { VisibleSeat } from '#shared/review/report/names.ts'
import { IncidentSummary } from '../../components/incident.tsx'
import { MetricCards, MissionMetrics, metricRowsByKey, LatencyStrip } from './metrics.tsx'
import type { LoadedReport } from './load-report.ts'
import { pathTo } from '../../navigation/paths.ts'
import { reportOrigin } from './load-report.ts'

/** The report for one cluster. */
export function ClusterReportView({ loaded, onSeat }: { loaded: LoadedReport; onSeat: (node: NodeId) => void }) {
  const { report, id } = loaded
  const { nodes, endMs } = report
  const seats = visibleSeats(loaded)
  return (
    <>
      <ReportHeading
        title={reportOrigin(loaded)}
        heading={texts.heading({ cluster: report.cluster, round: report.round })}
      >
        {texts.facts({ nodes: nodes.length, minutes: endMs / 60_000 })} <WatchLink id={id} />
      </ReportHeading>
      <RecordingWarnings report={report} />
      {report.result === null && <p>{reportText.noResult}</p>}
      <KeyMetrics reports={[report]} />
      <section>
        <h2>{texts.incidents}</h2>
        {report.violations.length === 0 && (
          <p class="quiet">{report.result?.safety.isExercised === false ? texts.untried : texts.noViolation}</p>
        )}
        {report.incidents.map(incident => (
          <IncidentItem key={incident.id} loaded={loaded} incident={incident} />
        ))}
        <div class="report-invariant-list">
          {report.invariants.map(({ invariant, name, ...status }) => (
            <InvariantStatus
              key={invariant}
              state={status.state}
              invariant={name}
              note={formatInvariantStatus(status, endMs)}
            />
          ))}
        </div>
      </section>
      <MistakeList loaded={loaded} />
      {report.metrics.clients !== null && <LatencyStrip clients={report.metrics.clients} />}
      <section>
        <h2>{texts.mission}</h2>
        <MissionMetrics metrics={report.missionMetrics} />
      </section>
      <section>
        <h2>{isStudentViewer(loaded) ? texts.ownSeat : texts.seats}</h2>
        {seats.length > 0 && <SeatTable rows={seats.map(row => ({ ...row, report }))} onSeat={onSeat} />}
        {isStudentViewer(loaded) && <p class="quiet">{texts.ownOnly}</p>}
      </section>
      <section>
        <h2>{texts.metrics}</h2>
        <MetricCards reports={[report]} />
      </section>
    </>
  )
}

export function ReportHeading({
  title,
  heading,
  children,
}: RenderableProps<{ title: string; heading: ComponentChildren }>) {
  return (
    <header class="report-head">
      <p>{title}</p>
      <h1>{heading}</h1>
      <p class="quiet">{children}</p>
    </header>
  )
}

/** Warns about a damaged, unverified or unfinished recording. */
export function RecordingWarnings({ report }: { report: Report }) {
  const warnings = [
    report.damage !== null ? texts.damaged({ damage: report.damage }) : !report.isVerified ? texts.untrusted : null,
    report.factsOnly ? texts.factsOnly(describeVersions(report.versions)) : null,
    report.closed ? null : texts.unfinished,
  ].filter(entry => entry !== null)
  return warnings.length === 0 ? null : (
    <div class="report-warnings" role="note">
      {warnings.map(entry => (
        <p key={entry}>{entry}</p>
      ))}
    </div>
  )
}

/** Shows the most important metrics. */
export function KeyMetrics({ reports }: { reports: readonly Report[] }) {
  const metricRows = metricRowsByKey(reports)
  const total = totalResult(reports)
  const item = (
    label: string,
    key: string,
    note: string | null = null,
  ): { label: string; value: string; note: string | null } | null => {
    const metricRow = metricRows.get(key)
    const value = metricRow === undefined ? null : formatMetricValue(metricRow)
    return value === null ? null : { label, value, note }
  }
  const count = (key: string): number => metricRows.get(key)?.value ?? 0
  const hasStudents = reports.some(({ seats }) => seats.some(({ playedBy }) => playedBy !== 'bot'))
  const items = [
    item(
      resultText.availabilityLabel,
      'availability',
      formatServedCounts({ served: count('answered'), ended: count('ended'), overdue: count('overdue') }),
    ),
    total && {
      label: resultText.safetyLabel,
      value: formatVerdicts(reports.flatMap(({ result }) => result ?? [])),
      note: null,
    },
    total && hasStudents ? { label: resultText.movesLabel, value: formatMoves(total.moves), note: null } : null,
    item(texts.p99, 'p99', texts.p99Note),
    item(
      texts.leaderless,
      'leaderless',
      formatMetricValue({ value: metricRows.get('leaderlessShare')?.value ?? null, unit: 'percent' }),
    ),
  ].filter(entry => entry !== null)
  return (
    <section class="report-glance" aria-label={texts.glance}>
      <StatePanel items={items} />
    </section>
  )
}

/** Lists the wrong answers of the seats that the reader may see, by kind, with the most frequent kind first. */
function MistakeList({ loaded }: { loaded: LoadedReport }) {
  const { report, id } = loaded
  const t = texts.mistakes
  const mistakes = visibleSeats(loaded)
    .flatMap(({ seat: { node, wrongAnswers }, name }) =>
      wrongAnswers.map(answer => {
        const kind = kindOfMistake(report.missionId, answer.code)
        const who = name === null || answer.isByEarlierStudent ? node : t.who({ node, name })
        return { ...answer, who, title: kind === undefined ? answer.code : mistakeNames[kind] }
      }),
    )
    .toSorted((a, b) => a.fact - b.fact)
  const groups = [...new Set(mistakes.map(({ title }) => title))]
    .map(title => ({ title, answers: mistakes.filter(mistake => mistake.title === title) }))
    .toSorted((a, b) => b.answers.length - a.answers.length)
  if (groups.length === 0) return null
  return (
    <section class="report-mistakes">
      <h2>{isStudentViewer(loaded) ? t.ownTitle : t.title}</h2>
      {groups.map(({ title, answers }) => (
        <details key={title}>
          <summary>
            <b>{title}</b>{' '}
            {t.summary({ count: answers.length, who: [...new Set(answers.map(({ who }) => who))].toSorted() })}
          </summary>
          <ul>
            {answers.map(({ fact, atMs, incident, sentence, wasWithdrawn }) => (
              <li key={fact}>
                <span class="mono">{formatClock(atMs)}</span> {wasWithdrawn ? t.withdrawn({ sentence }) : sentence}{' '}
                <WatchLink
                  id={id}
                  fragment={incident === null ? `#move=${atMs}` : `#incident=${incident}`}
                  label={t.watch({ title, clock: formatClock(atMs) })}
                />
              </li>
            ))}
          </ul>
        </details>
      ))}
    </section>
  )
}

/** Shows an incident and, unless the recording is a local file, links to its story. */
export function IncidentItem({
  loaded: { report, id },
  incident,
}: {
  loaded: LoadedReport
  incident: ReportedIncident
}) {
  // The replay may be able to trace a violation of another version, which the report does not judge.
  const fragment = report.result === null ? `#violation=${incident.violation}` : `#incident=${incident.id}`
  return (
    <article class="report-incident">
      <h3>{incident.title}</h3>
      <IncidentSummary account={incident} />
      <WatchLink id={id} fragment={fragment} label={`${texts.watch}: ${incident.title}`} />
    </article>
  )
}

const columns = texts.seatColumns

/** A table of seats, with names if the reader may see them. */
export function SeatTable({
  rows,
  showsCluster = false,
  onSeat,
}: {
  rows: readonly (VisibleSeat & { report: Report })[]
  showsCluster?: boolean
  onSeat?: (node: NodeId) => void
}) {
  const hasNames = rows.some(({ name }) => name !== null)
  const hasClients = rows.some(({ report }) => report.metrics.clients !== null)
  const headings = [
    ...(showsCluster ? [texts.wholeClass.cluster] : []),
    columns.node,
    ...(hasNames ? [columns.name] : []),
    columns.by,
    columns.decided,
    resultText.movesLabel,
    columns.messages,
    ...(hasClients ? [rows[0]?.report.labels?.['answered'] ?? columns.requests] : []),
    columns.up,
    columns.violations,
  ]
  return (
    <>
      <table class="report-table report-seats">
        <thead>
          <tr>
            <ColumnHeadings titles={headings} />
            {onSeat !== undefined && (
              <th class="no-print">
                <span class="sr-only">{texts.title}</span>
              </th>
            )}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ seat, name, isOwn, report }) => (
            <tr key={`${report.cluster} ${seat.node}`} class={isOwn ? 'is-own' : ''}>
              {showsCluster && <td>{report.cluster}</td>}
              <th scope="row">
                <span class="report-node">
                  <NodeGlyph glyph={seat.node} state="ok" sizePx={30} isOwn={isOwn} />
                  {isOwn && <small>{texts.own}</small>}
                </span>
              </th>
              {hasNames && <td class="report-name">{name ?? ''}</td>}
              <td>{reportText.playedBy[seat.playedBy]}</td>
              <td>{seat.manualActions}</td>
              <td>
                {seat.quality === null ? <span class="quiet">{texts.nothing}</span> : formatMoves(seat.quality.moves)}
              </td>
              <td>{texts.of({ part: seat.messages.handled, all: seat.messages.received })}</td>
              {hasClients && <td>{texts.of({ part: seat.requests.answered, all: seat.requests.received })}</td>}
              <td>{formatMetricValue({ value: seat.upShare * 100, unit: 'percent' })}</td>
              <td>{seat.causedViolations ?? '–'}</td>
              {onSeat !== undefined && (
                <td class="no-print">
                  <LinkButton onClick={() => onSeat(seat.node)}>
                    {isOwn ? texts.mine : texts.reportOf({ node: seat.node })}
                  </LinkButton>
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
      {!hasNames && <p class="quiet no-print">{texts.noSeats}</p>}
    </>
  )
}

/** Links to the replay of a recording that the server has. */
function WatchLink({ id, fragment = '', label }: { id: string | null; fragment?: string; label?: string }) {
  if (id === null) return null
  return (
    <NewTabLink class="no-print" href={pathTo(`/replay/${id}${fragment}`)} aria-label={label}>
      {texts.watch}
    </NewTabLink>
  )
}
