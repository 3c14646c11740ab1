import type { LobbyCluster } from '../../link/room/lobby-view.ts'
import { computed, effect, signal } from '@preact/signals'
import type { ReadonlySignal, Signal } from '@preact/signals'
import type { Mission } from '#shared/sim/model/scenario.ts'
import type { ToClient } from '#shared/wire/messages.ts'
import { fetchOwnWork } from '../../link/api/own-work.ts'
import { connect } from '../../link/room/connection.ts'
import type { Link } from '../../link/room/connection.ts'
import { addressOfSeat, forgetSeat, saveSeat, saveTheme, loadSeat, loadTheme } from '../../link/storage/seats.ts'
import type { SavedSeat, Theme } from '../../link/storage/seats.ts'
import { inOrder } from '../../link/room/in-order.ts'
import { missionToCome } from '../../localized/missions.ts'
import { describeRefusal } from '../../localized/refusals.ts'
import { makeDials } from './sliders.ts'
import type { Dials } from './sliders.ts'
import { makeHands } from './selection.ts'
import type { Hands } from './desk.ts'
import { makeStudent } from './student.ts'
import type { Student } from './known.ts'
import { texts } from '../../texts/play.ts'
import { updateHistoryState, showAddress } from '../../link/page/history-entry.ts'
import { setTabItem } from '../../link/storage/tab.ts'

interface OwnPlace {
  cluster: string
  node: string
  seats: LobbyCluster['seats']
}

/** The state of one student's page: its connection, what it has received, and its input state. */
export interface Game {
  readonly code: string
  readonly link: Link
  readonly student: Student
  readonly hands: Hands
  readonly dials: Dials
  /**
   * Answers an open question, or the crash prediction if `question` is null. Resolves to null, or to the reason for a
   * refusal.
   */
  answer(question: number | null, option: number, confidence: number): Promise<string | null>
  readonly theme: Signal<Theme>
  readonly name: ReadonlySignal<string>
  /** The student's cluster and node; null before clusters are formed. */
  readonly place: ReadonlySignal<OwnPlace | null>
  /** Whether a bot is playing the node although the student is connected. */
  readonly stoodIn: ReadonlySignal<boolean>
  /** Takes the node back from the bot. Any action does the same. */
  playAgain(): void
  /** Whether this is solo practice, without a class or a server. */
  readonly alone: boolean
  /** Returns the page time in ms. */
  now(): number
  /** Disposes of all effects and closes the connection. */
  close(): void
}

/**
 * Dependencies of a session, in a class or solo. `link` connects the given message handlers. `ownName` applies until
 * the server sends another name. `now` overrides the page clock.
 */
interface Parts {
  code: string
  link(on: Student['hear']): Link
  ownName(): string
  onWelcome(token: string): void
  missionOf?: (id: string) => Mission | null
  alone?: true
  now?: () => number
}

/** Creates a session and wires its model and input state to the connection. */
export function makeGame({
  code,
  link: connectIt,
  ownName,
  onWelcome,
  missionOf,
  alone,
  now = () => performance.now(),
}: Parts): Game {
  const student = makeStudent(
    now,
    () => link.resync(),
    onWelcome,
    did => hands.did(did),
    missionOf,
  )
  const link = connectIt(student.hear)
  const live = (): boolean => link.state.value === 'live'
  const warn = (text: string): void => student.notify(text, 'warning')
  const hands: Hands = makeHands({
    now,
    live,
    frozen: () => student.frozen.value,
    warn,
    act: action => link.request('act', { action }),
  })
  const dials = makeDials({ hands, live, warn, metrics: () => student.recentMetrics.value })
  const theme = signal(loadTheme())
  const place = computed<OwnPlace | null>(() => {
    const id = student.studentId.value
    for (const cluster of link.lobby.value?.clusters ?? []) {
      const own = cluster.seats.find(each => each.student === id && id !== null && id !== '')
      if (own !== undefined) return { cluster: cluster.name, node: own.node, seats: cluster.seats }
    }
    return null
  })
  // The instructor may have renamed the student.
  const name = computed(
    () => place.value?.seats.find(each => each.student === student.studentId.value)?.name ?? ownName(),
  )
  const stoodIn = computed(
    () =>
      alone !== true &&
      link.lobby.value?.phase === 'round' &&
      place.value?.seats.find(each => each.student === student.studentId.value)?.playedBy === 'bot',
  )
  const stops = [
    // A button that warns or opens a form sends no action. Tell the server that the student is active anyway.
    effect(() => {
      if (alone !== true && (hands.warned.value ?? hands.editing.value) !== null) void link.request('play', {})
    }),
    effect(() => {
      const lobby = link.lobby.value
      student.pace(lobby === null || lobby.phase !== 'round' || lobby.paused ? 0 : lobby.speed)
    }),
  ]
  const answer = (question: number | null, option: number, confidence: number): Promise<string | null> =>
    link
      .request('answer', { question, option, confidence })
      .then(given => (given.ok ? null : describeRefusal(given.reason, null)))
  return {
    code,
    link,
    student,
    hands,
    dials,
    answer,
    theme,
    name,
    place,
    stoodIn,
    playAgain: () => {
      void link.request('play', {})
    },
    alone: alone === true,
    now,
    close() {
      for (const stop of stops) stop()
      link.close()
    },
  }
}

/** Applies the session's theme to the page, and saves it in the browser. */
export function wearTheme({ theme }: Pick<Game, 'theme'>): void {
  effect(() => {
    document.documentElement.dataset['theme'] = theme.value
    saveTheme(theme.value)
  })
}

/** An ended class sends no `welcome` but still accepts work, so save the seat once the server confirms its token. */
async function saveSeatOfEndedClass(code: string, seat: SavedSeat): Promise<void> {
  if (seat.token === null) return
  showAddress(addressOfSeat(code, seat))
  if (seat.token === loadSeat(code)?.token) return
  if ((await fetchOwnWork({ code, key: seat.token })).ok) saveSeat(code, seat)
}

/** Joins a class with a stored seat, or with just a name to get a new one. */
export function startGame(code: string, storedSeat: SavedSeat): Game {
  let seat = storedSeat
  // A mission is loaded when its round begins. Server messages are queued until then.
  const needs = (name: string, message: unknown): Promise<unknown> | null =>
    name === 'self' ? missionToCome((message as ToClient['self']).mission) : null
  const proof = (): { token?: string; existingToken?: string } => {
    const beside = loadSeat(code)?.token ?? null
    return seat.token !== null ? { token: seat.token } : beside === null ? {} : { existingToken: beside }
  }
  const game = makeGame({
    code,
    ownName: () => seat.name,
    link: hear => connect(code, () => ({ role: 'student', name: seat.name, ...proof() }), inOrder(hear, needs)),
    onWelcome: token => {
      seat = { ...seat, token }
      saveSeat(code, seat)
      updateHistoryState({ seat: token })
      setTabItem('somebody-else', null)
      // The URL restores the seat on another device, or in a browser without storage.
      showAddress(addressOfSeat(code, seat))
    },
  })
  const { link, student } = game
  wearTheme(game)
  effect(() => {
    document.title = texts.pageTitle(game.place.value?.node ?? null)
  })
  effect(() => {
    const by = link.refusedBy.value
    // Forget an invalid seat so that the student can get a new one.
    if (by !== 'removed' && by !== 'badToken' && by !== 'malformed') return
    if (loadSeat(code)?.token === seat.token) forgetSeat(code)
    showAddress(addressOfSeat(code, { ...seat, token: null }))
  })
  effect(() => {
    if (link.refusedBy.value === 'ended') void saveSeatOfEndedClass(code, seat)
  })
  let wasLost = false
  effect(() => {
    const state = link.state.value
    // If the node has crashed, that notice takes priority.
    if (state === 'live' && wasLost && student.crash.peek() === null) student.notify(texts.backAgain, 'info')
    wasLost = state === 'lost' || (wasLost && state !== 'live')
  })
  return game
}
