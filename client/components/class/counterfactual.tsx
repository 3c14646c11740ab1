import type { Recording } from '#shared/recording/format.ts'
import { counterfactualSteps } from '#shared/reveal/counterfactual.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import { useLoaded } from '../hooks/use-loaded.ts'
import { useRecordings } from '../hooks/use-recordings.ts'
import { useSteps } from '../hooks/use-steps.ts'

/** A mission's own "what if" about some rounds, and its answer once they are played again; nothing without one. */
export function Counterfactual({ scenario, recordings }: { scenario: Scenario; recordings: readonly Recording[] }) {
  const { counterfactual } = scenario
  const other = useLoaded(() => counterfactual?.load(), [counterfactual])
  const both = useSteps(() => other && counterfactualSteps(scenario, other, recordings), [other, recordings])
  if (counterfactual === undefined) return null
  return (
    <p class="counterfactual" aria-live="polite">
      <b>{counterfactual.question}</b> {both === null ? '…' : counterfactual.answer(both.round, both.fork)}
    </p>
  )
}

/** The same of rounds that the server keeps, by their ids. */
export function CounterfactualOfRounds({ scenario, ids }: { scenario: Scenario; ids: readonly string[] }) {
  const recordings = useRecordings(ids)
  return recordings === null || recordings.length === 0 ? null : (
    <Counterfactual scenario={scenario} recordings={recordings} />
  )
}
