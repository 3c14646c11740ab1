import type { RoundResult } from '#shared/sim/model/results.ts'
import { Meter } from '../../../components/panels.tsx'
import { describeShortfall, Stars } from '../../../components/stars.tsx'
import { resultText } from '../../../localized/result-text.ts'

/** Shows the cluster's stars, availability and safety. */
export function ResultMeters({ result }: { result: RoundResult }) {
  return (
    <span class="scores">
      <span title={describeShortfall(result)}>
        <Stars stars={result.stars} />
      </span>
      <Meter label={resultText.availabilityLabel} value={resultText.availability(result.availability)} />
      <Meter label={resultText.safetyLabel} value={resultText.safety(result.safety)} />
    </span>
  )
}
