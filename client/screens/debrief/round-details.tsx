import { summarizeCause } from '#shared/analysis/root-cause.ts'
import type { Debrief } from '#shared/review/debrief/debrief.ts'
import { describeChain, describeViolation } from '#shared/describe/facts.ts'
import { describeBlame } from '#shared/describe/results.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { RootCause } from '#shared/sim/model/results.ts'
import { CauseChain, Consequences } from '../../components/cause.tsx'
import { Counterfactual } from '../../components/class/counterfactual.tsx'
import { texts } from '#text/student-debrief'
import { FinalMetricsTable } from './decision-review.tsx'

/** Lists root causes, each with its chain, the rule that would have prevented it, and its folded violations. */
function CauseList({ causes, mission }: { causes: readonly RootCause[]; mission: Mission }) {
  return (
    <ol class="cause-list">
      {causes.map(summarizeCause).map(cause => (
        <li key={cause.effect.n}>
          <b>{describeBlame(cause.decision)}</b>
          <CauseChain chain={describeChain(cause, mission)} />
          <p class="quiet">{mission.scoring.invariants[cause.effect.invariant]?.prevention}</p>
          <Consequences count={cause.violationCount}>
            {cause.violations.map(violation => (
              <p key={violation.n}>
                <time class="mono">{formatClock(violation.atMs, 'm:ss')}</time> {describeViolation(violation, mission)}
              </p>
            ))}
            {cause.violationCount > cause.violations.length && (
              <p>{texts.details.more({ count: cause.violationCount - cause.violations.length })}</p>
            )}
          </Consequences>
        </li>
      ))}
    </ol>
  )
}

interface RoundDetailsProps {
  mission: Mission
  recordings: readonly Recording[]
  debrief: Debrief
}

/** Lists what the debrief's screens leave out: all root causes, the metrics and the what-if question. */
export function RoundDetails({ mission, recordings, debrief }: RoundDetailsProps) {
  const { causes } = debrief
  return (
    <>
      {causes.length > 0 && (
        <section>
          <h3>{texts.details.violations}</h3>
          <CauseList causes={causes} mission={mission} />
        </section>
      )}
      <FinalMetricsTable mission={mission} debrief={debrief} />
      <Counterfactual mission={mission} recordings={recordings} />
    </>
  )
}
