import { useEffect, useState } from 'preact/hooks'
import { getMissionIfLoaded } from '../../localized/missions.ts'
import { OWN_SEAT_HASH } from '../../link/api/recording-info.ts'
import type { LobbyView } from '../../link/room/connection.ts'
import { NodeGlyph } from '../../components/stage/glyphs.tsx'
import { Icon } from '../../components/icon.tsx'
import { describeLoadState } from '../../texts/common.ts'
import { texts } from '../../texts/play.ts'
import { DecisionReview } from './decisions.tsx'
import type { StudentSession } from '../../model/student/student-session.ts'
import { GlossaryRegion, GlossaryText, GlossaryTooltip } from './round/glossary-text.tsx'
import { ClusterRoster } from './cluster-roster.tsx'
import { MissionMetrics } from './round/policy.tsx'
import { StandaloneQuestion } from './round/question.tsx'
import { ClassSheetLinks } from '../../components/sheets/class-sheet-links.tsx'
import { OwnHomework, OwnRounds, OwnWorkButtons, useOwnWork } from './own-rounds.tsx'
import { ResultMeters } from './round/result-meters.tsx'
import { describeShortfall } from '../../components/stars.tsx'
import { DisconnectedBanner, PlayTopBar } from './round/top-bar.tsx'
import { useCardLinks } from '../../components/cards/use-card-links.ts'
import type { SoloChoice } from '../../solo/solo-game.ts'
import { getDebriefModule } from './debrief/load.ts'
import { pathTo } from '../../link/page/paths.ts'

const QUESTIONS_MAX = 3

/**
 * The screen after a round: the debrief summary, links to the cluster's replay and report, and discussion questions.
 */
export function Debrief({ game, lobby }: { game: StudentSession; lobby: LobbyView }) {
  const seat = game.student.seat.value
  const recording = game.student.recording.value
  // `lobby` names the next mission as soon as the instructor selects one.
  const playedMissionId = seat?.round === lobby.round ? seat.mission.id : (recording?.mission ?? lobby.missionId)
  const mission = getMissionIfLoaded(playedMissionId) ?? undefined
  const place = game.seating.value
  const work = useOwnWork(game)
  const quality = game.student.quality.value
  const result = game.student.result.value
  const debriefModule = getDebriefModule()
  const cards = useCardLinks()
  const hasQuestion = game.student.question.value !== null
  // A page loaded after the round has no seat view, so it takes its node from the class state.
  const node = seat?.round === lobby.round ? seat.self.id : recording === null ? undefined : place?.node
  const [rematch, setRematch] = useState<SoloChoice | null>(null)
  const [hasSummaryFailed, setSummaryFailed] = useState(false)
  const hasSummary = debriefModule !== null && node !== undefined && !hasQuestion && !hasSummaryFailed
  useEffect(() => setRematch(null), [hasQuestion])
  if (hasSummary && rematch !== null)
    return <debriefModule.RetryWithBots choice={rematch} onBack={() => setRematch(null)} />
  return (
    <div class="play">
      <PlayTopBar game={game} buttons={recording !== null && <OwnWorkButtons work={work} mission={playedMissionId} />}>
        <b>{mission?.title}</b>
        <span>{texts.round(lobby.round)}</span>
        {place !== null && <span class="wide-only">{texts.youWere(place.node, place.cluster)}</span>}
      </PlayTopBar>
      <main class="after-round">
        {hasSummary && (
          <debriefModule.ClassDebrief
            id={recording?.id ?? null}
            node={node}
            metrics={game.student.metrics.value}
            onFailed={() => setSummaryFailed(true)}
            onAgain={setRematch}
          />
        )}
        <div class="debrief">
          <section>
            <h1>{texts.debriefTitle}</h1>
            <p class="debrief-lead">{texts.debriefLead}</p>
            {place !== null && (
              <div class="debrief-you">
                <NodeGlyph glyph={place.node} isOwn sizePx={96} />
                <b>{texts.youWere(place.node, place.cluster)}</b>
              </div>
            )}
            {result === null && lobby.loadState !== '' && (
              <p role="status">{describeLoadState(lobby.loadState, lobby.simVersions)}</p>
            )}
            {result !== null && (
              <>
                <p>
                  <ResultMeters result={result} />
                </p>
                <p>{describeShortfall(result)}</p>
              </>
            )}
            {recording === null ? (
              <p class="quiet" role="status">
                {texts.notYet}
              </p>
            ) : (
              <p class="debrief-ways">
                <a
                  class="button button-primary"
                  href={pathTo(`/replay/${recording.id}`)}
                  target="_blank"
                  rel="noopener"
                >
                  <span>{texts.watch}</span>
                  <Icon name="right" />
                </a>
                <a href={pathTo(`/report/${recording.id}${OWN_SEAT_HASH}`)} target="_blank" rel="noopener">
                  {texts.report}
                </a>
              </p>
            )}
            {recording !== null && <ClassSheetLinks code={game.code} mission={playedMissionId} />}
            {quality !== null && seat !== null && (
              <DecisionReview
                quality={hasSummary ? { ...quality, mistakes: [] } : quality}
                mission={seat.mission}
                level={seat.level}
                selfAt={() => seat.self}
              />
            )}
            <OwnHomework work={work} />
            {lobby.round > 1 && (
              <div class="debrief-earlier">
                <OwnRounds game={game} beforeRound={lobby.round} />
              </div>
            )}
          </section>
          {hasQuestion ? (
            <section class="debrief-asked">
              <StandaloneQuestion game={game} />
            </section>
          ) : (
            <section>
              <h2>{texts.questions}</h2>
              {mission && (
                <GlossaryRegion label={texts.questions}>
                  <ol class="debrief-questions">
                    {mission.lesson.questions.slice(0, QUESTIONS_MAX).map(question => (
                      <li>
                        <GlossaryText text={question.question} glossary={mission.lesson.glossary} />
                      </li>
                    ))}
                  </ol>
                </GlossaryRegion>
              )}
              {cards && <cards.MissionCardLinks mission={playedMissionId} />}
              {mission !== undefined && game.student.metrics.value !== null && (
                <MissionMetrics mission={mission} values={game.student.metrics.value} isFinal />
              )}
            </section>
          )}
        </div>
        <ClusterRoster game={game} note={texts.seatReserved} detail={texts.nextRound} />
      </main>
      <DisconnectedBanner game={game} />
      <GlossaryTooltip />
    </div>
  )
}
