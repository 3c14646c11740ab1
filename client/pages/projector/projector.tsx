import { useEffect, useState } from 'preact/hooks'
import { formatClassCode, Logo, Wordmark } from '../../components/index.ts'
import { isCardId } from '#shared/lesson/cards/ids.ts'
import { ConceptCard } from '../../components/cards/concept-card.tsx'
import { PositionPicture } from '../../components/position/closing.tsx'
import { Icon } from '../../components/icon.tsx'
import { allMissions } from '../../localized/all-missions.ts'
import { describeLoadState, texts as common } from '../../texts/common.ts'
import { texts } from '../../texts/projector.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import type { ProjectorConnection } from '../../link/room/projector-connection.ts'
import { ruleCardAtLevel } from '#shared/missions/resolve-text.ts'
import { ClusterCard, OutcomeIcon } from './cluster-card.tsx'
import { ProjectorLobby } from './lobby.tsx'
import { ProjectorSlide } from './projector-slide.tsx'
import { ClusterGrid } from './cluster-grid.tsx'
import { formatDuration } from '#shared/i18n/format.ts'
import { ProjectorPoll } from './poll.tsx'
import { ProjectorDebrief } from './after-round.tsx'
import { findStartPosition } from '#shared/sim/model/view/start-position.ts'

const BLANK = { kind: 'blank' } as const

/** Full-screen notice with an optional hint. */
export function ProjectorNotice({ title, note = null }: { title: string; note?: string | null }) {
  return (
    <main class="projector projector-notice">
      <Wordmark sizePx={64} />
      <h1>{title}</h1>
      {note !== null && <p>{note}</p>}
    </main>
  )
}

/**
 * Root of the projector view. Shows what the whole room may see, without student names, and follows the class's phase
 * automatically.
 */
export function ProjectorPage({ link }: { link: ProjectorConnection }) {
  const view = link.view.value
  const state = link.state.value
  if (state === 'wrong') return <ProjectorNotice title={texts.wrongKey} note={texts.noKeyNote} />
  if (view === null)
    return (
      <ProjectorNotice
        title={
          state === 'gone' || state === 'deleted'
            ? texts.noClass
            : state === 'tooMany'
              ? texts.tooMany
              : state === 'lost'
                ? texts.lost
                : texts.connecting
        }
      />
    )
  if (state === 'deleted') return <ProjectorNotice title={texts.over} note={common.rounds.deleted} />
  if (view.phase === 'closed' || state === 'gone') return <ProjectorNotice title={texts.over} note={texts.overNote} />
  const slide = view.activeSlide?.isBlanked === true ? BLANK : (view.activeSlide?.slide ?? null)
  return (
    <>
      {view.question !== null ? (
        <ProjectorPoll
          question={view.question}
          header={<Header view={view} showsMission={slide === null || slide.kind === 'result'} />}
          card={slide?.kind === 'card' && isCardId(slide.card) ? <ConceptCard id={slide.card} /> : null}
        />
      ) : slide?.kind === 'code' ? (
        <ProjectorLobby view={view} />
      ) : slide !== null && slide.kind !== 'result' ? (
        <ProjectorSlide slide={slide} view={view} link={link} />
      ) : view.loadState !== '' ? (
        <ProjectorNotice title={texts.round(view.round)} note={describeLoadState(view.loadState, view.simVersions)} />
      ) : view.phase === 'lobby' ? (
        <ProjectorLobby view={view} />
      ) : view.phase === 'briefing' ? (
        <Briefing view={view} />
      ) : view.phase === 'debrief' ? (
        <ProjectorDebrief
          key={view.round}
          part={slide?.part ?? null}
          view={view}
          renderClusters={nextButton => <ClusterOverview view={view} link={link} nextButton={nextButton} />}
        />
      ) : (
        <ClusterOverview view={view} link={link} />
      )}
      {state !== 'live' && (
        <p class="projector-lost" role="status">
          <Icon name="plug" sizePx={28} /> {state === 'tooMany' ? texts.tooMany : texts.lost}
        </p>
      )}
    </>
  )
}

interface HeaderProps {
  view: ProjectorView
  /** If false, shows the class title instead, because a slide does not belong to a round. */
  showsMission?: boolean
  children?: preact.ComponentChildren
}

function Header({ view, showsMission = true, children }: HeaderProps) {
  const round =
    view.phase === 'round' || view.phase === 'debrief' ? texts.round(view.round) : texts.nextRound(view.round + 1)
  return (
    <header class="projector-head">
      <span class="projector-mission">
        <Logo sizePx={42} />
        <b>{showsMission ? (allMissions[view.mission]?.title ?? '') : view.title}</b>{' '}
        {showsMission && <span class="projector-round">{round}</span>}
      </span>
      {children}
      <span class="projector-code">
        {texts.join} <b class="mono">{formatClassCode(view.code)}</b>
      </span>
    </header>
  )
}

/** Shows the mission and its rules during the briefing. */
function Briefing({ view }: { view: ProjectorView }) {
  const mission = allMissions[view.mission]
  const position = findStartPosition(mission, view.position)
  return (
    <main class={position === undefined ? 'projector projector-briefing' : 'projector projector-briefing has-position'}>
      <Header view={view} />
      <section>
        <p class="projector-kicker">{texts.briefing}</p>
        <h1>{(position ?? mission)?.title}</h1>
        <p class="projector-brief">{(position ?? mission?.lesson)?.brief}</p>
      </section>
      <section>
        <h2>{mission?.lesson.ruleCard.title}</h2>
        <ol>
          {mission !== undefined &&
            ruleCardAtLevel(mission, view.level).map(({ strong, rest }) => (
              <li>
                <b>{strong}</b> {rest}
              </li>
            ))}
        </ol>
      </section>
      {position !== undefined && (
        <aside class="projector-position">
          <PositionPicture picture={position.closing.picture} />
          <h2>{position.closing.question}</h2>
        </aside>
      )}
    </main>
  )
}

/** Returns the round's elapsed time, extrapolated since the last update from the server. */
function useElapsedMs(view: ProjectorView, link: ProjectorConnection): number {
  const [, forceRender] = useState(0)
  useEffect(() => {
    const timer = setInterval(() => forceRender(n => n + 1), 250)
    return () => clearInterval(timer)
  }, [])
  const running = view.phase === 'round' && !view.paused && link.state.value === 'live'
  return Math.min(
    view.durationMs,
    view.elapsedMs + (running ? (performance.now() - link.readAtMs.value) * view.speed : 0),
  )
}

/** Shows a card for each cluster, during and after a round. */
function ClusterOverview({
  view,
  link,
  nextButton,
}: {
  view: ProjectorView
  link: ProjectorConnection
  nextButton?: preact.ComponentChildren
}) {
  const elapsedMs = useElapsedMs(view, link)
  const isOver = view.phase === 'debrief'
  const showsScore = view.live || isOver
  const mission = allMissions[view.mission]
  return (
    <main class="projector projector-islands">
      <Header view={view}>
        {!isOver && <time class="projector-timer">{formatDuration((view.durationMs - elapsedMs) / view.speed)}</time>}
      </Header>
      <ClusterGrid count={view.clusters.length} fog={!isOver}>
        {cells =>
          view.clusters.map((cluster, index) => {
            const cell = cells[index]
            return (
              cell && <ClusterCard key={cluster.name} cluster={cluster} cell={cell} isOver={isOver} mission={mission} />
            )
          })
        }
      </ClusterGrid>
      <footer class="projector-foot">
        <Icon name="eye" sizePx={34} />
        <b>{isOver ? texts.lifted : view.paused ? texts.stopped : texts.fog}</b>
        {isOver && <span class="projector-rule">{common.starRule}</span>}
        {!isOver && (
          <>
            <span>{texts.lastTen}</span>
            <span>
              <OutcomeIcon outcome="answered" />
              {texts.answered}
            </span>
            <span>
              <OutcomeIcon outcome="ran-out" />
              {texts.ranOut}
            </span>
            {showsScore && (
              <span>
                <OutcomeIcon outcome="wrong" />
                {texts.wrong}
              </span>
            )}
          </>
        )}
        {nextButton}
      </footer>
    </main>
  )
}
