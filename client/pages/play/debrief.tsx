import { useEffect, useState } from 'preact/hooks'
import { missionNow } from '../../localized/missions.ts'
import { OWN_SEAT } from '../../link/api/recording-info.ts'
import type { LobbyView } from '../../link/room/connection.ts'
import { NodeGlyph } from '../../components/stage/glyphs.tsx'
import { Icon } from '../../components/icon.tsx'
import { texts as common } from '../../texts/common.ts'
import { texts } from '../../texts/play.ts'
import { Decisions } from './decisions.tsx'
import type { Game } from '../../model/student/game.ts'
import { Explained, Glossed, Meanings } from './round/glossed.tsx'
import { Mates } from './mates.tsx'
import { MissionMetrics } from './round/policy.tsx'
import { QuestionAfter } from './round/question.tsx'
import { ToSheets } from '../../components/sheets/to-sheets.tsx'
import { OwnHomework, OwnRounds, OwnWorkKeys, useOwnWork } from './own-rounds.tsx'
import { Scores } from './round/scores.tsx'
import { LostBanner, Top } from './round/top.tsx'
import { missionHasClients } from '../../model/cluster/has-clients.ts'
import { usePars } from '../../components/hooks/use-pars.ts'
import { useCardLinks } from '../../components/cards/use-card-links.ts'
import { AgainstPar } from './against-par.tsx'
import type { SoloChoice } from '../../solo/solo-game.ts'
import { getDebriefModule } from './reveal/load.ts'
import { pathTo } from '../../link/page/paths.ts'

const questionsShown = 3

/**
 * The screen after a round: the debrief summary, links to the cluster's replay and report, and discussion questions.
 */
export function Debrief({ game, lobby }: { game: Game; lobby: LobbyView }) {
  const seat = game.student.seat.value
  const recording = game.student.recording.value
  // `lobby` names the next mission as soon as the instructor selects one.
  const played = seat?.round === lobby.round ? seat.mission.id : (recording?.mission ?? lobby.missionId)
  const mission = missionNow(played) ?? undefined
  const place = game.place.value
  const work = useOwnWork(game)
  const quality = game.student.quality.value
  const score = game.student.score.value
  const parts = getDebriefModule()
  const cards = useCardLinks()
  const hasQuestion = game.student.question.value !== null
  // A page loaded after the round has no seat view, so it takes its node from the class state.
  const node = seat?.round === lobby.round ? seat.self.id : recording === null ? undefined : place?.node
  const [rematch, setRematch] = useState<SoloChoice | null>(null)
  const [picture, setPicture] = useState<'coming' | 'shown' | 'failed'>('coming')
  const isRevealed = parts !== null && node !== undefined && !hasQuestion && picture !== 'failed'
  // Computing par occupies a core for seconds, so wait until the summary has rendered.
  const par =
    usePars(recording === null || (isRevealed && picture === 'coming') ? [] : [recording.id]).get(
      recording?.id ?? '',
    ) ?? null
  useEffect(() => setRematch(null), [hasQuestion])
  if (isRevealed && rematch !== null) return <parts.Rematch choice={rematch} onBack={() => setRematch(null)} />
  return (
    <div class="play">
      <Top game={game} keys={recording !== null && <OwnWorkKeys work={work} mission={played} />}>
        <b>{mission?.title}</b>
        <span>{texts.round(lobby.round)}</span>
        {place !== null && <span class="wide-only">{texts.youWere(place.node, place.cluster)}</span>}
      </Top>
      <main class="after-round">
        {isRevealed && (
          <parts.ClassDebrief
            id={recording?.id ?? null}
            node={node}
            par={par}
            metrics={game.student.metrics.value}
            onDone={setPicture}
            onAgain={setRematch}
          />
        )}
        <div class="debrief">
          <section>
            <h1>{texts.debriefTitle}</h1>
            <p class="debrief-lead">{texts.debriefLead}</p>
            {place !== null && (
              <div class="debrief-you">
                <NodeGlyph letter={place.node} own sizePx={96} />
                <b>{texts.youWere(place.node, place.cluster)}</b>
              </div>
            )}
            {score === null && lobby.readback !== '' && <p role="status">{common.readback[lobby.readback]}</p>}
            {score !== null && (
              <>
                <p>
                  <Scores
                    par={par}
                    score={score}
                    hasClients={mission === undefined || missionHasClients(mission, lobby.clusterSize)}
                    over
                  />
                </p>
                <AgainstPar score={score} par={par} />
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
                <a href={pathTo(`/report/${recording.id}${OWN_SEAT}`)} target="_blank" rel="noopener">
                  {texts.report}
                </a>
              </p>
            )}
            {recording !== null && <ToSheets code={game.code} mission={played} />}
            {quality !== null && seat !== null && (
              <Decisions
                quality={isRevealed ? { ...quality, mistakes: [] } : quality}
                mission={seat.mission}
                level={seat.level}
                selfAt={() => seat.self}
              />
            )}
            <OwnHomework work={work} />
            {lobby.round > 1 && (
              <div class="debrief-earlier">
                <OwnRounds game={game} before={lobby.round} />
              </div>
            )}
          </section>
          {hasQuestion ? (
            <section class="debrief-asked">
              <QuestionAfter game={game} />
            </section>
          ) : (
            <section>
              <h2>{texts.questions}</h2>
              {mission && (
                <Explained label={texts.questions}>
                  <ol class="debrief-questions">
                    {mission.lesson.questions.slice(0, questionsShown).map(question => (
                      <li>
                        <Glossed text={question.question} glossary={mission.lesson.glossary} />
                      </li>
                    ))}
                  </ol>
                </Explained>
              )}
              {cards && <cards.MissionCards mission={played} />}
              {mission !== undefined && game.student.metrics.value !== null && (
                <MissionMetrics mission={mission} values={game.student.metrics.value} over />
              )}
            </section>
          )}
        </div>
        <Mates game={game} note={texts.seatReserved} rest={texts.nextRound} />
      </main>
      <LostBanner game={game} />
      <Meanings />
    </div>
  )
}
