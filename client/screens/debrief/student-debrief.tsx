// The screens after a round, in a class, in solo practice and in homework. First comes the review of one of the
// student's decisions. A mistake can be tried again before its answer is shown. The secret roles, the question of a
// start position and the mission's illustrations follow, if there are any, and then the closing card. No key of the
// round is a shortcut, because a student may still be pressing it.

import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { openDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import type { Debrief, RoundEvaluation } from '#shared/review/debrief/debrief.ts'
import { createRetryScript } from '#shared/review/debrief/retry.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { COMPACT_BOARD, WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import type { BoardContext, Illustration } from '#shared/sim/model/view/play.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { Button } from '../../components/controls.tsx'
import { Dialog } from '../../components/dialog.tsx'
import { useMediaQuery } from '../../components/hooks/use-media-query.ts'
import { useTimeSliced } from '../../components/hooks/use-time-sliced.ts'
import { OwnPositionSummary } from '../../components/position/closing.tsx'
import { replayFragment } from '../../model/replay/address.ts'
import { texts } from '#text/student-debrief'
import { ClosingCard } from './closing-card.tsx'
import type { CourseStanding } from './closing-card.tsx'
import { DebriefFrame, DebriefPlaceholder } from './debrief-frame.tsx'
import {
  DecisionReview,
  describeReviewLink,
  MetricsReview,
  PANELS,
  RetryOffer,
  RetryVerdict,
  ReviewNotes,
} from './decision-review.tsx'
import { Emphasis } from '../../components/emphasis.tsx'
import { BoardPicture } from '../../components/stage/board-picture.tsx'
import { readableArea } from '../../phaser/board/fit.ts'
import { MoveList, RoundDetails } from './round-details.tsx'
import { getTabItem, setTabItem } from '../../storage/tab-storage.ts'
import { ResultBand } from './result.tsx'
import { Retry } from './retry.tsx'
import { inputsOf } from '#shared/recording/format.ts'
import type { BoardSize } from '#shared/sim/model/view/board.ts'
import { ErrorBoundary } from '../../components/error-boundary.tsx'

// Remembers that a student has seen the answer in their latest debrief. The debrief starts anew after a reload and
// after each question of the instructor, and must not hide the answer again.

/** Stands in for the tab's storage where that is blocked. */
let seenInPage: string | undefined

/** A solo round has no id. The times of its inputs tell it from another attempt with the same seed. */
function fingerprintOf(recording: Recording): string {
  const { missionId, seed, round } = recording.header
  return [missionId, seed, round, inputsOf(recording).reduce((sum, { atMs }) => sum + atMs, 0)].join()
}

/** Returns whether this tab has shown the answer in a round's debrief. */
const hasSeenAnswer = (recording: Recording): boolean =>
  (seenInPage ?? getTabItem('seen-answer')) === fingerprintOf(recording)

/** Records that this tab has shown the answer in a round's debrief. */
function markAnswerSeen(recording: Recording): void {
  seenInPage = fingerprintOf(recording)
  setTabItem('seen-answer', seenInPage)
}

/** Time slices can be long because the page is not interactive until the debrief is computed. */
export const DEBRIEF_SLICE_MS = 250
/** Matches the screens on which `student-debrief.css` shows one panel at a time. */
const ONE_PANEL_QUERY = '(max-width: 63.25em)'

export interface StudentDebriefProps {
  mission: Mission
  recording: Recording
  seat: number
  /** The evaluation of a round that ran in this page. */
  liveEvaluation?: RoundEvaluation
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
  /** Further links and lists, for the dialog with the details. */
  extras: ComponentChildren
  /** Opens the replay at the URL fragment `hash`. */
  onReplay: (hash: string) => void
}

type Step = 'review' | 'position' | 'illustration' | 'closing'

function DebriefScreens({ debrief, ...props }: StudentDebriefProps & { debrief: Debrief }) {
  const { mission, recording, seat, names } = props
  const { play } = mission
  const [stepIndex, setStepIndex] = useState(0)
  const [reviewIndex, setReviewIndex] = useState(0)
  const [panelIndex, setPanelIndex] = useState(0)
  const [overlay, setOverlay] = useState<'retry' | 'moves' | 'details' | null>(null)
  const [isRetrySound, setRetrySound] = useState<boolean | null>(null)
  const [seenReviewIndex, setSeenReviewIndex] = useState<number | null>(null)
  // The reviews come in order, so the answers that have been shown are those of the first few.
  const [answerCount, setAnswerCount] = useState(() => (hasSeenAnswer(recording) ? 1 : 0))
  const recordings = useMemo(() => [recording], [recording])
  const position = findStartPosition(mission, recording.header.settings.position)
  const isOnePanel = useMediaQuery(ONE_PANEL_QUERY)
  const size = isOnePanel ? COMPACT_BOARD : WIDE_BOARD
  const { nodes, settings } = recording.header
  const illustrations =
    play.illustrate?.(debrief.illustratedFacts, {
      size,
      names,
      nodes,
      ownNode: debrief.node,
      position: settings.position,
    }) ?? []
  const steps: Step[] = [
    'review',
    ...(position === undefined ? [] : (['position'] as const)),
    ...illustrations.map(() => 'illustration' as const),
    'closing',
  ]
  const step = steps[stepIndex]
  const illustration = step === 'illustration' ? illustrations[stepIndex - steps.indexOf(step)] : undefined
  const { reviews } = debrief
  const review = reviews[reviewIndex]
  // A student who was only late has already found the answer.
  const hasQuestion = review !== undefined && review.incident?.answeredAtMs === undefined
  const script = useMemo(() => (hasQuestion ? createRetryScript(recording, seat, review) : null), [review])
  const canRetry = step === 'review' && script !== null
  const isAnswerHidden =
    canRetry && review !== undefined && review.decision.mistake !== null && reviewIndex >= answerCount
  const isReviewShown = step === 'review' && !isAnswerHidden
  const nextReviewIndex = (reviewIndex + 1) % reviews.length
  const otherReview = reviews.length > 1 ? reviews[nextReviewIndex] : undefined
  // The focus starts on no button, so that a key that was meant for the round presses none.
  const screenRef = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    scrollTo(0, 0)
    if (overlay === null) screenRef.current?.focus({ preventScroll: true })
  }, [stepIndex, overlay === 'retry', isAnswerHidden])

  function showAnswer(): void {
    setAnswerCount(Math.max(answerCount, reviewIndex + 1))
    markAnswerSeen(recording)
  }

  if (overlay === 'retry' && script !== null) {
    const leave = (isSound: boolean | null): void => {
      setRetrySound(isSound)
      if (!isAnswerHidden) setSeenReviewIndex(reviewIndex)
      if (isSound !== null) showAnswer()
      setOverlay(null)
    }
    return <Retry mission={mission} recording={recording} seat={seat} script={script} onLeave={leave} />
  }

  function advance(): void {
    const hasHiddenPanel = review !== undefined && panelIndex < PANELS.length - 1 && isOnePanel
    if (step === 'review' && hasHiddenPanel) return setPanelIndex(panelIndex + 1)
    setSeenReviewIndex(reviewIndex)
    setStepIndex(stepIndex + 1)
  }
  function showOtherReview(): void {
    setReviewIndex(nextReviewIndex)
    setPanelIndex(0)
    setRetrySound(null)
  }
  const replayHash = replayFragment({ node: debrief.node, decision: review?.incident?.id ?? review?.fact.n.toString() })
  return (
    <DebriefFrame topBar={props.topBar}>
      <div class="debrief-screen" key={stepIndex} data-step={step} ref={screenRef} tabIndex={-1}>
        <ErrorBoundary resetKey={`${reviewIndex} ${isAnswerHidden}`}>
          {step === 'review' && (
            <ResultBand
              mission={mission}
              debrief={debrief}
              reviewed={review?.decision.mistake ?? null}
              previousStars={props.previousStars}
              grade={props.grade}
            />
          )}
          {isAnswerHidden && (
            <section class="debrief-story debrief-offer">
              <RetryOffer mission={mission} review={review} names={names} />
            </section>
          )}
          {isReviewShown && (
            <section
              key={reviewIndex}
              class={seenReviewIndex === reviewIndex ? 'debrief-story' : 'debrief-story is-new'}
            >
              {review === undefined ? (
                <MetricsReview mission={mission} debrief={debrief} names={names} />
              ) : (
                <DecisionReview
                  mission={mission}
                  review={review}
                  names={names}
                  panelIndex={panelIndex}
                  onSelectPanel={setPanelIndex}
                />
              )}
              <ReviewNotes mission={mission} debrief={debrief} review={review} />
              {isRetrySound !== null && <RetryVerdict isSound={isRetrySound} />}
            </section>
          )}
          {illustration !== undefined && <IllustrationScreen {...illustration} size={size} />}
          {step === 'position' && position !== undefined && (
            <OwnPositionSummary mission={mission} position={position} recordings={recordings} ownNode={debrief.node} />
          )}
          {step === 'closing' && <ClosingCard mission={mission} course={props.course} round={recording.header} />}
        </ErrorBoundary>
        <footer class="debrief-footer">
          <div class="debrief-buttons">
            {canRetry && (
              <Button kind={isAnswerHidden ? 'primary' : 'plain'} icon="again" onClick={() => setOverlay('retry')}>
                {texts.retry.start}
              </Button>
            )}
            {step === 'closing' ? (
              props.nextSteps
            ) : (
              <Button
                kind={isAnswerHidden ? 'plain' : 'primary'}
                iconAfter="right"
                onClick={isAnswerHidden ? showAnswer : advance}
              >
                {isAnswerHidden ? texts.offer.showAnswer : texts.continue}
              </Button>
            )}
          </div>
          <div class="debrief-links">
            {stepIndex > 0 && (
              <button type="button" onClick={() => setStepIndex(stepIndex - 1)}>
                {texts.back}
              </button>
            )}
            {isReviewShown && review !== undefined && otherReview !== undefined && (
              <button type="button" class="debrief-other" onClick={showOtherReview}>
                {describeReviewLink(review, otherReview)}
              </button>
            )}
            {isReviewShown && debrief.decisions.length > 0 && (
              <button type="button" aria-haspopup="dialog" onClick={() => setOverlay('moves')}>
                {texts.moves.title}
              </button>
            )}
            {!isAnswerHidden && (
              <button type="button" class="debrief-more" aria-haspopup="dialog" onClick={() => setOverlay('details')}>
                {texts.details.link}
              </button>
            )}
            {(step !== 'closing' || props.course === undefined) && (
              <Button icon="play" onClick={() => props.onReplay(replayHash)}>
                {texts.replay}
              </Button>
            )}
          </div>
        </footer>
      </div>
      {(overlay === 'moves' || overlay === 'details') && (
        <Dialog name="round-details" title={texts[overlay].title} onClose={() => setOverlay(null)}>
          <div class="debrief-details">
            {overlay === 'moves' && (
              <MoveList
                mission={mission}
                decisions={debrief.decisions}
                onReplay={id => props.onReplay(replayFragment({ node: debrief.node, decision: id }))}
              />
            )}
            {overlay === 'details' && <RoundDetails mission={mission} recordings={recordings} debrief={debrief} />}
            {overlay === 'details' && props.extras}
          </div>
        </Dialog>
      )}
    </DebriefFrame>
  )
}

/** Computes a seat's debrief from the recording, and shows it. */
export function StudentDebrief(props: StudentDebriefProps) {
  const { mission, recording, seat, liveEvaluation, topBar } = props
  const [hasFailed, setFailed] = useState(false)
  const opening = useTimeSliced(
    () => openDebriefInSteps(mission, recording, seat, liveEvaluation),
    [mission, recording, seat],
    {
      sliceMs: DEBRIEF_SLICE_MS,
      onFailed: () => setFailed(true),
    },
  )
  const whole = useTimeSliced(() => opening?.remainingSteps ?? null, [opening])
  if (opening !== null) return <DebriefScreens {...props} debrief={whole ?? opening.debrief} />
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
      <div class="debrief-measured">
        <div class="debrief-picture" style={readableArea(size)}>
          <BoardPicture board={board} size={size} />
        </div>
      </div>
      {notes.map(note => (
        <p key={note}>
          <Emphasis text={note} />
        </p>
      ))}
    </section>
  )
}
