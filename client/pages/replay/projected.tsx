// A replay in the projector's layout. It shows the overview or one moment, and nothing by which the class could
// identify a student: no name, cluster, score or list.

import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks'
import { formatClock } from '#shared/i18n/format.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { texts as all } from '#text/replay'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { Logo } from '../../components/stage/brand.tsx'
import { parseReplayFragment } from '../../model/replay/address.ts'
import { isQuestionForClass, momentAt } from '../../model/replay/moment.ts'
import type { ShownMoment } from '../../model/replay/moment.ts'
import { ReplayNavigator } from '../../model/replay/navigator.ts'
import type { ProjectedPosition, ProjectedRecording } from '../../model/replay/projection.ts'
import { ReplayLists } from '../../model/replay/rows.ts'
import { loadRecordingText } from './load.ts'
import { MomentView } from './moment-view.tsx'
import { usePlayback } from './playback.tsx'
import { RoundLanes } from './round-lanes.tsx'
import { StoryView, useStory } from './story.tsx'
import type { StoryState } from './story.tsx'

// A projector view loads this file for a vote too. With a second entry, the build would copy what the two share.
export { MomentPicture, openMoment } from './asked-moment.tsx'

const texts = all.projector

/** Returns the moment at a navigator's position, and plays it. */
export function useMoment(navigator: ReplayNavigator): ShownMoment {
  const { row, node, atMs, showsCluster } = navigator.position
  usePlayback(navigator)
  return useMemo(
    () => momentAt(navigator, { row, node, atMs, showsCluster }),
    [navigator, row, node, atMs, showsCluster],
  )
}

/** Returns whether a projector covers the answer of the current moment. */
export const isAnswerCovered = ({ position }: ReplayNavigator, moment: ShownMoment): boolean =>
  isQuestionForClass(moment) && !position.isRevealed && !position.showsCluster

interface ProjectorLayoutProps {
  navigator: ReplayNavigator
  moment: ShownMoment
  story: StoryState
  isBlank: boolean
  /** The controls of the header and those below, if this tab follows no other. */
  tools?: ComponentChildren
  children?: ComponentChildren
}

/** Lays a moment or its story out for a projector. A mistake's answer is covered until it is revealed. */
export function ProjectorLayout({ navigator, moment, story, isBlank, tools, children }: ProjectorLayoutProps) {
  const { atMs, node, step, showsCluster } = navigator.position
  const isCovered = isAnswerCovered(navigator, moment) && step === null
  const headline = step === null ? moment.headline : (story.story?.title ?? moment.headline)
  return (
    <main class="replay-projected" data-theme="light" data-blank={isBlank || undefined}>
      <div>
        <header>
          <Logo sizePx={42} />
          <h1>
            <time class="mono">{formatClock(atMs, 'm:ss')}</time> {isCovered ? texts.question({ node }) : headline}
            {step === null && moment.detail && <small> {moment.detail}</small>}
          </h1>
          <p>{topicHeading(navigator.round.mission.id).name}</p>
          {tools}
        </header>
        {step === null ? (
          <MomentView navigator={navigator} moment={moment} ownNode={null} isProjected isCovered={isCovered} />
        ) : (
          <StoryView state={story} step={step} ownNode={null} />
        )}
        {step === null && showsCluster && (
          <RoundLanes navigator={navigator} isProjected isStill={children === undefined} />
        )}
        {children}
      </div>
    </main>
  )
}

function Follower({ navigator, position }: { navigator: ReplayNavigator; position: ProjectedPosition }) {
  useLayoutEffect(() => {
    navigator.open(parseReplayFragment(position.fragment))
    navigator.clock.setSpeed(position.speed, performance.now())
    if (position.isPlaying) navigator.togglePlayback()
  }, [navigator, position])
  const moment = useMoment(navigator)
  return (
    <ProjectorLayout
      navigator={navigator}
      moment={moment}
      story={useStory(navigator, moment)}
      isBlank={position.isBlank}
    />
  )
}

interface FollowedReplayProps {
  recording: ProjectedRecording
  position: ProjectedPosition
  /** Called if the recording cannot be replayed here. */
  onFailed: () => void
  /** Shown until the first recording has been replayed. */
  children: ComponentChildren
}

/** Replays a recording that another tab has sent, and shows the position that it sends. */
export function FollowedReplay({ recording, position, onFailed, children }: FollowedReplayProps) {
  const { text, id, info, featured } = recording
  const loaded = useLoaded(
    signal => loadRecordingText(text, '', ({ state }) => state === 'failed' && onFailed(), signal, id),
    [recording],
  )
  const navigator = useMemo(() => {
    if (loaded === null) return null
    const lists = new ReplayLists(loaded.round, info, featured)
    return new ReplayNavigator(loaded.round, lists, featured, parseReplayFragment(position.fragment), () =>
      performance.now(),
    )
  }, [loaded])
  // While the next recording loads, the previous one stays as it was, so that the class's own screen does not flash.
  const shown = useRef<{ key: number; navigator: ReplayNavigator; position: ProjectedPosition } | null>(null)
  if (loaded !== null && navigator !== null) shown.current = { key: loaded.loadCount, navigator, position }
  if (shown.current === null) return <>{children}</>
  const { key, ...follower } = shown.current
  return <Follower key={key} {...follower} />
}
