// The story's questions. Each is answered by a fork beside what really happened, and by the share of its safe futures.

import { useEffect, useState } from 'preact/hooks'
import { versionsOf } from '#shared/recording/replay.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { StoryStep } from '#shared/sim/model/view/story.ts'
import type { RoundStory } from '#shared/review/story/story.ts'
import { answerWhatIfInSteps } from '#shared/review/story/what-if.ts'
import type { WhatIfQuestion } from '#shared/review/story/what-if.ts'
import { texts as all } from '#text/replay'
import { useTimeSliced } from '../../components/hooks/use-time-sliced.ts'
import { SegmentedControl } from '../../components/index.ts'
import { SequenceFigure } from '../../components/sequence/figure.tsx'
import { describeVersions } from '../../model/replay/replay-text.ts'
import type { ReplayRound } from '../../model/replay/replay.ts'
import { FUTURE_COUNT, futureSamplesOf } from '../../model/what-if/future-samples.ts'
import type { FuturesRequest, FuturesResponse } from '../../workers/futures-worker.ts'
import { startWorker } from '../../workers/start-worker.ts'
import { useReplayKeys } from './keys.ts'
import type { StoryState } from './story.tsx'
import './what-if.css'

const texts = all.whatIf

/** Returns the counts of safe futures that the worker has sent so far, two for each question, or null if it failed. */
function useSafeCounts(round: ReplayRound, story: RoundStory): readonly number[] | null {
  const [counts, setCounts] = useState<readonly number[] | null>([])
  useEffect(() => {
    const { recording, checkpoints, endMs } = round.replayed
    const samples = futureSamplesOf(round, story).flat()
    const starting = startWorker('futures')
    void starting.then(worker => {
      worker.addEventListener('message', ({ data }: MessageEvent<FuturesResponse>) =>
        setCounts(before => before && [...before, data.safeCount]),
      )
      worker.addEventListener('error', () => setCounts(null))
      worker.postMessage({ round: { recording, checkpoints, endMs, facts: null }, samples } satisfies FuturesRequest)
    })
    return () => void starting.then(worker => worker.terminate())
  }, [round, story])
  return counts
}

interface HistoryProps {
  heading: string
  step: StoryStep
  ownNode: NodeId | null
}

function History({ heading, step, ownNode }: HistoryProps) {
  return (
    <section class="what-if-history" data-kind={step.kind} aria-label={heading}>
      <div aria-live="polite">
        <h2>{heading}</h2>
        <p>{step.sentence}</p>
        {step.kind === 'what-if' && <small>{step.note}</small>}
      </div>
      <SequenceFigure view={step} ownNode={ownNode} />
    </section>
  )
}

function Futures({
  story,
  question,
  counts,
}: {
  story: RoundStory
  question: WhatIfQuestion
  counts: readonly number[]
}) {
  const [changed, unchanged] = counts
  // Unless some unchanged future repeats the violation, safe futures say nothing about the change.
  const isMeaningful = story.cause === null || unchanged !== FUTURE_COUNT
  const share = (safe: number | undefined, format: typeof texts.changed) => (
    <p>
      <meter max={FUTURE_COUNT} value={safe ?? 0} aria-hidden="true" />
      <b>{safe === undefined ? texts.counting : format({ safe, count: FUTURE_COUNT })}</b>
    </p>
  )
  return (
    <div class="what-if-futures" role="status" aria-busy={unchanged === undefined}>
      {isMeaningful && share(unchanged, texts.unchanged)}
      {isMeaningful && share(unchanged === undefined ? undefined : changed, texts.changed)}
      <small>
        {texts.futures({ fromMs: question.plan.atMs, untilMs: question.untilMs })}{' '}
        {!isMeaningful && texts.notReproduced}{' '}
        {isMeaningful && question.corrected !== null && (changed ?? FUTURE_COUNT) < FUTURE_COUNT && texts.otherCauses}
      </small>
    </div>
  )
}

function Questions({ round, story, ownNode }: { round: ReplayRound; story: RoundStory; ownNode: NodeId | null }) {
  const { questions, reality, steps } = story
  const [index, setIndex] = useState(0)
  const [failedIndex, setFailedIndex] = useState(-1)
  const question = questions[index]
  const answer = useTimeSliced(() => (question ? answerWhatIfInSteps(reality, question) : null), [question], {
    onFailed: () => setFailedIndex(index),
  })
  const counts = useSafeCounts(round, story)
  const move = (step: number) => () => setIndex((index + step + questions.length) % questions.length)
  useReplayKeys({ ' ': move(1), ArrowRight: move(1), ArrowLeft: move(-1) })
  const outcome = steps.findLast(({ kind }) => kind === 'harm' || kind === 'rule')
  const ending = steps.findLast(({ kind }) => kind !== 'what-if')
  return (
    <div class="what-if">
      <SegmentedControl
        label={texts.questions}
        value={index}
        onChange={setIndex}
        options={questions.map(({ text }, value) => ({ value, label: text }))}
      />
      {ending && (
        <History heading={texts.real} step={{ ...ending, sentence: (outcome ?? ending).sentence }} ownNode={ownNode} />
      )}
      {answer === null ? (
        <p class="replay-note">{failedIndex === index ? all.failed.view : texts.pending}</p>
      ) : (
        <History heading={texts.fork} step={answer.step} ownNode={ownNode} />
      )}
      {question && counts && <Futures story={story} question={question} counts={counts.slice(2 * index)} />}
    </div>
  )
}

export function WhatIfView({ round, state: { story, isPending, ownNode } }: { round: ReplayRound; state: StoryState }) {
  const { mission, recording, version } = round.replayed
  if (version !== 'same')
    return <p class="replay-note">{texts.otherVersion(describeVersions(versionsOf(mission, recording.header)))}</p>
  if (story === null || story.questions.length === 0)
    return <p class="replay-note">{isPending ? all.story.pending : texts.none}</p>
  return <Questions round={round} story={story} ownNode={ownNode} />
}
