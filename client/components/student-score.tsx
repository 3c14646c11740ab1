import type { ComponentChildren } from 'preact'
import { STAR_SCORES } from '#shared/analysis/student-score.ts'
import { formatCalculation, formatScoredMoves } from '#shared/describe/results.ts'
import { isOfEarlierRule } from '#shared/sim/model/results.ts'
import type { StudentScore } from '#shared/sim/model/results.ts'
import { texts as resultText } from '#text/results'
import { texts } from '#text/student-score'
import { STAR_PATH } from './stars.tsx'
import './student-score.css'

/** Shows the three stars, each with what it needs. The stars of an earlier rule needed something else. */
function StarList({ stars, isEarlier }: { stars: number; isEarlier: boolean }) {
  const needs = [texts.firstStar, ...[STAR_SCORES.second, STAR_SCORES.third].map(score => texts.laterStar({ score }))]
  return (
    <ul class="score-stars" aria-label={resultText.stars({ stars })} data-stars={stars} data-unspoken>
      {needs.map((need, index) => (
        <li key={need} class={index < stars ? 'is-earned' : undefined}>
          <svg viewBox="0 0 20 20" role="img" aria-label={texts[index < stars ? 'earned' : 'missed']}>
            <path d={STAR_PATH} />
          </svg>
          {!isEarlier && need}
        </li>
      ))}
    </ul>
  )
}

interface ScoreSummaryProps {
  score: StudentScore
  /** Unless it is undefined, it takes the place of the stars. Homework passes its grade, or null to show neither. */
  grade?: ComponentChildren
  /** A further short sentence after the counts. */
  remark?: string | undefined
}

/**
 * Shows a student's own score, the three counts behind it, their stars or grade, and the rule. Late cards are left out,
 * because they cost nothing.
 */
export function ScoreSummary({ score: { percent, moves, stars, shortfall }, grade, remark }: ScoreSummaryProps) {
  const isEarlier = isOfEarlierRule(moves)
  // The earlier rule also took unanswered cards for absence.
  const reasons = isEarlier ? resultText.shortfall : texts.shortfall
  const calculation = shortfall === null ? formatCalculation(moves) : null
  const number = (
    <p class="score-number">
      {texts.label} <b>{percent ?? '–'}</b>
    </p>
  )
  // Empty stars would read as a failure.
  if (shortfall === 'no-decisions')
    return (
      <div class="score-summary">
        {number}
        <p class="score-counts">
          <b>{resultText.shortfall[shortfall]}</b>
        </p>
        <p class="score-rule">{texts.noCost}</p>
      </div>
    )
  return (
    <div class="score-summary">
      {number}
      <p class="score-counts">
        <b>{moves.right + moves.wrong === 0 ? texts.shortfall['no-answers'] : formatScoredMoves(moves)}</b>{' '}
        <span>
          {shortfall !== null && shortfall !== 'no-answers' && reasons[shortfall]} {remark}
        </span>
      </p>
      {grade === undefined ? <StarList stars={stars} isEarlier={isEarlier} /> : <p class="score-grade">{grade}</p>}
      {isEarlier ? (
        <p class="score-rule">{texts.earlierRule}</p>
      ) : (
        <details class="score-rule" data-unspoken>
          <summary>{texts.showRule}</summary>
          <p>{texts.rule}</p>
          {calculation !== null && <p>{texts.calculation({ calculation })}</p>}
        </details>
      )}
    </div>
  )
}
