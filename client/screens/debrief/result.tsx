import type { Debrief } from '#shared/review/debrief/debrief.ts'
import { formatSafety } from '#shared/describe/results.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { MoveCounts, RoundResult } from '#shared/sim/model/results.ts'
import { texts as resultText } from '#text/results'
import { describeShortfall, STAR_PATH, Stars } from '../../components/stars.tsx'
import { texts } from '#text/student-debrief'

/** Returns the large figure and the words below it. */
function describeMoves({ right, wrong }: MoveCounts): [figure: string, words: string] {
  const t = texts.result
  return right + wrong === 0
    ? ['0', t.noMoves]
    : [t.fraction({ count: right, total: right + wrong }), t.moves({ total: right + wrong })]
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
  const [figure, words] = describeMoves(debrief.moves)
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
