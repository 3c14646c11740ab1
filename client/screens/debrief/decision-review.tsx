import { useMemo } from 'preact/hooks'
import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import type { Debrief } from '#shared/review/debrief/debrief.ts'
import type { Review } from '#shared/review/debrief/reviews.ts'
import { describeIncident, describeRelated } from '#shared/describe/incident.ts'
import { formatClock, uncapitalize } from '#shared/i18n/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { COMPACT_BOARD } from '#shared/sim/model/view/board.ts'
import type { BoardContext } from '#shared/sim/model/view/play.ts'
import { Emphasis } from '../../components/emphasis.tsx'
import { Icon } from '../../components/icon.tsx'
import { BoardPicture } from '../../components/stage/board-picture.tsx'
import { readableArea } from '../../phaser/board/fit.ts'
import { texts } from '#text/student-debrief'
import { describeIsolation } from '#shared/review/debrief/isolation.ts'
import type { Incident } from '#shared/sim/model/incident.ts'
import { texts as incidentText } from '#text/incident'
import { MissionMetrics } from './mission-metrics.tsx'

type Names = BoardContext['names']

export const PANELS = ['saw', 'truth', 'advice'] as const

/** Returns the label of the link from one review to the next. Neither a broken assumption nor a delay is a mistake. */
export function describeReviewLink(shown: Review, next: Review): string {
  const time = formatClock(next.atMs, 'm:ss')
  if (next.kind === 'broken-assumption') return texts.brokenAssumption({ time })
  if (next.kind === 'delay') return texts.delay({ time })
  return shown.kind === 'mistake' ? texts.otherMistake({ time }) : texts.ownMistake({ time })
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
  const { play } = mission
  const harm = review.incident && describeIncident(review.incident, mission).harm
  const explanation = useMemo(() => play.explain(review.decision, names), [play, review, JSON.stringify(names)])
  const answeredAtMs = review.incident?.answeredAtMs
  const decision =
    answeredAtMs === undefined ? uncapitalize(explanation.decision) : texts.answeredLate({ atMs: answeredAtMs })
  const headingOf = (panel: (typeof PANELS)[number]): string =>
    explanation[panel].isHypothetical ? texts.hypothetical : texts.panels[panel]
  return (
    <>
      <h2 class="debrief-headline" data-kind={review.kind} data-violation={review.incident?.violation?.severity}>
        <Emphasis text={texts.decisionAt({ time: formatClock(review.atMs, 'm:ss'), decision })} />{' '}
        <em data-part={harm ? 'harm' : undefined}>
          <Emphasis text={harm?.sentence ?? explanation.consequence} />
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
    </>
  )
}

/** Takes the place of a decision's review if there is none: the final board beside the metrics. */
export function MetricsReview({ mission, debrief, names }: { mission: Mission; debrief: Debrief; names: Names }) {
  const { finalSelf, metrics } = debrief
  const context = { size: COMPACT_BOARD, situation: null, explored: {}, names }
  const t = texts.metrics
  const missed = Object.entries(mission.scoring.metrics)
    .filter(([id, metric]) => meetsObjective(metric, metrics[id] ?? null) === false)
    .map(([, { title }]) => title)
  const outcome = missed.length === 0 ? t.noneMissed : t.missed({ titles: missed })
  return (
    <>
      <h2 class="debrief-headline">
        {t.noDecision} <em>{outcome}</em>
      </h2>
      <div class="debrief-measured">
        {finalSelf !== null && (
          <div class="debrief-picture" style={readableArea(COMPACT_BOARD)}>
            <BoardPicture board={mission.play.board(finalSelf, context)} size={COMPACT_BOARD} />
          </div>
        )}
        <MissionMetrics mission={mission} values={metrics} />
      </div>
    </>
  )
}

/** Says what else led up to a harm: the fault, and the nearest related mistake unless it repeats the student's own. */
function IncidentNote({ mission, incident }: { mission: Mission; incident: Incident }) {
  const { fault, harm } = describeIncident(incident, mission)
  const [nearest] = incident.related
  const isRepetition = nearest?.node === incident.node && nearest.mistake.code === incident.mistake?.code
  return (
    <p>
      {fault && (
        <span data-part="fault">
          <b>{texts.notes.fault(fault)}</b> {fault.sentence}{' '}
        </span>
      )}
      {harm && nearest && nearest.atMs <= harm.atMs && !isRepetition && (
        <span>
          <b>{texts.notes.related(nearest)}</b> {describeRelated(nearest, mission)}
        </span>
      )}
    </p>
  )
}

interface ReviewNotesProps {
  mission: Mission
  debrief: Debrief
  review: Review | undefined
}

/** The lines below a review: first what belongs to its incident, and then what else the student could not see. */
export function ReviewNotes({ mission, debrief, review }: ReviewNotesProps) {
  const { incidentOfOthers: other, brokenAssumption } = debrief
  const excused = brokenAssumption && describeIncident(brokenAssumption, mission)
  const asides = [
    describeIsolation(mission, debrief.isolations, review?.fact.atMs),
    other?.violation && texts.otherViolation[other.node === null ? 'unknown' : 'blamed'](other.violation),
  ].filter(Boolean)
  return (
    <div class="debrief-note debrief-notes">
      {review?.incident && <IncidentNote mission={mission} incident={review.incident} />}
      {excused && (
        <p class="debrief-assumption">
          {review?.kind !== 'broken-assumption' && excused.harm?.sentence} <b>{excused.decision?.sentence}</b>
        </p>
      )}
      {asides.length > 0 && (
        <p>
          <b>{incidentText.aside}</b> {asides.join(' ')}
        </p>
      )}
    </div>
  )
}
