import type { QualityTold, Score } from '../analysis/public-figures.ts'
import type { Phase, Readback } from '../classroom/phase.ts'
import type { PackedFact } from '../recording/compact-facts.ts'
import type { ChaosPlan } from '../chaos/plan.ts'
import type { SelfSnapshot, ToSeat } from '../seat/messages.ts'
import type { CaughtHow, PlacedBet } from '../sim/model/inputs.ts'
import type { Seed, Json, Level, MessageId, NodeId, SimMs } from '../sim/model/types.ts'
import type { Badge } from '../sim/model/shown/screen.ts'
import type { PlanStep } from '../sim/model/plan.ts'
import type { Disclosure, RightAnswer } from '../classroom/asking/question.ts'
import type { SurveyTime } from '../classroom/asking/sittings.ts'
import type { AskedQuestion } from './question.ts'
import type { SittingsTold, SurveyTold } from './survey.ts'
import type { Shown } from '../classroom/session/shown.ts'
import type { SessionCommand, SessionTold } from './session/messages.ts'
import type { Refused } from './refused.ts'

/**
 * What travels between a page and its room. Everybody's lobby is schema state (`wire/lobby.ts`); all else is one of
 * these. Every message that asks for something carries `seq`, counted up by its client from 1 for as long as its token
 * lives; the answer (`ack` or `nack`) names it. Sending one again is harmless.
 */

/** `joinById(code, JoinOptions)`. A student without a token gets one; a token brings its seat back. */
export type JoinOptions =
  /**
   * `load` names the page as it was loaded. `returns`: it comes back by itself, and takes the seat from no other page
   * that is there. `beside`: of a newcomer, the token of a seat that the same browser holds already.
   */
  | { role: 'student'; name: string; token?: string; load?: string; returns?: true; beside?: string }
  /**
   * `secret`: the host's, or the co-instructor's. `device` names a page of theirs, several of which may be there at
   * once; a page without one takes the place of the last such.
   */
  | { role: 'host'; secret: string; device?: string }

export interface ToServer {
  /** A student's action on their own node, with the node's own numbers for letters and requests. */
  act: { seq: number; action: { kind: string; [field: string]: Json } }
  /**
   * A student's answer to the question that is open, or to what their own crash asks (`question` null); a later one
   * replaces it. `confidence` in percent.
   */
  answer: { seq: number; question: number | null; option: number; confidence: number }
  /** A student's answers to the questions before or after the course: an option for each. The first ones count. */
  survey: { seq: number; time: SurveyTime; choices: readonly number[] }
  /** A student bets. It changes nothing, and is settled after the round. */
  bet: { seq: number } & PlacedBet
  /** The instructor's command. */
  command: { seq: number; command: HostCommand }
  /** A student plays the own node again, which has played by its rules. An `act` says the same. */
  play: { seq: number }
  /** An instructor: what does this node know now? Answered with `looked`. */
  look: { cluster: number; seat: number }
  /**
   * An instructor: whom would `remove` take off with this student, if all who are like them go? Answered with `alike`.
   */
  alike: { student: string }
  /** Measures the real link; answered with `pong`. */
  ping: { n: number }
  /** Asks for everything again, after a gap. */
  resync: Record<string, never>
}

export type HostCommand =
  /**
   * `minutes` by the wall's clock that a round lasts; absent: the usual five. `sameLuck`: all clusters draw the same,
   * so that they can be compared.
   */
  | {
      kind: 'set-up'
      scenario: string
      level: Level
      clusterSize: number
      minutes?: number | undefined
      sameLuck?: boolean | undefined
      /** Numbers that each whole cluster shares, and the price of a wrong answer; those left out are as usual. */
      chosen?: { readonly [name: string]: number } | undefined
      /** A start position of the mission, which `clusterSize` must fit; absent: the beginning. */
      position?: string | undefined
    }
  /** lobby or debrief -> briefing. Seats are kept. */
  | { kind: 'brief' }
  /** Between rounds: the next rounds run this plan instead of the mission's own; null: the mission's own again. */
  | { kind: 'plan'; plan: ChaosPlan | null }
  /** briefing -> round. `chaos`: whether the plan runs by itself. */
  | { kind: 'start'; chaos: boolean }
  | { kind: 'pause' }
  | { kind: 'resume' }
  | { kind: 'speed'; speed: number }
  /** While paused: runs all clusters to the next event of this one; null: to the next event of any. */
  | { kind: 'step'; cluster: number | null }
  /** In a round: it lasts one minute longer, by the wall's clock at the speed that it has now. */
  | { kind: 'extend' }
  | { kind: 'end' }
  /** `cluster` null: all clusters. */
  | { kind: 'fault'; cluster: number | null; type: string; params: Json; durationMs: number | null }
  | { kind: 'heal'; cluster: number; id: string }
  /** One message that is on its way there. */
  | { kind: 'catch'; cluster: number; message: MessageId; copy: number; how: CaughtHow }
  /** Ends all faults, and calls off every plan. */
  | { kind: 'halt'; cluster: number | null }
  /** In a round: this plan begins now, beside any other that runs. */
  /** `instead`: in place of all that is planned there, which is how a plan under way is changed. */
  | { kind: 'run-plan'; cluster: number | null; plan: ChaosPlan; instead?: true }
  /** Sets every clock right: what faults did to it is taken back, but for those that still act. */
  | { kind: 'set-clocks'; cluster: number | null }
  /** In a round: marks this moment in the recordings of all clusters. */
  | { kind: 'bookmark' }
  | { kind: 'rename'; student: string; name: string }
  /** `alike`: with all who came later from the same network and have not played. */
  | { kind: 'remove'; student: string; alike?: true }
  /** To another seat; whoever sits there takes theirs. */
  | { kind: 'move'; student: string; cluster: number; seat: number }
  /** In a round: a bot plays for a student who is here (`on`), or no more. */
  | { kind: 'bot'; student: string; on: boolean }
  /**
   * After so many seconds of letting things wait a student's node plays by its rules, until they touch a key; 0: never.
   */
  | { kind: 'stand-in'; afterS: number }
  /** Whether a browser that has a seat may take another: for students who share a laptop. */
  | { kind: 'shared-laptops'; allowed: boolean }
  /** One line on a student's screen; `student` null: on all of them. */
  | { kind: 'message'; student: string | null; text: string }
  /** Asks everybody, in any phase; a round is frozen until `resume`. `right` is told to instructors alone. */
  | { kind: 'ask'; text: string; options: readonly string[]; right?: RightAnswer }
  /** Ends the vote, or shows more of one that has ended, until `dismiss`. `shows` absent: the votes. */
  | { kind: 'close-question'; shows?: Disclosure }
  /** Calls a second vote on the same question. The class sees the first one only beside it. */
  | { kind: 'vote-again' }
  /** Marks the right answer of the question that is asked; null: none is right. */
  | { kind: 'mark-answer'; right: RightAnswer | null }
  /** Takes the question off all screens. */
  | { kind: 'dismiss' }
  /** Opens or closes the questions before or after the course. */
  | { kind: 'survey'; time: SurveyTime; open: boolean }
  /** Whether students and the wall see safety and p99 while they play, or only after the round. */
  | { kind: 'scores'; live: boolean }
  /** Ends the class for good. */
  | { kind: 'close' }
  | SessionCommand

/** Moments that instructors may mark in a round. */
export const MARKS_MAX = 100

/** How fast the world may run. The fastest is for rounds at L3 alone, in which nobody has to keep up. */
export const SPEEDS: readonly number[] = [0.25, 0.5, 1, 2, 4, 10]
export const speedsAt = (level: Level): readonly number[] => (level === 'L3' ? SPEEDS : SPEEDS.slice(0, -1))

export interface ToClient extends ToSeat {
  ack: { seq: number }
  /** Nothing was changed. `reason`: a sentence of the server's, or what the world has against it. */
  nack: { seq: number; reason: string | Refused }
  pong: { n: number }
  /** A student: the token to keep, and the next unused sequence number. */
  welcome: { token: string; student: string; nextSeq: number }
  /**
   * `links`: the keys of the co-instructor's link and of the wall's; null for the co-instructor, who hands none out.
   */
  hostWelcome: { nextSeq: number; title: string; links: { co: string; wall: string } | null }
  /** An instructor, who asked: what a student at that node is told of it. */
  looked: { cluster: number; seat: number; snapshot: SelfSnapshot }
  /**
   * An instructor, who asked: so many names, the student's own among them, and behind so many of them somebody is here.
   */
  alike: { student: string; names: number; here: number }
  /** Instructor: how many pages of instructors are connected. */
  hosts: { pages: number }
  /** Instructor, on joining and when it changes: the plan that the next rounds run; null: the mission's own. */
  plan: { plan: ChaosPlan | null }
  /** Instructor, on joining and when it changes: the session plan that the class follows. */
  session: SessionTold
  /** Instructor: everything about every cluster of the round so far. */
  cockpit: { round: number; scenario: string; level: Level; clusters: CockpitCluster[] }
  /**
   * Instructor: new facts of one cluster. `nowMs` is its simulated time; badges are those of the nodes that did
   * something, by node and not by seat: a key that is a number has MessagePack's code compiled anew thirty times a
   * second.
   */
  facts: { cluster: number; nowMs: SimMs; facts: PackedFact[]; badges: { [node: NodeId]: Badge } }
  /** Instructor: which plans run in a cluster, whenever one began or they were called off. */
  plans: { cluster: number; plans: readonly PlanBegun[] }
  /** Instructor: the students who let things wait, whenever that changes. */
  idle: { seats: readonly IdleSeat[] }
  /** Instructor: the moments that were marked in a cluster, whenever there is one more. */
  marks: { cluster: number; marks: readonly SimMs[] }
  /** Instructor, twice a second while the world runs. */
  times: { nowMs: SimMs[] }
  /**
   * Everybody, after a round: its mission's id, its start position if it had one, and where to watch it. A student gets
   * their own cluster only.
   */
  recordings: {
    round: number
    scenario: string
    position?: string
    recordings: { cluster: number; name: string; id: string }[]
  }
  /** Everybody, on joining and when it changes: what is asked; null: nothing. */
  question: { question: AskedQuestion | null }
  /** A student, once the questions before and after were begun: on joining, and when it changes. */
  survey: { survey: SurveyTold | null }
  /** An instructor, likewise. */
  sittings: SittingsTold
  /** A student, while scores are live and after a round: the own cluster's figures. */
  score: Score
  /**
   * A student whose whole cluster plays at L3, about twice a wall second while the round runs: the mission's figures of
   * the own cluster. They hold what no node can know, which at that level is the point: nobody plays by hand, all set
   * numbers and watch what comes of them. At every other level it is sent once, when the round is over.
   */
  figures: FiguresTold
  /** A student, after a round: how their decisions were. */
  quality: QualityTold
  /**
   * One line for the page, e.g. that somebody took the seat over in another tab. `from` the instructor: in their own
   * words.
   */
  notice: { text: string; kind: 'info' | 'warning'; from?: 'instructor' }
}

/**
 * A student who is here, has something to decide and does nothing, for so long by the wall's clock. `letters`,
 * `requests`: messages and customers that wait; `rule`: what a node that plays by its rules would do first.
 */
export interface IdleSeat {
  cluster: number
  seat: number
  forMs: number
  letters: number
  requests: number
  rule: string | null
  /** Whether the node plays by its rules by now: then its student holds nobody up. */
  isStoodIn: boolean
}

export interface CockpitCluster {
  cluster: number
  name: string
  nodes: NodeId[]
  /** Roles are dealt from it. No student is told it before the round is over. */
  seed: number
  clockOffsetsMs: number[]
  /** What was chosen for the whole cluster before the round. */
  chosen: { readonly [name: string]: number }
  nowMs: SimMs
  facts: PackedFact[]
  badges: Badge[]
  plans: readonly PlanBegun[]
  /** The moments that instructors marked, in order. */
  marks: readonly SimMs[]
}

export const NOTICE_LENGTH_MAX = 160

/** Values of a mission's figures, by their ids; null while there is nothing to say. */
export interface FiguresTold {
  /** Of the whole round so far. */
  values: { readonly [figure: string]: number | null }
  /** Of its last `RECENT_MS`. */
  recent: FiguresTold['values']
  /** What the mission's chart is drawn from; absent where it has none. */
  chart?: Json
}

/**
 * A plan that runs in a cluster: the times of its steps count from `fromMs`, and `name`, if there is one, stands with a
 * dot before the names of its faults.
 */
export interface PlanBegun {
  name: string
  fromMs: SimMs
  steps: readonly PlanStep[]
  seed: Seed | null
}

/** HTTP. `POST /api/classes` with `{ title }` opens a class. */
export interface OpenedClass {
  code: string
  secret: string
}
/** `GET /api/classes/CODE` for the join page. 404 with `{ error }` for a code without a class. */
export interface ClassGlance {
  code: string
  title: string
  here: number
  seats: number
  phase: Phase
}
/** `GET /api/wall/CODE` with `Authorization: Bearer KEY`: all that the wall shows. No names of students are in it. */
export interface WallView {
  code: string
  title: string
  phase: Phase
  round: number
  scenario: string
  /** Absent: the mission's beginning. */
  position?: string
  level: Level
  paused: boolean
  readback: Readback
  speed: number
  elapsedMs: SimMs
  durationMs: SimMs
  here: number
  /** Whether scores are live; after a round they are there in any case. */
  live: boolean
  clusters: readonly WallCluster[]
  question: AskedQuestion | null
  /** With the time for which it has been shown, in ms, and how many have handed in where it is a sheet. */
  shown: (Shown & { forMs: number; handedIn: number | null }) | null
}
export interface WallCluster {
  name: string
  seats: readonly { node: NodeId; here: boolean; bot: boolean }[]
  /** Of a round, else null: answers in time in percent, and the last ten customers, oldest first. */
  play: { inTime: number | null; last: readonly ('answered' | 'ran-out' | 'wrong')[] } | null
  /** The id of its recording once the round is over, of which the wall reckons par. The wall's key opens no names. */
  recording: string | null
  /** While scores are live, and after the round. */
  score: Score | null
  /** The mission's figures by their ids, where scores may be shown; null elsewhere, and where nobody played. */
  figures: FiguresTold['values'] | null
  /**
   * Claims that broke, the worst first, with what their sentences are made of, which names nodes and no students; while
   * scores are not live, none before the round is over.
   */
  broken: readonly { claim: string; atMs: SimMs; values: { readonly [name: string]: Json } }[]
}
/** `GET /api/recordings/ID`: the recording as text. */

/** A message of a page is at most this long, in bytes; a longer one closes the line with 1009. */
export const MESSAGE_BYTES_MAX = 8_192

/**
 * Why the server closed a page's line for good, in the close code. Every other code means: come back with the token.
 * The close reason is a sentence for the page.
 */
export const CLOSED = {
  /** The same seat, or the same instructor, was opened in another tab: that one has it now. */
  replaced: 4100,
  removed: 4101,
  /** The class was full of names, and this one made room for another. */
  gaveWay: 4104,
  /** Too many messages, or bytes that are no message. */
  flood: 4102,
  /** The class has ended. */
  ended: 4103,
} as const

/**
 * Why a join was refused: `code` of the error that `joinById` rejects with, which is an HTTP status too; its message is
 * a sentence for the page.
 */
export const REFUSED = {
  /** The options are not `JoinOptions`, or the name cannot be used. */
  malformed: 400,
  /** This token is not, or no longer, known here: join anew, with a name. */
  badToken: 401,
  badSecret: 403,
  /** No class has this code. */
  noClass: 404,
  /** The seat is played on another page, and this one only came back by itself. */
  replaced: 423,
  /** Every seat is taken, or an instructor opens too many pages. */
  full: 409,
  ended: 410,
  /** This browser has a seat already, and the instructor allows no second one. */
  seated: 412,
  /** Too many wrong codes from this network: wait. */
  tooMany: 429,
  /** The server cannot store anything at the moment: try again. */
  unavailable: 503,
} as const
