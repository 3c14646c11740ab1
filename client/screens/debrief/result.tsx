import type { ComponentChildren } from 'preact'
import type { Debrief } from '#shared/review/debrief/debrief.ts'
import { formatServedCounts, formatVerdict } from '#shared/describe/results.ts'
import { percentServed } from '#shared/sim/model/availability.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { RoundResult } from '#shared/sim/model/results.ts'
import { texts as resultText } from '#text/results'
import { ScoreSummary } from '../../components/student-score.tsx'
import { texts } from '#text/student-debrief'

/** The result is the cluster's, so it must not call a safe reviewed move lucky. */
function describeSafety(safety: RoundResult['safety'], reviewed: Mistake | null): string {
  if (safety.isLucky && reviewed?.severity !== 'unsafe') return texts.result.luckElsewhere
  return formatVerdict({ safety })
}

interface ResultBandProps {
  mission: Mission
  debrief: Debrief
  /** The mistake that the debrief shows below the result. */
  reviewed: Mistake | null
  /** The stars of the previous attempt with the same seed and faults. */
  previousStars: number | undefined
  /** Takes the place of the stars, as in `ScoreSummary`. */
  grade?: ComponentChildren
}

/** Shows the student's own score, and the cluster's availability and safety. */
export function ResultBand({ mission, debrief, reviewed, previousStars, grade }: ResultBandProps) {
  const { result, score } = debrief
  const { availability } = result
  const labels = mission.play.resultLabels
  const before =
    previousStars === undefined ? undefined : texts.result.before({ stars: resultText.stars({ stars: previousStars }) })
  return (
    <section class="debrief-band" aria-label={texts.result.title}>
      {score !== null && <ScoreSummary score={score} grade={grade} remark={before} />}
      <div class="debrief-cluster">
        <p>
          {labels?.served ?? texts.result.served} <b>{formatServedCounts(availability)}</b>
        </p>
        <i class="debrief-meter" style={{ '--share': (percentServed(availability) ?? 0) / 100 }} />
        <p>
          {resultText.safetyLabel} <b>{describeSafety(result.safety, reviewed)}</b>
        </p>
      </div>
    </section>
  )
}
