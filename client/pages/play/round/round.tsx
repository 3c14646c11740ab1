import type { ComponentChildren } from 'preact'
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks'
import { leftAt } from '../../../link/room/connection.ts'
import type { LobbyView } from '../../../link/room/connection.ts'
import { Icon } from '../../../components/icon.tsx'
import { ClockDigits, Plate } from '../../../components/panels.tsx'
import { Stage } from '../../../components/stage/stage.tsx'
import { deskOf, emptyDesk } from '../../../model/student/actions.ts'
import type { Desk } from '../../../model/student/desk.ts'
import { createTimerTracker } from '../../../model/student/timers.ts'
import { digitOf, latinKey } from '../../../model/student/digit-key.ts'
import { sceneOf } from '../../../model/student/scene.ts'
import type { Seat } from '../../../model/student/known.ts'
import type { StageScene } from '../../../stage/scene.ts'
import { texts } from '../../../texts/play.ts'
import { Crashed } from './crashed.tsx'
import { MissionDrawing } from '../../../components/stage/mission-drawing.tsx'
import { Dock } from './dock.tsx'
import type { Game } from '../../../model/student/game.ts'
import { Explained, Glossed, Meanings } from './glossed.tsx'
import { Inbox } from './inbox.tsx'
import { QuestionSheet, pressAnswer } from './question.tsx'
import { MetricsAside, hasMetricsAside, TriedAside } from './policy.tsx'
import { Requests } from './requests.tsx'
import { RuleSheet } from './rule-card.tsx'
import { Scores } from './scores.tsx'
import { useSounds } from './sounds.ts'
import { useTick } from '../../../components/hooks/use-tick.ts'
import { StandIn } from './stand-in.tsx'
import { LostBanner, Top } from './top.tsx'
import { missionHasClients, nodeHasClients } from '../../../model/cluster/has-clients.ts'
import { inRole } from '#shared/missions/said-at.ts'
import { formatDuration, formatSecondsWithUnit } from '#shared/i18n/format.ts'
import { Asleep, ASLEEP_AFTER_MS, pressGuess } from '../asleep.tsx'
import { useKeys } from '../../../components/hooks/use-keys.ts'
import { BetCard } from '../bet.tsx'

const panelsEveryMs = 250
const clockEveryMs = 100
const timerEveryMs = 500
const leapShownMs = 8_000

function Timer({ lobby, game }: { lobby: LobbyView; game: Game }) {
  useTick(timerEveryMs)
  return (
    <span class="round-timer">
      <b>{formatDuration(leftAt(lobby, game.now()))}</b> {texts.left}
    </span>
  )
}

function OwnClock({ game }: { game: Game }) {
  useTick(clockEveryMs)
  const woke = game.student.woke.value
  const speed = game.link.lobby.value?.speed ?? 1
  return (
    <div class="own-clock">
      <ClockDigits
        valueMs={game.student.clockMs()}
        note={
          woke !== null && game.now() - woke.atMs < leapShownMs ? (
            <>
              <strong class="clock-leap">+{formatSecondsWithUnit(woke.pausedMs, 'whole')}</strong> {texts.asleep.atOnce}
            </>
          ) : (
            <>
              {texts.yourClock}
              <br />
              {speed > 1 ? texts.clockFast(speed) : texts.clockNote}
            </>
          )
        }
      />
    </div>
  )
}

/**
 * Handles keyboard shortcuts: digits trigger actions, letters answer guesses, Escape cancels and `?` opens the rules.
 */
function hearKey(event: KeyboardEvent, game: Game, desk: Desk, openRules: () => void): void {
  if (event.key === 'Escape') return game.hands.cancel()
  if (event.key === '?') return openRules()
  const digit = digitOf(event)
  if (digit === null) return pressGuess(latinKey(event))
  // While a question is open, the simulation is paused and the digits answer the question.
  if (game.student.question.value?.open === true) {
    event.preventDefault()
    if (game.hands.isSteady(digit)) pressAnswer(digit)
    return
  }
  event.preventDefault()
  if (game.stoodIn.value) game.playAgain()
  if (desk.dials.length > 0) document.querySelector<HTMLElement>(`.dials [aria-keyshortcuts="${digit}"]`)?.focus()
  else game.hands.pressNumber(desk, digit)
}

/** Shows a notice for long enough to read it. */
function Toast({ game }: { game: Game }) {
  const notice = game.student.notice.value
  const [gone, setGone] = useState<number | null>(null)
  useEffect(() => {
    if (notice === null) return
    const timer = setTimeout(() => setGone(notice.key), 2_500 + notice.text.length * 60)
    return () => clearTimeout(timer)
  }, [notice])
  const shown = notice !== null && notice.key !== gone
  return (
    <p class={shown ? `said said-${notice.kind}` : 'said'} role="status">
      {shown && notice.text}
    </p>
  )
}

/** Shows the instructor's announcement until it is dismissed. */
function Announcement({ game }: { game: Game }) {
  const { announcement } = game.student
  return (
    <div class="told" role="status">
      {announcement.value !== null && (
        <p>
          <Icon name="people" />
          <span>
            <small>{texts.instructorSays}</small>
            {announcement.value.text}
          </span>
          <button
            type="button"
            class="sheet-close"
            aria-label={texts.putAway}
            onClick={() => {
              announcement.value = null
            }}
          >
            <Icon name="cross" />
          </button>
        </p>
      )}
    </div>
  )
}

/**
 * `tools` are extra top-bar controls for solo play. `coach` is the tutorial's overlay on the stage. `isReadOnly`
 * disables sound and keyboard input, for replays.
 */
interface RoundProps {
  game: Game
  lobby: LobbyView
  seat: Seat
  tools?: ComponentChildren
  coach?: ComponentChildren
  /** Content that replaces the bet card. */
  aside?: () => ComponentChildren
  watched?: true
}

/**
 * The student's screen during a round: the inbox on the left, client requests on the right, the node's view of the
 * cluster in the middle and its own actions below.
 */
export function Round({ game, lobby, seat, tools = null, coach = null, aside, watched }: RoundProps) {
  useTick(panelsEveryMs)
  const [rulesOpen, setRulesOpen] = useState(false)
  const { student, hands } = game
  const self = { ...seat.self, clockMs: student.clockMs() }
  const crashed = student.crash.value !== null
  const desk = crashed
    ? emptyDesk(seat.mission.view(seat.self))
    : deskOf(seat.mission, self, seat.level, hands.picked.value, hands.target.value)
  const question = student.question.value
  // A layout effect, so that the controls are registered before any key can be pressed.
  useLayoutEffect(() => hands.see(desk, question?.open === true ? `question ${question.n}` : null))
  // No pause overlay while the instructor's question must be readable, or in a replay, which shows only the node's
  // screen.
  const asleepMs = student.asleepMs() ?? 0
  const isAsleep = asleepMs >= ASLEEP_AFTER_MS && question === null && watched !== true
  const timers = useMemo(createTimerTracker, [])
  useSounds(game, desk, self.clockMs, seat.level, watched !== true)
  const { glossary } = seat.mission.lesson
  const glossed = (text: string) => <Glossed text={text} glossary={glossary} />
  const nodes = self.peers.length + 1
  const hasClients = nodeHasClients(seat.mission, nodes, self.id, self.roles)
  const roleMission = useMemo(() => inRole(seat.mission, self.role), [seat.mission, self.role])
  const framed = seat.mission.drawing !== undefined
  const metricsAside = hasMetricsAside(seat)
  const openRules = useMemo(() => () => setRulesOpen(true), [])
  useKeys(event => {
    if (watched !== true) hearKey(event, game, desk, openRules)
  })

  const scene = (): StageScene => {
    const clockMs = student.clockMs()
    const now = student.seat.value ?? seat
    return sceneOf(now.self.id, now.self.peers, now.mission.view({ ...now.self, clockMs }), {
      clockMs,
      shownMs: student.shownMs(),
      flights: student.flights(),
      frozen: student.frozen.value,
      crashed: student.crash.value !== null,
      picked: hands.target.value,
      timers: timers(now.mission, { ...now.self, clockMs }, clockMs),
      framed,
      isBot: id => game.place.value?.seats.find(each => each.node === id)?.playedBy === 'bot',
    })
  }

  return (
    <div class={crashed ? 'play play-round is-crashed' : isAsleep ? 'play play-round is-asleep' : 'play play-round'}>
      <Top game={game}>
        <b>{seat.mission.title}</b>
        {!game.alone && <span class="wide-only">{texts.round(lobby.round)}</span>}
        {coach === null && <Timer lobby={lobby} game={game} />}
        {game.place.value !== null && !game.alone && (
          <span class="wide-only">{texts.cluster(game.place.value.cluster)}</span>
        )}
        {student.score.value !== null && (
          <Scores score={student.score.value} hasClients={missionHasClients(seat.mission, nodes)} />
        )}
        {lobby.paused && !game.alone && student.question.value === null && (
          <span class="stopped" role="status">
            {lobby.whyPaused === '' ? texts.stopped : texts.stoppedItself}
          </span>
        )}
        {tools}
      </Top>
      <h1 class="sr-only">{texts.youAre(seat.self.id)}</h1>
      {isAsleep && <Asleep game={game} seat={seat} forMs={asleepMs} />}
      <div class="round">
        {seat.level === 'L3' && roleMission.chart !== undefined ? (
          <TriedAside game={game} mission={roleMission} onRules={openRules} />
        ) : (
          <Inbox
            game={game}
            desk={desk}
            mission={roleMission}
            level={seat.level}
            clockMs={self.clockMs}
            onRules={openRules}
          />
        )}
        <main class="centre">
          <div class={framed ? 'world is-framed' : 'world'}>
            <Stage
              scene={scene}
              theme={game.theme.value}
              label={texts.stage(seat.self.id)}
              onPick={id => {
                if (id !== seat.self.id) hands.aim(id)
              }}
            />
            {framed && !crashed && (
              <MissionDrawing
                mission={seat.mission}
                self={self}
                request={desk.tickets.find(({ hot }) => hot)?.request ?? null}
                letter={desk.cards.find(({ state }) => state === 'hot')?.letter}
                charted={seat.level === 'L3' ? student.chart.value : undefined}
              />
            )}
            {crashed ? <Crashed game={game} speed={lobby.paused ? 0 : lobby.speed} /> : <OwnClock game={game} />}
            <Toast game={game} />
            <Announcement game={game} />
            {watched !== true && <StandIn game={game} />}
            <QuestionSheet game={game} />
            {coach}
          </div>
          {!framed && (
            <Explained label={texts.youAre(seat.self.id)}>
              <Plate
                items={[
                  { label: texts.youAreLabel, value: seat.self.id, note: game.name.value },
                  ...desk.view.statePanel.map(({ label, value, note = '', where }) => ({
                    label: glossed(label),
                    value: glossed(value),
                    note: note === '' ? null : glossed(note),
                    storedIn: where,
                  })),
                ]}
              />
            </Explained>
          )}
          <Dock game={game} desk={desk} seat={seat} clockMs={self.clockMs} crashed={crashed} />
        </main>
        {metricsAside ? (
          <MetricsAside game={game} seat={seat}>
            {aside?.()}
          </MetricsAside>
        ) : (
          <Requests
            game={game}
            desk={desk}
            clockMs={self.clockMs}
            peers={seat.self.peers}
            hasClients={hasClients}
            glossary={glossary}
          >
            {aside?.() ?? (watched !== true && <BetCard game={game} lobby={lobby} seat={seat} />)}
          </Requests>
        )}
      </div>
      <LostBanner game={game} />
      {rulesOpen && (
        <RuleSheet
          mission={roleMission}
          level={seat.level}
          hasClients={hasClients}
          onClose={() => setRulesOpen(false)}
        />
      )}
      {watched !== true && <Meanings />}
    </div>
  )
}
