import type { ResultSlide } from '#shared/classroom/lesson/slides.ts'
import type { ClassStory } from '#shared/review/story/class-stories.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import type { StartPosition } from '#shared/sim/model/start-position.ts'
import { useClassStories } from '../../../components/hooks/use-class-stories.ts'
import { discussionOf, frameIndexOf, resultSlide } from '../../../model/result-slides.ts'
import type { Discussion, StoryFrame } from '../../../model/result-slides.ts'
import type { SessionProps } from '../state/session.ts'
import type { Stage } from '#shared/sim/model/types.ts'
import type { LobbyView } from '../../../room/lobby-view.ts'

/** The round under debrief. */
export interface PlayedRound {
  mission: Mission
  stage: Stage | undefined
  position: StartPosition | undefined
  /** The id of the outage whose faults the round had. */
  outage: string | undefined
  /** Recording ids, in cluster order. */
  ids: readonly string[]
  /** Whether the chosen story is still being loaded. */
  isPending: boolean
  /** Null while it is pending, and if the round has no story. */
  discussion: Discussion | null
  /** Set while a story is projected. */
  frame: StoryFrame | undefined
  nextFrame: StoryFrame | undefined
  /** The story that the instructor sees before the class does: beside the chart, or the end of the story before it. */
  previewed: ClassStory | undefined
}

export type PlayedProps = SessionProps & { played: PlayedRound }

/** Returns the result slide that the projector view shows, if any. A debrief without a slide shows the chart. */
export function currentResultSlide({ phase, shown }: LobbyView): ResultSlide | null {
  if (phase !== 'debrief') return null
  if (shown === undefined) return resultSlide('chart')
  return shown.slide.kind === 'result' ? shown.slide : null
}

/** Returns the round under debrief, or null outside a debrief and while its recordings are being saved. */
export function usePlayedRound({ session, lobby }: SessionProps): PlayedRound | null {
  const current = lobby.phase === 'debrief' ? session.round.value : null
  const saved = current?.recordings.value
  const mission = current?.mission ?? null
  const position = findStartPosition(mission, saved?.position)
  const ids = saved?.recordings.map(({ id }) => id) ?? []
  const slide = currentResultSlide(lobby)
  const stories = useClassStories(session.access, ids[0])
  if (mission === null || !saved || ids.length === 0) return null
  const found = discussionOf(mission, saved, stories, session.question.value?.story ?? slide?.story)
  const isPending = found === 'pending'
  const discussion = isPending ? null : found
  const frames = discussion?.frames ?? []
  const [frame, nextFrame] = slide?.part === 'story' ? frames.slice(frameIndexOf(slide, frames.length)) : []
  const sequel = nextFrame?.step === 0 ? nextFrame.story : undefined
  const previewed = slide?.part === 'chart' ? discussion?.story : sequel
  return {
    mission,
    stage: saved.stage,
    position,
    outage: saved.outage,
    ids,
    isPending,
    discussion,
    frame,
    nextFrame,
    previewed,
  }
}
