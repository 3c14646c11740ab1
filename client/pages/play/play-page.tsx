import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { BlockedNotice } from '../../components/class/blocked.tsx'
import { useWakeLock } from '../../components/hooks/use-wake-lock.ts'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { Button } from '../../components/controls.tsx'
import { Wordmark } from '../../components/stage/brand.tsx'
import { texts as common } from '#text/common'
import { texts } from '#text/play'
import { texts as joinTexts } from '#text/join'
import { Briefing, Lobby, usePreloadStage, playersAtStart } from './before-round.tsx'
import { ClassDebrief } from './class-debrief.tsx'
import { startsCooperatively } from '#shared/sim/model/stages.ts'
import { useCoach, CoachButton } from '../../screens/coach/use-coach.tsx'
import type { CoachControl } from '../../screens/coach/use-coach.tsx'
import { getMissionIfLoaded } from '../../loader/missions.ts'
import type { StudentSession } from '../../model/student/student-session.ts'
import { ClassEnded, useOwnWork } from './own-rounds.tsx'
import type { SeatWork } from './own-rounds.tsx'
import { SlideOverlay, useSheetNotifier } from './slides/slide-overlay.tsx'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { StandaloneQuestion } from './standalone-question.tsx'
import { RoundScreen } from '../../screens/round/round.tsx'
import { fetchClassSummary } from '../../api/classes.ts'
import { NewTabLink } from '../../components/index.ts'
import { DisconnectedBanner, PlayTopBar } from '../../screens/round/top-bar.tsx'
import { usePreloadDebrief } from '../../screens/debrief/load.ts'
import { RoundThenDebrief } from '../../screens/debrief/round-then-debrief.tsx'
import { pathTo } from '../../navigation/paths.ts'
import { playUrl } from '../../navigation/seat-urls.ts'
import { getHistoryState, isTrialPage, updateHistoryState } from '../../storage/history-entry.ts'
import { loadProgress } from '../../storage/progress.ts'
import { loadSeat } from '../../storage/seats.ts'
import { SignOutButton } from '../../components/identity/sign-out.tsx'
import { ErrorBoundary } from '../../components/error-boundary.tsx'

interface ScreenProps {
  game: StudentSession
  work: SeatWork | null
}

/** Explains why the page will not reconnect automatically, and what the student can do. */
function JoinRefused({ game, work }: ScreenProps) {
  const reason = game.link.refusedBy.value
  const namesake = useLoaded(() => (reason === 'namesake' ? import('./namesake.tsx') : undefined), [reason])
  if (reason === 'ended') return <ClassEnded game={game} work={work} />
  // The join page must not offer the saved seat if that is the one that was refused.
  const isSavedSeatRefused = reason !== 'full' && game.token() === loadSeat(game.code)?.token
  const joinAgainQuery = isSavedSeatRefused ? '&new' : ''
  // The page does not urge a student who was removed or signed out to join under a new name.
  const shouldJoinAgain = reason === 'malformed' || reason === 'full'
  const needsReload =
    isTrialPage() ||
    reason === 'replaced' ||
    reason === 'notAdmitted' ||
    reason === 'linkClosed' ||
    reason === 'storage'
  if (namesake !== null) return <namesake.NamesakeQuestion game={game} />
  return (
    <FogPanel>
      <main class="play-refused">
        <Wordmark sizePx={40} />
        <h1>{reason === 'storage' ? common.link.refused : game.link.refusal.value}</h1>
        {reason === 'storage' && <p>{game.link.refusal.value}</p>}
        {reason === 'full' && <JoinAfterRound code={game.code} />}
        {needsReload ? (
          <Button kind="primary" onClick={() => location.reload()}>
            {reason === 'replaced' ? texts.playHere : texts.secondSeat.again}
          </Button>
        ) : reason === 'seated' ? (
          <>
            <p>{texts.secondSeat.advice}</p>
            <Button kind="primary" onClick={() => location.assign(playUrl(game.code, '', true))}>
              {texts.secondSeat.back}
            </Button>
            <Button onClick={() => location.reload()}>{texts.secondSeat.again}</Button>
          </>
        ) : reason === 'removed' || reason === 'badToken' || reason === 'malformed' || reason === 'full' ? (
          <Button
            kind={shouldJoinAgain ? 'primary' : 'plain'}
            onClick={() => location.assign(pathTo(`/?code=${game.code}${joinAgainQuery}`))}
          >
            {texts.joinAgain}
          </Button>
        ) : (
          <Button kind="primary" onClick={() => location.assign(pathTo('/'))}>
            {texts.toStart}
          </Button>
        )}
        {reason === 'full' && <SoloLink />}
        <SignOutButton />
      </main>
    </FogPanel>
  )
}

const noClearings = [] as const

/** Placeholder screen, covered in fog, while the page is connecting or the round is loading. */
function Waiting({ game, text }: { game: StudentSession; text: string }) {
  const blocked = game.link.blocked.value
  return (
    <div class="play">
      <PlayTopBar game={game} />
      <FogPanel key={game.theme.value} clearings={noClearings}>
        <main class="play-refused">{blocked ? <BlockedNotice audience="student" /> : <h1>{text}</h1>}</main>
      </FogPanel>
      {!blocked && <DisconnectedBanner game={game} />}
    </div>
  )
}

/** `/play`: the screen for the class's current phase, and the instructor's slide over it. */
export function PlayPage({ game }: { game: StudentSession }) {
  const lobby = game.link.lobby.value
  const phase = lobby?.phase
  const activeSlide = game.link.state.value === 'refused' || phase === 'closed' ? undefined : lobby?.shown
  const work = useOwnWork(game)
  useWakeLock(phase === 'briefing' || phase === 'round')
  useSheetNotifier(game)
  return (
    <>
      <ErrorBoundary resetKey={`${lobby?.round} ${phase}`}>
        <PhaseScreen game={game} work={work} />
      </ErrorBoundary>
      {activeSlide && (
        <ErrorBoundary resetKey={activeSlide.sinceMs}>
          <SlideOverlay game={game} activeSlide={activeSlide} work={work} />
        </ErrorBoundary>
      )}
    </>
  )
}

/** Returns whether the student is in the lobby or a briefing, or has no node in the running round. */
function isWaitingToPlay({ link, seating }: StudentSession): boolean {
  const phase = link.lobby.value?.phase
  return phase === 'lobby' || phase === 'briefing' || (phase === 'round' && seating.value === null)
}

/** The coach opens on request, in a briefing or while a student waits. Any other phase closes it. */
function useClassCoach(game: StudentSession): CoachControl {
  const lobby = game.link.lobby.value
  const place = game.seating.value
  const mission = lobby && getMissionIfLoaded(lobby.missionId)
  const playedBy = playersAtStart(place?.seats ?? [])
  const isCooperative =
    lobby?.phase === 'briefing' && mission !== null && startsCooperatively(mission, { ...lobby, playedBy })
  return useCoach(
    mission,
    { node: place?.node, role: place?.own.role },
    isWaitingToPlay(game) ? 'on-request' : 'never',
    { isCooperative },
  )
}

/**
 * Points a student who has missed the briefing to the rules, unless they know the mission. Nothing is missed by a
 * reload, or by going on in another tab.
 */
function useLatecomerNotice({ link, student }: StudentSession, isPlaying: boolean): void {
  const isBriefing = link.lobby.value?.phase === 'briefing'
  useLayoutEffect(() => {
    if (!(isBriefing || isPlaying) || getHistoryState().isBriefed || isTrialPage()) return
    updateHistoryState({ isBriefed: true })
    const { hasPresses, missionId } = student.round
    if (isPlaying && !hasPresses && !loadProgress().coached.includes(missionId))
      student.notify(texts.joinedLate, 'info')
  }, [isBriefing, isPlaying])
}

/** Selects the student's screen for the current phase. */
function PhaseScreen({ game, work }: ScreenProps) {
  const lobby = game.link.lobby.value
  const seat = game.student.round.seat.value
  const isPlaying = lobby?.phase === 'round' && seat?.round === lobby.round
  const sawLesson = useRef(false)
  if (lobby !== null && lobby.phase !== 'lobby') sawLesson.current = true
  useLatecomerNotice(game, isPlaying)
  usePreloadDebrief(isPlaying ? seat.mission : null)
  const coach = useClassCoach(game)
  if (game.link.state.value === 'refused') return <JoinRefused game={game} work={work} />
  if (lobby === null) return <Waiting game={game} text={texts.connecting} />
  if (isWaitingToPlay(game) && game.student.question.value !== null)
    return (
      <div class="play">
        <PlayTopBar game={game} />
        <main class="question-page">
          <h1 class="sr-only">{lobby.title}</h1>
          <StandaloneQuestion game={game} />
        </main>
        <DisconnectedBanner game={game} />
      </div>
    )
  if (coach.screen !== null)
    return (
      <>
        {coach.screen}
        <DisconnectedBanner game={game} />
      </>
    )
  switch (lobby.phase) {
    // The fog is painted once in the theme's colours, so remount when the theme changes.
    case 'lobby':
      if (lobby.shortLessonTopic) return <Waiting game={game} text={texts.shortLesson} />
      return (
        <Lobby
          key={game.theme.value}
          game={game}
          lobby={lobby}
          coach={coach}
          work={work}
          hasSeenLesson={sawLesson.current}
        />
      )
    case 'briefing':
      return <Briefing game={game} lobby={lobby} coach={coach} />
    case 'round':
      if (lobby.loadState !== '') return <Waiting game={game} text={common.loadState[lobby.loadState]} />
      if (isPlaying) break
      return game.seating.value === null && game.student.studentId.value !== null ? (
        <NoSeatScreen game={game} coach={coach} />
      ) : (
        <Waiting game={game} text={texts.loadingMission} />
      )
    case 'debrief':
      break
    case 'closed':
      return <ClassEnded game={game} work={work} />
  }
  const isOver = lobby.phase === 'debrief'
  return (
    <RoundThenDebrief
      key={lobby.round}
      round={seat?.round === lobby.round ? <RoundScreen game={game} lobby={lobby} seat={seat} isOver={isOver} /> : null}
      debrief={isOver ? <ClassDebrief game={game} lobby={lobby} work={work} /> : null}
      isUrgent={game.student.question.value !== null}
    />
  )
}

/** Opens solo practice in a new tab, so that this tab stays in the class. */
function SoloLink() {
  return (
    <p>
      <NewTabLink class="link" href={pathTo('/course')}>
        {joinTexts.solo}
      </NewTabLink>{' '}
      <span class="quiet">{texts.soloNote}</span>
    </p>
  )
}

/** How often a student who was refused a seat asks whether the round is over. */
const ROUND_CHECK_INTERVAL_MS = 5_000

/** If a round is being played, says that the student will join when it ends, and then reloads the page to do so. */
function JoinAfterRound({ code }: { code: string }) {
  const [isWaiting, setIsWaiting] = useState(false)
  useEffect(() => {
    const check = async (): Promise<void> => {
      // After a failed request, the next check tries again.
      const summary = await fetchClassSummary(code).catch(() => null)
      if (summary?.phase === 'round') setIsWaiting(true)
      else if (summary !== null && isWaiting) location.reload()
    }
    void check()
    const timer = setInterval(() => void check(), ROUND_CHECK_INTERVAL_MS)
    return () => clearInterval(timer)
  }, [code, isWaiting])
  return <p role="status">{isWaiting && texts.joinsAfterRound}</p>
}

/** The screen for a student when all seats of the round are taken. Offers practice until the next round. */
function NoSeatScreen({ game, coach }: { game: StudentSession; coach: CoachControl }) {
  usePreloadStage()
  return (
    <div class="play">
      <PlayTopBar game={game} />
      <FogPanel key={game.theme.value} clearings={noClearings}>
        <main class="play-refused">
          <h1>{texts.noSeatNow}</h1>
          <p>{texts.meanwhile}</p>
          <CoachButton coach={coach} />
          <SoloLink />
        </main>
      </FogPanel>
      <DisconnectedBanner game={game} />
    </div>
  )
}
