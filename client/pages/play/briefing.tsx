import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { getMissionIfLoaded } from '../../localized/missions.ts'
import { NodeGlyph } from '../../components/stage/glyphs.tsx'
import { texts } from '#text/play'
import type { StudentSession } from '../../model/student/student-session.ts'
import { GlossaryRegion, GlossaryText, GlossaryTooltip } from '../../screens/round/glossary-text.tsx'
import { usePreloadStage } from './lobby.tsx'
import { CoachButton } from '../../screens/coach/use-coach.tsx'
import type { CoachControl } from '../../screens/coach/use-coach.tsx'
import { ClusterRoster } from './cluster-roster.tsx'
import { TableLink } from './table-form.tsx'
import { ScreenGuide, RuleList } from '../../screens/round/rule-card.tsx'
import { DisconnectedBanner, PlayTopBar } from '../../screens/round/top-bar.tsx'
import { missionForRole } from '#shared/describe/resolve-text.ts'
import { initialTimings, nodeCountOf } from '#shared/sim/create-world.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts as common } from '#text/common'
import { briefingOf, StageBriefing } from '../../components/mission-stage/stage-briefing.tsx'
import { texts as stageTexts } from '#text/stages'
import { isSliderChallenge } from '#shared/sim/model/stages.ts'
import { ErrorBoundary } from '../../components/error-boundary.tsx'
import type { LobbyView } from '../../link/room/lobby-view.ts'

/** Shows the round's prices, for a mission that is about choosing between answers that have a price. */
function Prices({ mission, lobby: { level, clusterSize, chosen } }: { mission: Mission; lobby: LobbyView }) {
  const { parameters = {} } = mission.setup
  if (!Object.hasOwn(parameters, 'refusalPrice')) return null
  const round = initialTimings(mission, level, nodeCountOf(mission, clusterSize), chosen)
  return <p class="quiet">{Object.entries(parameters).map(([name, { label }]) => `${label} ${round[name]}. `)}</p>
}

/**
 * The screen before a round: the mission's goal and summary, its rules and how to use the controls. A student who is
 * new to the mission and role gets the goal first, and the rules after finishing or skipping the coach.
 */
export function Briefing({ game, lobby, coach }: { game: StudentSession; lobby: LobbyView; coach: CoachControl }) {
  usePreloadStage()
  const place = game.seating.value
  const roles = Object.fromEntries(place?.seats.map(({ node, role = '' }) => [node, role]) ?? [])
  const ownNode = place?.node ?? ''
  const fullMission = getMissionIfLoaded(lobby.missionId)
  const mission = fullMission && missionForRole(fullMission, roles[ownNode])
  const briefing = mission && briefingOf(mission, lobby)
  const role = mission?.lesson.roles?.[roles[ownNode] ?? '']
  const isCoachDue = !coach.isRepeat && !coach.hasFailed && !isSliderChallenge(lobby)
  return (
    <div class="play">
      <PlayTopBar game={game}>
        <b>{topicHeading(lobby.missionId).name}</b>
        <span>{lobby.isPractice ? texts.practiceRound : texts.round({ n: lobby.roundNumber + 1 })}</span>
      </PlayTopBar>
      <main class={isCoachDue ? 'briefing is-before-coach' : 'briefing'}>
        <section class="briefing-mission">
          <p class="quiet">
            {texts.briefing}
            {lobby.stage !== undefined && ` · ${stageTexts.names[lobby.stage]}`}
          </p>
          <h1>{briefing?.title}</h1>
          {isCoachDue && <p class="briefing-goal">{mission?.play.goal}</p>}
          {mission && briefing && (
            <GlossaryRegion label={texts.briefing}>
              <p class="briefing-text" key={briefing.title} translate>
                <GlossaryText text={briefing.brief} glossary={mission.lesson.glossary} />
              </p>
            </GlossaryRegion>
          )}
          {mission && !lobby.isPractice && (
            <ErrorBoundary>
              <StageBriefing mission={mission} round={lobby} />
            </ErrorBoundary>
          )}
          {!isCoachDue && lobby.stage !== 'challenge' && <p class="quiet">{common.starRule}</p>}
          {mission && !isCoachDue && <Prices mission={mission} lobby={lobby} />}
          {place !== null && (
            <div class="briefing-you">
              <NodeGlyph glyph={place.node} isOwn sizePx={96} />
              <p>
                <b>{texts.youAre({ node: place.node })}</b>
                {role && <strong translate>{role.description}</strong>}
                <span>{texts.levels[lobby.level]}</span>
              </p>
            </div>
          )}
          {isCoachDue && <CoachButton coach={coach} canSkip />}
        </section>
        {!isCoachDue && (
          <section class="briefing-rules">
            <CoachButton coach={coach} />
            <h2>{mission?.lesson.ruleCard.title}</h2>
            {mission && (
              <>
                <GlossaryRegion label={mission.lesson.ruleCard.title}>
                  <ErrorBoundary>
                    <RuleList mission={mission} level={lobby.level} />
                  </ErrorBoundary>
                </GlossaryRegion>
                <ScreenGuide level={lobby.level} />
              </>
            )}
          </section>
        )}
      </main>
      <ClusterRoster game={game} note={texts.instructorStarts}>
        <TableLink game={game} />
      </ClusterRoster>
      <DisconnectedBanner game={game} />
      <GlossaryTooltip />
    </div>
  )
}
