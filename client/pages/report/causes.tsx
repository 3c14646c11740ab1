import { formatClock } from '#shared/i18n/format.ts'
import type { Report, ReportedCause, ReportedViolation } from '#shared/review/report/report.ts'
import { texts as reportText } from '#text/report-metrics'
import { CauseChain, Consequences } from '../../components/cause.tsx'
import { ViolationItem } from '../../components/index.ts'
import { pathTo } from '../../link/page/paths.ts'
import { texts } from '#text/report'

/** Most violations in one list. The JSON file has all of them. */
const VIOLATIONS_MAX = 60

interface CauseListProps {
  report: Report
  causes: readonly ReportedCause[]
  /** The recording's id on the server, for links to the replay. Null for a local file. */
  id: string | null
}

/** Lists root causes, each with its chain, and its violations folded below. */
export function CauseList({ report, causes, id }: CauseListProps) {
  const byFact = new Map(report.violations.map(violation => [violation.fact, violation]))
  return (
    <>
      {causes.map(({ chain, costsStar, violations: facts }) => {
        const violations = facts.flatMap(fact => byFact.get(fact) ?? [])
        const [effect] = violations
        return effect === undefined ? null : (
          <article key={effect.fact} class="report-cause">
            <CauseChain chain={chain} />
            <p class="quiet">
              {!costsStar && `${texts.costsNoStar} `}
              {texts.prevention} {effect.prevention} <ReplayLink violation={effect} id={id} />
            </p>
            <Consequences count={violations.length}>
              <ViolationList violations={violations} id={id} />
            </Consequences>
          </article>
        )
      })}
    </>
  )
}

/** Lists violations with links to the replay. */
export function ViolationList({ violations, id }: { violations: readonly ReportedViolation[]; id: string | null }) {
  return (
    <div class="report-violations">
      {violations.slice(0, VIOLATIONS_MAX).map(violation => (
        <div key={violation.fact} class="report-violation">
          <ViolationItem
            invariant={violation.invariantName}
            severity={reportText.severities[violation.severity]}
            time={formatClock(violation.atMs)}
            sentence={violation.sentence}
          />
          <p class="quiet">
            <ReplayLink violation={violation} id={id} />
          </p>
        </div>
      ))}
      {violations.length > VIOLATIONS_MAX && (
        <p class="quiet">{texts.more({ count: violations.length - VIOLATIONS_MAX })}</p>
      )}
    </div>
  )
}

function ReplayLink({
  violation: { fact, invariantName, atMs },
  id,
}: {
  violation: ReportedViolation
  id: string | null
}) {
  return id === null ? null : (
    <a
      class="no-print"
      href={pathTo(`/replay/${id}#violation=${fact}`)}
      target="_blank"
      rel="noreferrer"
      aria-label={texts.watchViolation({ invariant: invariantName, clock: formatClock(atMs) })}
    >
      {texts.watch}
    </a>
  )
}
