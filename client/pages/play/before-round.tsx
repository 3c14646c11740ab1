import type { VNode } from 'preact'
import { useEffect } from 'preact/hooks'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { getMissionIfLoaded } from '../../loader/missions.ts'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { formatClassCode } from '../../components/class/code-boxes.tsx'
import { NodeGlyph, PacketGlyph } from '../../components/stage/glyphs.tsx'
import { Icon } from '../../components/icon.tsx'
import { PartitionGlyph } from '../../components/stage/partition-glyph.tsx'
import type { IconName } from '../../components/icon.tsx'
import { texts } from '#text/play'
import { texts as parameterTexts } from '#text/parameters'
import { switchesOn } from '#shared/describe/parameters.ts'
import { missionForRole } from '#shared/describe/resolve-text.ts'
import { initialTimings, nodeCountOf } from '#shared/sim/create-world.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { PlayedBy } from '#shared/sim/model/types.ts'
import { texts as scoreText } from '#text/student-score'
import { texts as stageTexts } from '#text/stages'
import type { StudentSession } from '../../model/student/student-session.ts'
import { SeatList, TableForm, TableLink, WaitingFooter } from './cluster-roster.tsx'
import { OwnRounds, OwnSheetLinks } from './own-rounds.tsx'
import type { SeatWork } from './own-rounds.tsx'
import { OpenHomeworkList } from '../../components/homework/open-homework.tsx'
import { DisconnectedBanner, PlayTopBar } from '../../screens/round/top-bar.tsx'
import { CoachButton } from '../../screens/coach/use-coach.tsx'
import type { CoachControl } from '../../screens/coach/use-coach.tsx'
import { preload } from '../../loader/lazy-import.ts'
import { ErrorBoundary } from '../../components/error-boundary.tsx'
import { isTrialPage } from '../../storage/history-entry.ts'
import type { LobbyView } from '../../room/lobby-view.ts'
import { GlossaryRegion, GlossaryText, GlossaryTooltip } from '../../screens/round/glossary-text.tsx'
import { ScreenGuide, RuleList } from '../../screens/round/drawers.tsx'
import { briefingOf, SilenceRequest, StageBriefing, StageNews } from '../../components/mission-stage/stage-briefing.tsx'
import { StepReader } from '../../components/reader.tsx'

const STAGE_PRELOAD_DELAY_MS = 1_500

/** Preloads the large stage bundle while the student reads. */
export function usePreloadStage(): void {
  useEffect(() => {
    const timer = setTimeout(
      () => void preload(() => import('../../phaser/board/mount-board.ts')),
      STAGE_PRELOAD_DELAY_MS,
    )
    return () => clearTimeout(timer)
  }, [])
}

function NodeCallout({ name, icon, corner }: { name: keyof typeof texts.parts; icon: IconName; corner: string }) {
  const [title, note] = texts.parts[name]
  return (
    <div class={`meet-part meet-${corner}`}>
      <b>
        <Icon name={icon} /> {title}
      </b>
      <span>{note}</span>
    </div>
  )
}

const lostMessageClearings = [{ x: 0.2, y: 0.5, radius: 1.1 }]
const timeoutClearings = [{ x: 0.5, y: 0.45, radius: 0.75 }]
const partitionClearings = [{ x: 0.5, y: 0.5, radius: 2.4 }]
const ownNodeClearings = [{ x: 0.5, y: 0.54, radius: 0.98 }]

/** Each takes the student's node and two others. */
const pictures: ((nodes: readonly string[]) => VNode)[] = [
  ([own = '']) => (
    <FogPanel clearings={lostMessageClearings}>
      <div class="three-row">
        <NodeGlyph glyph={own} isOwn sizePx={76} />
        <PacketGlyph family="ask" sizePx={24} />
      </div>
    </FogPanel>
  ),
  ([, peer = '']) => (
    <FogPanel clearings={timeoutClearings}>
      <div class="three-row">
        <NodeGlyph glyph={peer} ring={{ fraction: 0.3 }} sizePx={92} />
      </div>
    </FogPanel>
  ),
  ([, left = '', right = '']) => (
    <FogPanel clearings={partitionClearings}>
      <div class="three-row">
        <NodeGlyph glyph={left} fill="full" isLeader sizePx={76} />
        <PartitionGlyph heightPx={110} />
        <NodeGlyph glyph={right} fill="full" isLeader sizePx={76} />
      </div>
    </FogPanel>
  ),
]

function KeyIdeas({ ownNode = '?' }: { ownNode: string | undefined }) {
  const nodes = [ownNode, ...NODE_IDS.filter(node => node !== ownNode)]
  return (
    <>
      <h2>{texts.threeTitle}</h2>
      <p class="quiet">{texts.threeNote}</p>
      {texts.three.map(([title, note], index) => (
        <div class="three-frame">
          <div class="three-picture" aria-hidden="true">
            {pictures[index]?.(nodes)}
          </div>
          <div>
            <h3>{title}</h3>
            <p>{note}</p>
          </div>
        </div>
      ))}
    </>
  )
}

interface LobbyProps {
  game: StudentSession
  lobby: LobbyView
  coach: CoachControl
  work: SeatWork | null
  /** Whether this page has shown a briefing, a round or a debrief. It then says when the lesson is over. */
  hasSeenLesson: boolean
}

/**
 * The waiting screen: an introduction to the student's node, and three key ideas or the rounds played so far. Its next
 * step is the table number, and then the coach.
 */
export function Lobby({ game, lobby, coach, work, hasSeenLesson }: LobbyProps) {
  usePreloadStage()
  const place = game.seating.value
  // Between lessons, a student who is here alone has come for homework, and a table number would expire.
  const isLessonNear = !lobby.isBetweenLessons || (lobby.here > 1 && !hasSeenLesson)
  const isTableDue = !isTrialPage() && place !== null && place.own.table === undefined && isLessonNear
  const greeting = !lobby.isBetweenLessons ? 'meet' : hasSeenLesson ? 'thanks' : 'betweenLessons'
  const seatText = place === null ? texts.noSeat : texts.youAre({ node: place.node })
  const nextStep = lobby.isBetweenLessons ? texts.instructorStartsLesson : texts.instructorStarts
  return (
    <div class="play">
      <PlayTopBar game={game}>
        <span>
          {texts.classCode} <b class="mono">{formatClassCode(lobby.code)}</b>
        </span>
        <span class="class-title">{lobby.title}</span>
        <b>{texts.here({ count: lobby.here })}</b>
      </PlayTopBar>
      <main class="lobby">
        <section class="meet">
          <FogPanel clearings={ownNodeClearings}>
            <div class="meet-head" role="group" aria-label={lobby.title}>
              <h1>
                <span>{texts[greeting]({ name: game.name.value })} </span>
                {greeting === 'thanks' ? texts.lessonOver : seatText}
              </h1>
              {!isTrialPage() && greeting !== 'thanks' && <TableForm game={game} isDue={isTableDue} />}
              <StepReader />
            </div>
            <div class="meet-node">
              <NodeGlyph glyph={place?.node ?? '?'} isOwn ring={{ fraction: 0.75 }} sizePx={300} label={seatText} />
            </div>
            <NodeCallout name="memory" icon="memory" corner="nw" />
            <NodeCallout name="clock" icon="clock" corner="ne" />
            <NodeCallout name="disk" icon="disk" corner="sw" />
            <NodeCallout name="inbox" icon="eye" corner="se" />
          </FogPanel>
        </section>
        <section class="three">
          <ErrorBoundary>{work && <OpenHomeworkList {...work} />}</ErrorBoundary>
          {greeting !== 'thanks' && <CoachButton coach={coach} isSecondary={isTableDue} />}
          <ErrorBoundary>
            {lobby.roundNumber === 0 ? (
              <KeyIdeas ownNode={place?.node} />
            ) : (
              <OwnRounds game={game}>
                <KeyIdeas ownNode={place?.node} />
              </OwnRounds>
            )}
          </ErrorBoundary>
          {lobby.roundNumber > 0 && <OwnSheetLinks code={game.code} work={work} />}
          {lobby.nextMissionId !== undefined && (
            <p class="three-mission">
              {texts.nextMission}: <b>{topicHeading(lobby.nextMissionId).name}</b>
            </p>
          )}
        </section>
      </main>
      <WaitingFooter game={game} note={place === null ? texts.formsClusters : nextStep}>
        {place !== null && (
          <>
            <b class="mates-cluster">{place.cluster}</b>
            <SeatList seats={place.seats} ownNode={place.node} />
          </>
        )}
      </WaitingFooter>
      <DisconnectedBanner game={game} />
    </div>
  )
}

/** Shows the round's prices, for a mission that is about choosing between answers that have a price. */
function Prices({ mission, lobby: { level, clusterSize, chosen } }: { mission: Mission; lobby: LobbyView }) {
  const { parameters = {} } = mission.setup
  if (!Object.hasOwn(parameters, 'refusalPrice')) return null
  const round = initialTimings(mission, level, nodeCountOf(mission, clusterSize), chosen)
  return <p class="quiet">{Object.entries(parameters).map(([name, { label }]) => `${label} ${round[name]}. `)}</p>
}

/** Says what each switch that is on changes in the protocol. */
const Switches = ({ mission, lobby }: { mission: Mission; lobby: LobbyView }) =>
  switchesOn(mission, lobby.chosen).map(({ label, switchHint }) => (
    <p class="briefing-switch" key={label}>
      <b>{parameterTexts.on({ label })}.</b> {switchHint}
    </p>
  ))

/** The rules of the protocol and of the score, for a student who wants to read more while the class waits. */
function FoldedRules({ mission, lobby }: { mission: Mission; lobby: LobbyView }) {
  return (
    <details class="briefing-rules">
      <summary>{texts.rules}</summary>
      <ErrorBoundary>
        <GlossaryRegion label={mission.lesson.ruleCard.title}>
          <RuleList mission={mission} level={lobby.level} />
        </GlossaryRegion>
        <ScreenGuide level={lobby.level} />
        {!lobby.isPractice && <StageBriefing mission={mission} round={lobby} />}
        <p class="quiet">{scoreText.rule}</p>
        <Prices mission={mission} lobby={lobby} />
      </ErrorBoundary>
    </details>
  )
}

/** Returns who would play each seat if the round started now. */
export const playersAtStart = (seats: readonly { here: boolean }[]): PlayedBy[] =>
  seats.map(({ here }) => (here ? 'student' : 'bot'))

/**
 * The screen before a round: the goal, what is new, the mission's brief and who is in the cluster. A student who is new
 * to the mission and role is offered the coach, and the rules only after it.
 */
export function Briefing({ game, lobby, coach }: { game: StudentSession; lobby: LobbyView; coach: CoachControl }) {
  usePreloadStage()
  const place = game.seating.value
  const fullMission = getMissionIfLoaded(lobby.missionId)
  const mission = fullMission && missionForRole(fullMission, place?.own.role)
  const briefing = mission && briefingOf(mission, lobby)
  const role = mission?.lesson.roles?.[place?.own.role ?? '']
  const clusters = place === null ? [] : [playersAtStart(place.seats)]
  const isCoachDue = !coach.isRepeat && !coach.hasFailed
  return (
    <div class="play">
      <PlayTopBar game={game}>
        <b>{topicHeading(lobby.missionId).name}</b>
        <span>{lobby.isPractice ? texts.practiceRound : texts.round({ n: lobby.roundNumber + 1 })}</span>
      </PlayTopBar>
      <main class="briefing">
        <section class="briefing-mission">
          <p class="quiet">
            {texts.briefing}
            {lobby.stage !== undefined && ` · ${stageTexts.names[lobby.stage]}`}
          </p>
          <h1>{briefing?.title}</h1>
          {mission && lobby.position === undefined && <p class="briefing-goal">{mission.play.goal}</p>}
          {mission && <StageNews mission={mission} round={lobby} clusters={clusters} />}
          {mission && briefing && (
            <GlossaryRegion label={texts.briefing}>
              <p class="briefing-text" key={briefing.title} translate>
                <GlossaryText text={briefing.brief} glossary={mission.lesson.glossary} />
              </p>
            </GlossaryRegion>
          )}
          {mission && <Switches mission={mission} lobby={lobby} />}
          {place !== null && (
            <section class="briefing-cluster" aria-label={texts.yourCluster}>
              <div class="briefing-you">
                <NodeGlyph glyph={place.node} isOwn sizePx={80} />
                <p>
                  <b>{place.own.name}</b>
                  <strong>
                    {texts.youAreIn({ node: place.node, cluster: place.cluster })}{' '}
                    {role && <span translate>{role.description}</span>}
                  </strong>
                  {lobby.level !== 'L2' && <span>{texts.levels[lobby.level]}</span>}
                </p>
              </div>
              <SeatList seats={place.seats.filter(seat => seat !== place.own)} />
              <SilenceRequest clusters={clusters} />
            </section>
          )}
          <CoachButton coach={coach} canSkip={isCoachDue} />
          {mission && !isCoachDue && <FoldedRules mission={mission} lobby={lobby} />}
        </section>
        <StepReader />
      </main>
      <WaitingFooter game={game} note={texts.instructorStarts}>
        {place !== null && !isTrialPage() && <TableLink game={game} />}
      </WaitingFooter>
      <DisconnectedBanner game={game} />
      <GlossaryTooltip />
    </div>
  )
}
