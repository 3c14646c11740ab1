import type { LobbyCluster } from '../../link/room/lobby-view.ts'
import { computed, effect, signal } from '@preact/signals'
import type { ReadonlySignal, Signal } from '@preact/signals'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import type { ToClient } from '#shared/wire/messages.ts'
import { askOwnWork } from '../../link/api/own-work.ts'
import { connect } from '../../link/room/connection.ts'
import type { Link } from '../../link/room/connection.ts'
import { addressOfSeat, forgetSeat, keepSeat, keepTheme, keptSeat, keptTheme } from '../../link/storage/seats.ts'
import type { KeptSeat, Theme } from '../../link/storage/seats.ts'
import { inOrder } from '../../link/room/in-order.ts'
import { missionToCome } from '../../localized/missions.ts'
import { refusalWords } from '../../localized/refusals.ts'
import { makeDials } from './sliders.ts'
import type { Dials } from './sliders.ts'
import { makeHands } from './selection.ts'
import type { Hands } from './desk.ts'
import { makeStudent } from './student.ts'
import type { Student } from './known.ts'
import { texts } from '../../texts/play.ts'
import { keepInEntry, showAddress } from '../../link/page/history-entry.ts'
import { keepInTab } from '../../link/storage/tab.ts'

interface OwnPlace {
  cluster: string
  node: string
  seats: LobbyCluster['seats']
}

/** One student's page: the link, what it has heard, and what is in hand. */
export interface Game {
  readonly code: string
  readonly link: Link
  readonly student: Student
  readonly hands: Hands
  readonly dials: Dials
  /**
   * Answers the open question, or what the own crash asks (null); resolves to null, or to a sentence that says why it
   * does not count.
   */
  answer(question: number | null, option: number, confidence: number): Promise<string | null>
  readonly theme: Signal<Theme>
  readonly name: ReadonlySignal<string>
  /** Where the student sits; null before clusters are formed. */
  readonly place: ReadonlySignal<OwnPlace | null>
  /** The student is here, and their node plays by its rules. */
  readonly stoodIn: ReadonlySignal<boolean>
  /** They play it themselves again. An action says the same. */
  playAgain(): void
  /** Played in this page alone: no class, and no network. */
  readonly alone: boolean
  /** Page time in ms. */
  now(): number
  /** Lets go of everything, the link too. */
  close(): void
}

/**
 * What a game is made of, in a class or alone. `on`: what the page wants to hear; `ownName`: until the room says
 * another. `now`: page time, where it is not the wall's.
 */
interface Parts {
  code: string
  link(on: Student['hear']): Link
  ownName(): string
  onWelcome(token: string): void
  missionOf?: (id: string) => Scenario | null
  alone?: true
  now?: () => number
}

/** Puts a student's page together: what it heard, what is in hand, and the link that both go through. */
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
  const say = (text: string): void => student.say(text, 'warning')
  const hands: Hands = makeHands({
    now,
    live,
    frozen: () => student.frozen.value,
    say,
    act: action => link.request('act', { action }),
  })
  const dials = makeDials({ hands, live, say, figures: () => student.recentFigures.value })
  const theme = signal(keptTheme())
  const place = computed<OwnPlace | null>(() => {
    const id = student.studentId.value
    for (const cluster of link.lobby.value?.clusters ?? []) {
      const own = cluster.seats.find(each => each.student === id && id !== null && id !== '')
      if (own !== undefined) return { cluster: cluster.name, node: own.node, seats: cluster.seats }
    }
    return null
  })
  // The instructor may have given another name since.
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
    // A key that warns or opens a form sends no action. Its student is here all the same, and needs no stand-in.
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
      .then(given => (given.ok ? null : refusalWords(given.reason, null)))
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

/** The whole page is in the game's theme, which this browser keeps. */
export function wearTheme({ theme }: Pick<Game, 'theme'>): void {
  effect(() => {
    document.documentElement.dataset['theme'] = theme.value
    keepTheme(theme.value)
  })
}

/** A class that has ended welcomes nobody, and still takes work: a seat of it is kept once the server knows it. */
async function keepEndedSeat(code: string, seat: KeptSeat): Promise<void> {
  if (seat.token === null) return
  showAddress(addressOfSeat(code, seat))
  if (seat.token === keptSeat(code)?.token) return
  if ((await askOwnWork({ code, key: seat.token })).ok) keepSeat(code, seat)
}

/** Begins to play in a class with a seat that this browser keeps, or with a name that wants one. */
export function startGame(code: string, kept: KeptSeat): Game {
  let seat = kept
  // The mission is loaded when a round of it begins; what the room says meanwhile waits.
  const needs = (name: string, message: unknown): Promise<unknown> | null =>
    name === 'self' ? missionToCome((message as ToClient['self']).scenario) : null
  const proof = (): { token?: string; beside?: string } => {
    const beside = keptSeat(code)?.token ?? null
    return seat.token !== null ? { token: seat.token } : beside === null ? {} : { beside }
  }
  const game = makeGame({
    code,
    ownName: () => seat.name,
    link: hear => connect(code, () => ({ role: 'student', name: seat.name, ...proof() }), inOrder(hear, needs)),
    onWelcome: token => {
      seat = { ...seat, token }
      keepSeat(code, seat)
      keepInEntry({ seat: token })
      keepInTab('somebody-else', null)
      // The page's own address leads back to the seat: from another laptop, or in a browser that keeps nothing.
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
    // A seat that is gone must not stand in the way of a new one.
    if (by !== 'removed' && by !== 'badToken' && by !== 'malformed') return
    if (keptSeat(code)?.token === seat.token) forgetSeat(code)
    showAddress(addressOfSeat(code, { ...seat, token: null }))
  })
  effect(() => {
    if (link.refusedBy.value === 'ended') void keepEndedSeat(code, seat)
  })
  let wasLost = false
  effect(() => {
    const state = link.state.value
    // Of a node that is down there is worse to say.
    if (state === 'live' && wasLost && student.crash.peek() === null) student.say(texts.backAgain, 'info')
    wasLost = state === 'lost' || (wasLost && state !== 'live')
  })
  return game
}
