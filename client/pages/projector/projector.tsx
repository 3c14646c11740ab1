import type { ReadonlySignal } from '@preact/signals'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { lazyComponent } from '../../components/hooks/use-loaded.ts'
import { useWakeLock } from '../../components/hooks/use-wake-lock.ts'
import { Logo, Wordmark } from '../../components/index.ts'
import { isConceptCardId } from '#shared/lesson/cards/ids.ts'
import { ConceptCard } from '../../components/cards/concept-card.tsx'
import { PositionPicture } from '../../components/position/closing.tsx'
import { Icon } from '../../components/icon.tsx'
import { getMissionIfLoaded, isMissionLoading } from '../../loader/missions.ts'
import { describeLoadState } from '../../model/load-state.ts'
import { texts as common } from '#text/common'
import { texts } from '#text/projector'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { classTimeMs } from '../../room/class-time.ts'
import type { ProjectorConnection } from '../../room/projector-connection.ts'
import { ruleCardAtLevel } from '#shared/describe/resolve-text.ts'
import type { ProjectedCluster } from '../../model/cluster/projected-cluster.ts'
import { ClusterOrClass } from './cluster-or-class.tsx'
import { InPlay } from './in-play.tsx'
import { ProjectorLobby } from './lobby.tsx'
import { formatClassCode } from '../../components/class/code-boxes.tsx'
import { useTick } from '../../components/hooks/use-tick.ts'
import { SlideBox, SlideView } from '../../components/slides/slide.tsx'
import type { SlideViewProps } from '../../components/slides/slide.tsx'
import { stripProtocol, getJoinBaseUrl } from '../../api/origins.ts'
import { AddressNotice } from '../../components/class/address-notice.tsx'
import { useClassStories } from '../../components/hooks/use-class-stories.ts'
import { JoinAddress } from './screen.tsx'
import { ProjectorPoll } from './poll.tsx'
import { ProjectorDebrief } from './after-round.tsx'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { nodeCountOf } from '#shared/sim/create-world.ts'
import { briefingOf, SilenceRequest, StageBriefing, StageNews } from '../../components/mission-stage/stage-briefing.tsx'
import { isSwitch, switchesOn } from '#shared/describe/parameters.ts'
import { texts as parameterTexts } from '#text/parameters'
import { texts as stageTexts } from '#text/stages'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts as slidesTexts } from '#text/slides'
import { ErrorBoundary } from '../../components/error-boundary.tsx'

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

interface ProjectorPageProps {
  link: ProjectorConnection
  /** The cluster that an instructor view projects, if any. */
  cluster: ReadonlySignal<ProjectedCluster | null>
}

/**
 * Root of the projector view. Shows what the whole room may see, without student names, and follows the class's phase
 * automatically.
 */
export function ProjectorPage({ link, cluster }: ProjectorPageProps) {
  const view = link.view.value
  const state = link.state.value
  const isGone = state === 'gone' || state === 'deleted'
  useWakeLock(view?.phase === 'round')
  if (state === 'wrong') return <ProjectorNotice title={texts.wrongKey} note={texts.noKeyNote} />
  if (view === null)
    return <ProjectorNotice title={texts[state === 'live' ? 'connecting' : isGone ? 'noClass' : state]} />
  if (state === 'deleted') return <ProjectorNotice title={texts.over} note={common.rounds.deleted} />
  if (view.phase === 'closed' || state === 'gone') return <ProjectorNotice title={texts.over} note={texts.overNote} />
  return (
    <>
      <ErrorBoundary resetKey={[view.round, view.phase, view.activeSlide?.sinceMs, view.question?.n].join()}>
        <ClusterOrClass cluster={cluster} view={view}>
          <PhaseView key={`${view.round} ${view.mission}`} view={view} link={link} />
        </ClusterOrClass>
      </ErrorBoundary>
      {state !== 'live' && (
        <p class="projector-lost" role="status">
          <Icon name="plug" sizePx={28} /> {state === 'tooMany' ? texts.tooMany : texts.lost}
        </p>
      )}
    </>
  )
}

/** Shows the current question or slide, or else the screen of the class's phase. */
function PhaseView({ view, link }: { view: ProjectorView; link: ProjectorConnection }) {
  const { phase, question } = view
  const slide = view.activeSlide?.slide ?? null
  const isAboutRound = slide === null || slide.kind === 'result'
  // The stories are loaded as soon as the round ends, while the class looks at the chart.
  const stories = useClassStories(link.access, view.clusters[0]?.recording ?? undefined)
  const isStoryVote = phase === 'debrief' && question?.story !== undefined

  if (view.isBlank === true) return <ProjectorSlide slide={{ kind: 'blank' }} view={view} link={link} />
  if (question?.puzzle !== undefined) return <LazyPuzzle view={view} puzzleId={question.puzzle.id} />
  if (question !== null && !(isStoryVote && isAboutRound))
    return (
      <ProjectorPoll
        classCode={view.code}
        question={question}
        header={<Header view={view} showsMission={isAboutRound && phase !== 'lobby'} />}
        card={slide?.kind === 'card' && isConceptCardId(slide.card) ? <ConceptCard id={slide.card} /> : null}
      />
    )
  if (slide?.kind === 'puzzle') return <LazyPuzzle view={view} puzzleId={slide.puzzle} />
  if (slide?.kind === 'challenge') return <LazyChallenge view={view} slide={slide} />
  if (slide?.kind === 'code') return <ProjectorLobby view={view} />
  // Outside a debrief, the laptops have no screens to compare.
  if (slide !== null && slide.kind !== 'result' && (slide.kind !== 'screens' || phase === 'debrief'))
    return <ProjectorSlide slide={slide} view={view} link={link} />
  if (view.loadState !== '')
    return <ProjectorNotice title={describeRound(view)} note={describeLoadState(view.loadState, view.simVersions)} />
  if (phase === 'lobby') return <ProjectorLobby view={view} />
  if (isMissionLoading(view.mission)) return <ProjectorNotice title={describeRound(view)} />
  if (phase === 'briefing') return <Briefing view={view} />
  if (phase === 'round') return <InPlay view={view} link={link} />
  return <ProjectorDebrief view={view} slide={slide?.kind === 'result' ? slide : null} stories={stories} />
}

const LazyPuzzle = lazyComponent(async () => (await import('./puzzle.tsx')).ProjectorPuzzle)
const LazyChallenge = lazyComponent(async () => (await import('./challenge.tsx')).ProjectorChallenge)

function describeRound({ phase, round, isPractice }: ProjectorView): string {
  if (phase === 'debrief') return texts.round({ n: round })
  if (isPractice) return texts.practice
  return phase === 'round' ? texts.round({ n: round }) : texts.nextRound({ n: round + 1 })
}

interface HeaderProps {
  view: ProjectorView
  /** If false, shows the class title instead, because a slide does not belong to a round. */
  showsMission?: boolean
}

function Header({ view, showsMission = true }: HeaderProps) {
  const round = describeRound(view)
  return (
    <header class="projector-head">
      <span class="projector-mission">
        <Logo sizePx={42} />
        <b>{showsMission ? topicHeading(view.mission).name : view.title}</b>{' '}
        {showsMission && <span class="projector-round">{round}</span>}
      </span>
      <span class="projector-code">
        <JoinAddress code={view.code} />
      </span>
    </header>
  )
}

/** Shows the mission and its rules during the briefing. */
function Briefing({ view }: { view: ProjectorView }) {
  const mission = getMissionIfLoaded(view.mission) ?? undefined
  const position = findStartPosition(mission, view.position)
  const briefing = mission && briefingOf(mission, view)
  const seats = view.clusters[0]?.seats
  const clusters = view.clusters.map(cluster => cluster.seats.map(({ connected }) => (connected ? 'student' : 'bot')))
  const parameters = mission && seats ? listParameters(mission, nodeCountOf(mission, seats.length), view.chosen) : []
  return (
    <main class={position === undefined ? 'projector projector-briefing' : 'projector projector-briefing has-position'}>
      <Header view={view} />
      <section>
        <div class="projector-briefing-top">
          <p class="projector-kicker">
            {texts.briefing}
            {view.stage !== undefined && ` · ${stageTexts.names[view.stage]}`}
          </p>
          <SilenceRequest clusters={clusters} />
        </div>
        <h1>{briefing?.title}</h1>
        <div class="projector-brief">
          {mission !== undefined && <StageNews mission={mission} round={view} clusters={clusters} />}
          <p>{briefing?.brief}</p>
          {mission !== undefined && view.isPractice !== true && <StageBriefing mission={mission} round={view} />}
        </div>
      </section>
      {/* Practice teaches the rules one card at a time, so its briefing only defines their terms. */}
      {view.isPractice === true && (
        <section class="projector-definitions">
          {parameters.map(parameter => (
            <b key={parameter}>{parameter}</b>
          ))}
          <p>{texts.rulesOnCards}</p>
        </section>
      )}
      {view.isPractice !== true && (
        <section>
          <h2>
            {mission?.lesson.ruleCard.title}
            {parameters.length > 0 && <span class="projector-parameters"> {parameters.join(' · ')}</span>}
          </h2>
          <ol>
            {mission !== undefined &&
              ruleCardAtLevel(mission, view.level).map(({ strong, rest }) => (
                <li>
                  <b>{strong}</b> {rest}
                </li>
              ))}
          </ol>
        </section>
      )}
      {position !== undefined && (
        <aside class="projector-position">
          <PositionPicture picture={position.closing.picture} />
          <h2>{position.closing.question}</h2>
        </aside>
      )}
    </main>
  )
}

/** Lists the values that a mission's rules refer to, such as R, W and N, and the switches that are on. */
export function listParameters(mission: Mission, nodeCount: number, chosen: ProjectorView['chosen'] = {}): string[] {
  const values = Object.entries(mission.setup.parameters ?? {})
    .filter(([, parameter]) => !isSwitch(parameter))
    .map(([name, { label, defaultValue }]) => `${label}: ${chosen[name] ?? defaultValue(nodeCount)}`)
  const switches = switchesOn(mission, chosen).map(({ label }) => parameterTexts.on({ label }))
  return values.length === 0 ? switches : [...values, `${texts.nodeCount}: ${nodeCount}`, ...switches]
}

interface ProjectorSlideProps extends Pick<SlideViewProps, 'slide'> {
  view: ProjectorView
  link: ProjectorConnection
}

/** Shows a slide at full size, with the class code below it for latecomers. */
function ProjectorSlide({ slide, view: { title, code, activeSlide, homework = [] }, link }: ProjectorSlideProps) {
  useTick(250)
  const elapsedMs = (): number => (activeSlide?.elapsedMs ?? 0) + classTimeMs() - link.readAtMs.peek()
  return (
    <main class="projector projector-slide" data-theme={slide.kind === 'blank' ? 'dark' : undefined}>
      <h1 class="sr-only">{title}</h1>
      <SlideBox>
        <SlideView
          slide={slide}
          code={code}
          homework={homework}
          elapsedMs={elapsedMs}
          submissionCount={activeSlide?.submissionCount ?? null}
        />
      </SlideBox>
      <p>
        {slidesTexts.join({ hostname: stripProtocol(getJoinBaseUrl()) })} <b class="mono">{formatClassCode(code)}</b>
      </p>
      {slide.kind === 'home' && <AddressNotice use="homework-slide" />}
    </main>
  )
}
