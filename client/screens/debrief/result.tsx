import type { ComponentChildren } from 'preact'
import type { Debrief } from '#shared/review/debrief/debrief.ts'
import { texts as resultText } from '#text/results'
import { Icon } from '../../components/icon.tsx'
import { ScoreSummary } from '../../components/student-score.tsx'
import { texts } from '#text/student-debrief'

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
