import type { ReportedIncident } from '#shared/review/report/report.ts'
import { texts } from '#text/report'
import { IncidentSummary } from '../../components/incident.tsx'
import { pathTo } from '../../link/page/paths.ts'
import { NewTabLink } from '../../components/index.ts'
import type { LoadedReport } from './load-report.ts'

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
      {id !== null && (
        <NewTabLink
          class="no-print"
          href={pathTo(`/replay/${id}${fragment}`)}
          aria-label={`${texts.watch}: ${incident.title}`}
        >
          {texts.watch}
        </NewTabLink>
      )}
    </article>
  )
}
