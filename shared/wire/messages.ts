// The messages between a page and its room, and some HTTP responses. The public lobby state is synchronised separately,
// as a Colyseus schema (`lobby.ts`). Every request that changes something carries a `seq`, which the sender increments
// from 1 for the lifetime of its token. The reply (`ack` or `nack`) echoes that number, and resending a request is
// safe.

import type { ExposedCounts } from '../analysis/fault-effects.ts'
import type { AdmissionPolicy, RoundSetup } from '../classroom/class-record.ts'
import type { OwnSeats } from '../classroom/own-seats.ts'
import type { RoundResult } from '../sim/model/results.ts'
import type { Highlight } from '../sim/model/incident.ts'
import type { ClusterResult, RoundResults } from '../classroom/stored-results.ts'
import type { Phase, RoundLoadState } from '../classroom/phase.ts'
import type { PackedFact } from '../recording/packed-facts.ts'
import type { FaultPlan } from '../chaos/plan.ts'
import type { SelfSnapshot, SeatMessages } from '../seat/messages.ts'
import type { Exercise } from '../classroom/exercises.ts'
import type { Seed, Json, Level, MessageId, NodeId, Roles, SimMs, Stage } from '../sim/model/types.ts'
import type { NodeBadge } from '../sim/model/view/screen.ts'
import type { PlanStep } from '../sim/model/plan.ts'
import type { Disclosure, CorrectAnswer, VotedStory } from '../classroom/questions/question.ts'
import type { ChallengeSetting } from '../sim/model/challenge.ts'
import type { ChallengeOverview, ClusterChallenge } from './challenge.ts'
import type { QuestionView } from './question.ts'
import type { ActiveSlide, Slide } from '../classroom/lesson/slides.ts'
import type { Rejection } from './rejection.ts'
import type { ServerError, ServerReason } from './errors.ts'
import type { SimVersions } from '../recording/format.ts'
import type { ClassService } from '../analysis/class-service.ts'
import type { CueOrigins, CuePosition, RunningLesson, LessonPlan } from '../classroom/lesson/plan.ts'

/**
 * What to do if a typed name is that of an absent student. `ask` refuses, so that the page can ask whether the user is
 * that student. `claim` adds a new student who claims to be that one. The default is a new student without a claim.
 */
export type NamesakeChoice = 'ask' | 'claim'

/** The options of `joinById(code, options)`. A student without a token is issued one; a token restores its seat. */
export type JoinOptions =
  /**
   * `pageLoadId` identifies this page load. `isReconnect` marks an automatic reconnect, which does not take the seat
   * from another connected page. A new student sends `existingToken`, the token of a seat that the same browser already
   * holds.
   */
  | {
      role: 'student'
      name: string
      token?: string | undefined
      pageLoadId?: string | undefined
      isReconnect?: true | undefined
      existingToken?: string | undefined
      namesake?: NamesakeChoice | undefined
    }
  /**
   * `secret` is the instructor's or the co-instructor's key. `device` identifies one of their pages, so that several
   * can be connected at once. A page without `device` replaces the previous page without one.
   */
  | { role: 'instructor'; secret: string; device?: string | undefined }

export interface MessagesToServer {
  /**
   * A student's action on their own node. It refers to messages and requests by the node's local numbers. With `round`,
   * it is refused in any other round: a page resends its unanswered actions, however long it was disconnected.
   */
  act: { seq: number; round?: number | undefined; action: { kind: string; [field: string]: Json | undefined } }
  /**
   * A student's answer to the open question. A later answer replaces an earlier one. `confidence` is in percent, or
   * null if the student chose none.
   */
  answer: { seq: number; question: number; option: number; confidence: number | null }
  /** A student's winning attack on the lesson's puzzle, as the codes of its moves. Each student counts once. */
  attack: { seq: number; puzzle: string; moves: readonly string[] }
  /**
   * A student proposes a setting for the challenge, or backs the proposal that has it. `run` is the number of their
   * cluster's next run, from 1, so that a late or repeated vote spends nothing.
   */
  propose: { seq: number; missionId: string; run: number; setting: ChallengeSetting }
  command: { seq: number; command: InstructorCommand }
  /** A student takes their node back from the stand-in bot. An `act` has the same effect. */
  play: { seq: number }
  /** A student enters their table number, or clears it with null. Only in the lobby and the briefing. */
  table: { seq: number; table: number | null }
  /** An instructor's page names the cluster on its stage. In a large class, the others are updated less often. */
  watch: { cluster: number }
  /** An instructor requests a node's current view. The reply is `looked`. */
  look: { cluster: number; seat: number }
  /** Measures the latency of the real connection. The reply is `pong`. */
  ping: { n: number }
  /** Requests the full state after missed messages. */
  resync: Record<string, never>
}

export type InstructorCommand =
  /**
   * Configures the next round. `minutes` is its wall-clock length and defaults to five. A class in a briefing returns
   * to the lobby, unless `keepsBriefing` is set.
   */
  | ({ kind: 'set-up'; keepsBriefing?: true | undefined } & Omit<RoundSetup, 'rules'>)
  /** Moves from the lobby or debrief to the briefing. Students keep their seats. */
  | { kind: 'brief' }
  /** Sets the fault plan for the following rounds, between rounds. Null restores the mission's own plans. */
  | { kind: 'plan'; plan: FaultPlan | null }
  /** Sets the mission, size, parameters and faults of the following rounds to those of a real outage. */
  | { kind: 'outage'; id: string }
  /** Moves from the briefing to the round. `chaos` says whether the fault plan runs automatically. */
  | { kind: 'start'; chaos: boolean }
  | { kind: 'pause' }
  | { kind: 'resume' }
  | { kind: 'speed'; speed: number }
  /** While paused, advances all clusters to the next event of `cluster`, or of any cluster if it is null. */
  | { kind: 'step'; cluster: number | null }
  /** Extends the running round by one wall-clock minute at the current speed. */
  | { kind: 'extend' }
  | { kind: 'end' }
  /**
   * Injects a fault, with the same id in each cluster. A null `cluster` means all clusters. With `seed`, the parameters
   * may contain node selectors. They are resolved in the cluster `model`, by default the first that gets the fault,
   * and the others get it on the counterparts of those nodes. A cluster in which the same fault is running has that
   * one extended by `durationMs`.
   */
  | {
      kind: 'fault'
      cluster: number | null
      type: string
      params: Json
      durationMs: number | null
      seed?: Seed
      model?: number
    }
  /** Ends one fault, and leaves the fault plans as they are. A null `cluster` means wherever it is active. */
  | { kind: 'heal'; cluster: number | null; id: string }
  /** Ends the running faults except a plan's adversary, and leaves the fault plans as they are. */
  | { kind: 'heal-all'; cluster: number | null }
  /** Drops one copy of a message in flight. */
  | { kind: 'drop-message'; cluster: number; message: MessageId; copy: number }
  /** Ends all faults and cancels all fault plans. */
  | { kind: 'halt'; cluster: number | null }
  /** Cancels a planned fault that has not started, and the steps that depend on it. */
  | { kind: 'cancel-fault'; cluster: number | null; id: string }
  /** Resets all clocks, undoing the effects of clock faults that are no longer active. */
  | { kind: 'set-clocks'; cluster: number | null }
  | { kind: 'rename'; student: string; name: string }
  /** Moves a student to another seat, swapping with its occupant. */
  | { kind: 'move'; student: string; cluster: number; seat: number }
  /** During a round, hands a connected student's node to a bot (`on`) or back to the student. */
  | { kind: 'bot'; student: string; on: boolean }
  /** Sets the seconds of inactivity after which a bot stands in until the student acts again. 0 means never. */
  | { kind: 'stand-in'; afterS: number }
  /** Sets whether one browser may take several seats, for students who share a laptop. */
  | { kind: 'shared-laptops'; allowed: boolean }
  /** Sets whether the join page asks for a real name instead of proposing a nickname. */
  | { kind: 'real-names'; on: boolean }
  /** Shows one line of text on a student's screen, or on all screens if `student` is null. */
  | { kind: 'message'; student: string | null; text: string }
  /**
   * Asks the class a question, in any phase. A round pauses until `resume`. `right` is the correct answer, which only
   * instructors receive until it is disclosed.
   */
  | { kind: 'ask'; text: string; options: readonly string[]; right?: CorrectAnswer; story?: VotedStory }
  /**
   * Closes the vote, or discloses more about a closed one. It stays visible until `dismiss`. `disclosure` defaults to
   * the votes.
   */
  | { kind: 'close-question'; disclosure?: Disclosure }
  /** Opens a second vote on the same question. The first vote's results are then shown only with the second's. */
  | { kind: 'vote-again' }
  /** Sets the correct answer of the current question. Null means that there is none. */
  | { kind: 'mark-answer'; right: CorrectAnswer | null }
  /** Removes the question from all screens. */
  | { kind: 'dismiss' }
  /** Sets whether students and the projector view see the verdicts during the round or only after it. */
  | { kind: 'scores'; live: boolean }
  /** Notes whether an instructor view projects a cluster, and so its faults. The server sends the projector neither. */
  | { kind: 'projector-faults'; hidden: boolean }
  /** Runs each unfinished cluster's most backed proposal and closes the challenge, or opens it again. */
  | { kind: 'close-challenge'; on: boolean }
  /** Closes the class. Only its primary instructor can open it again. */
  | { kind: 'close' }
  | LessonCommand
  | PuzzleCommand

/** Allowed simulation speeds. */
export const SPEEDS: readonly number[] = [0.25, 0.5, 1, 2, 4]

export interface MessagesToClient extends SeatMessages {
  ack: { seq: number }
  /** The request failed and changed nothing. An `error` comes from the server, a `rejection` from the simulation. */
  nack: { seq: number; error: ServerError } | { seq: number; rejection: Rejection }
  pong: { n: number }
  /** To a student: the token to store, and the next unused sequence number. */
  welcome: { token: string; student: string; nextSeq: number; isListed?: true }
  /**
   * To an instructor. `links` holds the keys for the co-instructor and projector links. It is null for a co-instructor,
   * who may not share them.
   */
  instructorWelcome: { nextSeq: number; title: string; links: { coInstructor: string; projector: string } | null }
  /** The reply to `look`: the snapshot that a student at that node would receive. */
  looked: { cluster: number; seat: number; snapshot: SelfSnapshot }
  /** To instructors: the number of connected instructor pages. */
  instructors: { pages: number }
  /**
   * To instructors, on joining and on change: the fault plan for the next rounds, or null for the mission's default.
   */
  plan: { plan: FaultPlan | null; outage?: string }
  /** To instructors, on joining and on change: the lesson plan that the class follows. */
  session: LessonUpdate
  /** To instructors: the full state and history of every cluster in the round. */
  instructorView: { round: number; mission: string; level: Level; clusters: InstructorCluster[] }
  /**
   * To instructors: the new facts of one cluster, its simulated time, and the badges of the nodes that were active.
   * Badges are keyed by node id and not by seat, because numeric keys cause MessagePack's code to be recompiled thirty
   * times a second.
   */
  facts: { cluster: number; nowMs: SimMs; facts: PackedFact[]; badges: { [node: NodeId]: NodeBadge } }
  /** To instructors: the fault plans running in a cluster. Sent when a plan starts or the plans are cancelled. */
  plans: { cluster: number; plans: readonly ActivePlan[] }
  /**
   * To instructors, on change: a cluster's result so far, about twice a second while the round runs, and its
   * incidents, which are absent if they have not changed.
   */
  clusterResult: { cluster: number; result: RoundResult } & Partial<ClusterIncidents>
  /** To instructors, on change: the idle students. */
  idle: { seats: readonly IdleSeat[] }
  /**
   * To instructors, twice a second while the round runs: the simulated time of each cluster, and whether the server
   * cannot keep up with the round.
   */
  times: { nowMs: SimMs[]; isOverloaded?: true }
  /**
   * To everyone, after a round: the mission's id, the start position if any, and the recording ids. A student receives
   * only those in which they had a seat, each with their `OwnSeats`.
   */
  recordings: {
    round: number
    mission: string
    stage?: Stage
    position?: string
    /** Only to instructors: the id of the outage whose faults the round had. */
    outage?: string
    recordings: ({ cluster: number; name: string; id: string } & Partial<OwnSeats>)[]
  }
  /** To everyone, on joining and on change: the current question, or null. */
  question: {
    question: QuestionView | null
    /**
     * To a student, during the vote on a story: the JSON of a `TranslatedVoteScreen`. Absent if it has not changed
     * since the connection's last message. A connection begins with null.
     */
    voteScreen?: string | null
  }
  /** To a student, on joining and on change while a challenge is shown. */
  challenge: ClusterChallenge
  /** To instructors, on joining and on change while a challenge is shown. */
  challengeOverview: ChallengeOverview
  /** To a student, while scores are live and after a round: their cluster's result. */
  result: RoundResult
  /** To a student: the class's homework has changed, or one of their submissions or grades. */
  workChanged: Record<string, never>
  /** A one-line notice from an instructor or from the server, e.g. that another tab has taken over the seat. */
  notice: { reason: ServerReason; kind: 'info' | 'warning' } | { text: string; kind: 'info' }
}

/**
 * A connected student who has had a pending decision for `idleMs` of wall-clock time without acting. The counts are of
 * waiting messages and client requests. `rule` is the first rule that a bot would apply.
 */
export interface IdleSeat {
  cluster: number
  seat: number
  idleMs: number
  messages: number
  requests: number
  rule: string | null
  /** Whether a bot is already standing in, so that the student no longer blocks the cluster. */
  hasStandIn: boolean
}

/** What has gone wrong in a cluster so far. */
export interface ClusterIncidents {
  /**
   * The best incident that did harm, then the best for each violated invariant that it leaves out, and then the newest
   * if it is none of those. Each has only the nearest of its related mistakes.
   */
  incidents: readonly Highlight[]
  exposed: ExposedCounts
}

export interface ClusterSummary extends ClusterIncidents {
  result: RoundResult
}

export interface InstructorCluster extends ClusterSummary {
  cluster: number
  name: string
  nodes: NodeId[]
  /** Roles are derived from the seed, so students do not receive it until the round is over. */
  seed: number
  /** Absent in a mission without roles. */
  roles?: Roles | undefined
  clockOffsetsMs: number[]
  /** Cluster-wide parameters that were set before the round. */
  clusterParams: { readonly [name: string]: number }
  nowMs: SimMs
  facts: PackedFact[]
  badges: NodeBadge[]
  /** Empty if a large class sends this cluster's plans later, in a `plans` message. */
  plans: readonly ActivePlan[]
}

export const NOTICE_LENGTH_MAX = 160

/**
 * A fault plan that is running in a cluster. Its step times are relative to `fromMs`. If `name` is not empty, its
 * faults are named `NAME.FAULT`.
 */
export interface ActivePlan {
  name: string
  fromMs: SimMs
  steps: readonly PlanStep[]
  seed: Seed | null
  /** The ids of its faults that were cancelled. Absent if none was. */
  cancelledIds?: readonly string[]
}

/** The response to `POST /api/classes` with `{ title, realNames?, key? }`, which creates a class. */
export interface CreatedClass {
  code: string
  secret: string
}
/** The response to `GET /api/classes/CODE`, for the join page. An unknown code gives 404 with an `ErrorBody`. */
export interface ClassSummary {
  code: string
  title: string
  connectedCount: number
  phase: Phase
  /** Present if the instructor asks for real names. */
  realNames?: true
  /** Present if the class takes no new names. */
  admission?: Exclude<AdmissionPolicy, 'open'>
}
/**
 * The response to `GET /api/projector/CODE` with `Authorization: Bearer KEY`: everything that the projector view shows.
 * It contains no student names.
 */
export interface ProjectorView {
  code: string
  title: string
  phase: Phase
  /** The number of rounds started so far, without practice rounds. */
  round: number
  /** Present if the running round is practice, or between rounds, if the next one is. */
  isPractice?: true
  /** Whether an instructor has left the latest round out of the results. */
  isUncounted?: true
  /** Set if the round does not count because only the trial student played in it. */
  isTrial?: true
  mission: string
  /** The start position. Absent for the mission's initial state. */
  position?: string
  /** Present if the round has other faults than the mission's plan, or none. */
  lacksMissionFaults?: true
  /** Only in a debrief: the id of the outage whose faults the round had. */
  outage?: string
  stage?: Stage
  level: Level
  /** The cluster-wide parameters that differ from their defaults. */
  chosen?: { readonly [name: string]: number }
  paused: boolean
  loadState: RoundLoadState
  /** Present if the round is unreadable because another simulation version recorded it. */
  simVersions?: SimVersions
  speed: number
  elapsedMs: SimMs
  durationMs: SimMs
  connectedCount: number
  clusters: readonly ProjectorCluster[]
  /** During a round, the totals of the class. Absent if the view shows each cluster instead, or roles are secret. */
  service?: ClassService
  /** In the debrief, the results of the latest comparable round, if there is one. */
  previous: RoundResults | null
  question: QuestionView | null
  /** Present while a challenge is shown, once the server has loaded it. */
  challenge?: ChallengeOverview
  /** While the homework slide is shown, the homework that is due. */
  homework?: readonly Exercise[]
  /** The current slide, how long it has been shown and how many submitted its worksheet or broke its puzzle. */
  activeSlide: (ActiveSlide & { elapsedMs: number; submissionCount: number | null }) | null
  /** What a student needs in order to join. */
  joinsWith: 'nickname' | 'real-name' | 'earlier-name' | 'personal-link'
  /** Set while the instructor has blanked the view. */
  isBlank?: true
  /** Set during a lesson that has no mission. */
  isShortLesson?: true
}
export interface ProjectorCluster {
  name: string
  seats: readonly { node: NodeId; connected: boolean }[]
  /** The availability so far. Null if there is no round, or if the view has `service`. */
  availability: RoundResult['availability'] | null
  /** The recording's id, once the round is over. The projector key gives no access to names. */
  recording: string | null
  /** Present while scores are live, and after the round. */
  result: ClusterResult | null
}
/** `GET /api/recordings/ID` returns the recording as text. */

/** Maximum size of a message from a page, in bytes. A larger one closes the connection with code 1009. */
export const MESSAGE_BYTES_MAX = 8_192
/** The only exception: the maximum size of an instructor's command that carries a lesson. */
export const LESSON_MESSAGE_BYTES_MAX = 65_536

/**
 * WebSocket close codes after which a page must not reconnect. After any other code, it reconnects with its token. The
 * close reason is a `ServerError`, encoded by `encodeReason`.
 */
export const CLOSE_CODES = {
  /** Another tab has taken over the same seat or instructor connection. */
  replaced: 4100,
  /** An instructor removed the student. The browser deletes their seat and drafts. */
  removed: 4101,
  /** The token is no longer valid: it was replaced, or its student was removed to make room in a full roster. */
  evicted: 4104,
  /** The trial student was removed, because a student has joined. */
  trialEnded: 4104,
  /** The student was merged into another. This is Colyseus's code that tells the browser to reconnect. */
  merged: 4010,
  /** Another connection of the same page has joined. It may be one that the page gave up on, so the page reconnects. */
  duplicate: 4010,
  /** A student on the class list needed the seat. */
  unseated: 4105,
  /** The class now admits personal links only, and the student has none. The token stays valid for later. */
  notAdmitted: 4106,
  /** Too many messages, or malformed data. */
  flood: 4102,
  /** The class has ended. */
  ended: 4103,
} as const

/**
 * Error codes with which `joinById` rejects. They are also HTTP status codes. The `ServerError` is in the `ErrorBody`
 * or, once the WebSocket is open, encoded in the error's message.
 */
export const JOIN_ERROR_CODES = {
  /** The options are not valid `JoinOptions`, or the name is unusable. */
  malformed: 400,
  /** The token is unknown or no longer valid. The student must join again with a name. */
  badToken: 401,
  badSecret: 403,
  /** No class has this code. */
  noClass: 404,
  /** The admission policy of the class keeps this student out. */
  notAdmitted: 406,
  /** An automatic reconnect found another page connected to the seat. */
  replaced: 423,
  /** All seats are taken, or an instructor has too many pages open. */
  full: 409,
  ended: 410,
  /** This browser already has a seat, and the instructor does not allow a second one. */
  alreadySeated: 412,
  /** The typed name is that of an absent student, and the page wants to ask about it. */
  namesake: 428,
  /** The request came through the public link, which is closed. */
  linkClosed: 424,
  /** Too many wrong codes from this network. Retry later. */
  tooMany: 429,
  /** The database refused a call, or is full. It is below 500, because pages retry after a 5xx. */
  storageRefused: 422,
  /** The server's storage is unavailable. Retry. */
  unavailable: 503,
} as const

/** Instructor commands that control the lesson plan and the slides. */
export type LessonCommand =
  /**
   * Shows a slide in the projector view and on student pages, between rounds. Null returns to the usual screen for the
   * class's phase.
   */
  | { kind: 'show'; slide: Slide | null }
  /** Blanks or restores the projector view. */
  | { kind: 'blank'; on: boolean }
  /**
   * Starts a lesson plan at its first cue (a slide, round or other item of a step) and starts its clock. Null ends the
   * session, and closes the public link unless a round goes on or the instructor only chooses another (`isChange`).
   * `replaces` is the `beganMs` of the only lesson that this one may replace, or null for none. Default: any.
   */
  | { kind: 'session'; plan: LessonPlan | null; isChange?: true | undefined; replaces?: number | null | undefined }
  /** Replaces the plan of the running session, which keeps its position, its clock and its played rounds. */
  | { kind: 'session-edit'; plan: LessonPlan; origins: CueOrigins }
  /** Moves to a cue and performs it, between rounds. */
  | ({ kind: 'session-go' } & CuePosition)
  /** Briefs the session's latest round again, between rounds. */
  | { kind: 'session-repeat' }
  /** Shortens a step as its plan specifies for a session that is running late, or undoes that. */
  | { kind: 'session-shorten'; step: number; on: boolean }

type PuzzleCommand =
  /** Shows a winning attack on the current puzzle. */
  | { kind: 'show-attack' }
  /** Opens the vote on that attack's rematch. */
  | { kind: 'predict-attack' }

/** The session state for instructors. `nowMs` is the server's clock, on which session and slide times are based. */
interface LessonUpdate {
  running: RunningLesson | null
  nowMs: number
}
