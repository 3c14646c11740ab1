import type { RoundResult } from '#shared/sim/model/results.ts'
import { Meter } from '../../../components/panels.tsx'
import { describeShortfall, Stars } from '../../../components/stars.tsx'
import { resultText } from '../../../localized/result-text.ts'

/** Shows the cluster's stars, its safety and, if the mission has clients, its availability. */
export function ResultMeters({ result, hasClients }: { result: RoundResult; hasClients: boolean }) {
  return (
    <span class="scores">
      <span title={describeShortfall(result)}>
        <Stars stars={result.stars} />
      </span>
      {hasClients && (
        <Meter label={resultText.availabilityLabel} value={resultText.availability(result.availability)} />
      )}
      <Meter label={resultText.safetyLabel} value={resultText.safety(result.safety)} />
    </span>
  )
}
