import type { ComponentChildren } from 'preact'
import { metricGroups, totalQuality, formatMetricValue } from '#shared/report/metric-rows.ts'
import { isStudentViewer, visibleSeats } from '#shared/report/names.ts'
import type { Par } from '#shared/report/par.ts'
import type { ReportedViolation, Report } from '#shared/report/report.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { ViolationItem, InvariantStatus, StatePanel } from '../../components/index.ts'
import { formatSafety, formatInvariantStatus } from '../../model/cluster/format-status.ts'
import { describeVersions } from '../../model/replay/replay-text.ts'
import { reportText } from '../../localized/report-text.ts'
import { texts } from '../../texts/report.ts'
import { MetricCards, MissionMetrics } from './metrics.tsx'
import type { LoadedReport } from './load-report.ts'
import { SeatTable } from './seats.tsx'
import { LatencyStrip } from './latency-strip.tsx'
import { formatClock } from '#shared/i18n/format.ts'
import { texts as common } from '../../texts/common.ts'
import { pathTo } from '../../link/page/paths.ts'
import { reportOrigin } from './load-report.ts'

/** Most violations listed. The CSV export has all of them. */
const VIOLATIONS_MAX = 60

/** The report for one cluster. */
export function ClusterReportView({ loaded, onSeat }: { loaded: LoadedReport; onSeat: (node: NodeId) => void }) {
  const { report, id, mission, par } = loaded
  const { nodes, level, seed, endMs } = report
  const seats = visibleSeats(loaded)
  return (
    <>
      <ReportHeading
        title={reportOrigin(loaded)}
        heading={texts.heading(report.cluster, report.round)}
        details={texts.facts(nodes.length, String(Math.round(endMs / 6_000) / 10), level, seed)}
      >
        {id !== null && (
          <a class="no-print" href={pathTo(`/replay/${id}`)} target="_blank" rel="noreferrer">
            {texts.watch}
          </a>
        )}
      </ReportHeading>
      <RecordingWarnings report={report} />
      <KeyMetrics reports={[report]} par={par} />
      <HowEarned report={report} mission={mission} withPar={par !== null} />
      {report.metrics.clients !== null && <LatencyStrip clients={report.metrics.clients} />}
      <section>
        <h2>{texts.mission}</h2>
        <MissionMetrics metrics={report.missionMetrics} />
      </section>
      <section>
        <h2>
          {texts.violations} <span class="quiet">{report.violations.length === 0 ? '' : report.violations.length}</span>
        </h2>
        <div class="report-invariant-list">
          {report.invariants.map(({ invariant, ...status }) => (
            <InvariantStatus
              key={invariant}
              state={status.state}
              invariant={invariant}
              note={formatInvariantStatus(status, endMs)}
            />
          ))}
        </div>
        <ViolationList
          violations={report.violations}
          id={id}
          emptyText={report.metrics.score.safety === null ? texts.untried : texts.noViolation}
        />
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
  details,
  children,
}: {
  title: string
  heading: string
  details: string
  children?: ComponentChildren
}) {
  return (
    <header class="report-head">
      <p>{title}</p>
      <h1>{heading}</h1>
      <p class="quiet">
        {details} {children}
      </p>
    </header>
  )
}

/** Warns about a damaged, unverified or unfinished recording. */
export function RecordingWarnings({ report }: { report: Report }) {
  const warnings = [
    report.damage !== null ? texts.damaged(report.damage) : !report.isVerified ? texts.untrusted : null,
    report.factsOnly ? texts.factsOnly(...describeVersions(report.versions)) : null,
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

/** Explains how the score is composed. */
function HowEarned({ report, mission, withPar }: { report: Report; mission: Mission; withPar: boolean }) {
  const { right, wrong, wrongCosts, degraded = 0, forfeited } = report.metrics.earned
  const { metric } = mission.scoring.pay
  const paid =
    metric === undefined ? texts.paid.clients(right) : texts.paid.metric(mission.scoring.metrics[metric]?.title ?? '')
  return (
    <p class="quiet">
      {texts.paid.how(paid, wrong, wrongCosts)} {degraded > 0 && common.degraded(degraded)}{' '}
      {forfeited > 0 && common.forfeited(forfeited)} {withPar && texts.paid.par}
    </p>
  )
}

/** Shows the most important metrics. */
export function KeyMetrics({ reports, par = null }: { reports: readonly Report[]; par?: Par | null }) {
  const metricRows = new Map(
    metricGroups(reports, reportText).flatMap(group =>
      group.lines.map(metricRow => [metricRow.key, metricRow] as const),
    ),
  )
  const quality = totalQuality(reports)
  const [only] = reports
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
  const violations = reports.reduce((sum, entry) => sum + entry.violations.length, 0)
  const items = [
    item(texts.earned, 'earned', par === null ? null : texts.par(par.total, par.low, par.high)),
    item(texts.inTime, 'inTime', texts.of(count('answered'), count('asked') - count('open') - count('excused'))),
    item(texts.p99, 'p99', texts.p99Note),
    item(
      texts.leaderless,
      'leaderless',
      formatMetricValue({ value: metricRows.get('leaderlessShare')?.value ?? null, unit: 'percent' }),
    ),
    { label: texts.broke, value: String(violations), note: null },
    item(texts.quality, 'quality', quality === null ? null : texts.of(quality.soundCount, quality.decisionCount)),
    only !== undefined && reports.length === 1
      ? { label: texts.safety, value: formatSafety(only.metrics.score.safety), note: null }
      : null,
  ].filter(entry => entry !== null)
  return (
    <section class="report-glance" aria-label={texts.glance}>
      <StatePanel items={items} />
    </section>
  )
}

/** Lists violations with links to the replay. Each invariant's prevention rule is shown once. */
export function ViolationList({
  violations,
  id,
  emptyText,
  limit = VIOLATIONS_MAX,
}: {
  violations: readonly ReportedViolation[]
  id: string | null
  emptyText: string
  /** Most violations to list. */
  limit?: number
}) {
  return (
    <div class="report-violations">
      {violations.length === 0 && <p class="quiet">{emptyText}</p>}
      {violations.slice(0, limit).map((entry, index) => (
        <div key={entry.fact} class="report-violation">
          <ViolationItem
            invariant={entry.invariant}
            severity={reportText.severities[entry.severity]}
            time={formatClock(entry.atMs)}
            sentence={entry.sentence}
          />
          <p class="quiet">
            {violations.findIndex(({ invariant }) => invariant === entry.invariant) === index && (
              <>
                {texts.prevention} {entry.prevention}{' '}
              </>
            )}
            {id !== null && (
              <a
                class="no-print"
                href={pathTo(`/replay/${id}#violation=${entry.fact}`)}
                target="_blank"
                rel="noreferrer"
                aria-label={texts.watchViolation(entry.invariant, formatClock(entry.atMs))}
              >
                {texts.watchIt}
              </a>
            )}
          </p>
        </div>
      ))}
      {violations.length > limit && <p class="quiet">{texts.more(violations.length - limit)}</p>}
    </div>
  )
}
