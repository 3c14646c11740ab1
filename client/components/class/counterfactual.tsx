import type { Recording } from '#shared/recording/format.ts'
import { compareDesignsInSteps } from '#shared/review/debrief/counterfactual.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts } from '#text/common'
import { useLoaded } from '../hooks/use-loaded.ts'
import { useRecordings } from '../hooks/use-recordings.ts'
import { useTimeSliced } from '../hooks/use-time-sliced.ts'

/** Each cluster is simulated twice, so the answer for a larger class is about this many of its clusters. */
const SAMPLED_CLUSTERS_MAX = 12

interface CounterfactualProps {
  mission: Mission
  recordings: readonly Recording[]
  /** The number of clusters of which the recordings are a sample. */
  clusterCount?: number
}

/** Shows the mission's what-if question, if it has one, and the answer once the recordings have been re-simulated. */
export function Counterfactual({ mission, recordings, clusterCount = recordings.length }: CounterfactualProps) {
  const {
    play: { counterfactual },
  } = mission
  const variant = useLoaded(() => counterfactual?.load(), [counterfactual])
  const outcomes = useTimeSliced(
    () => variant && compareDesignsInSteps(mission, variant, recordings),
    [variant, recordings],
  )
  if (counterfactual === undefined) return null
  return (
    <p class="counterfactual" aria-live="polite">
      <b>{counterfactual.question}</b>{' '}
      {clusterCount > recordings.length && `${texts.clustersOf({ some: recordings.length, all: clusterCount })} `}
      {outcomes === null ? '…' : counterfactual.answer(outcomes.round, outcomes.fork)}
    </p>
  )
}

/** A `Counterfactual` for recordings that are fetched from the server by id. */
export function CounterfactualOfRounds({ mission, ids }: { mission: Mission; ids: readonly string[] }) {
  const recordings = useRecordings(mission, ids.slice(0, SAMPLED_CLUSTERS_MAX))
  return recordings === null || recordings.length === 0 ? null : (
    <Counterfactual mission={mission} recordings={recordings} clusterCount={ids.length} />
  )
}
