// A lesson plan is the schedule of one lesson: a list of timed steps, each with cues that the instructor advances
// through. The built-in plans are in `shared/lesson/plans`.

import type { FaultChoice } from '../../chaos/fault-choice.ts'
import type { Level, Stage } from '../../sim/model/types.ts'
import type { BotSetup } from '../bot-setup.ts'
import type { Question } from '../questions/question.ts'
import type { ResultPart, Slide } from './slides.ts'

export const LESSON_FORMAT = 'netsplit-session/1'

export interface LessonPlan {
  format: typeof LESSON_FORMAT
  /** The id of the built-in plan that this one is or derives from. It supplies the default title. */
  ready: string
  title?: string
  mission: LessonMission
  steps: readonly LessonStep[]
}

/** The defaults of a lesson's rounds. Read the mission of a cue with `missionIdAt`. */
export interface LessonMission {
  /** The id of the lesson's topic. If that has no mission, each round names its own. */
  missionId: string
  /** Only in a lesson of version 1.1 or earlier. Default, and in place of L3: the level of each round's stage. */
  level?: Level
}

export const STEP_KINDS = [
  'orient',
  'concepts',
  'puzzle',
  'brief',
  'demo',
  'practice',
  'play',
  'screens',
  'debrief',
  'compare',
  'challenge',
  'replay',
  'worksheet',
  'discuss',
  'close',
  'slack',
] as const
type StepKind = (typeof STEP_KINDS)[number]

/** One step of a session. `students` and `say` replace the built-in scripts of its cues with the instructor's text. */
export interface LessonStep {
  kind: StepKind
  /** A multiple of `STEP_MINUTES_UNIT`. */
  minutes: number
  cues: readonly Cue[]
  students?: string
  say?: string
}

/** What happens to a cue when the lesson is running late and its step is shortened. */
export const LATE_CUE_POLICIES = ['skip', 'short'] as const
export type LateCuePolicy = (typeof LATE_CUE_POLICIES)[number]

/**
 * One item of a step, such as a slide or a round, to which the instructor advances by pressing the space bar. For a cue
 * that is not a slide, the projector view shows the usual screen for the class's phase.
 */
export type Cue = { late?: LateCuePolicy } & (
  | Exclude<Slide, { kind: 'card' | 'demo' | 'sentences' | 'mistakes' | 'result' | 'home' | 'puzzle' | 'challenge' }>
  | { kind: 'puzzle'; puzzle: string }
  /** `sheets` prefill the form that sets homework. */
  | { kind: 'home'; sheets: readonly string[] }
  | { kind: 'result'; part: ResultPart }
  /** With `isVoted`, the next press asks the card's question on all screens. */
  | { kind: 'card'; card: string; isVoted?: boolean }
  | BotsCue
  | { kind: 'sentences' | 'mistakes' }
  /** Sets up the mission and starts its briefing. */
  | { kind: 'rules' }
  | Round
  /** The instructor opens the lab, which is another page. */
  | { kind: 'lab' }
  | QuestionCue
)

/** A cluster of bots, which the instructor view runs and projects. Read its set-up with `botSetupOf`. */
export type BotsCue = { kind: 'demo'; bots?: BotSetup }

/** Returns a cue's set-up. By default, bots play the cue's mission by the correct rules, under its fault plan. */
export const botSetupOf = ({ bots }: BotsCue, missionId: string): BotSetup => bots ?? { missionId, faults: 'mission' }

/** A question that the instructor prepared. Its vote opens when the lesson reaches it. */
export type QuestionCue = { kind: 'question'; moment?: Moment } & Pick<Question, 'text' | 'options' | 'right'>

/** A moment of a past round: its recording's id, which gives access to it, and the fragment of the replay's address. */
export interface Moment {
  recording: string
  fragment: string
}

/** The longest fragment of a moment, in characters. */
export const MOMENT_FRAGMENT_LENGTH_MAX = 500

export type RoundCue = Extract<Cue, { kind: 'round' }>

/** Sets up a round and starts its briefing. The next press starts the round. */
interface Round {
  kind: 'round'
  minutes: number
  /** Default: the lesson's. */
  missionId?: string
  /** Default: the class's, or the closest that the mission allows. */
  clusterSize?: number
  /** The cluster-wide parameters. Default: those that the class has, if its mission and size stay. */
  chosen?: { readonly [name: string]: number }
  /** Default: the mission's plan. */
  faults?: FaultChoice
  /** Guided by default, and always in practice. For the stage `challenge`, see `resolveCue`. */
  stage?: Stage
  /** The id of a start position of the mission. */
  position?: string
  /** A practice round has no faults and no result. */
  isPractice?: boolean
  /** Whether one of the mission's questions is due during the round. */
  isVoted?: boolean
}

/** What a stored cue does in the topic of its lesson. */
export type ResolvedCue = Cue | { kind: 'challenge'; late?: LateCuePolicy }

export const CUE_KINDS = [
  'card',
  'sheet',
  'puzzle',
  'rules',
  'round',
  'screens',
  'result',
  'demo',
  'lab',
  'code',
  'blank',
  'sentences',
  'mistakes',
  'terms',
  'home',
  'text',
  'question',
] as const satisfies readonly Cue['kind'][]

/** Returns whether a cue shows, plays or reviews the mission of its round. */
export const needsMission = (cue: Cue): boolean =>
  cue.kind === 'demo' ? cue.bots === undefined : ['rules', 'round', 'screens', 'result', 'mistakes'].includes(cue.kind)

/** The missions whose boards show a split. Their ready lessons have Compare screens after the guided round. */
export const SCREENS_MISSION_IDS: readonly string[] = ['quorum-store', 'election', 'heartbeat']

/** The position of a cue in a plan. Both indices start at 0. */
export interface CuePosition {
  step: number
  cue: number
}

/** For each cue of an edited plan, in order, its index among all cues before the edit. Null for a new cue. */
export type CueOrigins = readonly (number | null)[]

/** A session in progress. Times are Unix ms on the server's clock. */
export interface RunningLesson {
  plan: LessonPlan
  at: CuePosition
  beganMs: number
  /** Read it with `earlierRoundsOf`: it is absent in a session that an earlier version began. */
  earlierRounds?: number
  /** When the current step began. */
  sinceMs: number
  /** Indices of the shortened steps. */
  shortened: readonly number[]
  /** The cue of each round that has started. Returning to one of them does not start another briefing. */
  played: readonly CuePosition[]
  /** A cue of `played` that is to be played again. It counts as unplayed until the next round starts. */
  repeating?: CuePosition | undefined
  /** Whether Compare screens is passed over, because the latest round's faults were projected or it was too short. */
  skipsScreens?: boolean | undefined
  /** The state of the class when the session was last synchronised with it. */
  seen: { round: number; isPlaying: boolean }
}

/** Maximum number of lessons that are saved with one class. */
export const SAVED_LESSONS_MAX = 50
export const CUES_MAX = 60
export const STEPS_MAX = 60
export const STEP_MINUTES_MAX = 120
export const STEP_MINUTES_UNIT = 0.5
/** The time for a worksheet, unless the instructor sets another. */
export const SHEET_MINUTES_DEFAULT = 7
/** Maximum length of an instructor's text for a step, in characters. */
export const STEP_TEXT_LENGTH_MAX = 200
/** Maximum size of a plan in bytes of UTF-8 JSON. A plan must fit in one message. */
export const LESSON_BYTES_MAX = 60_000
/** Maximum number of JSON values in a plan and its `CueOrigins`. The server decodes few more in a message. */
export const LESSON_VALUES_MAX = 2_000
