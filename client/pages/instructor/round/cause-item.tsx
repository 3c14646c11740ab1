import type { ComponentChildren } from 'preact'
import { describeChain, describeViolation } from '#shared/describe/facts.ts'
import { describeBlame } from '#shared/describe/results.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { invariantName } from '#shared/describe/invariant-name.ts'
import { CauseChain, Consequences } from '../../../components/cause.tsx'
import { ViolationItem } from '../../../components/index.ts'
import type { FeedItem } from '../../../model/cluster/instructor-model.ts'
import { texts } from '#text/instructor-view'

/**
 * Shows a root cause: the node that erred, the chain, and the folded violations. `renderLink` returns the link to a
 * violation's evidence.
 */
export function CauseItem({
  item: { clusterName, cause },
  mission,
  renderLink,
}: {
  item: FeedItem
  mission: Mission
  renderLink: (violation: FactOf<'violated'>) => ComponentChildren
}) {
  const { decision, effect, violations, violationCount } = cause
  return (
    <article class="cause">
      <h3>
        {clusterName}: {describeBlame(decision)}
      </h3>
      <CauseChain chain={describeChain(cause, mission)} />
      {renderLink(effect)}
      <Consequences count={violationCount}>
        {violations.map(violation => (
          <div key={violation.n}>
            <ViolationItem
              invariant={invariantName(mission, violation.invariant)}
              severity={texts.checker.severities[violation.severity]}
              time={formatClock(violation.atMs, 'm:ss')}
              sentence={describeViolation(violation, mission)}
            />
            {violationCount > 1 && renderLink(violation)}
          </div>
        ))}
        {violationCount > violations.length && (
          <p>{texts.checker.more({ count: violationCount - violations.length })}</p>
        )}
      </Consequences>
    </article>
  )
}
