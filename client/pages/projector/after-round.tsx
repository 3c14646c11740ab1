import type { ResultSlide } from '#shared/classroom/session/slides.ts'
import type { ClassStory } from '#shared/review/story/class-stories.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { useRecordings } from '../../components/hooks/use-recordings.ts'
import { PositionPicture, usePositionOutcomes, VerdictCounts } from '../../components/position/closing.tsx'
import type { PositionProps } from '../../components/position/closing.tsx'
import { getMissionIfLoaded } from '../../localized/missions.ts'
import { discussionOf, frameIndexOf, resultSlide } from '../../model/result-slides.ts'
import { texts } from '#text/projector'
import { describeBrokenAssumption, ResultChart } from './chart.tsx'
import { Screen } from './screen.tsx'
import { ProjectorStory } from './story.tsx'
import { ProjectorVote } from './vote.tsx'
import { ChallengeResults } from './challenge-results.tsx'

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

/** The projector view after a round: the chart, the vote, its answer, and the story. */
export function ProjectorDebrief({ view, slide: selected, stories }: ProjectorDebriefProps) {
  const { question } = view
  const mission = getMissionIfLoaded(view.mission) ?? undefined
  const position = findStartPosition(mission, view.position)
  const slide = slideDuring(question, selected ?? resultSlide('chart'))
  const { part } = slide

  if (part === 'chart' || mission === undefined) {
    const clusters = view.clusters.flatMap(({ result }) => result ?? [])
    if (view.stage === 'challenge' && mission !== undefined)
      return <ChallengeResults mission={mission} clusters={clusters} isUncounted={view.isUncounted} />
    return (
      <ResultChart
        current={{ round: view.round, stage: view.stage, clusters }}
        previous={view.previous}
        isUncounted={view.isUncounted}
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
