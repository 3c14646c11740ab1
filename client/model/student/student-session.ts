import type { LobbySeat } from '../../room/lobby-view.ts'
import { computed, signal } from '@preact/signals'
import type { ReadonlySignal, Signal } from '@preact/signals'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { MessagesToClient, NamesakeChoice } from '#shared/wire/messages.ts'
import { fetchOwnWork } from '../../api/own-work.ts'
import { recoverSeat } from '../../api/recover-seat.ts'
import { preload } from '../../loader/lazy-import.ts'
import { connectToRoom } from '../../room/connection.ts'
import type { RoomConnection } from '../../room/connection.ts'
import {
  deleteSeat,
  saveSeat,
  saveTheme,
  loadSeat,
  loadTheme,
  parseSeatHash,
  formatSeatHash,
} from '../../storage/seats.ts'
import { playUrl } from '../../navigation/seat-urls.ts'
import type { SavedSeat, Theme } from '../../storage/seats.ts'
import { withPrerequisites } from '../../room/ordered-handlers.ts'
import { waitForMission } from '../../loader/missions.ts'
import { createActionQueue } from './action-queue.ts'
import type { ActionQueue } from './action-queue.ts'
import { createDecisionCardController } from './card-controller.ts'
import type { DecisionCardController } from './card-controller.ts'
import { createStudentModel } from './student.ts'
import type { StudentModel } from './student.ts'
import type { StudentRound } from './student-round.ts'
import { texts } from '#text/play'
import { getHistoryState, isTrialPage, updateHistoryState, replaceUrl } from '../../storage/history-entry.ts'
import { deleteStudentWork } from '../../storage/student-data.ts'
import { setTabItem } from '../../storage/tab-storage.ts'
import { setUrlCredential, takeUrlCredential } from '../../storage/url-credential.ts'
import { guardedEffect } from '../../boot/report-errors.ts'
import { classTimeMs } from '../../room/class-time.ts'

interface OwnSeating {
  cluster: string
  node: string
  /** The student's own entry in `seats`. */
  own: LobbySeat
  seats: LobbySeat[]
}

/** The state of one student's page: its connection, what it has received, and its input state. */
export interface StudentSession {
  readonly code: string
  readonly link: RoomConnection
  readonly student: StudentModel
  /** Like `cards`, it is replaced together with `student.round`. */
  readonly actions: ActionQueue
  readonly cards: DecisionCardController
  readonly theme: Signal<Theme>
  readonly name: ReadonlySignal<string>
  /** Returns the token with which the page joins, or null if it has none. */
  token(): string | null
  /** The student's cluster and node; null before clusters are formed. */
  readonly seating: ReadonlySignal<OwnSeating | null>
  /** Whether the student is on the class list, and so has a personal link. */
  readonly isListed: ReadonlySignal<boolean>
  /** Whether a bot is playing the node although the student is connected. */
  readonly isBotPlaying: ReadonlySignal<boolean>
  /** Takes the node back from the bot. Any action does the same. */
  resumeControl(): void
  /** Whether this is solo practice, without a class or a server. */
  readonly isSolo: boolean
  /** Returns the page time in ms by which the round is extrapolated: `performance.now()`, or the session's clock. */
  now(): number
  /** Disposes of all effects and closes the connection. */
  close(): void
}

/**
 * Dependencies of a session, in a class or solo. `link` connects the given message handlers. `ownName` applies until
 * the server sends another name. `now` overrides the page clock, and `animationNow` overrides it again for animations
 * and presses.
 */
interface SessionOptions {
  code: string
  link(handlers: StudentModel['handlers']): RoomConnection
  ownName(): string
  token?: () => string | null
  onWelcome(token: string, isListed: boolean): void
  missionOf?: (id: string) => Mission | null
  isSolo?: true
  now?: () => number
  animationNow?: () => number
}

/** Creates a session and wires its model and input state to the connection. */
export function createStudentSession({
  code,
  link: connectLink,
  ownName,
  token = () => null,
  onWelcome,
  missionOf,
  isSolo,
  now = () => performance.now(),
  animationNow = now,
}: SessionOptions): StudentSession {
  const isListed = signal(false)
  const student = createStudentModel(
    now,
    () => link.resync(),
    (welcomeToken, isOnList) => {
      isListed.value = isOnList
      onWelcome(welcomeToken, isOnList)
    },
    (outcome, verdict) => {
      const { actions, cards } = controls.peek()
      actions.handleOutcome(outcome, verdict)
      cards.handleOutcome(outcome)
    },
    missionOf,
    animationNow,
  )
  const link = connectLink(student.handlers)
  const ruleStreaks = new Map<string, number>()
  const controls = computed(() => createControls(student.round))
  const theme = signal(loadTheme())
  const seating = computed<OwnSeating | null>(() => {
    const id = student.studentId.value
    for (const cluster of link.lobby.value?.clusters ?? []) {
      const own = cluster.seats.find(seat => seat.student === id && id !== null && id !== '')
      if (own !== undefined) return { cluster: cluster.name, node: own.node, own, seats: cluster.seats }
    }
    return null
  })
  // The instructor may have renamed the student.
  const name = computed(() => seating.value?.own.name ?? ownName())
  const isBotPlaying = computed(
    () => isSolo !== true && link.lobby.value?.phase === 'round' && seating.value?.own.playedBy === 'bot',
  )
  const stopFollowingSpeed = guardedEffect(() => {
    const lobby = link.lobby.value
    // A page without a connection cannot know whether the round still runs.
    const isRunning = lobby?.phase === 'round' && !lobby.paused && link.state.value === 'live'
    student.setSpeed(isRunning ? lobby.speed : 0)
  })

  function createControls(round: StudentRound): Pick<StudentSession, 'actions' | 'cards'> {
    const isLive = (): boolean => link.state.value === 'live' && student.round === round
    const warn = (text: string): void => round.notify(text, 'warning')
    const actions = createActionQueue({
      isLive,
      warn,
      act: action => link.request('act', { round: round.number, action }),
    })
    // A button that warns or opens a form sends no action. Tell the server that the student is active anyway.
    const onActivity = (): void => void link.request('play', {})
    return {
      actions,
      cards: createDecisionCardController({ now: animationNow, actions, onActivity, ruleStreaks }),
    }
  }

  return {
    code,
    link,
    student,
    get actions() {
      return controls.value.actions
    },
    get cards() {
      return controls.value.cards
    },
    theme,
    name,
    token,
    seating,
    isListed,
    isBotPlaying,
    resumeControl: () => {
      void link.request('play', {})
    },
    isSolo: isSolo === true,
    now,
    close() {
      stopFollowingSpeed()
      link.close()
    },
  }
}

/** Applies the session's theme to the page, and saves it in the browser. */
export function applyTheme({ theme }: Pick<StudentSession, 'theme'>): void {
  guardedEffect(() => {
    document.documentElement.dataset['theme'] = theme.value
    saveTheme(theme.value)
  })
}

/**
 * Stores a seat that the server has accepted. The history entry holds it too, so that a reload works without storage
 * and with two seats in one browser. It omits a saved personal link, to which the next user could go back.
 */
async function rememberSeat(code: string, seat: { name: string; token: string }, isListed: boolean): Promise<void> {
  if (isTrialPage()) return
  const heldToken = loadSeat(code)?.token ?? null
  const isFirstJoin = getHistoryState().seat !== seat.token
  const isFromUrl = parseSeatHash(takeUrlCredential())?.token === seat.token
  updateHistoryState({ seat: seat.token })
  // A tab that reconnects or reloads must not undo a sign-in that has happened in another tab since.
  if (heldToken === null || heldToken === seat.token || (isFirstJoin && !isFromUrl)) saveSeat(code, seat)
  else if (isFirstJoin) await preload(async () => (await import('../../api/identities.ts')).switchStudent(code, seat))
  setUrlCredential(isListed && loadSeat(code)?.token === seat.token ? '' : formatSeatHash(seat))
  replaceUrl(playUrl(code, seat.name, true))
}

/**
 * Saves the seat of a class that has ended, once the server confirms its token. Such a class still accepts work, but
 * does not send the `welcome` message that normally saves the seat.
 */
async function saveSeatOfEndedClass(code: string, { name, token }: SavedSeat): Promise<void> {
  if (token === null) return
  const own = await fetchOwnWork({ code, key: token })
  if (own.ok) await rememberSeat(code, { name, token }, own.value.isListed)
}

/** Joins a class with a stored seat, or with just a name to get a new one. */
export function joinClass(code: string, storedSeat: SavedSeat): StudentSession {
  let seat = storedSeat
  // A mission is loaded when its round begins. Server messages are queued until then.
  const pendingLoad = (name: string, message: unknown): Promise<unknown> | null =>
    name === 'self' ? waitForMission((message as MessagesToClient['self']).mission) : null
  const credentials = (): { token?: string; existingToken?: string; namesake?: NamesakeChoice } => {
    if (seat.token !== null) return { token: seat.token }
    const existingToken = loadSeat(code)?.token ?? null
    const { isNamesake } = getHistoryState()
    return {
      ...(existingToken !== null && { existingToken }),
      ...(isNamesake !== false && { namesake: isNamesake === true ? 'claim' : 'ask' }),
    }
  }
  const session = createStudentSession({
    code,
    now: classTimeMs,
    animationNow: () => performance.now(),
    ownName: () => seat.name,
    token: () => seat.token,
    link: handlers =>
      connectToRoom(
        code,
        () => ({ role: 'student', name: seat.name, ...credentials() }),
        withPrerequisites(handlers, pendingLoad),
      ),
    onWelcome: (token, isListed) => {
      seat = { ...seat, token }
      void rememberSeat(code, { ...seat, token }, isListed)
      setTabItem('somebody-else', null)
    },
  })
  const { link, student } = session
  applyTheme(session)
  guardedEffect(() => {
    document.title = texts.pageTitle({ node: session.seating.value?.node ?? null })
  })
  guardedEffect(() => {
    const refusalCode = link.refusedBy.value
    if (refusalCode === 'removed') {
      if (loadSeat(code)?.token === seat.token) deleteSeat(code)
      setUrlCredential('')
      const id = student.studentId.peek()
      if (id !== null) deleteStudentWork(code, id)
    }
    if (refusalCode !== 'badToken' && refusalCode !== 'malformed') return
    // A reload goes back to the saved seat. That stays, because a server on the wrong data refuses valid tokens too.
    if (typeof loadSeat(code)?.token === 'string') setUrlCredential('')
    void recoverSeat(code, seat.token).then(isRecovered => isRecovered && location.reload())
  })
  guardedEffect(() => {
    if (link.refusedBy.value === 'ended') void saveSeatOfEndedClass(code, seat)
  })
  let wasLost = false
  guardedEffect(() => {
    const state = link.state.value
    // If the node has crashed, that notice takes priority.
    if (state === 'live' && wasLost && student.round.crash.peek() === null) student.notify(texts.backAgain, 'info')
    wasLost = state === 'lost' || (wasLost && state !== 'live')
  })
  return session
}
