import type { ComponentChildren } from 'preact'
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { remainingMsAt } from '../../../link/room/connection.ts'
import type { LobbyView } from '../../../link/room/connection.ts'
import { Icon } from '../../../components/icon.tsx'
import { ClockDigits, StatePanel } from '../../../components/panels.tsx'
import { Stage } from '../../../components/stage/stage.tsx'
import { buildActionPanel, emptyActionPanel } from '../../../model/student/actions.ts'
import type { ActionPanel } from '../../../model/student/action-panel.ts'
import { createTimerTracker } from '../../../model/student/timers.ts'
import { buildStudentScene } from '../../../model/student/scene.ts'
import type { SeatState } from '../../../model/student/student-types.ts'
import type { StageScene } from '../../../stage/scene.ts'
import { texts } from '../../../texts/play.ts'
import { CrashedOverlay } from './crashed.tsx'
import { MissionDrawing } from '../../../components/stage/mission-drawing.tsx'
import { ActionDock } from './dock.tsx'
import type { StudentSession } from '../../../model/student/student-session.ts'
import { GlossaryRegion, GlossaryText, GlossaryTooltip } from './glossary-text.tsx'
import { Inbox } from './inbox.tsx'
import { answerQuestionByDigit, QuestionSheet } from './question.tsx'
import { hasMetricsAside, MetricsAside, PastSettingsAside } from './policy.tsx'
import { RequestsPanel } from './requests.tsx'
import { RuleSheet } from './rule-card.tsx'
import { ResultMeters } from './result-meters.tsx'
import { playSound } from '../../../sound/index.ts'
import type { ClockMs, Level } from '#shared/sim/model/types.ts'
import { useTick } from '../../../components/hooks/use-tick.ts'
import { Button } from '../../../components/controls.tsx'
import { DisconnectedBanner, PlayTopBar } from './top-bar.tsx'
import { nodeHasClients } from '../../../model/cluster/has-clients.ts'
import { missionForRole } from '#shared/missions/resolve-text.ts'
import { formatDuration, formatSecondsWithUnit } from '#shared/i18n/format.ts'
import { PAUSE_OVERLAY_DELAY_MS, PausedOverlay, pressGuessShortcut } from '../paused-overlay.tsx'
import { useShortcutKeys } from '../../../components/hooks/use-keys.ts'
import { BetCard } from '../bet.tsx'
import { digitOf, readKey } from '../../../model/read-key.ts'

/** A request plays one warning sound when it has less time left than this. */
const DEADLINE_WARNING_MS = 5_000

/**
 * Plays sounds for a new message, an answered request, an approaching deadline and a new question. At help level L3
 * only questions play a sound, since the node handles everything else automatically.
 */
function useRoundSounds(
  game: StudentSession,
  controls: ActionPanel,
  clockMs: ClockMs,
  level: Level,
  isEnabled: boolean,
): void {
  const { student } = game
  const last = useRef({ lastMessageId: 0, lastOutcomeKey: 0, warnedRequests: new Set<number>(), questionId: 0 })
  const lastMessageId = Math.max(0, ...controls.cards.map(card => card.message.n))
  const lastOutcomeKey = student.outcomes.value[0]?.key ?? 0
  const questionId = student.question.value?.n ?? 0
  const urgentRequests = controls.tickets
    .filter(({ request }) => request.deadlineAtMs - clockMs < DEADLINE_WARNING_MS)
    .map(({ request }) => request.n)
  useEffect(() => {
    if (!isEnabled) return
    const previous = last.current
    const newlyUrgent = urgentRequests.filter(n => !previous.warnedRequests.has(n))
    if (!student.isPaused.value && level !== 'L3') {
      if (lastMessageId > previous.lastMessageId && previous.lastMessageId > 0) playSound('tick')
      if (
        lastOutcomeKey !== previous.lastOutcomeKey &&
        student.outcomes.value[0]?.kind !== 'expired' &&
        lastOutcomeKey !== 0
      )
        playSound('tock')
      if (newlyUrgent.length > 0) playSound('knock')
    }
    if (questionId !== 0 && questionId !== previous.questionId) playSound('freeze')
    last.current = {
      lastMessageId: Math.max(lastMessageId, previous.lastMessageId),
      lastOutcomeKey,
      warnedRequests: new Set(urgentRequests),
      questionId,
    }
  })
}

/**
 * Shows that a bot has taken over the student's node, with a button to take it back. Any action shortcut does so too.
 */
function StandInNotice({ game }: { game: StudentSession }) {
  return (
    <div class="stand-in" role="status">
      {game.isBotPlaying.value && (
        <p>
          <Icon name="bot" />
          <span>
            <b>{texts.standIn.title}</b>
            {texts.standIn.how}
          </span>
          <Button onClick={game.resumeControl}>{texts.standIn.button}</Button>
        </p>
      )}
    </div>
  )
}

const PANELS_REFRESH_MS = 250
const CLOCK_REFRESH_MS = 100
const TIMER_REFRESH_MS = 500
const CLOCK_JUMP_NOTE_MS = 8_000

function RoundTimer({ lobby, game }: { lobby: LobbyView; game: StudentSession }) {
  useTick(TIMER_REFRESH_MS)
  return (
    <span class="round-timer">
      <b>{formatDuration(remainingMsAt(lobby, game.now()))}</b> {texts.left}
    </span>
  )
}

function OwnClock({ game }: { game: StudentSession }) {
  useTick(CLOCK_REFRESH_MS)
  const resume = game.student.lastResume.value
  const speed = game.link.lobby.value?.speed ?? 1
  return (
    <div class="own-clock">
      <ClockDigits
        valueMs={game.student.clockMs()}
        note={
          resume !== null && game.now() - resume.atMs < CLOCK_JUMP_NOTE_MS ? (
            <>
              <strong class="clock-leap">+{formatSecondsWithUnit(resume.pausedMs, 'whole')}</strong>{' '}
              {texts.asleep.atOnce}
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
 * Handles keyboard shortcuts: digits trigger actions, letters answer a bet or the paused overlay's question, Escape
 * cancels and `?` opens the rules.
 */
function handleShortcut(
  event: KeyboardEvent,
  game: StudentSession,
  controls: ActionPanel,
  openRules: () => void,
): void {
  if (readKey(event) === 'Escape') return game.controller.cancel()
  if (readKey(event) === '?') return openRules()
  const digit = digitOf(event)
  if (digit === null) return pressGuessShortcut(readKey(event))
  // While a question is open, the simulation is paused and the digits answer the question.
  if (game.student.question.value?.open === true) {
    event.preventDefault()
    if (game.controller.isShortcutStable(digit)) answerQuestionByDigit(digit)
    return
  }
  event.preventDefault()
  if (game.isBotPlaying.value) game.resumeControl()
  if (controls.sliders.length > 0) document.querySelector<HTMLElement>(`.dials [aria-keyshortcuts="${digit}"]`)?.focus()
  else game.controller.pressNumber(controls, digit)
}

/** Shows a notice for long enough to read it. */
function Toast({ game }: { game: StudentSession }) {
  const notice = game.student.notice.value
  const [dismissedKey, setDismissedKey] = useState<number | null>(null)
  useEffect(() => {
    if (notice === null) return
    const timer = setTimeout(() => setDismissedKey(notice.key), 2_500 + notice.text.length * 60)
    return () => clearTimeout(timer)
  }, [notice])
  const isVisible = notice !== null && notice.key !== dismissedKey
  return (
    <p class={isVisible ? `said said-${notice.kind}` : 'said'} role="status">
      {isVisible && notice.text}
    </p>
  )
}

/** Shows the instructor's announcement until it is dismissed. */
function Announcement({ game }: { game: StudentSession }) {
  const { announcement } = game.student
  return (
    <div class="told" role="status">
      {announcement.value !== null && (
        <p>
          <Icon name="people" />
          <span>
            <small>{texts.instructorMessage}</small>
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
  game: StudentSession
  lobby: LobbyView
  seat: SeatState
  tools?: ComponentChildren
  coach?: ComponentChildren
  /** Content that replaces the bet card. */
  aside?: () => ComponentChildren
  isReadOnly?: true
}

/**
 * The student's screen during a round: the inbox on the left, client requests on the right, the node's view of the
 * cluster in the middle and its own actions below.
 */
export function RoundScreen({ game, lobby, seat, tools = null, coach = null, aside, isReadOnly }: RoundProps) {
  useTick(PANELS_REFRESH_MS)
  const [rulesOpen, setRulesOpen] = useState(false)
  const { student, controller } = game
  const self = { ...seat.self, clockMs: student.clockMs() }
  const crashed = student.crash.value !== null
  const controls = crashed
    ? emptyActionPanel(seat.mission.view.student(seat.self))
    : buildActionPanel(seat.mission, self, seat.level, controller.selection.value, controller.target.value)
  const question = student.question.value
  // A layout effect, so that the controls are registered before any key can be pressed.
  useLayoutEffect(() => controller.observe(controls, question?.open === true ? `question ${question.n}` : null))
  // No pause overlay while the instructor's question must be readable, or in a replay, which shows only the node's
  // screen.
  const pausedMs = student.pausedForMs() ?? 0
  const showsPauseOverlay = pausedMs >= PAUSE_OVERLAY_DELAY_MS && question === null && isReadOnly !== true
  const timers = useMemo(createTimerTracker, [])
  useRoundSounds(game, controls, self.clockMs, seat.level, isReadOnly !== true)
  const { glossary } = seat.mission.lesson
  const withGlossary = (text: string) => <GlossaryText text={text} glossary={glossary} />
  const nodes = self.peers.length + 1
  const hasClients = nodeHasClients(seat.mission, nodes, self.id, self.roles)
  const roleMission = useMemo(() => missionForRole(seat.mission, self.role), [seat.mission, self.role])
  const hasDrawing = seat.mission.view.drawing !== undefined
  const metricsAside = hasMetricsAside(seat)
  const openRules = useMemo(() => () => setRulesOpen(true), [])
  useShortcutKeys(event => {
    if (isReadOnly !== true) handleShortcut(event, game, controls, openRules)
  })

  const scene = (): StageScene => {
    const clockMs = student.clockMs()
    const currentSeat = student.seat.value ?? seat
    return buildStudentScene(
      currentSeat.self.id,
      currentSeat.self.peers,
      currentSeat.mission.view.student({ ...currentSeat.self, clockMs }),
      {
        clockMs,
        displayTimeMs: student.displayTimeMs(),
        packets: student.packets(),
        frozen: student.isPaused.value,
        crashed: student.crash.value !== null,
        selectedPeer: controller.target.value,
        timers: timers(currentSeat.mission, { ...currentSeat.self, clockMs }, clockMs),
        isFramed: hasDrawing,
        isBot: id => game.seating.value?.seats.find(seatInfo => seatInfo.node === id)?.playedBy === 'bot',
      },
    )
  }

  return (
    <div
      class={
        crashed ? 'play play-round is-crashed' : showsPauseOverlay ? 'play play-round is-asleep' : 'play play-round'
      }
    >
      <PlayTopBar game={game}>
        <b>{seat.mission.title}</b>
        {!game.isSolo && <span class="wide-only">{texts.round(lobby.round)}</span>}
        {coach === null && <RoundTimer lobby={lobby} game={game} />}
        {game.seating.value !== null && !game.isSolo && (
          <span class="wide-only">{texts.cluster(game.seating.value.cluster)}</span>
        )}
        {student.result.value !== null && <ResultMeters result={student.result.value} />}
        {lobby.paused && !game.isSolo && student.question.value === null && (
          <span class="stopped" role="status">
            {lobby.pauseReason === '' ? texts.stopped : texts.stoppedItself}
          </span>
        )}
        {tools}
      </PlayTopBar>
      <h1 class="sr-only">{texts.youAre(seat.self.id)}</h1>
      {showsPauseOverlay && <PausedOverlay game={game} seat={seat} pausedForMs={pausedMs} />}
      <div class="round">
        {seat.level === 'L3' && roleMission.view.chart !== undefined ? (
          <PastSettingsAside game={game} mission={roleMission} onRules={openRules} />
        ) : (
          <Inbox
            game={game}
            controls={controls}
            mission={roleMission}
            level={seat.level}
            clockMs={self.clockMs}
            onRules={openRules}
          />
        )}
        <main class="centre">
          <div class={hasDrawing ? 'world is-framed' : 'world'}>
            <Stage
              scene={scene}
              theme={game.theme.value}
              label={texts.stage(seat.self.id)}
              onPick={id => {
                if (id !== seat.self.id) controller.togglePeer(id)
              }}
            />
            {hasDrawing && !crashed && (
              <MissionDrawing
                mission={seat.mission}
                self={self}
                request={controls.tickets.find(({ isActive }) => isActive)?.request ?? null}
                message={controls.cards.find(({ state }) => state === 'hot')?.message}
                chartData={seat.level === 'L3' ? student.chart.value : undefined}
              />
            )}
            {crashed ? <CrashedOverlay game={game} speed={lobby.paused ? 0 : lobby.speed} /> : <OwnClock game={game} />}
            <Toast game={game} />
            <Announcement game={game} />
            {isReadOnly !== true && <StandInNotice game={game} />}
            <QuestionSheet game={game} />
            {coach}
          </div>
          {!hasDrawing && (
            <GlossaryRegion label={texts.youAre(seat.self.id)}>
              <StatePanel
                items={[
                  { label: texts.youAreLabel, value: seat.self.id, note: game.name.value },
                  ...controls.view.statePanel.map(({ label, value, note = '', where }) => ({
                    label: withGlossary(label),
                    value: withGlossary(value),
                    note: note === '' ? null : withGlossary(note),
                    storedIn: where,
                  })),
                ]}
              />
            </GlossaryRegion>
          )}
          <ActionDock game={game} controls={controls} seat={seat} clockMs={self.clockMs} crashed={crashed} />
        </main>
        {metricsAside ? (
          <MetricsAside game={game} seat={seat}>
            {aside?.()}
          </MetricsAside>
        ) : (
          <RequestsPanel
            game={game}
            controls={controls}
            clockMs={self.clockMs}
            peers={seat.self.peers}
            hasClients={hasClients}
            glossary={glossary}
          >
            {aside?.() ?? (isReadOnly !== true && <BetCard game={game} lobby={lobby} seat={seat} />)}
          </RequestsPanel>
        )}
      </div>
      <DisconnectedBanner game={game} />
      {rulesOpen && (
        <RuleSheet
          mission={roleMission}
          level={seat.level}
          hasClients={hasClients}
          onClose={() => setRulesOpen(false)}
        />
      )}
      {isReadOnly !== true && <GlossaryTooltip />}
    </div>
  )
}
