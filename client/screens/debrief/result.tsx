import type { Debrief } from '#shared/review/debrief/debrief.ts'
import { formatSafety } from '#shared/describe/results.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { MoveCounts, RoundResult, ChallengeOutcome } from '#shared/sim/model/results.ts'
import { texts as resultText } from '#text/results'
import { describeShortfall, STAR_PATH, Stars } from '../../components/stars.tsx'
import { texts } from '#text/student-debrief'
import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import type { Self } from '#shared/sim/model/types.ts'
import { texts as stagesTexts } from '#text/stages'
import { ChallengeGoal } from '../../components/mission-stage/challenge-goal.tsx'
import { buildSliders, formatValueWithUnit } from '../../model/student/sliders.ts'

/** Returns the large figure and the words below it. */
function describeMoves({ right, wrong }: MoveCounts): [figure: string, words: string] {
  const t = texts.result
  return right + wrong === 0
    ? ['0', t.noMoves]
    : [t.fraction({ count: right, total: right + wrong }), t.moves({ total: right + wrong })]
}

/** A round that is scored by its outcome shows the number of objectives met, in place of the answers. */
function describeOwnResult(mission: Mission, { result, moves, metrics }: Debrief): [figure: string, words: string] {
  if (result.scoredBy !== 'outcome') return describeMoves(moves)
  const { challenge } = result
  const verdicts = challenge
    ? [...challenge.objectives.map(({ isMet }) => isMet), challenge.violations === 0]
    : Object.entries(mission.scoring.metrics)
        .filter(([id]) => metrics.scoredIds.includes(id))
        .map(([id, metric]) => meetsObjective(metric, metrics.values[id] ?? null) === true)
  if (verdicts.length === 0) return [texts.result.fraction({ count: result.stars, total: 3 }), texts.result.stars]
  return [
    texts.result.fraction({ count: verdicts.filter(Boolean).length, total: verdicts.length }),
    texts.result.objectivesMet,
  ]
}

/** The result is the cluster's, so it must not call a safe reviewed move lucky. */
function describeSafety(safety: RoundResult['safety'], reviewed: Mistake | null): string {
  if (safety.isLucky && reviewed?.severity !== 'unsafe') return texts.result.luckElsewhere
  return formatSafety(safety)
}

/** Returns the remarks below the count of answers. */
function listRemarks({ score, decisions, moves }: Debrief): string[] {
  const t = texts.result
  const percent = score?.percent ?? null
  if (percent === 0 && score?.shortfall === 'away') return [t.zeroForAbsence]
  return [
    percent !== null && t.percent({ percent }),
    decisions.some(({ kind, isCounted }) => kind !== 'late' && !isCounted) && t.unscored,
    moves.late > 0 && t.late({ count: moves.late }),
  ].filter(remark => remark !== false)
}

/** The student's count of moves says these already. Beside the cluster's figures they would seem to be about it. */
const SHOWN_BY_COUNT = new Set<RoundResult['shortfall']>(['under-half', 'under-four-fifths', 'wrong-answer'])

interface ResultBandProps {
  mission: Mission
  debrief: Debrief
  /** The mistake that the debrief shows below the result. */
  reviewed: Mistake | null
  /** The stars of the previous attempt with the same seed and faults. */
  previousStars: number | undefined
}

/** Shows the student's own result and stars, and the cluster's availability and safety. */
export function ResultBand({ mission, debrief, reviewed, previousStars }: ResultBandProps) {
  const { result, score } = debrief
  const own = { ...result, ...score }
  const { served, ended } = result.availability
  const [figure, words] = describeOwnResult(mission, debrief)
  const isExcused = result.safety.brokenAssumption !== undefined && result.safety.violations === 0
  const starNames = [...resultText.starNames[result.scoredBy ?? 'answers']]
  const labels = mission.play.resultLabels
  if (isExcused && result.scoredBy === 'outcome') starNames[1] = resultText.excusedStarName
  return (
    <section class="debrief-band" aria-label={texts.result.title}>
      <p class="debrief-own">
        <b>{figure}</b> {words} {result.scoredBy === 'answers' && <small>{listRemarks(debrief).join(' ')}</small>}
      </p>
      <ul class="debrief-stars" aria-label={resultText.stars(own)} data-stars={own.stars}>
        {starNames.map((name, index) => (
          <li key={name} class={index < own.stars ? 'is-earned' : undefined}>
            <svg viewBox="0 0 20 20" role="img" aria-label={texts.result[index < own.stars ? 'earned' : 'missed']}>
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
              : texts.result.requests(result.availability)}
          </b>
        </p>
        <i class="debrief-meter" style={{ '--share': served / Math.max(1, ended) }} />
        <p>
          {resultText.safetyLabel} <b>{describeSafety(result.safety, reviewed)}</b>
        </p>
        <small>
          {(own.shortfall !== null || isExcused) && !SHOWN_BY_COUNT.has(own.shortfall) && describeShortfall(own)}{' '}
          {own.stars !== result.stars && (
            <>
              {texts.result.clusterStars} <Stars stars={result.stars} />
            </>
          )}
          {previousStars !== undefined && texts.result.before({ stars: resultText.stars({ stars: previousStars }) })}
        </small>
      </div>
    </section>
  )
}

/** Describes each slider with its value, or with its value for each peer if those differ. */
function describeSettings(mission: Mission, self: Self): string[] {
  const sliders = self.peers.flatMap(peer => buildSliders(mission, self, peer).map(slider => ({ peer, slider })))
  const settings = new Map<string, string>()
  for (const {
    slider: { name, label, value, unit },
  } of sliders) {
    // A slider that sets the same field for all peers at once adds nothing.
    if (settings.has(name)) continue
    const byPeer = sliders.filter(({ slider }) => slider.label === label)
    const values = byPeer.every(({ slider }) => slider.value === value)
      ? [formatValueWithUnit(value, unit)]
      : byPeer.map(({ peer, slider }) => `${peer} ${formatValueWithUnit(slider.value, unit)}`)
    settings.set(name, `${label} (${values.join(', ')})`)
  }
  return [...settings.values()]
}

interface ChallengeReviewProps {
  mission: Mission
  outcome: ChallengeOutcome
  /** The student's node at the end. Null if it was down, or if the challenge has no sliders. */
  finalSelf: Self | null
}

/** Shows how a challenge ended. The explanation gives the solution away, so it is folded if the goal was missed. */
export function ChallengeReview({ mission, outcome, finalSelf }: ChallengeReviewProps) {
  const { title, explanation, hints } = mission.stages.challenge
  const missed = outcome.objectives.filter(({ isMet }) => !isMet).map(({ metric }) => metric)
  const causes = [...missed, ...(outcome.violations > 0 ? ['violations'] : [])].flatMap(id => hints[id] ?? [])
  const settings = finalSelf === null ? [] : describeSettings(mission, finalSelf)
  return (
    <section class="debrief-challenge">
      <h2 class="debrief-headline">
        {outcome.isMet ? stagesTexts.met : stagesTexts.missed} <small>{title}</small>
      </h2>
      <ChallengeGoal mission={mission} outcome={outcome} />
      {settings.length > 0 && <p class="quiet">{stagesTexts.lastSettings({ settings })}</p>}
      {causes.length > 0 && <p>{causes.join(' ')}</p>}
      {outcome.isMet ? (
        <p>{explanation}</p>
      ) : (
        <details>
          <summary>{stagesTexts.showSolution}</summary>
          <p>{explanation}</p>
        </details>
      )}
    </section>
  )
}
