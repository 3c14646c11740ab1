import { describeRefusal } from '#shared/describe/refusals.ts'
import type { RoundResult } from '#shared/sim/model/results.ts'
import { signal } from '@preact/signals'
import { applyPatch } from 'fast-json-patch'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ClockMs, Level, MissionTypes, Self, Stage } from '#shared/sim/model/types.ts'
import { addToTally, EMPTY_TALLY } from '#shared/seat/client-tally.ts'
import type { PressVerdict, VisibleFact } from '#shared/seat/visibility.ts'
import { texts } from '#text/play'
import type { StagePacket } from '../../phaser/scene.ts'
import type { MessagesToClient } from '#shared/wire/messages.ts'
import { createPacketAnimations } from './packet-animations.ts'

/**
 * A node's local clock as shown to its student. It is synchronised at every step and extrapolated in between. It never
 * runs backwards within a round, even if a step arrives late.
 */
export interface NodeClock {
  /** Records the clock value that the node reported. */
  sync(clockMs: ClockMs, pageMs: number): void
  /** Sets the speed from now on; 0 stops the clock. */
  setSpeed(speed: number, pageMs: number): void
  /** Lets the clock go back. */
  reset(): void
  at(pageMs: number): ClockMs
}

export function createNodeClock(): NodeClock {
  let syncedMs = 0
  let syncedAtPageMs = 0
  let speed = 0
  let displayedMs = 0
  const extrapolate = (pageMs: number): ClockMs => syncedMs + Math.max(0, pageMs - syncedAtPageMs) * speed
  return {
    sync(clockMs, pageMs) {
      syncedMs = clockMs
      syncedAtPageMs = pageMs
    },
    setSpeed(next, pageMs) {
      syncedMs = extrapolate(pageMs)
      syncedAtPageMs = pageMs
      speed = next
    },
    reset() {
      displayedMs = 0
    },
    at(pageMs) {
      displayedMs = Math.max(displayedMs, Math.round(extrapolate(pageMs)))
      return displayedMs
    },
  }
}

export const REQUEST_OUTCOMES_MAX = 6
const OPERATIONS_MAX = 64
const ANSWER_LABELS_MAX = 64

/** The node's state as of its last step. */
export interface SeatState {
  round: number
  mission: Mission
  level: Level
  stage?: Stage | undefined
  self: Self
}
/** How a client request ended. `key` is unique. */
interface RequestOutcome {
  key: number
  kind: 'replied' | 'redirected' | 'expired'
  command: string
  text: string
  clockMs: ClockMs
}
interface StudentNotice {
  key: number
  text: string
  kind: 'info' | 'warning'
}
/** A crashed node. `backInMs` is the time until its restart as of page time `receivedAtMs`, or null if unknown. */
export interface CrashState {
  backInMs: number | null
  receivedAtMs: number
}

/**
 * The result of the student's queued actions: the node performed this one, refused the oldest, has none left, or is
 * paused with these waiting.
 */
export type ActionOutcome =
  | MissionTypes['action']
  | 'refused'
  | 'nothing left'
  | { waiting: readonly MissionTypes['action'][] }

export type Handlers<Name extends keyof MessagesToClient> = { [K in Name]: (message: MessagesToClient[K]) => void }
export type RoundMessage = 'step' | 'frozen' | 'crashed' | 'recordings' | 'result'

/** See `createStudentModel`. */
interface PageCallbacks {
  now: () => number
  animationNow: () => number
  onGap: () => void
  onActionOutcome: (outcome: ActionOutcome, verdict?: PressVerdict) => void
}

/**
 * What a student's page knows about one round. It owns the round's mission and all state that depends on it. The next
 * round gets a new object.
 */
export class StudentRound {
  readonly number: number
  readonly missionId: string
  readonly seat = signal<SeatState | null>(null)
  readonly outcomes = signal<readonly RequestOutcome[]>([])
  /** What has become of the node's clients since the round began. */
  readonly tally = signal(EMPTY_TALLY)
  /** The label of the button that the student pressed for each message, by message number. */
  readonly answerLabels = new Map<number, string>()
  readonly isPaused = signal(false)
  /** When the node last resumed, in page time, and how long it was paused, in simulated ms. */
  readonly lastResume = signal<{ atMs: number; pausedMs: number } | null>(null)
  readonly crash = signal<CrashState | null>(null)
  /** The recordings in which the student had a seat. Empty until the round is over. */
  readonly recordings = signal<MessagesToClient['recordings']['recordings']>([])
  /** The latest transient notice. */
  readonly notice = signal<StudentNotice | null>(null)
  /** The cluster's result, if the student may see it. */
  readonly result = signal<RoundResult | null>(null)
  /** Whether a student has pressed anything at this node, as far as its recent facts tell. */
  hasPresses = false
  readonly #page: PageCallbacks
  readonly #clock = createNodeClock()
  /** Measures how long the node has been paused. */
  readonly #stopwatch = createNodeClock()
  readonly #operations = new Map<number, string>()
  readonly #packets = createPacketAnimations()
  #count = 0
  #pausedAtMs = 0
  #speed = 0

  constructor(number: number, missionId: string, page: PageCallbacks) {
    this.number = number
    this.missionId = missionId
    this.#page = page
  }

  /** Returns the time of the board's animations, frozen while the node is paused. */
  displayTimeMs(): number {
    return this.isPaused.value ? this.#pausedAtMs : this.#page.animationNow()
  }

  clockMs(): ClockMs {
    return this.#clock.at(this.#page.now())
  }

  /** Returns how long the node has been paused, in simulated ms, or null if it is running. */
  pausedForMs(): number | null {
    return this.isPaused.value ? this.#stopwatch.at(this.#page.now()) : null
  }

  /** Returns the packets for the stage, timed by `displayTimeMs`. */
  packets(): StagePacket[] {
    return this.#packets.at(this.displayTimeMs())
  }

  notify(text: string, kind: StudentNotice['kind']): void {
    this.notice.value = { key: ++this.#count, text, kind }
  }

  /** Sets the simulation speed; 0 while the round is paused. */
  setSpeed(speed: number): void {
    this.#speed = speed
    this.#updateClockSpeeds()
  }

  #updateClockSpeeds(): void {
    this.#clock.setSpeed(this.isPaused.value || this.crash.value !== null ? 0 : this.#speed, this.#page.now())
    this.#stopwatch.setSpeed(this.#speed, this.#page.now())
  }

  #setPaused(shouldPause: boolean, forMs = 0): void {
    if (shouldPause === this.isPaused.value) return
    if (shouldPause) this.#pausedAtMs = this.#page.animationNow()
    this.#stopwatch.reset()
    this.#stopwatch.sync(forMs, this.#page.now())
    this.isPaused.value = shouldPause
    this.#updateClockSpeeds()
  }

  #recordOutcome(kind: RequestOutcome['kind'], request: number, text: string, clockMs: ClockMs): void {
    this.outcomes.value = [
      { key: ++this.#count, kind, command: this.#operations.get(request) ?? texts.aRequest, text, clockMs },
      ...this.outcomes.value,
    ].slice(0, REQUEST_OUTCOMES_MAX)
  }

  /** Applies a visible fact. Only live facts are animated and announced, not the history in a snapshot. */
  #applyFact(current: SeatState, item: VisibleFact, isLive: boolean): void {
    if (isLive) this.tally.value = addToTally(current.mission, this.tally.value, item)
    switch (item.kind) {
      case 'requested': {
        const command = current.mission.view.describeRequest(current.self, {
          n: item.request,
          operation: item.operation,
          atMs: item.atMs,
          deadlineAtMs: item.atMs,
        })
        return setBounded(this.#operations, item.request, command, OPERATIONS_MAX)
      }
      case 'acted': {
        this.hasPresses ||= item.rule === null
        if (isLive && item.rule === null) this.#page.onActionOutcome(item.action, item.verdict)
        const label = current.mission.protocol.actions[item.action.kind]?.label(current.self)
        return item.rule === null && item.action.message !== undefined && label !== undefined
          ? setBounded(this.answerLabels, item.action.message, label, ANSWER_LABELS_MAX)
          : undefined
      }
      case 'sent':
      case 'delivered':
        return isLive ? this.#packets.add(current, item, this.#page.animationNow()) : undefined
      case 'replied':
        return this.#recordOutcome('replied', item.request, current.mission.view.describeReply(item.reply), item.atMs)
      case 'redirected':
        return this.#recordOutcome('redirected', item.request, texts.redirectedTo({ node: item.to }), item.atMs)
      case 'expired':
        return this.#recordOutcome('expired', item.request, texts.ranOut, item.atMs)
      case 'refused':
        if (!isLive) return
        this.#page.onActionOutcome('refused')
        return this.notify(describeRefusal(item.reason, current.mission), 'warning')
      case 'resumed':
        if (!isLive) return
        this.lastResume.value = { atMs: this.#page.now(), pausedMs: item.pausedMs }
        return this.notify(texts.asleep.woke({ pausedMs: item.pausedMs }), 'info')
      case 'restarted':
        return isLive ? this.notify(texts.restarted, 'info') : undefined
      case 'stored':
      case 'timer':
      case 'crashed':
        return
    }
  }

  /** Replaces the node's state. `mission` is the one with `missionId`, which may have had to load first. */
  applySnapshot(mission: Mission, snapshot: MessagesToClient['self']): void {
    this.#clock.reset()
    this.#operations.clear()
    this.answerLabels.clear()
    this.#packets.clear()
    this.outcomes.value = []
    this.tally.value = snapshot.tally
    this.#page.onActionOutcome(
      snapshot.pause === undefined ? 'nothing left' : { waiting: snapshot.pause.queuedActions },
    )
    const current: SeatState = {
      round: snapshot.round,
      mission,
      level: snapshot.level,
      stage: snapshot.stage,
      self: snapshot.self,
    }
    for (const item of snapshot.visibleFacts) this.#applyFact(current, item, false)
    for (const item of snapshot.self.requests)
      if (!this.#operations.has(item.n)) this.#operations.set(item.n, mission.view.describeRequest(snapshot.self, item))
    if (this.crash.value !== null && snapshot.crashed === null) this.notify(texts.restarted, 'info')
    this.crash.value =
      snapshot.crashed === null ? null : { backInMs: snapshot.crashed.restartInMs, receivedAtMs: this.#page.now() }
    this.isPaused.value = false
    this.lastResume.value = null
    this.#setPaused(snapshot.frozen, snapshot.pause?.forMs)
    this.#clock.sync(snapshot.self.clockMs, this.#page.now())
    this.#updateClockSpeeds()
    this.seat.value = current
  }

  readonly handlers: Handlers<RoundMessage> = {
    step: message => {
      const before = this.seat.value
      if (before === null) return this.#page.onGap()
      let self: Self
      // Do not mutate the old `self`: a render may be using it.
      try {
        self = applyPatch(before.self, message.patch, true, false).newDocument
      } catch {
        return this.#page.onGap()
      }
      this.#setPaused(false)
      const current = { ...before, self }
      this.#clock.sync(message.clockMs, this.#page.now())
      for (const item of message.visibleFacts) this.#applyFact(current, item, true)
      if (message.visibleFacts.some(item => item.kind === 'restarted')) this.crash.value = null
      this.#updateClockSpeeds()
      this.seat.value = current
    },
    frozen: message => this.#setPaused(message.frozen),
    crashed: message => {
      this.crash.value = { backInMs: message.restartInMs, receivedAtMs: this.#page.now() }
      this.notice.value = null
      this.#packets.clear()
      this.#page.onActionOutcome('nothing left')
      this.#setPaused(false)
      this.#updateClockSpeeds()
    },
    recordings: message => {
      this.recordings.value = message.recordings
    },
    result: message => {
      this.result.value = message
    },
  }
}

/** Sets an entry, and evicts the oldest if there are more than `max`. */
function setBounded(map: Map<number, string>, key: number, value: string, max: number): void {
  map.set(key, value)
  const oldest = map.keys().next()
  if (map.size > max && oldest.done !== true) map.delete(oldest.value)
}
