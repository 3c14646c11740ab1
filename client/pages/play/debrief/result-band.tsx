import type { Debrief } from '#shared/debrief/debrief.ts'
import { formatSafety, shortfallKeyOf } from '#shared/describe/results.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { MoveCounts, RoundResult } from '#shared/sim/model/results.ts'
import { texts as resultText } from '#text/results'
import { describeShortfall, STAR_PATH } from '../../../components/stars.tsx'
import { texts } from '#text/student-debrief'
import { meetsObjective } from '#shared/analysis/mission-metrics.ts'

/** Returns the large figure and the words below it. */
function describeMoves({ right, wrong }: MoveCounts): [figure: string, words: string] {
  const t = texts.result
  return right + wrong === 0
    ? ['0', t.noMoves]
    : [t.fraction({ count: right, total: right + wrong }), t.moves({ total: right + wrong })]
}

/** At help level L3 a student makes no moves, so the result is the number of objectives met. */
function describeOwnResult(mission: Mission, { level, moves, metrics }: Debrief): [figure: string, words: string] {
  const verdicts = Object.entries(mission.scoring.metrics)
    .filter(([, { objective }]) => objective !== null)
    .map(([id, metric]) => meetsObjective(metric, metrics.values[id] ?? null))
    .filter(isMet => isMet !== null)
  if (level !== 'L3' || moves.wrong > 0 || verdicts.length === 0) return describeMoves(moves)
  return [
    texts.result.fraction({ count: verdicts.filter(Boolean).length, total: verdicts.length }),
    texts.result.objectivesMet,
  ]
}

/** One mistake can mislead several clients, so the causes are counted too if there are fewer of them. */
function describeSafety(safety: RoundResult['safety']): string {
  if (safety.violations === 0) return formatSafety(safety)
  const violations = texts.result.violations({ count: safety.violations })
  return safety.causes < safety.violations
    ? `${violations} ${texts.result.fromCauses({ count: safety.causes })}`
    : violations
}

/** Says why a star is missing. The result is the cluster's, so it must not call a safe reviewed move lucky. */
function describeMissingStar(result: RoundResult, reviewed: Mistake | null): string {
  const isAboutAnotherMove = shortfallKeyOf(result) === 'wrong-move' && reviewed?.severity !== 'unsafe'
  return isAboutAnotherMove ? texts.result.luckElsewhere : describeShortfall(result)
}

interface ResultBandProps {
  mission: Mission
  debrief: Debrief
  /** The mistake that the debrief shows below the result. */
  reviewed: Mistake | null
  /** The stars of the previous attempt with the same seed and faults. */
  previousStars: number | undefined
}

/** Shows the student's own result, the three stars, and the cluster's availability and safety. */
export function ResultBand({ mission, debrief, reviewed, previousStars }: ResultBandProps) {
  const { result, level } = debrief
  const { served, ended } = result.availability
  const [figure, words] = describeOwnResult(mission, debrief)
  const hasObjectiveStar = level === 'L3' && mission.scoring.objective !== undefined
  const isExcused = result.safety.brokenAssumption !== undefined && result.safety.violations === 0
  const starNames = [...resultText.starNames]
  const labels = mission.play.resultLabels
  if (labels !== undefined) starNames[0] = labels.firstStar
  if (isExcused) starNames[1] = resultText.excusedStarName
  if (hasObjectiveStar) starNames[2] = texts.result.objectiveStar
  return (
    <section class="debrief-band" aria-label={texts.result.title}>
      <p class="debrief-own">
        <b>{figure}</b> {words}{' '}
        <small>
          {level !== 'L3' && texts.result.unscored}{' '}
          {debrief.moves.late > 0 && texts.result.late({ count: debrief.moves.late })}
        </small>
      </p>
      <ul class="debrief-stars" aria-label={resultText.stars(result)} data-stars={result.stars}>
        {starNames.map((name, index) => (
          <li key={name} class={index < result.stars ? 'is-earned' : undefined}>
            <svg viewBox="0 0 20 20" role="img" aria-label={texts.result[index < result.stars ? 'earned' : 'missed']}>
              <path d={STAR_PATH} />
            </svg>
            {name}
          </li>
        ))}
      </ul>
      <div class="debrief-cluster">
        <p>
          {labels?.served ?? texts.result.served}{' '}
          <b>
            {labels
              ? texts.result.fraction({ count: served, total: ended })
              : resultText.availability(result.availability)}
          </b>
        </p>
        <i class="debrief-meter" style={{ '--share': served / Math.max(1, ended) }} />
        <p>
          {resultText.safetyLabel} <b>{describeSafety(result.safety)}</b>
        </p>
        <small>
          {(result.shortfall !== null || isExcused) &&
            (labels?.shortfall[result.shortfall ?? 'none'] ?? describeMissingStar(result, reviewed))}{' '}
          {previousStars !== undefined && texts.result.before({ stars: resultText.stars({ stars: previousStars }) })}
        </small>
      </div>
    </section>
  )
}
