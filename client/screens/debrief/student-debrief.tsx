// The screens after a round, in a class, in solo practice and in homework. First comes the review of one of the
// student's decisions. A mistake can be tried again before its answer is shown, and a strip selects any other answer.
// The secret roles, the question of a start position and the mission's illustrations follow, if there are any, and then
// the closing card. No key of the round is a shortcut, because a student may still be pressing it.

import type { ComponentChildren } from 'preact'
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks'
import type { Stint } from '#shared/analysis/decisions/decision-quality.ts'
import { buildDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import type { Debrief, RoundEvaluation } from '#shared/review/debrief/debrief.ts'
import type { Review } from '#shared/review/debrief/reviews.ts'
import { cardToRepeat } from '#shared/review/debrief/second-try.ts'
import type { SecondTry } from '#shared/review/debrief/second-try.ts'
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
import { DebriefFrame, DebriefPlaceholder } from './debrief-frame.tsx'
import { DecisionReview, MetricsReview } from './decision-review.tsx'
import { Emphasis } from '../../components/emphasis.tsx'
import { StillBoard } from '../../components/moment/panes.tsx'
import { preload } from '../../loader/lazy-import.ts'
import type { MistakeDiagram } from './mistake-diagram.tsx'
import { getTabItem, setTabItem } from '../../storage/tab-storage.ts'
import { ClusterResult, ResultBand } from './result.tsx'
import { SecondTryOffer } from './second-try.tsx'
import { inputsOf } from '#shared/recording/format.ts'
import type { BoardSize } from '#shared/sim/model/view/board.ts'
import { ErrorBoundary } from '../../components/error-boundary.tsx'
import { StepReader } from '../../components/reader.tsx'

// Remembers that a student has seen the first answer in their latest debrief. The debrief starts anew after a reload
// and after each question of the instructor, and must not hide the answer again.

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

type Step = 'review' | 'position' | 'illustration' | 'closing'

/** Loads the diagram's code once it is needed. Until it arrives, which offline is never, a review shows its picture. */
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
  const [stepIndex, setStepIndex] = useState(0)
  const [review, setReview] = useState(debrief.firstReview)
  // The reviews whose answers have been shown, each with its second try if there was one.
  const [revealed, setRevealed] = useState<ReadonlyMap<Review | null, SecondTry | null>>(
    () => new Map(hasSeenAnswer(recording) ? [[debrief.firstReview, null]] : []),
  )
  const missed = useMemo(() => review?.getMissedMessage() ?? null, [review])
  const Diagram = useMistakeDiagram(missed !== null)
  const recordings = useMemo(() => [recording], [recording])
  const position = findStartPosition(mission, recording.header.settings.position)
  const size = useMediaQuery(NARROW_QUERY) ? COMPACT_BOARD : WIDE_BOARD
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
  const viewer = { isOwn: true, names }
  const openCard = step === 'review' && review !== null && !revealed.has(review) ? cardToRepeat(review) : null
  useLayoutEffect(() => {
    scrollTo(0, 0)
  }, [stepIndex, revealed])

  function showAnswer(secondTry: SecondTry | null): void {
    setRevealed(new Map(revealed).set(review, secondTry))
    if (review === debrief.firstReview) markAnswerSeen(recording)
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
              <Button kind="primary" iconAfter="right" onClick={() => setStepIndex(stepIndex + 1)}>
                {texts.continue}
              </Button>
            )}
          </div>
          <div class="debrief-links">
            {step === 'review' && (
              <ClusterResult mission={mission} result={debrief.result} reviewed={review?.source?.mistake ?? null} />
            )}
            {stepIndex > 0 && (
              <button type="button" onClick={() => setStepIndex(stepIndex - 1)}>
                {texts.back}
              </button>
            )}
            {(step !== 'closing' || props.course === undefined) && (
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
