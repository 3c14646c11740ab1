import type { ReadonlySignal, Signal } from '@preact/signals'
import type { RoundResult } from '#shared/sim/model/results.ts'
import type { PageState } from '#shared/recording/seat-replay.ts'
import type { ClientTally } from '#shared/seat/client-tally.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ClockMs, Level, Self, Stage, MissionTypes } from '#shared/sim/model/types.ts'
import type { MessagesToClient } from '#shared/wire/messages.ts'
import type { MetricsUpdate } from '#shared/analysis/recent-metrics.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import type { StagePacket } from '../../stage/scene.ts'

/** The node's state as of its last step. */
export interface SeatState {
  round: number
  mission: Mission
  level: Level
  stage?: Stage | undefined
  self: Self
}
/** How a client request ended. `key` is unique. */
export interface RequestOutcome {
  key: number
  kind: 'replied' | 'redirected' | 'expired'
  command: string
  text: string
  clockMs: ClockMs
}
export interface StudentNotice {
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

/** What a student's page knows about one round. */
interface RoundState {
  readonly seat: ReadonlySignal<SeatState | null>
  readonly outcomes: ReadonlySignal<readonly RequestOutcome[]>
  /** What has become of the node's clients since the round began. */
  readonly tally: ReadonlySignal<ClientTally>
  /** The label of the button that the student pressed for each message, by message number. */
  readonly answerLabels: ReadonlyMap<number, string>
  readonly isPaused: ReadonlySignal<boolean>
  /** When the node last resumed, in page time, and how long it was paused, in simulated ms. */
  readonly lastResume: ReadonlySignal<{ atMs: number; pausedMs: number } | null>
  readonly crash: ReadonlySignal<CrashState | null>
  readonly recording: ReadonlySignal<{ name: string; id: string } | null>
  /** The latest transient notice. */
  readonly notice: ReadonlySignal<StudentNotice | null>
  /** The cluster's result, if the student may see it. */
  readonly result: ReadonlySignal<RoundResult | null>
  /** The cluster's mission metrics over the last few minutes, shown at help level L3. */
  readonly recentMetrics: ReadonlySignal<MetricsUpdate['recent'] | null>
  /** The cluster's violations so far and, in a challenge, how it stands against the goal. */
  readonly standing: ReadonlySignal<Pick<MetricsUpdate, 'violations' | 'challenge'> | null>
  /** Data for the mission's chart at help level L3. */
  readonly chart: ReadonlySignal<MetricsUpdate['chart']>
  /** Sets the simulation speed; 0 while the round is paused. */
  setSpeed(speed: number): void
  notify(text: string, kind: StudentNotice['kind']): void
  /** Returns the page time, frozen while the node is paused. */
  displayTimeMs(): number
  clockMs(): ClockMs
  /** Returns how long the node has been paused, in simulated ms, or null if it is running. */
  pausedForMs(): number | null
  /** Returns the packets for the stage, timed by `displayTimeMs`. */
  packets(): StagePacket[]
}

type Handlers<Name extends keyof MessagesToClient> = { [K in Name]: (message: MessagesToClient[K]) => void }
type RoundMessage = 'step' | 'frozen' | 'crashed' | 'recordings' | 'result' | 'metrics'

/** Owns a round's mission and all state that depends on it. The next round gets a new object. */
export interface StudentRound extends RoundState {
  readonly number: number
  readonly missionId: string
  readonly handlers: Handlers<RoundMessage>
  /** Replaces the node's state. `mission` is the one with `missionId`, which may have had to load first. */
  applySnapshot(mission: Mission, moment: PageState): void
}

/** Everything that a student's page has received. The members of `RoundState` only forward to `round`. */
export interface StudentModel extends RoundState {
  /** The latest round that a message has named, or an empty one with the number 0. */
  readonly round: ReadonlySignal<StudentRound>
  /** The instructor's announcement, until it is dismissed. */
  readonly announcement: Signal<{ key: number; text: string } | null>
  readonly question: ReadonlySignal<QuestionView | null>
  readonly studentId: ReadonlySignal<string | null>
  /** Increases whenever the student's homework, submissions or grades may have changed. */
  readonly workVersion: ReadonlySignal<number>
  /** Handlers for server messages. */
  readonly handlers: Handlers<RoundMessage | 'welcome' | 'self' | 'notice' | 'question' | 'workChanged'>
  /** Shows another moment of a finished round. */
  showMoment(moment: PageState): void
}
