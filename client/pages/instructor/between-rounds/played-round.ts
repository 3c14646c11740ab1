import type { ResultSlide } from '#shared/classroom/session/slides.ts'
import type { ChosenCause } from '#shared/review/debrief/cause/choose.ts'
import type { StoryFrame } from '#shared/review/story/class-stories.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import type { StartPosition } from '#shared/sim/model/start-position.ts'
import { useChosenCause, useStoryFrames } from '../../../components/hooks/use-class-debrief.ts'
import type { LobbyView } from '../../../link/room/connection.ts'
import { frameIndexOf, resultSlide } from '../../../model/result-slides.ts'
import type { SessionProps } from '../state/session.ts'
import type { Stage } from '#shared/sim/model/types.ts'

/** The round under debrief. */
export interface PlayedRound {
  mission: Mission
  stage: Stage | undefined
  position: StartPosition | undefined
  /** Recording ids, in cluster order. */
  ids: readonly string[]
  /** Null if there is none, or if the round's start position has its own question. */
  cause: ChosenCause | 'pending' | null
  /** Null unless a story is projected. */
  story: ProjectedStory | 'pending' | null
}

export interface ProjectedStory {
  frames: readonly StoryFrame[]
  /** The index of the frame on the projector. */
  index: number
}

/** Returns the result slide that the projector view shows, if any. A debrief without a slide shows the chart. */
export function currentResultSlide({ phase, shown }: LobbyView): ResultSlide | null {
  if (phase !== 'debrief') return null
  if (shown === undefined) return resultSlide('chart')
  return shown.slide.kind === 'result' ? shown.slide : null
}

/** Returns the story on the projector, or null if there is none yet. */
export const projectedStory = (played: PlayedRound | null): ProjectedStory | null =>
  played === null || played.story === 'pending' ? null : played.story

/** Returns the round under debrief, or null outside a debrief and while its recordings are being saved. */
export function usePlayedRound({ session, lobby }: SessionProps): PlayedRound | null {
  const current = lobby.phase === 'debrief' ? session.round.value : null
  const saved = current?.recordings.value
  const mission = current?.mission ?? null
  const position = findStartPosition(mission, saved?.position)
  const ids = saved?.recordings.map(({ id }) => id) ?? []
  const slide = currentResultSlide(lobby)
  const recordings = { ids, shortlist: saved?.shortlist }
  const cause = useChosenCause(mission ?? undefined, recordings)
  const frames = useStoryFrames(mission ?? undefined, recordings, slide?.subject)
  if (mission === null || ids.length === 0) return null
  const round = { mission, stage: saved?.stage, position, ids, cause: position === undefined ? cause : null }
  if (slide?.part !== 'story') return { ...round, story: null }
  return { ...round, story: frames === 'pending' ? frames : { frames, index: frameIndexOf(slide, frames.length) } }
}
