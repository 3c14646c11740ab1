import type { FactOf } from '../facts.ts'
import type { ClockMs, NodeId, Self, Shape } from '../types.ts'

/** What a mission shows and says: on screens, and in the lesson around the round. */

/** What a card says. */
export interface Told {
  text: string
  /** What the node has to do with it, as things are now. */
  why: string | null
  /** Old news: nothing needs to be done about it. */
  stale: boolean
  /** Nothing should be done about it yet, though it can be. */
  early?: boolean
}

/** One value on the plate below the stage. */
export interface PlateValue {
  label: string
  value: string
  note?: string
  where: 'disk' | 'memory' | null
}

export interface PeerView {
  /** `silent`: the node holds nothing of it, since it never heard it or expects no word. */
  belief: 'alive' | 'suspected' | 'silent'
  heardAtMs: ClockMs | null
  /** After this long without a word the node would suspect it. */
  patienceMs: number
  /** For so long after a word the screen calls it alive; absent: as long as the node is patient. */
  aliveMs?: number
  fill: 'empty' | 'third' | 'full'
  pennant: boolean
  /** E.g. `leads term 2`. */
  note: string | null
}

/** A panel beside the stage: what a node knows or keeps, as a table or as a row of counters, one a node. */
export type Panel =
  /** `mark`: rows that ask for a look, and why in a word that stands in one of its cells. */
  | {
      kind: 'table'
      title: string
      head: readonly string[]
      rows: readonly { key: string; cells: readonly string[]; mark?: true }[]
      empty: string
    }
  | { kind: 'vector'; title: string; of: readonly { node: NodeId; value: number; own: boolean }[] }
  /** Waits on one axis from 0 to `mostMs`: a tick for each earlier one, a bar for the one that lasts, and its limit. */
  | {
      kind: 'waits'
      title: string
      legend: { earlier: string; now: string; limit: string }
      mostMs: number
      rows: readonly { label: string; earlierMs: readonly number[]; nowMs: number; limitMs: number }[]
    }
  /** Stretches of time under each other, such as what a clock may show. All in ms of one time axis. */
  | {
      kind: 'intervals'
      title: string
      fromMs: number
      toMs: number
      of: readonly { key: string; label: string; fromMs: number; toMs: number; own: boolean }[]
    }
  /** Posts, each below the one that it answers. Without `author`: the place of one that has not arrived. */
  | {
      kind: 'thread'
      title: string
      note: string | null
      posts: readonly { key: string; depth: number; author: string | null; text: string; isHeld: boolean }[]
    }

/** What a student's screen shows, from `self` alone. */
export interface StudentView {
  role: string
  fill: 'empty' | 'third' | 'full'
  pennant: boolean
  plate: PlateValue[]
  peers: { [id: NodeId]: PeerView }
  /** The one number that matters now, as a ring that burns down from `fromMs` to `dueMs` on the own clock. */
  ring: { label: string; fromMs: ClockMs; dueMs: ClockMs } | null
  /** What the node itself should look at, beside cards and requests; null for nothing. */
  now: string | null
  /** The action that `now` names, if it names one: its key is yellow. */
  nowAbout?: string
  /** Actions between which `now` asks to choose: their keys are yellow alike, so that none looks right. */
  nowBetween?: readonly string[]
  /** A hint that takes the place of the rules' sentences, where those would say nothing or mislead. */
  hint?: string
  /** Answers of this node, as `tellReply` tells them, that it knows to be untrue by now: they are struck through. */
  untrue?: readonly string[]
  /** The peer that an action would go to if the student picks none; absent: the one last heard to lead. */
  aim?: NodeId | null
  /** Beside the stage, below the customers; where nobody asks for anything, in their place. */
  panels?: readonly Panel[]
}

/** A waiting customer in words: what they want, and what keeps them. */
export interface ToldRequest {
  command: string
  hold: string
  /** Nothing should be done about it yet, though it can be. Another customer then gets the keys. */
  early?: boolean
  /** A sentence about a time that matters more than the deadline, and is told in its place. */
  countdown?: string
}

/** One glance in the cockpit: for people alone, and in the words of their language. */
export interface Badge {
  fill: 'empty' | 'third' | 'full'
  pennant: boolean
  tab: string
  words: string
  /**
   * The last few things that the node holds, to be set beside those of the others: the entries of a log, say. `place`
   * names the column, and rises; `isFinal`: the node takes it that this will stay.
   */
  held?: readonly (readonly [place: number, shown: string | number, isFinal: boolean])[]
}

/**
 * A text that may name durations of the round, which differ with the help level. `time` tells one in words, by its name
 * in the mission's `timings`. Read it by `saidAt` of `shared/missions/said-at.ts`.
 */
export type Timed = string | ((time: Time) => string)
export type Time = (name: string) => string

/** A row each of `rows` has as many cells as `head`; the first of them says what the row is about. */
export interface SmallTable {
  head: readonly string[]
  rows: readonly (readonly string[])[]
}

/** One screen: of each rule a bold start and the rest. */
interface RuleCard {
  title: string
  rules: readonly { strong: Timed; rest: Timed }[]
}

/** A role as its player is told of it. `name`: a word or two. `youAre`: what it is and does, in one sentence. */
interface RoleWords {
  name: string
  youAre: string
  ruleCard: RuleCard
}

export interface Lesson {
  /** For the student, 60 words at most. */
  brief: string
  /** Where there are roles, this is the card of the wall and the instructor: students have that of their role. */
  ruleCard: RuleCard
  /** The roles that `cast` deals, the most common first. */
  roles?: { readonly [role: string]: RoleWords }
  /**
   * `does`: the sort of fault that `say` asks for, where the mission's own plan has one about then. `answers`: for a
   * question that is put to the whole class, two to five. `table`: figures to go with what is said, few and short.
   */
  runbook: readonly {
    atMs: number
    say: string
    does?: string
    ask?: string
    answers?: readonly string[]
    table?: SmallTable
  }[]
  /** For after the round. `answers`: two to five, for when it is put to the whole class. */
  questions: readonly { ask: string; facts: string; answers: readonly string[] }[]
  glossary: { readonly [term: string]: string }
}

/** A node as it really is. Of a crashed node only the disk may be read. */
export interface TrueNode<S extends Shape = Shape> {
  self: Self<S>
  state: 'ok' | 'crashed' | 'paused'
}

/** A cluster from above, at one moment. No student sees any of it before the round is over. */
export interface Truth<S extends Shape = Shape> {
  /** By seat. */
  nodes: readonly TrueNode<S>[]
  link(from: NodeId, to: NodeId): 'open' | 'cut' | 'held'
}

/**
 * A question for a quiet minute. It is made of the node's own record, so it gives nothing away. `values` come back from
 * a page: every function bears any list of whole numbers.
 */
export interface Bet<S extends Shape = Shape> {
  /** The numbers of which the question is made now, three at most; null while there is nothing to ask. */
  values(self: Self<S>): readonly number[] | null
  /** The first number is the seat of a peer: with another peer it is another question. */
  isAboutPeer?: true
  question(values: readonly number[]): string
  /** Two or three. */
  answers: readonly string[]
  /** The moment that settles it, in ms from the question; absent: the moment of the question. */
  offsetMs?(values: readonly number[]): number
  /** The place of the right answer, and what was the case. `self` may have crashed by then. */
  settle(truth: Truth<S>, self: Self<S>, values: readonly number[]): { right: number; was: string }
}

/** A decision in hindsight: what the node knew, and what was the case, in a short sentence each. */
export interface Review {
  did: string
  was: string
  /** Whether the decision fitted what was the case. Whether it fitted what the node knew, `allows` says. */
  fitted: boolean
  /** How much it is worth telling if it was played well: 1 for routine, up to 9. */
  weight: number
}

/** Where a node's picture of the world was wrong, in two short sentences. `weight`: 1 for a trifle, up to 100. */
export interface Surprise {
  headline: readonly [believed: string, was: string]
  weight: number
  /**
   * For what the node did, which stays true while the cluster goes on to other things: the picture is of the first
   * moment at which it is told. `caption` says what was the case then, and `peers` takes the place of `Hindsight.peer`.
   */
  scene?: { caption: string; peers: { readonly [node: NodeId]: { was: string; differs: boolean } } }
}

/** What a mission says when the fog lifts. `self` is a node that runs. */
export interface Hindsight<S extends Shape = Shape> {
  /** Asked just before the action is performed; null for one that is not worth a word. */
  review(self: Self<S>, action: S['action'], truth: Truth<S>): Review | null
  /** A wrong key that tempts now, and what to say of a student who leaves it alone; null for none. Asked at alarms. */
  temptation?(self: Self<S>, truth: Truth<S>): { action: S['action']['kind']; review: Review } | null
  /** Beside cuts and crashes, which every mission has; null where the node was right. `breaches`: those so far. */
  surprise(self: Self<S>, truth: Truth<S>, breaches?: readonly FactOf<'breached'>[]): Surprise | null
  /** What a peer held that had not crashed, and whether `self` had another idea of it. */
  peer(self: Self<S>, peer: Self<S>): { was: string; differs: boolean }
}

/** What a bot notes of its own play, in the first person. `isClue`: good rules would never note this. */
export interface DiaryLine {
  text: string
  isClue: boolean
}
