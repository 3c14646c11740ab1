import { useMemo } from 'preact/hooks'
import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import type { Debrief } from '#shared/review/debrief/debrief.ts'
import type { Review } from '#shared/review/debrief/reviews.ts'
import { describeViolation } from '#shared/describe/facts.ts'
import { assumptionName } from '#shared/describe/invariant-name.ts'
import { formatClock, uncapitalize } from '#shared/i18n/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { brokenAssumptionOf } from '#shared/sim/model/results.ts'
import type { RootCause } from '#shared/sim/model/results.ts'
import { COMPACT_BOARD } from '#shared/sim/model/view/board.ts'
import type { BoardContext } from '#shared/sim/model/view/play.ts'
import { texts as resultText } from '#text/results'
import { Emphasis } from '../../components/emphasis.tsx'
import { Icon } from '../../components/icon.tsx'
import { BoardPicture } from '../../components/stage/board-picture.tsx'
import { readableArea } from '../../stage/board/fit.ts'
import { texts } from '#text/student-debrief'
import { MissionMetrics } from '../round/policy.tsx'

type Names = BoardContext['names']

export const PANELS = ['saw', 'truth', 'advice'] as const

/** Says who caused the cluster's violation, when it was not the student. */
export function CauseByOthers({ cause: { decision, atMs }, names }: { cause: RootCause; names: Names }) {
  const t = texts.causeByOthers
  const time = formatClock(atMs, 'm:ss')
  if (!('node' in decision)) return <p class="debrief-note">{t.unknown({ time })}</p>
  const { node } = decision
  const isBot = decision.kind === 'wrong-move' && decision.move.rule !== null
  const name = names[node]
  const who = isBot ? t.bot({ node }) : name === undefined ? node : t.student({ node, name })
  return <p class="debrief-note">{t[decision.kind]({ who, time })}</p>
}

interface BrokenAssumptionProps {
  mission: Mission
  causes: readonly RootCause[]
  /** Set if the review above already describes the violation. */
  isReviewed?: boolean
}

/** Describes the first violation that followed from a broken assumption, if any did, and names the assumption. */
export function BrokenAssumption({ mission, causes, isReviewed = false }: BrokenAssumptionProps) {
  const effect = causes.find(({ decision }) => decision.kind === 'assumption')?.effect
  const code = effect && brokenAssumptionOf(effect)
  if (effect === undefined || code === undefined) return null
  return (
    <p class="debrief-note debrief-assumption">
      <span>
        {!isReviewed && `${describeViolation(effect, mission)} `}
        <b>{resultText.brokenAssumption({ name: assumptionName(mission, code) })}</b>
      </span>
    </p>
  )
}

const isDelay = ({ rank }: Review): boolean => rank === 'delay' || rank === 'delay-lost-client'

/** Returns the label of the link from one review to the next. Neither a broken assumption nor a delay is a mistake. */
export function describeReviewLink(shown: Review, next: Review): string {
  const time = formatClock(next.atMs, 'm:ss')
  if (next.rank === 'broken-assumption') return texts.brokenAssumption({ time })
  if (isDelay(next)) return texts.delay({ time })
  return shown.rank === 'broken-assumption' || isDelay(shown)
    ? texts.ownMistake({ time })
    : texts.otherMistake({ time })
}

/** Says whether the choice in a retry was right. */
export const RetryVerdict = ({ isSound }: { isSound: boolean }) => (
  <p class="debrief-note debrief-verdict" data-sound={isSound}>
    <Icon name={isSound ? 'check' : 'cross'} /> {texts.retry[isSound ? 'right' : 'wrong']}
  </p>
)

/** Shows a mistake with only the board and the card that the student had, so that they can still find the answer. */
export function RetryOffer({ mission, review, names }: { mission: Mission; review: Review; names: Names }) {
  const { label } = review
  const { self, situation, action, isUnguided = false } = review.decision
  const t = texts.offer
  const unnamed = action === 'nothing' ? t.noMove : t.move
  const decision = label === '' ? unnamed : t.choice({ label })
  const board = mission.play.board(self, { size: COMPACT_BOARD, situation, explored: {}, names, isUnguided })
  return (
    <>
      <h2 class="debrief-headline">
        {texts.decisionAt({ time: formatClock(review.atMs, 'm:ss'), decision })} <em>{t.question}</em>
      </h2>
      <div class="debrief-measured">
        <div class="debrief-picture" style={readableArea(COMPACT_BOARD)}>
          <BoardPicture board={board} size={COMPACT_BOARD} />
        </div>
      </div>
      {situation !== null && (
        <p class="debrief-card">
          <Emphasis text={isUnguided ? (situation.subject ?? situation.facts) : situation.facts} />
        </p>
      )}
    </>
  )
}

/** Returns what followed a decision. A mission calls an unsafe move harmless if no violation was traced to it. */
function describeConsequence({ complaint, decision: { mistake, violation } }: Review, consequence: string): string {
  return complaint !== undefined && violation === null && mistake?.severity === 'unsafe' ? texts.wasUnsafe : consequence
}

interface DecisionReviewProps {
  mission: Mission
  review: Review
  names: Names
  /** The index of the panel that a narrow screen shows. A wide one shows all. */
  panelIndex: number
  onSelectPanel: (index: number) => void
}

/** Explains one decision with a headline and three pictures: what the student saw, what was true and what to do. */
export function DecisionReview({ mission, review, names, panelIndex, onSelectPanel }: DecisionReviewProps) {
  const { play, view } = mission
  const { complaint } = review
  const explanation = useMemo(() => play.explain(review.decision, names), [play, review, JSON.stringify(names)])
  const decision = uncapitalize(explanation.decision)
  const headingOf = (panel: (typeof PANELS)[number]): string =>
    explanation[panel].isHypothetical ? texts.hypothetical : texts.panels[panel]
  return (
    <>
      <h2 class="debrief-headline" data-rank={review.rank}>
        <Emphasis text={texts.decisionAt({ time: formatClock(review.atMs, 'm:ss'), decision })} />{' '}
        <em>
          <Emphasis text={describeConsequence(review, explanation.consequence)} />
        </em>
      </h2>
      <div class="debrief-tabs">
        {PANELS.map((panel, index) => (
          <button type="button" key={panel} aria-pressed={index === panelIndex} onClick={() => onSelectPanel(index)}>
            {headingOf(panel)}
          </button>
        ))}
      </div>
      <div class="debrief-panels">
        {PANELS.map((panel, index) => (
          <section
            key={panel}
            class={index === panelIndex ? 'debrief-panel is-current' : 'debrief-panel'}
            data-panel={panel}
            style={{ '--index': index }}
          >
            <h3>
              <i aria-hidden="true">{index + 1}</i> {headingOf(panel)}
            </h3>
            <div class="debrief-picture" style={readableArea(COMPACT_BOARD)}>
              <BoardPicture board={explanation[panel].board} size={COMPACT_BOARD} />
              {panel === 'truth' && <i class="debrief-fog" />}
            </div>
            <p>
              <Emphasis text={explanation[panel].caption} />
            </p>
          </section>
        ))}
      </div>
      {complaint !== undefined && (
        <p class="debrief-note">
          {texts.complaint({
            time: formatClock(complaint.atMs, 'm:ss'),
            complaint: view.describeComplaint(complaint.complaint),
          })}
        </p>
      )}
    </>
  )
}

/** Shows the mission's metrics, with the time that they cover. */
export function FinalMetricsTable({ mission, debrief: { metrics } }: { mission: Mission; debrief: Debrief }) {
  const { sinceMs, values } = metrics
  return (
    <section>
      <h3>{sinceMs === null ? texts.metrics.wholeRound : texts.metrics.since}</h3>
      <MissionMetrics mission={mission} values={values} isFinal />
    </section>
  )
}

/** Returns what the mission's chart says about the student's settings, or undefined if the round had no chart. */
export const chartOutcomeOf = ({ view }: Mission, { metrics }: Debrief): string | undefined =>
  metrics.chart === undefined ? undefined : view.chart?.outcome(metrics.chart)

/** Takes the place of a decision's review if there is none: the final board beside the metrics. */
export function MetricsReview({ mission, debrief, names }: { mission: Mission; debrief: Debrief; names: Names }) {
  const { finalSelf, metrics, level } = debrief
  const context = { size: COMPACT_BOARD, situation: null, explored: {}, names, chart: metrics.chart }
  const t = texts.metrics
  const missed = Object.entries(mission.scoring.metrics)
    .filter(([id, metric]) => meetsObjective(metric, metrics.values[id] ?? null) === false)
    .map(([, { title }]) => title)
  const outcome = missed.length === 0 ? t.noneMissed : t.missed({ titles: missed })
  const settings = metrics.sinceMs === null ? t.unchanged : t.changed
  return (
    <>
      <h2 class="debrief-headline">
        {level === 'L3' ? settings : t.noDecision} <em>{chartOutcomeOf(mission, debrief) ?? outcome}</em>
      </h2>
      <div class="debrief-measured">
        {finalSelf !== null && (
          <div class="debrief-picture" style={readableArea(COMPACT_BOARD)}>
            <BoardPicture board={mission.play.board(finalSelf, context)} size={COMPACT_BOARD} />
          </div>
        )}
        <FinalMetricsTable mission={mission} debrief={debrief} />
      </div>
    </>
  )
}
