import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { formatMoves, formatSafety, shortfallKeyOf } from '#shared/describe/results.ts'
import type { SheetOrigin } from '#shared/lesson/sheets/sheet-work.ts'
import type { Report } from '#shared/review/report/report.ts'
import { texts as resultText } from '#text/results'
import { IncidentSummary } from '../../../components/incident.tsx'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import { pathTo } from '../../../link/page/paths.ts'
import { texts as all } from '#text/grades'
import { NewTabLink } from '../../../components/index.ts'

const texts = all.sheets.round

/** Reports by recording id, which the students of a cluster share. Failures are not cached. */
const reports = new Map<string, Promise<Report | null>>()

async function computeReport(recording: string): Promise<Report | null> {
  const { loadReport } = await import('../../report/load-report.ts')
  let report: Report | null = null
  await loadReport(
    recording,
    progress => {
      if (progress.state === 'ready') report = progress.loaded.report
      else if (progress.state === 'failed') reports.delete(recording)
    },
    new AbortController().signal,
  )
  return report
}

function cachedReport(recording: string): Promise<Report | null> {
  const report = reports.get(recording) ?? computeReport(recording)
  reports.set(recording, report)
  return report
}

/** Summarises the round that a worksheet refers to, with a link to its replay. */
export function RoundSummary({ from }: { from: SheetOrigin | null }) {
  const recording = from?.recording ?? null
  const report = useLoaded(() => (recording === null ? undefined : cachedReport(recording)), [recording])
  if (from === null) return <p class="marking-round quiet">{texts.none}</p>
  return (
    <section class="marking-round">
      <h3>{topicHeading(from.mission).name}</h3>
      <p>
        {texts.accordingToSheet}{' '}
        {recording === null
          ? texts.alone({ node: from.node })
          : texts.where({ round: from.round, cluster: from.cluster, node: from.node })}
      </p>
      {report !== null && <Summary report={report} node={from.node} />}
      {recording !== null && (
        <p>
          <NewTabLink href={pathTo(`/replay/${recording}`)}>{texts.replay}</NewTabLink>
        </p>
      )}
    </section>
  )
}

function Summary({ report: { seats, result, incidents }, node }: { report: Report; node: string }) {
  if (result === null) return <p class="quiet">{texts.noStars}</p>
  const seat = seats.find(candidate => candidate.node === node)
  const moves = seat?.quality?.moves
  const incident = seat?.incident ?? incidents[0]
  return (
    <>
      <p>
        <b>{resultText.stars(result)}.</b> {resultText.shortfall[shortfallKeyOf(result)]}{' '}
        {moves !== undefined && `${node}: ${formatMoves(moves)}.`}
      </p>
      <p class="quiet">
        {resultText.availabilityLabel}: {resultText.availability(result.availability)}. {resultText.safetyLabel}:{' '}
        {formatSafety(result.safety)}.
      </p>
      {incident && <IncidentSummary account={incident} />}
    </>
  )
}
