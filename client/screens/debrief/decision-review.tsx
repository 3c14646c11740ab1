import type { ComponentChildren } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import { describeReview, panelTitleOf } from '#shared/review/debrief/describe-review.ts'
import type { Debrief } from '#shared/review/debrief/debrief.ts'
import type { Review } from '#shared/review/debrief/reviews.ts'
import type { SecondTry } from '#shared/review/debrief/second-try.ts'
import { drawScreen, explainDecision } from '#shared/review/moments/pictures.ts'
import type { Viewer } from '#shared/review/moments/pictures.ts'
import { describeContributingMistake, describeExposure, describeIncident } from '#shared/describe/incident.ts'
import { withOwnNode } from '#shared/describe/own-node.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { COMPACT_BOARD } from '#shared/sim/model/view/board.ts'
import { SegmentedControl } from '../../components/controls.tsx'
import { Emphasis } from '../../components/emphasis.tsx'
import { Icon } from '../../components/icon.tsx'
import { StillBoard } from '../../components/moment/panes.tsx'
import { CardText, PastOptions } from '../../components/moment/past-card.tsx'
import { texts } from '#text/student-debrief'
import { describeIsolation, isolationsAt } from '#shared/review/debrief/isolation.ts'
import { texts as incidentText } from '#text/incident'
import { MissionMetrics } from './mission-metrics.tsx'

const PANELS = ['saw', 'truth', 'advice'] as const
const VIEWS = ['diagram', 'picture'] as const

interface DecisionReviewProps {
  mission: Mission
  debrief: Debrief
  review: Review
  viewer: Viewer
  secondTry: SecondTry | null
  /** The sequence diagram of what was true, if a lost or late message explains the mistake. */
  diagram: ComponentChildren
}

/** Explains one decision: a headline, its card with marked options, and three captions that each select a picture. */
export function DecisionReview({ mission, debrief, review, viewer, secondTry, diagram }: DecisionReviewProps) {
  const [shown, setShown] = useState<(typeof PANELS)[number]>('truth')
  const [view, setView] = useState<(typeof VIEWS)[number]>('diagram')
  const { screen, options, incident, decision: reviewed } = review.getMoment()
  const explanation = useMemo(
    () => explainDecision(mission, reviewed, viewer),
    [mission, reviewed, JSON.stringify(viewer)],
  )
  const { atMs, decision, outcome, isHarm } = withOwnNode(debrief.node, () =>
    describeReview(mission, review, explanation),
  )
  const board = shown === 'saw' ? drawScreen(mission, screen, COMPACT_BOARD, viewer) : explanation[shown].board
  const hasDiagram = shown === 'truth' && Boolean(diagram)
  return (
    <>
      <div class="debrief-account">
        {secondTry !== null && (
          <p class="debrief-verdict" data-sound={secondTry.mistake === null}>
            <Icon name={secondTry.mistake === null ? 'check' : 'cross'} />{' '}
            {texts.offer[secondTry.mistake === null ? 'right' : 'wrong']}
          </p>
        )}
        <h2 class="debrief-headline" data-kind={review.kind} data-violation={incident?.violation?.severity}>
          <Emphasis text={texts.decisionAt({ time: formatClock(atMs, 'm:ss'), decision })} />{' '}
          <em data-part={isHarm ? 'harm' : undefined}>
            <Emphasis text={outcome} />
          </em>
        </h2>
        {screen.situation !== null && <CardText mission={mission} screen={screen} />}
        <PastOptions options={options} isOwn secondTry={secondTry} />
      </div>
      <div class="debrief-figure" data-panel={shown} data-unspoken>
        {hasDiagram && (
          <SegmentedControl
            label={texts.views.label}
            options={VIEWS.map(value => ({ value, label: texts.views[value] }))}
            value={view}
            onChange={setView}
          />
        )}
        {hasDiagram && view === 'diagram' ? diagram : <StillBoard board={board} />}
      </div>
      <div class="debrief-panels">
        {PANELS.map((panel, index) => (
          <button
            type="button"
            key={panel}
            class="debrief-panel"
            data-panel={panel}
            aria-pressed={panel === shown}
            onClick={() => setShown(panel)}
          >
            <strong>
              <i aria-hidden="true">{index + 1}</i> {panelTitleOf(panel, review, explanation)}
            </strong>{' '}
            <span>
              <Emphasis text={panel === 'saw' ? explanation.saw : explanation[panel].caption} />
            </span>
          </button>
        ))}
      </div>
      <ReviewNotes mission={mission} debrief={debrief} review={review} />
    </>
  )
}

/** Takes the place of a decision's review if there is none: the final board beside the metrics. */
export function MetricsReview({ mission, debrief, viewer }: { mission: Mission; debrief: Debrief; viewer: Viewer }) {
  const { finalSelf, metrics } = debrief
  const context = { size: COMPACT_BOARD, situation: null, explored: {}, names: viewer.names }
  const t = texts.metrics
  const missed = Object.entries(mission.scoring.metrics)
    .filter(([id, metric]) => meetsObjective(metric, metrics[id] ?? null) === false)
    .map(([, { title }]) => title)
  // A student who had nothing to decide had no part in the outcome.
  const isInvolved = debrief.score?.shortfall !== 'no-decisions'
  const outcome = missed.length === 0 ? t.noneMissed : t.missed({ titles: missed })
  return (
    <>
      <h2 class="debrief-headline">
        {t.noDecision} {isInvolved && <em>{outcome}</em>}
      </h2>
      <div class="debrief-figure">
        {finalSelf !== null && <StillBoard board={mission.play.board(finalSelf, context)} />}
      </div>
      <MissionMetrics mission={mission} values={metrics} />
      <ReviewNotes mission={mission} debrief={debrief} review={null} />
    </>
  )
}

/** Says what else led up to a mistake or its harm: the fault, and the nearest other suspect that is no classmate. */
function IncidentNote({ mission, review, debrief }: { mission: Mission; review: Review; debrief: Debrief }) {
  const { node: ownNode, classmateNodes } = debrief
  const { incident } = review.getMoment()
  const fault = incident?.fault ?? review.getMissedMessage()
  const related = incident && withOwnNode(ownNode, () => describeContributingMistake(incident, mission, classmateNodes))
  return (
    <p>
      {fault && (
        <span data-part="fault">
          <b>{texts.notes.fault(fault)}</b> {withOwnNode(ownNode, () => describeExposure(fault, mission))}{' '}
        </span>
      )}
      {related && (
        <span>
          <b>{incidentText.related(related)}</b> {related.sentence}
        </span>
      )}
    </p>
  )
}

interface ReviewNotesProps {
  mission: Mission
  debrief: Debrief
  review: Review | null
}

/** The lines below a review: first what belongs to its incident, and then what else the student could not see. */
function ReviewNotes({ mission, debrief, review }: ReviewNotesProps) {
  const { node, brokenAssumption } = debrief
  const excused = brokenAssumption && withOwnNode(node, () => describeIncident(brokenAssumption, mission))
  // What concerns the whole round is said once, below the review on which the debrief opens.
  const aside =
    review === debrief.firstReview &&
    withOwnNode(node, () => describeIsolation(mission, isolationsAt(debrief.isolations, review?.atMs)))
  return (
    <div class="debrief-note debrief-notes">
      {review && <IncidentNote mission={mission} review={review} debrief={debrief} />}
      {excused && (
        <p class="debrief-assumption">
          {review?.kind !== 'broken-assumption' && excused.harm?.sentence} <b>{excused.decision?.sentence}</b>
        </p>
      )}
      {aside && (
        <p>
          <b>{incidentText.aside}</b> {aside}
        </p>
      )}
    </div>
  )
}
