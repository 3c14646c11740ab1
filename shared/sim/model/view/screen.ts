// The data that a mission supplies to the screens: a node's badge, the lesson, prediction questions and the
// debrief.

import type { MissionTypes, NodeId, Self } from '../types.ts'

/** A node's summary in the instructor view. The server sends it, so it is the same in every language. */
export interface NodeBadge<Summary = { code: string }> {
  fill: 'empty' | 'third' | 'full'
  isLeader: boolean
  /** About five characters at most, drawn on the node. */
  label: string
  /** The key of a message under `badges` in the mission's catalogue, with its arguments. Null for no text. */
  summary: Summary | null
  /** How many nodes, including this one, it needs to serve a client. Absent in a mission without quorums. */
  quorumSize?: number
  /**
   * The node's last few items, such as log entries, for comparison with other nodes, in ascending order of `column`.
   * `isFinal` means that the node considers the item permanent. A label with words is coded, as `summary` is.
   */
  recentItems?: readonly (readonly [column: number, label: string | number | Summary, isFinal: boolean])[]
  /** In a replicated store, the node's replica of each key that it has. Versions are ordered by `compareVersions`. */
  replicas?: readonly (readonly [key: string, value: string, version: readonly [counter: number, writer: string]])[]
}

/**
 * What a node's lane shows of its state. A segment of the lane lasts while all of it stays equal. It is labelled with
 * `label` and `summary`, or with `label` alone if there is little room.
 */
export type LaneBadge<Summary = { code: string }> = Pick<NodeBadge<Summary>, 'fill' | 'isLeader' | 'label' | 'summary'>

/** Text that may mention durations that depend on the help level. Its arguments are the mission's `timings`. */
export type TimedText<Timings = never> = string | ((timings: Timings) => string)

/** A table whose rows have as many cells as `head`. The first cell of a row is its label. */
interface SmallTable {
  head: readonly string[]
  rows: readonly (readonly string[])[]
}

/** A one-screen summary of the rules. Each rule has a bold opening and a remainder. */
interface RuleCard<Timings> {
  title: string
  rules: readonly { strong: TimedText<Timings>; rest: TimedText<Timings> }[]
}

/** A role as introduced to its player. `name` is a word or two; `description` is one sentence. */
interface RoleText<Timings> {
  name: string
  description: string
  ruleCard: RuleCard<Timings>
}

/** What the instructor is told when something has happened in a round. */
export interface Cue {
  /** The first sentence says what has happened, and is also shown alone. */
  text: string
  question?: string
  /** Two to five options, for putting the question to the whole class. */
  answers?: readonly string[]
  /** A few numbers that support the text. */
  /** `text` is also shown without the table, so whatever explains the table belongs in its caption. */
  table?: SmallTable & { caption?: string }
}

export interface Lesson<Timings = never> {
  /** The student's briefing, at most 32 words. */
  brief: string
  /** One sentence for the briefing of the second stage, if that stage changes something that the first has taught. */
  unguidedNote?: string
  /** One or two sentences for the briefing of a cooperative round: what the students now need from each other. */
  cooperativeNote?: string
  /**
   * Set if a student alone plays both of the first two stages, because they have another role in each. It names the two
   * rounds by those roles. Otherwise a student alone plays only the second stage.
   */
  soloRounds?: { guided: string; unguided: string }
  /** In a mission with roles, the card for the projector and instructor views. Students see their role's card. */
  ruleCard: RuleCard<Timings>
  /** The roles that `setup.assignRoles` assigns, the most common first. */
  roles?: { readonly [role: string]: RoleText<Timings> }
  /**
   * The instructor's cues, by the ids that the steps of the stages' plans name. `opening` belongs to the start of every
   * guided and unguided plan. A lesson pauses for the first question after that of `opening`.
   */
  cues: { readonly [id: string]: Cue }
  /** Questions for the debrief. `answers` has two to five options, for polling the class. */
  questions: readonly { question: string; facts: string; answers: readonly string[] }[]
  glossary: { readonly [term: string]: string }
}

/** A node's true state. Only the disk of a crashed node may be read. */
export interface GlobalNodeState<S extends MissionTypes = MissionTypes> {
  self: Self<S>
  state: 'ok' | 'crashed' | 'paused'
}

/** The global view of a cluster at one instant. Hidden from students until the round is over. */
export interface GlobalState<S extends MissionTypes = MissionTypes> {
  /** Indexed by seat. */
  nodes: readonly GlobalNodeState<S>[]
  link(from: NodeId, to: NodeId): 'open' | 'cut' | 'held'
}

/** The numbers of correct and wrong answers to clients, summed over several runs. */
export interface ReplyCounts {
  right: number
  wrong: number
}

/** A what-if question that is answered after each round by replaying it with a different protocol design. */
export interface Counterfactual<M> {
  question: string
  /** Lazily loads the mission with the alternative design. */
  load(): Promise<M>
  /** Compares the played round with its replay under the alternative design (`fork`), in a sentence or two. */
  answer(round: ReplyCounts, fork: ReplyCounts): string
}
