import type { Level } from '../../sim/model/types.ts'
import type { Slide } from './shown.ts'

/** A session plan: what an instructor does when in one class. `shared/lesson/sessions` has the ready ones. */
export const SESSION_FORMAT = 'netsplit-session/1'

export interface SessionPlan {
  format: typeof SESSION_FORMAT
  /** The id of the ready plan that it is, or was made from. It gives the title where there is none. */
  ready: string
  title?: string
  mission: SessionMission
  steps: readonly SessionStep[]
}

/** Who breaks things in the rounds of a session: the mission's own plan, one fault after a minute, or nobody. */
export const SESSION_FAULTS = ['mission', 'cut', 'leader-paused', 'none'] as const
export type SessionFaults = (typeof SESSION_FAULTS)[number]

/** What the rounds of a session play. */
export interface SessionMission {
  scenario: string
  level: Level
  sameLuck: boolean
  faults: SessionFaults
}

export const STEP_KINDS = [
  'orient',
  'concepts',
  'brief',
  'demo',
  'play',
  'debrief',
  'replay',
  'worksheet',
  'discuss',
  'close',
  'slack',
] as const
export type StepKind = (typeof STEP_KINDS)[number]

/**
 * `kind` names the step. `script` is the id of ready words for what students do and what to say; `students` and `say`
 * are an instructor's own, and stand in their place.
 */
export interface SessionStep {
  kind: StepKind
  minutes: number
  cues: readonly Cue[]
  script?: string
  students?: string
  say?: string
}

/** What becomes of a cue when its step is shortened. */
export const WHEN_LATE = ['skip', 'short'] as const
export type WhenLate = (typeof WHEN_LATE)[number]

/** One press of the space bar. What is no slide leaves the wall to the phase of the class. */
export type Cue = { late?: WhenLate } & (
  | Exclude<Slide, { kind: 'card' | 'demo' | 'sentences' }>
  /** `isVoted`: the next press asks the card's question on all screens. */
  | { kind: 'card'; card: string; isVoted?: boolean }
  | { kind: 'demo' | 'sentences' }
  /** The mission is set up and briefed. */
  | { kind: 'rules' }
  /** The same, and the next press starts the round. `position`: the id of a start position of the plan's mission. */
  | { kind: 'round'; minutes: number; position?: string }
  /** The instructor opens another page: the replay of a cluster, or the lab. */
  | { kind: 'replay' | 'lab' }
)

export const CUE_KINDS = [
  'card',
  'sheet',
  'rules',
  'round',
  'result',
  'demo',
  'replay',
  'lab',
  'code',
  'blank',
  'sentences',
  'terms',
  'home',
] as const satisfies readonly Cue['kind'][]

/** A cue of a plan, both counted from 0. */
export interface CueAt {
  step: number
  cue: number
}

/** A plan that a class follows. Times are of the server's clock, in ms since 1970. */
export interface RunningSession {
  plan: SessionPlan
  at: CueAt
  beganMs: number
  /** When the step began. */
  sinceMs: number
  /** The steps that were shortened. */
  shortened: readonly number[]
  /** The cues whose round was begun: coming back to one of them does not brief the class again. */
  played: readonly CueAt[]
  /** What the class did when the session last followed it. */
  seen: { round: number; isPlaying: boolean }
}

export const STEPS_MAX = 16
export const CUES_MAX = 12
export const STEP_MINUTES_MAX = 120
/** Characters of what an instructor writes for a step. */
export const STEP_WORDS_LENGTH_MAX = 200
/** Bytes of a plan as JSON in UTF-8: it travels in one message. */
export const SESSION_BYTES_MAX = 7_000
