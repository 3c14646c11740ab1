import { useEffect, useRef } from 'preact/hooks'
import { Blocked } from '../../components/class/blocked.tsx'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { Button } from '../../components/controls.tsx'
import { Wordmark } from '../../components/stage/brand.tsx'
import { texts as common } from '../../texts/common.ts'
import { texts as joinTexts } from '../../texts/join.ts'
import { texts } from '../../texts/play.ts'
import { Briefing } from './briefing.tsx'
import { Debrief } from './debrief.tsx'
import type { Game } from '../../model/student/game.ts'
import { Lobby } from './lobby.tsx'
import { Over } from './own-rounds.tsx'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { QuestionAfter } from './round/question.tsx'
import { Round } from './round/round.tsx'
import { Alone, Seatless } from './seatless.tsx'
import { LostBanner, Top } from './round/top.tsx'
import { usePreloadDebrief } from './reveal/load.ts'
import { pathTo } from '../../link/page/paths.ts'
import { wayToPlay } from '../../link/storage/seats.ts'

/** Explains why the page will not reconnect automatically, and what the student can do. */
function Refused({ game }: { game: Game }) {
  const by = game.link.refusedBy.value
  if (by === 'ended') return <Over game={game} />
  return (
    <FogPanel>
      <main class="play-refused">
        <Wordmark sizePx={40} />
        <h1>{game.link.refusal.value}</h1>
        {by === 'replaced' ? (
          <Button kind="primary" onClick={() => location.reload()}>
            {texts.playHere}
          </Button>
        ) : by === 'seated' ? (
          <>
            <p>{texts.secondSeat.advice}</p>
            <Button kind="primary" onClick={() => location.assign(wayToPlay(game.code, '', true))}>
              {texts.secondSeat.back}
            </Button>
            <Button onClick={() => location.reload()}>{texts.secondSeat.again}</Button>
          </>
        ) : by === 'removed' || by === 'badToken' || by === 'malformed' || by === 'full' ? (
          <Button kind="primary" onClick={() => location.assign(pathTo(`/?code=${game.code}`))}>
            {texts.joinAgain}
          </Button>
        ) : (
          <Button kind="primary" onClick={() => location.assign(pathTo('/'))}>
            {texts.toStart}
          </Button>
        )}
        {by === 'full' && (
          <>
            <a class="link" href={pathTo('/solo#tutorial')} target="_blank" rel="noopener">
              {joinTexts.practise}
            </a>
            <Alone />
          </>
        )}
      </main>
    </FogPanel>
  )
}

const noClearings = [] as const

/** Placeholder screen, fully fogged, until the first facts arrive. */
function Waiting({ game, text }: { game: Game; text: string }) {
  const blocked = game.link.blocked.value
  return (
    <div class="play">
      <Top game={game} />
      <FogPanel key={game.theme.value} clearings={noClearings}>
        <main class="play-refused">{blocked ? <Blocked to="student" /> : <h1>{text}</h1>}</main>
      </FogPanel>
      {!blocked && <LostBanner game={game} />}
    </div>
  )
}

/** `/play`: the screen for the class's current phase. Between rounds, the pre- or post-course survey may cover it. */
export function PlayPage({ game }: { game: Game }) {
  const survey = game.student.survey.value
  const part = useLoaded(() => (survey === null ? undefined : import('./survey/survey.tsx')), [survey === null])
  const phase = game.link.lobby.value?.phase
  const isFree = phase !== 'round' && game.link.state.value !== 'refused' && game.student.question.value === null
  return (
    <>
      {survey !== null && part !== null && isFree && <part.Survey game={game} survey={survey} />}
      <InPhase game={game} />
    </>
  )
}

/** Selects the student's screen for the current phase. */
function InPhase({ game }: { game: Game }) {
  const lobby = game.link.lobby.value
  const seat = game.student.seat.value
  // A student who joins mid-round has not seen the briefing.
  const briefed = useRef(false)
  const plays = lobby?.phase === 'round' && seat?.round === lobby.round
  if (lobby?.phase === 'briefing') briefed.current = true
  useEffect(() => {
    if (plays && !briefed.current) game.student.notify(texts.cameLate, 'info')
  }, [plays])
  usePreloadDebrief(plays ? seat.mission : null)
  if (game.link.state.value === 'refused') return <Refused game={game} />
  if (lobby === null) return <Waiting game={game} text={texts.connecting} />
  if ((lobby.phase === 'lobby' || lobby.phase === 'briefing') && game.student.question.value !== null)
    return (
      <div class="play">
        <Top game={game} />
        <main class="question-page">
          <h1 class="sr-only">{lobby.title}</h1>
          <QuestionAfter game={game} />
        </main>
        <LostBanner game={game} />
      </div>
    )
  switch (lobby.phase) {
    // The fog is painted once in the theme's colours, so remount when the theme changes.
    case 'lobby':
      return <Lobby key={game.theme.value} game={game} lobby={lobby} />
    case 'briefing':
      return <Briefing game={game} lobby={lobby} />
    case 'round':
      if (lobby.readback !== '') return <Waiting game={game} text={common.readback[lobby.readback]} />
      return seat !== null && plays ? (
        <Round game={game} lobby={lobby} seat={seat} />
      ) : game.place.value === null && game.student.studentId.value !== null ? (
        <Seatless game={game} />
      ) : (
        <Waiting game={game} text={texts.connecting} />
      )
    case 'debrief':
      return <Debrief game={game} lobby={lobby} />
    case 'closed':
      return <Over game={game} />
  }
}
