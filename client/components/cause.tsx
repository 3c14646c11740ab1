// The parts of a root cause that every list of violations shows.

import type { ComponentChildren } from 'preact'
import type { Chain } from '#shared/describe/facts.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { texts as resultText } from '#text/results'

/** Shows the decision, the fault and the effect of a root cause, each with its time. */
export function CauseChain({ chain }: { chain: Chain }) {
  return (
    <ol class="chain">
      {chain.map(({ atMs, sentence }, index) => (
        <li>
          <span class="chain-step">
            {resultText.chainSteps[index]} {atMs !== null && <time class="mono">{formatClock(atMs, 'm:ss')}</time>}
          </span>{' '}
          {sentence}
        </li>
      ))}
    </ol>
  )
}

/** Folds the violations of a root cause under their number. */
export function Consequences({ count, children }: { count: number; children: ComponentChildren }) {
  return (
    <details class="consequences">
      <summary>{resultText.consequences({ violations: count })}</summary>
      {children}
    </details>
  )
}
