import { useMemo } from 'preact/hooks'
import type { ResultSlide } from '#shared/classroom/lesson/slides.ts'
import type { ClassStory } from '#shared/review/story/class-stories.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { lazyComponent } from '../../components/hooks/use-loaded.ts'
import { useRecordings } from '../../components/hooks/use-recordings.ts'
import { PositionPicture, usePositionOutcomes, VerdictCounts } from '../../components/position/closing.tsx'
import type { PositionProps } from '../../components/position/closing.tsx'
import { getMissionIfLoaded } from '../../loader/missions.ts'
import { discussionOf, frameIndexOf, isOutageSlide, resultSlide } from '../../model/result-slides.ts'
import { texts } from '#text/projector'
import { voteScreenOf } from '#shared/review/story/vote-screen.ts'
import { ballotOf } from '#shared/review/story/vote.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { describeBrokenAssumption, ResultChart } from './chart.tsx'
import { Screen } from './screen.tsx'
import { StorySource } from '../../components/sequence/story-source.tsx'
import { StoryStepView } from '../../components/sequence/story-step.tsx'
import type { StoryFrame } from '../../model/result-slides.ts'
import { Emphasis } from '../../components/emphasis.tsx'
import { SequenceFigure } from '../../components/sequence/figure.tsx'
import { voteKeysOf } from '../../model/vote-keys.ts'
import './vote.css'

const t = texts.ballot

const LazyOutage = lazyComponent(async () => (await import('./outage.tsx')).ProjectorOutage)

interface PositionClosingProps extends PositionProps {
  view: ProjectorView
  isAnswered: boolean
}

/**
 * Illustrates the closing question of a start position (a prepared situation that the round begins in): first the
 * picture alone, then with the answer and the clusters' outcomes.
 */
function PositionClosing({ view, mission, position: { title, closing }, isAnswered }: PositionClosingProps) {
  const ids = view.clusters.flatMap(({ recording }) => recording ?? [])
  const endings = usePositionOutcomes(mission, closing, useRecordings(mission, ids))
  const soleEnding = isAnswered && endings?.length === 1 ? endings[0] : undefined
  const results = view.clusters.flatMap(({ result }) => result ?? [])
  return (
    <Screen
      class="projector-position-closing"
      title={title}
      subtitle={isAnswered ? describeBrokenAssumption(results, mission) : undefined}
      footer={<h2>{closing.question}</h2>}
    >
      <section class="closing projector-closing">
        <PositionPicture picture={closing.picture} lostFrom={soleEnding?.lostFrom} />
        {isAnswered && (
          <div class="closing-words" role="status">
            <p>{closing.answer}</p>
            {endings !== null && <VerdictCounts endings={endings} />}
          </div>
        )}
      </section>
    </Screen>
  )
}

/** Returns the slide that a vote allows in place of `slide`. Only its disclosure shows the answer or the story. */
function slideDuring(vote: ProjectorView['question'], slide: ResultSlide): ResultSlide {
  if (vote === null) return slide
  if (vote.disclosure !== 'answer') return resultSlide('cause')
  return slide.part === 'story' ? slide : resultSlide('answer')
}

interface ProjectorDebriefProps {
  /** Its question, if any, is the vote on a story. */
  view: ProjectorView
  /** The slide selected in the instructor view. */
  slide: ResultSlide | null
  stories: readonly ClassStory[] | 'pending'
}

/** The projector view after a round: the chart, a real outage, the vote, its answer, and the story. */
export function ProjectorDebrief({ view, slide: selected, stories }: ProjectorDebriefProps) {
  const { question } = view
  const mission = getMissionIfLoaded(view.mission) ?? undefined
  const position = findStartPosition(mission, view.position)
  const slide = slideDuring(question, selected ?? resultSlide('chart'))
  const { part } = slide

  if (isOutageSlide(slide) && view.outage !== undefined && mission !== undefined)
    return <LazyOutage id={view.outage} mission={mission} clusters={view.clusters} />
  if (part === 'chart' || mission === undefined) {
    const clusters = view.clusters.flatMap(({ result }) => result ?? [])
    return (
      <ResultChart
        current={{ round: view.round, stage: view.stage, clusters }}
        previous={view.previous}
        isUncounted={view.isUncounted}
        isTrial={view.isTrial}
        mission={mission}
      />
    )
  }
  if (part !== 'story' && position !== undefined)
    return <PositionClosing view={view} mission={mission} position={position} isAnswered={part === 'answer'} />
  const discussion = discussionOf(mission, view, stories, question?.story ?? slide.story)
  if (discussion === 'pending') return <Screen class="projector-pending" title={texts.story.pending} />
  const frame = discussion?.frames[frameIndexOf(slide, discussion.frames.length)]
  if (discussion === null || frame === undefined) return <Screen class="projector-no-story" title={texts.story.none} />
  if (part === 'story') return <ProjectorStory {...frame} />
  return <ProjectorVote story={discussion.story} question={question} isAnswered={part === 'answer'} />
}

// The vote on a story: its diagram with a ballot, and then the same diagram with the mistake marked.

function VoteStatus({ open, firstVote, tally, answerCount, participantCount }: QuestionView) {
  const request = firstVote === null ? t.vote : texts.talk
  return (
    <p role="status">
      {tally === null && <span>{open ? request : texts.voteOver}</span>}{' '}
      <b>{texts.answeredOf({ answered: answerCount, total: participantCount })}</b>
    </p>
  )
}

interface BallotOptionProps {
  label: string
  index: number
  shortcut: string | undefined
  vote: QuestionView | null
  isMarked: boolean
}

/** Shows an option and, once they are disclosed, its votes. */
function BallotOption({ label, index, shortcut, vote, isMarked }: BallotOptionProps) {
  const count = vote?.tally?.[index]?.count
  const firstCount = vote?.firstVote?.tally?.[index]?.count
  return (
    <li
      class={isMarked ? 'is-right' : undefined}
      style={{ '--share': `${(100 * (count ?? 0)) / Math.max(1, vote?.answerCount ?? 0)}%` }}
    >
      <b>{isMarked ? '✓' : shortcut}</b> <span>{label}</span>
      {count !== undefined && (
        <p>
          {t.votes({ count })} {firstCount !== undefined && <small>{t.firstVotes({ count: firstCount })}</small>}
        </p>
      )}
    </li>
  )
}

interface ProjectorVoteProps {
  story: ClassStory
  /** Null until the instructor starts the vote. */
  question: QuestionView | null
  isAnswered: boolean
}

/** Asks which node broke a rule. The answer names the mistake and marks it. The story tells the rest. */
function ProjectorVote({ story, question, isAnswered }: ProjectorVoteProps) {
  const screen = useMemo(() => voteScreenOf(story, isAnswered), [story, isAnswered])
  if (screen === null) return <Screen class="projector-no-vote" title={t.none} />
  const { text, options } = ballotOf(screen)
  return (
    <Screen
      class={isAnswered ? 'projector-vote is-answer' : 'projector-vote is-question'}
      title={screen.headline}
      aside={<StorySource isExample={screen.isExample} />}
      footer={
        <>
          <h2>{text}</h2>
          <ol class="ballot">
            {options.map((label, index) => (
              <BallotOption
                key={label}
                label={label}
                index={index}
                shortcut={voteKeysOf(options)[index]}
                vote={question}
                isMarked={isAnswered && screen.nodes[index] === story.vote?.culprit}
              />
            ))}
          </ol>
        </>
      }
    >
      <SequenceFigure view={screen.view} />
      <div class="ballot-legend">
        <p>
          <Emphasis text={screen.legend} />
        </p>
        {question !== null && <VoteStatus {...question} />}
      </div>
    </Screen>
  )
}

/** Shows one step of a story. */
function ProjectorStory({ story: { title, steps, cluster }, step }: StoryFrame) {
  return (
    <Screen class="projector-story" title={title} aside={<StorySource isExample={cluster === null} />}>
      <StoryStepView steps={steps} index={step} />
    </Screen>
  )
}
