import type { ReadonlySignal, Signal } from '@preact/signals'
import type { QualityTold, Score } from '#shared/analysis/public-figures.ts'
import type { Moment } from '#shared/recording/seat-replay.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import type { ClockMs, Level, Self, Shape } from '#shared/sim/model/types.ts'
import type { FiguresTold, ToClient } from '#shared/wire/messages.ts'
import type { AskedQuestion } from '#shared/wire/question.ts'
import type { StagePacket } from '../../stage/scene.ts'

/** The node as its student knows it, since its last step. */
export interface Seat {
  round: number
  scenario: Scenario
  level: Level
  self: Self
}
/** How a customer's request ended. `key` makes it one of its kind. */
export interface Outcome {
  key: number
  how: 'replied' | 'redirected' | 'expired'
  command: string
  text: string
  clockMs: ClockMs
}
export interface Said {
  key: number
  text: string
  kind: 'info' | 'warning'
}
/**
 * The node is down. `backAtMs`: page time at which it should be up again at the present speed; null if nobody knows.
 */
export interface Crash {
  backInMs: number | null
  toldAtMs: number
}

/**
 * What came of the student's own clicks: the node did this one, refused the oldest, has none left to do, or stands
 * still with these.
 */
export type Did = Shape['action'] | 'refused' | 'nothing left' | { waiting: readonly Shape['action'][] }

/** All that a student's page knows. */
export interface Student {
  readonly seat: ReadonlySignal<Seat | null>
  readonly outcomes: ReadonlySignal<readonly Outcome[]>
  /** What the student themselves did about a letter, by its number: the label of the key. */
  readonly answered: ReadonlyMap<number, string>
  readonly frozen: ReadonlySignal<boolean>
  /** When the node last woke, in page time, and after how many simulated ms. */
  readonly woke: ReadonlySignal<{ atMs: number; pausedMs: number } | null>
  readonly crash: ReadonlySignal<Crash | null>
  readonly recording: ReadonlySignal<{ round: number; scenario: string; name: string; id: string } | null>
  /** The latest thing the page wants to say once. */
  readonly said: ReadonlySignal<Said | null>
  /** What the instructor said, in their own words, until it is put away. */
  readonly told: Signal<{ key: number; text: string } | null>
  readonly question: ReadonlySignal<AskedQuestion | null>
  /** The questions before or after the course, where there is something to do or to see. */
  readonly survey: ReadonlySignal<ToClient['survey']['survey']>
  /** The cluster's score, where it may be known. */
  readonly score: ReadonlySignal<Score | null>
  /** The mission's figures of the own cluster over the whole round, for when it is over. */
  readonly figures: ReadonlySignal<FiguresTold['values'] | null>
  /** The same of the last minutes, to watch at L3. */
  readonly recentFigures: ReadonlySignal<FiguresTold['recent'] | null>
  /** What the mission's chart shows, to watch at L3. */
  readonly chart: ReadonlySignal<FiguresTold['chart']>
  /** How the own decisions were, after a round. */
  readonly quality: ReadonlySignal<QualityTold | null>
  readonly studentId: ReadonlySignal<string | null>
  /** What the room tells a student. */
  readonly hear: {
    [
      K in
        | 'welcome'
        | 'self'
        | 'step'
        | 'frozen'
        | 'crashed'
        | 'recordings'
        | 'notice'
        | 'question'
        | 'survey'
        | 'score'
        | 'figures'
        | 'quality'
    ]: (message: ToClient[K]) => void
  }
  /** Shows another moment of a round that is over. */
  replayed(moment: Moment): void
  /** The room's speed, 0 when it stands. */
  pace(speed: number): void
  say(text: string, kind: Said['kind']): void
  /** The time the screen shows: page time, which stands while the node does. */
  shownMs(): number
  clockMs(): ClockMs
  /** For how long the node has stood still, in simulated ms; null while it moves. */
  asleepMs(): number | null
  /** Packets for the stage, in the time of `shownMs`. */
  flights(): StagePacket[]
}
