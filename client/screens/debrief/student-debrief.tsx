// The screens after a round, in a class, in solo practice and in homework. First comes the cluster's round, and then
// the review of one of the student's decisions. A mistake can be tried again before its answer is shown, and a strip
// selects any other answer. The secret roles, the question of a start position and the mission's illustrations follow,
// if there are any, and then the closing card. No key of the round is a shortcut, because a student may still be
// pressing it.

import type { ComponentChildren } from 'preact'
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks'
import type { Stint } from '#shared/analysis/decisions/decision-quality.ts'
import { buildDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import type { Debrief, RoundEvaluation } from '#shared/review/debrief/debrief.ts'
import type { Review } from '#shared/review/debrief/reviews.ts'
import { cardToRepeat } from '#shared/review/debrief/second-try.ts'
import type { SecondTry } from '#shared/review/debrief/second-try.ts'
import { recordingEndMs } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { COMPACT_BOARD, WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import type { BoardContext, Illustration } from '#shared/sim/model/view/play.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { Button } from '../../components/controls.tsx'
import { useMediaQuery } from '../../components/hooks/use-media-query.ts'
import { useTimeSliced } from '../../components/hooks/use-time-sliced.ts'
import { OwnPositionSummary } from '../../components/position/closing.tsx'
import { replayFragment } from '../../model/replay/address.ts'
import { texts } from '#text/student-debrief'
import { AnswerStrip } from './answer-strip.tsx'
import { ClosingCard } from './closing-card.tsx'
import type { CourseStanding } from './closing-card.tsx'
import { ClusterSummary } from './cluster-summary.tsx'
import { DebriefFrame, DebriefPlaceholder } from './debrief-frame.tsx'
import { DecisionReview, MetricsReview } from './decision-review.tsx'
import { Emphasis } from '../../components/emphasis.tsx'
import { StillBoard } from '../../components/moment/panes.tsx'
import { preload } from '../../loader/lazy-import.ts'
import type { MistakeDiagram } from './mistake-diagram.tsx'
import { ResultBand } from './result.tsx'
import { SecondTryOffer } from './second-try.tsx'
import { hasSeen, markSeen } from './seen.ts'
import type { BoardSize } from '#shared/sim/model/view/board.ts'
import { ErrorBoundary } from '../../components/error-boundary.tsx'
import { StepReader } from '../../components/reader.tsx'

/** Time slices can be long because the page is not interactive until the debrief is computed. */
export const DEBRIEF_SLICE_MS = 250
/** Matches the screens on which `student-debrief.css` has narrow margins. */
const NARROW_QUERY = '(max-width: 63.25em)'

export interface StudentDebriefProps {
  mission: Mission
  recording: Recording
  seat: number
  /** The round's evaluation, from its run in this page or from a replay. */
  liveEvaluation: RoundEvaluation
  /** In a class: the student's stints at this seat, from `liveEvaluation`, and their score for all their seats. */
  own?: { stints: readonly Stint[]; score: Debrief['score'] }
  names: BoardContext['names']
  /** The stars of the previous attempt with the same seed and faults. */
  previousStars?: number | undefined
  /** Unless it is undefined, it takes the place of the stars. Homework passes its grade, or null to show neither. */
  grade?: ComponentChildren
  /** Set in the course, whose last screen has no Replay, which would be mistaken for Play again. */
  course?: CourseStanding | undefined
  topBar: ComponentChildren
  /** Stands at the bottom of the last screen. */
  nextSteps: ComponentChildren
  /** Further links and lists, for the closing card. */
  extras: ComponentChildren
  /** Opens the replay at the URL fragment `hash`. */
  onReplay: (hash: string) => void
}

type Step = 'cluster' | 'review' | 'position' | 'illustration' | 'closing'

/** Loads the diagram's code once it is needed. Until it arrives, a review shows its picture. */
function useMistakeDiagram(isNeeded: boolean): typeof MistakeDiagram | undefined {
  const [module, setModule] = useState<{ MistakeDiagram: typeof MistakeDiagram }>()
  useEffect(() => {
    if (isNeeded) void preload(() => import('./mistake-diagram.tsx').then(setModule))
  }, [isNeeded])
  return module?.MistakeDiagram
}

function DebriefScreens({ debrief, ...props }: StudentDebriefProps & { debrief: Debrief }) {
  const { mission, recording, names } = props
  const { play } = mission
  const [stepIndex, setStepIndex] = useState(() => (hasSeen('seen-cluster', recording) ? 1 : 0))
  const [review, setReview] = useState(debrief.firstReview)
  // The reviews whose answers have been shown, each with its second try if there was one.
  const [revealed, setRevealed] = useState<ReadonlyMap<Review | null, SecondTry | null>>(
    () => new Map(hasSeen('seen-answer', recording) ? [[debrief.firstReview, null]] : []),
  )
  const missed = useMemo(() => review?.getMissedMessage() ?? null, [review])
  const Diagram = useMistakeDiagram(missed !== null)
  const recordings = useMemo(() => [recording], [recording])
  const position = findStartPosition(mission, recording.header.settings.position)
  const size = useMediaQuery(NARROW_QUERY) ? COMPACT_BOARD : WIDE_BOARD
  const { nodes, settings } = recording.header
  const round = { nodes, facts: props.liveEvaluation.results.trace.facts, endMs: recordingEndMs(recording) }
  const illustrations =
    play.illustrate?.(debrief.illustratedFacts, {
      size,
      names,
      nodes,
      ownNode: debrief.node,
      position: settings.position,
    }) ?? []
  const steps: Step[] = [
    'cluster',
    'review',
    ...(position === undefined ? [] : (['position'] as const)),
    ...illustrations.map(() => 'illustration' as const),
    'closing',
  ]
  const step = steps[stepIndex]
  const illustration = step === 'illustration' ? illustrations[stepIndex - steps.indexOf(step)] : undefined
  const viewer = { isOwn: true, names }
  const openCard = step === 'review' && review !== null && !revealed.has(review) ? cardToRepeat(review) : null
  useLayoutEffect(() => {
    scrollTo(0, 0)
  }, [stepIndex, revealed])

  function goOn(): void {
    markSeen('seen-cluster', recording)
    setStepIndex(stepIndex + 1)
  }

  function showAnswer(secondTry: SecondTry | null): void {
    setRevealed(new Map(revealed).set(review, secondTry))
    if (review === debrief.firstReview) markSeen('seen-answer', recording)
  }

  function renderReview() {
    if (review === null) return <MetricsReview mission={mission} debrief={debrief} viewer={viewer} />
    const shared = { mission, review, viewer }
    if (openCard !== null) return <SecondTryOffer {...shared} card={openCard} onAnswer={showAnswer} />
    const diagram = Diagram && missed && (
      <Diagram
        mission={mission}
        recording={recording}
        evaluation={props.liveEvaluation}
        review={review}
        missed={missed}
      />
    )
    return <DecisionReview {...shared} debrief={debrief} secondTry={revealed.get(review) ?? null} diagram={diagram} />
  }

  const replayHash = replayFragment({ node: debrief.node, decision: review?.id })
  return (
    <DebriefFrame topBar={props.topBar}>
      <div class="debrief-screen" key={stepIndex} data-step={step} role="group" aria-label={texts.title}>
        {step === 'review' && (
          <ResultBand
            score={props.own === undefined ? debrief.score : props.own.score}
            goalResult={debrief.goalResult}
            previousStars={props.previousStars}
            grade={props.grade}
          >
            {debrief.reviews.length > 0 && (
              <AnswerStrip
                reviews={debrief.reviews}
                omittedAnswerCount={debrief.omittedAnswerCount}
                selected={review}
                onSelect={setReview}
              />
            )}
          </ResultBand>
        )}
        <ErrorBoundary resetKey={`${review?.id} ${openCard === null}`}>
          {step === 'review' && (
            <section key={review?.id} class={openCard === null ? 'debrief-review' : 'debrief-review debrief-offer'}>
              {renderReview()}
            </section>
          )}
          {step === 'cluster' && <ClusterSummary mission={mission} debrief={debrief} round={round} names={names} />}
          {illustration !== undefined && <IllustrationScreen {...illustration} size={size} />}
          {step === 'position' && position !== undefined && (
            <OwnPositionSummary mission={mission} position={position} recordings={recordings} ownNode={debrief.node} />
          )}
          {step === 'closing' && (
            <ClosingCard mission={mission} course={props.course} round={recording.header} extras={props.extras} />
          )}
        </ErrorBoundary>
        <footer class="debrief-footer">
          <div class="debrief-buttons">
            {step === 'closing' && props.nextSteps}
            {openCard !== null && <Button onClick={() => showAnswer(null)}>{texts.offer.showAnswer}</Button>}
            {step !== 'closing' && openCard === null && (
              <Button kind="primary" iconAfter="right" onClick={goOn}>
                {step === 'cluster' ? texts.result.title : texts.continue}
              </Button>
            )}
          </div>
          <div class="debrief-links">
            {stepIndex > 0 && (
              <button type="button" onClick={() => setStepIndex(stepIndex - 1)}>
                {texts.back}
              </button>
            )}
            {step !== 'cluster' && (step !== 'closing' || props.course === undefined) && (
              <Button icon="play" onClick={() => props.onReplay(replayHash)}>
                {texts.replay}
              </Button>
            )}
          </div>
        </footer>
        <StepReader step={revealed.size} revision={review?.id} />
      </div>
    </DebriefFrame>
  )
}

/** Rebuilds the moments in order, which takes one replay. Out of order, each could take one. */
function* prepareReviews(reviews: readonly Review[]): Generator<void, void, void> {
  for (const review of reviews) {
    yield
    review.getMoment()
  }
}

/** Computes a seat's debrief from the recording, and shows it. */
export function StudentDebrief(props: StudentDebriefProps) {
  const { mission, recording, seat, liveEvaluation, own, topBar } = props
  const [hasFailed, setFailed] = useState(false)
  const debrief = useTimeSliced(
    () => buildDebriefInSteps(mission, recording, seat, liveEvaluation, own?.stints),
    [mission, recording, seat],
    {
      sliceMs: DEBRIEF_SLICE_MS,
      onFailed: () => setFailed(true),
    },
  )
  useTimeSliced(() => debrief && prepareReviews(debrief.reviews), [debrief])
  if (debrief !== null) return <DebriefScreens {...props} debrief={debrief} />
  return (
    <DebriefPlaceholder topBar={topBar} failure={hasFailed ? texts.unavailable : null}>
      {props.extras}
      <div class="debrief-buttons">{props.nextSteps}</div>
    </DebriefPlaceholder>
  )
}

/** Shows a screen of the debrief that a mission draws, such as the one that reveals the secret roles. */
function IllustrationScreen({ headline, board, notes, size }: Illustration & { size: BoardSize }) {
  return (
    <section class="debrief-story">
      <h2 class="debrief-headline">{headline}</h2>
      <StillBoard board={board} size={size} />
      {notes.map(note => (
        <p key={note}>
          <Emphasis text={note} />
        </p>
      ))}
    </section>
  )
}
