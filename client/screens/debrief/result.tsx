import type { ComponentChildren } from 'preact'
import type { Debrief } from '#shared/review/debrief/debrief.ts'
import { formatServedCounts, formatVerdict } from '#shared/describe/results.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { verdictOf } from '#shared/sim/model/results.ts'
import type { RoundResult } from '#shared/sim/model/results.ts'
import { texts as resultText } from '#text/results'
import { Icon } from '../../components/icon.tsx'
import { ScoreSummary } from '../../components/student-score.tsx'
import { texts } from '#text/student-debrief'

/** The result is the cluster's, so it must not call a safe reviewed move lucky. */
function describeSafety(safety: RoundResult['safety'], reviewed: Mistake | null): string {
  if (safety.isLucky && reviewed?.severity !== 'unsafe') return texts.result.luckElsewhere
  return formatVerdict({ safety })
}

interface ResultBandProps {
  score: Debrief['score']
  goalResult: Debrief['goalResult']
  /** The stars of the previous attempt with the same seed and faults. */
  previousStars: number | undefined
  /** Takes the place of the stars, as in `ScoreSummary`. */
  grade?: ComponentChildren
  /** The strip of answers. */
  children?: ComponentChildren
}

/** Shows the student's own score, beside the answers behind it. */
export function ResultBand({ score, goalResult, previousStars, grade, children }: ResultBandProps) {
  const before =
    previousStars === undefined ? undefined : texts.result.before({ stars: resultText.stars({ stars: previousStars }) })
  return (
    <section class="debrief-band" aria-label={texts.result.title}>
      {score !== null && <ScoreSummary score={score} grade={grade} remark={before} />}
      {children}
      {goalResult !== null && (
        <p class="debrief-goal">
          <b>
            <Icon name={goalResult.isReached ? 'check' : 'cross'} />{' '}
            {goalResult.isReached ? texts.result.goalReached : texts.result.goalMissed}
          </b>{' '}
          {goalResult.sentence}
        </p>
      )}
    </section>
  )
}

interface ClusterResultProps {
  mission: Mission
  result: RoundResult
  /** The mistake that the debrief shows. */
  reviewed: Mistake | null
}

/** Shows the cluster's availability, and its safety if the round tested that. */
export function ClusterResult({ mission, result, reviewed }: ClusterResultProps) {
  return (
    <div class="debrief-cluster">
      <p>
        {mission.play.resultLabels?.served ?? texts.result.served} <b>{formatServedCounts(result.availability)}</b>
      </p>
      {verdictOf({ safety: result.safety }) !== 'not-tested' && (
        <p>
          <b>{describeSafety(result.safety, reviewed)}</b>
        </p>
      )}
    </div>
  )
}
