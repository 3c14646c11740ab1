import { summarizeCause } from '#shared/analysis/root-cause.ts'
import type { RootCause } from '#shared/sim/model/results.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { CauseChain, Consequences } from '../../../components/cause.tsx'
import { describeChain, describeViolation } from '../../../localized/fact-text.ts'
import { resultText } from '../../../localized/result-text.ts'
import { texts } from '../../../texts/debrief.ts'

/** Lists root causes, each with its chain, the rule that would have prevented it, and its folded violations. */
export function CauseList({ causes, mission }: { causes: readonly RootCause[]; mission: Mission }) {
  return (
    <ol class="cause-list">
      {causes.map(summarizeCause).map(cause => (
        <li key={cause.effect.n}>
          <b>{resultText.blame(cause.decision)}</b>
          <CauseChain chain={describeChain(cause, mission)} />
          <p class="quiet">{mission.scoring.invariants[cause.effect.invariant]?.prevention}</p>
          <Consequences count={cause.violationCount}>
            {cause.violations.map(violation => (
              <p key={violation.n}>
                <time class="mono">{formatClock(violation.atMs, 'm:ss')}</time> {describeViolation(violation, mission)}
              </p>
            ))}
            {cause.violationCount > cause.violations.length && (
              <p>{texts.moment.more(cause.violationCount - cause.violations.length)}</p>
            )}
          </Consequences>
        </li>
      ))}
    </ol>
  )
}
