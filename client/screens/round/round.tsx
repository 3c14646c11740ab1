// The student's screen during a round, in a class, in solo play and in a replay.

import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { missionForRole } from '#shared/describe/resolve-text.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { showsRules } from '#shared/sim/model/stages.ts'
import type { Self, NodeId, Roles } from '#shared/sim/model/types.ts'
import { WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import type { Board, BoardSize } from '#shared/sim/model/view/board.ts'
import type { BoardContext, Situation } from '#shared/sim/model/view/play.ts'
import { useShortcutKeys } from '../../components/hooks/use-keys.ts'
import { useTick } from '../../components/hooks/use-tick.ts'
import { Icon } from '../../components/icon.tsx'
import { LiveBoard } from '../../components/stage/live-board.tsx'
import { formatShareServed, formatVerdict } from '#shared/describe/results.ts'
import type { LobbyView } from '../../room/lobby-view.ts'
import { digitOf, readKey, shortcutOf } from '../../model/read-key.ts'
import { guardShortcuts } from '../../model/student/board-shortcuts.ts'
import type { DecisionCardController, DecisionCardView } from '../../model/student/card-controller.ts'
import { SKIP_KEY, WAIT_KEY } from '../../model/student/option-keys.ts'
import { formatPlayer, playerNames, withPlayerNames } from '../../model/student/player-names.ts'
import type { PlayerNames } from '../../model/student/player-names.ts'
import { createPressGuard } from '../../model/student/press-guard.ts'
import type { PacingView } from '#shared/analysis/decisions/self-pacing.ts'
import type { StudentSession } from '../../model/student/student-session.ts'
import type { SeatState } from '../../model/student/student-round.ts'
import { playSound } from '../../sound/index.ts'
import { texts } from '#text/play'
import type { MissionModel } from '#shared/sim/model/mission-model.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import { PAUSE_OVERLAY_DELAY_MS, PausedOverlay, CrashedCard, CrashedOverlay } from './node-down.tsx'
import { ComplaintAlert, Announcement, PauseStatus, StandInNotice, Toast } from './notices.tsx'
import { ComplaintList, Drawer, MessageList, RuleGuide } from './drawers.tsx'
import type { DrawerSpec } from './drawers.tsx'
import { GlossaryTooltip } from './glossary-text.tsx'
import { PlayMenu } from './menu.tsx'
import type { MenuItem } from './menu.tsx'
import { PlayLayout } from './play-layout.tsx'
import { answerQuestion, QuestionSheet } from './question.tsx'
import { ClientTallyView, SituationQueue } from './queue-and-tally.tsx'
import { RoundOverCard, RoundTimer, TimeCall } from './round-timer.tsx'
import { PacingStatus, SituationCard } from './situation-card.tsx'
import { ConnectionWarning, DisconnectedBanner } from './top-bar.tsx'
import { optionOfKey } from '../../model/vote-keys.ts'
import { ErrorBoundary } from '../../components/error-boundary.tsx'

/** Returns whether clients send requests to this node. Some roles never receive any. */
const nodeHasClients = (
  mission: Pick<MissionModel, 'workload'>,
  nodeCount: number,
  id: NodeId,
  roles: Roles = {},
): boolean =>
  LEVELS.some(level => mission.workload.clientCount(nodeCount, level) > 0) &&
  (mission.workload.contactNodes?.(roles).includes(id) ?? true)

const REFRESH_MS = 200
/** A situation plays one warning sound when it has less time left than this. */
const DEADLINE_WARNING_MS = 5_000
const MESSAGES_DRAWER = 'messages'
const RULES_DRAWER = 'rules'

/** What a student can do only in a round that runs in their own browser. */
interface SoloControls {
  pause(isPaused: boolean): void
  /** Advances the round until `isDue` holds for the node's state or, if it has crashed, until it restarts. */
  skipUntil(isDue: (self: Self) => boolean): void
  /** The menu item that ends the round. */
  end: MenuItem
  /** Set in a self-paced round, which has no queue and nothing to skip. */
  pacing?: PacingView | undefined
  dismissVerdict?: () => void
}

interface RoundProps {
  game: StudentSession
  lobby: LobbyView
  seat: SeatState
  solo?: SoloControls
  /** Disables sound and input, for replays. */
  isReadOnly?: boolean
  /** Stops the board, removes every control, and calls time. */
  isOver?: boolean
}

/** Plays sounds for a new situation, an answered client, an approaching deadline and an instructor's question. */
function useRoundSounds({ student }: StudentSession, { self }: SeatState, card: DecisionCardView, isEnabled: boolean) {
  const situations = card.situation === null ? card.queue : [card.situation, ...card.queue]
  const isUrgent = ({ deadlineMs }: Situation) => deadlineMs !== null && deadlineMs - self.clockMs < DEADLINE_WARNING_MS
  const { served, declined, redirected } = student.round.tally.value
  const current = {
    keys: situations.map(({ key }) => key),
    urgentKeys: situations.filter(isUrgent).map(({ key }) => key),
    answeredCount: served + declined + redirected,
    question: student.question.value?.n,
  }
  const last = useRef(current)
  useEffect(() => {
    const previous = last.current
    last.current = current
    if (!isEnabled) return
    if (current.question !== undefined && current.question !== previous.question) playSound('freeze')
    if (student.round.isPaused.value) return
    if (current.keys.some(key => !previous.keys.includes(key))) playSound('tick')
    if (current.answeredCount > previous.answeredCount) playSound('tock')
    if (current.urgentKeys.some(key => !previous.urgentKeys.includes(key))) playSound('knock')
  })
}

/** Tracks the open drawer. A solo round is paused while one is open, and afterwards runs only if it did before. */
function useDrawer(isPaused: boolean, solo: SoloControls | undefined) {
  const [openId, setOpenId] = useState<string | null>(null)
  const shouldResume = useRef(false)
  const open = (id: string | null): void => {
    if (openId === null && id !== null) {
      shouldResume.current = !isPaused
      solo?.pause(true)
    }
    if (openId !== null && id === null && shouldResume.current) solo?.pause(false)
    setOpenId(id)
  }
  return { openId, close: () => open(null), toggle: (id: string) => open(id === openId ? null : id) }
}

function listDrawers(game: StudentSession, seat: SeatState, names: PlayerNames): DrawerSpec[] {
  const { level, self } = seat
  const mission = missionForRole(seat.mission, self.role)
  return [
    {
      id: MESSAGES_DRAWER,
      icon: 'mail',
      title: texts.messages,
      content: (
        <>
          <ComplaintList game={game} seat={seat} names={names} />
          <MessageList game={game} seat={seat} />
        </>
      ),
    },
    {
      id: RULES_DRAWER,
      icon: 'book',
      title: texts.rules,
      content: <RuleGuide mission={mission} level={level} stage={seat.stage} />,
    },
  ]
}

/**
 * Returns the names of the classmates who have kept their seats since the round's screen opened. A seat that has
 * changed hands goes by its letter, because a card may be about either student. Whoever plays alone gets no names.
 */
function usePlayerNames({ seating, isSolo }: StudentSession): PlayerNames {
  const { cluster, own, seats = [] } = seating.value ?? {}
  // A latecomer's own seat may be announced after the node's state.
  const first = useMemo(() => seats, [cluster])
  const kept = seats.filter((seat, index) => seat === own || seat.student === first[index]?.student)
  const names = playerNames(isSolo ? [] : kept)
  return useMemo(() => names, [JSON.stringify(names)])
}

/** What the other panels see while the card has failed. It is not quiet, so nothing offers to skip ahead. */
const FAILED_CARD: DecisionCardView = {
  situation: null,
  boardSituation: null,
  prompt: null,
  options: [],
  form: null,
  isRuleFolded: false,
  isReplacement: false,
  feedback: null,
  queue: [],
  isQuiet: false,
}

/** Updates the card, which several panels need. This runs the mission's code outside their error boundaries. */
function tryUpdateCard(
  cards: DecisionCardController,
  seat: SeatState,
  isCrashed: boolean,
  pacing: PacingView | undefined,
): { card: DecisionCardView; failure?: { error: unknown } } {
  try {
    return { card: cards.update(seat, isCrashed, pacing) }
  } catch (error) {
    return { card: FAILED_CARD, failure: { error } }
  }
}

/** Passes an error to the enclosing boundary. */
function Rethrow({ error }: { error: unknown }): never {
  throw error
}

/** Shows a round as one node sees it: the mission's board, and one decision at a time on the card below. */
export function RoundScreen(props: RoundProps) {
  // The key discards the state of all components together with their round.
  return <RoundPanels key={props.game.student.round} {...props} />
}

function RoundPanels({ game, lobby, seat: lastStep, solo, isOver = false, ...props }: RoundProps) {
  useTick(REFRESH_MS)
  const isReadOnly = isOver || props.isReadOnly === true
  const { student, cards } = game
  const pacing = solo?.pacing
  // The page's clock may have run a little past the moment at which the round stopped.
  const seat = {
    ...lastStep,
    self: { ...lastStep.self, clockMs: pacing?.question?.clockMs ?? student.round.clockMs() },
  }
  const showsRule = showsRules(seat.stage, pacing)
  const { mission, self } = seat
  const isCrashed = student.round.crash.value !== null
  const names = usePlayerNames(game)
  const { card, failure } = withPlayerNames(names, self.id, () => tryUpdateCard(cards, seat, isCrashed, pacing))
  const drawer = useDrawer(lobby.paused, solo)
  useRoundSounds(game, seat, card, !isReadOnly)

  const question = student.question.value
  const isQuestionOpen = question?.open === true
  // On a page that scrolls, the round starts with the board in view, and so does a question, which covers the board.
  useEffect(() => {
    if (props.isReadOnly !== true) scrollTo(0, 0)
  }, [isQuestionOpen, isOver])
  const questionGuard = useMemo(createPressGuard, [])
  useLayoutEffect(() => questionGuard.show(String(isQuestionOpen && question.n), performance.now()))
  useShortcutKeys(event => {
    if (isReadOnly) return
    const digit = digitOf(event)
    if (readKey(event) === '?') drawer.toggle(RULES_DRAWER)
    else if (readKey(event) === 'Escape') (drawer.openId === null ? cards.cancel : drawer.close)()
    else if (isQuestionOpen) {
      const option = optionOfKey(question.options, shortcutOf(event))
      if (option >= 0 && questionGuard.accepts('key', performance.now())) answerQuestion(option)
    } else if ((digit !== null || shortcutOf(event) === WAIT_KEY) && game.isBotPlaying.value) game.resumeControl()
    else if (shortcutOf(event) === SKIP_KEY && drawer.openId === null) skipAhead?.()
  })

  // The board stays at the moment of a mistake while the student reads about it.
  const mistaken = pacing?.verdict?.mistake ? pacing.verdict : null
  const draw = (size: BoardSize, explored: BoardContext['explored']): Board =>
    mission.play.board(mistaken?.self ?? self, {
      size,
      situation: mistaken?.situation ?? card.boardSituation,
      explored,
      names,
      isUnguided: !showsRule,
    })

  const situations = card.boardSituation === null ? card.queue : [card.boardSituation, ...card.queue]
  const lastFrame = useMemo(
    () => (isOver ? { packets: student.round.packets(), atMs: student.round.displayTimeMs() } : null),
    [isOver],
  )

  const hasKeys = !isReadOnly && !isQuestionOpen
  const pausedForMs = student.round.pausedForMs() ?? 0
  const isFrozen = pausedForMs >= PAUSE_OVERLAY_DELAY_MS && !isReadOnly
  const canSkip = solo !== undefined && pacing === undefined && card.isQuiet && !student.round.isPaused.value
  const skipAhead = canSkip ? () => solo.skipUntil(cards.watchForDecision()) : undefined
  const ownName = names[self.id]
  const drawers = isOver ? [] : listDrawers(game, seat, names)
  const openDrawer = drawers.find(({ id }) => id === drawer.openId)
  // A question or a drawer already says what to do in the pause that it brings.
  const isPauseShown = lobby.paused && !isOver && question === null && openDrawer === undefined
  const result = student.round.result.value
  const pauseItem: MenuItem | undefined = solo && {
    icon: lobby.paused ? 'play' : 'pause',
    label: lobby.paused ? texts.resume : texts.pause,
    onPress: () => solo.pause(!lobby.paused),
  }

  function renderCard() {
    if (isOver) return <RoundOverCard />
    if (failure !== undefined) return <Rethrow error={failure.error} />
    if (isCrashed) return <CrashedCard hasKeys={hasKeys} />
    return (
      <SituationCard
        game={game}
        seat={seat}
        names={names}
        card={card}
        showsRule={showsRule}
        pacing={pacing}
        onContinue={solo?.dismissVerdict}
        hasKeys={hasKeys}
        isSilent={isReadOnly || question !== null}
        getBoard={() => draw(WIDE_BOARD, {})}
      />
    )
  }

  return (
    <PlayLayout
      title={topicHeading(mission.id).name}
      player={ownName && formatPlayer(ownName, self.id)}
      goal={mission.play.goal}
      isFrozen={isFrozen}
      centre={!isOver && <RoundTimer lobby={lobby} nowMs={game.now()} isSilent={isReadOnly} />}
      tools={
        !isOver && (
          <>
            {result !== null && (
              <span class="live-result">
                <b>{formatVerdict(result)}</b> <span>{formatShareServed(result.availability)}</span>
              </span>
            )}
            <ConnectionWarning game={game} />
            {drawers.map(({ id, icon, title }) => (
              <button
                type="button"
                class="play-tool"
                aria-label={title}
                aria-expanded={id === drawer.openId}
                aria-keyshortcuts={id === RULES_DRAWER ? '?' : undefined}
                onClick={() => drawer.toggle(id)}
              >
                <Icon name={icon} sizePx={20} />
                <span class="play-tool-label">{title}</span>
              </button>
            ))}
            {pauseItem !== undefined && (
              <button
                type="button"
                class={isPauseShown ? 'play-tool play-resume' : 'play-tool play-pause'}
                aria-label={pauseItem.label}
                onClick={pauseItem.onPress}
              >
                <Icon name={pauseItem.icon} sizePx={20} />
                {isPauseShown && <span class="play-tool-label">{pauseItem.label}</span>}
              </button>
            )}
            <PlayMenu theme={game.theme} items={solo && pauseItem ? [pauseItem, solo.end] : []} />
          </>
        )
      }
      alerts={
        <>
          <PauseStatus lobby={lobby} isSolo={solo !== undefined} isShown={isPauseShown} />
          <ComplaintAlert
            seat={seat}
            names={names}
            complaints={student.round.tally.value.complaints}
            isReadOnly={isReadOnly}
          />
        </>
      }
      board={
        isCrashed ? (
          <CrashedOverlay game={game} speed={lobby.paused ? 0 : lobby.speed} willRestart={!isOver} />
        ) : (
          <LiveBoard
            draw={(size, explored) => guardShortcuts(draw(size, explored), seat, situations)}
            resetKey={card.situation?.key ?? ''}
            packets={() => lastFrame?.packets ?? student.round.packets()}
            nowMs={() => lastFrame?.atMs ?? student.round.displayTimeMs()}
            theme={game.theme.value}
            isDisabled={isReadOnly || mistaken !== null}
            onAction={action => withPlayerNames(names, self.id, () => cards.act(action))}
          />
        )
      }
      overlay={
        <>
          <p class="sr-only">{texts.youAre({ node: self.id })}</p>
          {isFrozen && question === null && (
            <ErrorBoundary>
              <PausedOverlay game={game} seat={seat} pausedForMs={pausedForMs} isSelfPaced={pacing !== undefined} />
            </ErrorBoundary>
          )}
          <div class="play-notices">
            {isOver && <TimeCall isAlone={game.isSolo} />}
            <DisconnectedBanner game={game} />
            <Announcement game={game} />
            {!isReadOnly && <StandInNotice game={game} />}
          </div>
          {!isOver && <Toast game={game} />}
          <QuestionSheet game={game} />
          {openDrawer !== undefined && <Drawer key={openDrawer.id} drawer={openDrawer} onClose={drawer.close} />}
          {!isReadOnly && <GlossaryTooltip />}
        </>
      }
      left={
        isOver ? null : pacing === undefined ? (
          <SituationQueue mission={mission} queue={card.queue} onNext={cards.showNext} onSkip={skipAhead} />
        ) : (
          <PacingStatus pacing={pacing} />
        )
      }
      card={renderCard()}
      right={
        nodeHasClients(mission, self.peers.length + 1, self.id, self.roles) && (
          <ClientTallyView
            tally={student.round.tally.value}
            labels={mission.play.tallyLabels}
            onShowComplaints={isReadOnly ? undefined : () => drawer.toggle(MESSAGES_DRAWER)}
            isAnimated={!isReadOnly && !student.round.isPaused.value}
          />
        )
      }
    />
  )
}
