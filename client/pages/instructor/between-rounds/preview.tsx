import type { ComponentChildren } from 'preact'
import { useEffect, useMemo, useRef } from 'preact/hooks'
import { answerViewOf } from '#shared/review/story/vote.ts'
import { texts } from '#text/between-rounds'
import { SequenceFigure } from '../../../components/sequence/figure.tsx'
import { useSize } from '../../../components/hooks/use-size.ts'
import { connectProjector } from '../../../room/projector-connection.ts'
import { ProjectorPage } from '../../projector/projector.tsx'
import { currentResultPart, storyChoices } from '../lesson/navigation.ts'
import { projectedCluster } from '../state/projection.ts'
import type { InstructorSession } from '../state/session.ts'
import { LinkButton } from '../../../components/index.ts'
import type { PlayedProps } from './played-round.ts'
import '../../projector/projector.css'

/** The class's projector view, through a connection of its own. */
export function LiveProjectorView({ session }: { session: InstructorSession }) {
  const link = useMemo(() => connectProjector(session.access), [session])
  useEffect(() => () => link.close(), [link])
  return <ProjectorPage link={link} cluster={projectedCluster} />
}

/** Lays out its children at the size of a projector, and scales them down. */
function Miniature({ class: name, children }: { class: string; children: ComponentChildren }) {
  const box = useRef<HTMLDivElement>(null)
  const screen = useRef<HTMLDivElement>(null)
  const scale = useSize(box).width / Math.max(1, useSize(screen).width)
  return (
    <div class={name} ref={box} data-theme="light" inert>
      <div ref={screen} style={{ transform: `scale(${scale})` }}>
        {children}
      </div>
    </div>
  )
}

/** Shows the projector view in small. */
export function ProjectorPreview({ session }: { session: InstructorSession }) {
  return (
    <Miniature class="preview">
      <LiveProjectorView session={session} />
    </Miniature>
  )
}

/** Shows the diagram of a story before it is projected, with the mistake marked. The notes have its account. */
export function StoryPreview(props: PlayedProps) {
  const { discussion, previewed, isPending } = props.played
  const isChart = currentResultPart(props.lobby) === 'chart'
  const diagram = previewed?.steps[0]?.diagram
  if (diagram === undefined && !(isChart && isPending)) return null
  const t = texts.story
  const title = discussion === null ? t.pending : t.preview({ number: discussion.index + 1, count: discussion.count })
  return (
    <>
      <header>
        <p class="frame-label" role="status">
          {isChart && discussion?.count !== 1 ? title : t.sequel}
        </p>
        {isChart &&
          storyChoices(props).map(({ label, run }) => (
            <LinkButton key={label} onClick={run}>
              {label}
            </LinkButton>
          ))}
      </header>
      <Miniature class="story-preview">{diagram && <SequenceFigure view={answerViewOf(diagram)} />}</Miniature>
    </>
  )
}
