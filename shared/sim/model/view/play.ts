// What a mission supplies to a student's screens: the board, the decision cards, the coach, the debrief and the closing
// card. In every sentence here, `**` marks bold text.

import type { Fact, FactOf } from '../facts.ts'
import type { Mistake } from '../mistake.ts'
import type { ClockMs, Level, MissionTypes, NodeEvent, NodeId, Self } from '../types.ts'
import type { Board, BoardSize, PartialAction } from './board.ts'
import type { Contribution, MissionTrace } from './contribution.ts'
import type { GlobalState } from './screen.ts'

/** A button on a decision card. */
export interface DecisionOption<S extends MissionTypes = MissionTypes> {
  /** Unique on its card, and the same in every language. */
  id: string
  label: string
  /** A few words below the label. Either all options of a card have one, or none. */
  note?: string
  /** Asks for a second press before a move that is allowed but rarely meant. A mistake brings its own warning. */
  warning?: string
  /**
   * Set if the card's rule calls for this option whenever `judge` accepts it, although a bot may take it only later.
   * A review then marks it as the right one. It does not affect the score.
   */
  isRightIfAllowed?: true
  /**
   * The action, a decision to wait, or further options that replace the card's, such as one per peer. If an action
   * lacks a field that is not filled in automatically, the page asks for it.
   */
  choice: PartialAction<S> | 'wait' | { options: readonly DecisionOption<S>[] }
}

/**
 * Something that awaits the student, shown as one decision card. Its existence, its rule and its options must depend
 * only on the kind of decision, never on which option is right.
 */
export interface Situation<S extends MissionTypes = MissionTypes> {
  /** Identifies the subject, such as `request 3`, for as long as it is pending. */
  key: string
  /**
   * Changes whenever the node learns something that could change the decision, such as another vote. A student who has
   * chosen to wait is asked again only then, and a wait is evaluated once for each value.
   */
  revision: string
  /** Situations of the same group are shown one after another, before any that are due earlier. */
  group?: string
  /** Set if other cards cannot be answered well until this one is, as with "Become leader". It is shown first. */
  unblocks?: boolean
  /** The event against which `Protocol.judge` evaluates the options. */
  event: NodeEvent<S>
  /** When the situation arose, on the node's clock. */
  sinceMs: ClockMs
  /** When it is too late to act, on the node's clock. Null if there is no such time. */
  deadlineMs: ClockMs | null
  /** What the node knows, in one or two short sentences. */
  facts: string
  /**
   * Replaces `facts` and `rule` after the guided stage. It names the subject, such as "A client reads x.", but none of
   * the facts that decide the answer: those are on the board. Only a card with a single option may omit it.
   */
  subject?: string
  /** The one rule that applies. */
  rule: string
  /** Two to four, or one for a routine step. Waiting comes last. */
  options: readonly DecisionOption<S>[]
}

/** The answers that a node lacks, according to its own state. */
export interface MissingAnswers {
  /** The peers that it has asked, and that have not answered. One that has refused has answered. */
  nodes: readonly NodeId[]
  /**
   * How many more it needs, or at most 0 if it has enough. The guided stage then omits the sentence. The others do not,
   * because that would give the answer away.
   */
  count: number
}

/** What the card says while there is no decision. It has the same limits of length as `facts` and `rule`. */
export interface IdleStatus {
  facts: string
  note: string
  /** Set while the node's next step depends on its peers' answers. The page names them in one sentence. */
  awaits?: MissingAnswers | undefined
}

/** What a board depends on, apart from the node's state. */
export interface BoardContext<S extends MissionTypes = MissionTypes> {
  size: BoardSize
  /** The situation on the decision card, if any. */
  situation: Situation<S> | null
  /** Set after the guided stage. The board then shows the facts, but draws no conclusion from them. */
  isUnguided?: boolean
  /** The values that the student has set by touching the board. They are reset when the card changes. */
  explored: { readonly [name: string]: number }
  /** The names of the students who play the nodes. Bots have none. */
  names: { readonly [node: NodeId]: string }
}

/** One step of a coach's script. The other nodes are not simulated: the script says what they send. */
export type ScriptStep<S extends MissionTypes = MissionTypes> =
  | { request: S['operation'] }
  | { from: NodeId; message: S['message'] }
  /** Advances the node's clock, and fires the timers that become due. */
  | { afterMs: number }
  /** Performs an action as if the student had chosen it. Messages and requests are numbered from 1. */
  | { act: PartialAction<S> }
  /** Sets state directly, where a script that leads to it would be long. */
  | { set(self: Self<S>): void }

/** A headline, and an explanation of at most two sentences. */
export interface Explanation {
  title: string
  text: string
}

/** A scripted situation at node A of a cluster of five, at help level L2. */
export interface CoachLesson<S extends MissionTypes = MissionTypes> {
  /** Leads from the node's initial state to the situation, which must then be the first in the queue. */
  script: readonly ScriptStep<S>[]
  /** Replaces the page's general introduction to the situation. */
  introduction?: Explanation
  /** The kind of an action that only prepares the decision. The student may repeat it, and gets no explanation. */
  draftKind?: S['action']['kind']
  /** Set if only a class meets this situation. Solo play and homework leave the lesson out. */
  isClassOnly?: true
  /** The id of the right option. */
  rightOption: string
  /** What happens after the right option, until its effect shows. */
  sequel: readonly ScriptStep<S>[]
  success: Explanation
  /** An explanation for every other option, by id. `isDetour` marks one that is allowed but does not help. */
  otherOptions: { readonly [id: string]: Explanation & { isDetour?: true } }
  /** Draws what could happen after a wrong option. `self` is the state before it. */
  drawRisk(self: Self<S>, context: BoardContext<S>, option: string): Board
}

/** Whether a student reached the goal of their round, and the count that shows it. */
export interface GoalResult {
  isReached: boolean
  sentence: string
}

/** The decision that a debrief is about. All states are those just before it. */
export interface ReviewedDecision<S extends MissionTypes = MissionTypes, M extends Mistake = Mistake> {
  self: Self<S>
  /** The situation that the student faced, or null for an action that nothing prompted. */
  situation: Situation<S> | null
  /** What the student did. `nothing` means that they waited or did not answer in time. */
  action: S['action'] | 'nothing'
  /** Null if a correct node could have done the same. The debrief then shows it as a good decision. */
  mistake: M | null
  /** The violation of the decision's incident, if any. See also `MissionPlay.reviewsBrokenAssumptions`. */
  violation: FactOf<'violated'> | null
  /** The key, flight or peer of the incident, which the pictures must show. Null or absent if there is none. */
  subject?: string | null
  truth: GlobalState<S>
  /** The round's facts until then, for what the states no longer show. Absent if no round was recorded. */
  past?: readonly Fact<S>[]
}

/** A picture of a debrief, in the compact size, with one or two short sentences below it. */
export interface DebriefPanel {
  board: Board
  caption: string
  /** Set if the picture shows a possible consequence, and not a recorded state. Its heading then says so. */
  isHypothetical?: true
}

/** What a mission says about a decision. It has no place for the `Outcome`, which only the round's facts can tell. */
export interface DecisionExplanation {
  /** What the student did, as a sentence that begins with "You". */
  decision: string
  /** What the node knew, in one or two short sentences. They stand below the board that the student had. */
  saw: string
  /** The replay shows it beside the node's board, without the other sentences. */
  truth: DebriefPanel
  advice: DebriefPanel
}

/** What an illustration depends on, apart from the facts. */
export interface IllustrationContext extends Pick<BoardContext, 'size' | 'names'> {
  nodes: readonly NodeId[]
  ownNode: NodeId
  /** The id of the round's start position. */
  position?: string | undefined
}

/** A screen of the debrief with one large picture. */
export interface Illustration {
  headline: string
  board: Board
  /** One or two lines below the picture. */
  notes: readonly string[]
}

export interface Exam {
  question: string
  /** Two to four exclusive answers. The first is right, and the screen shuffles them. */
  answers: readonly string[]
  /** Shown after any answer. */
  reason: string
}

/** The last screen of a mission, which connects it to the textbook. */
interface ClosingCard {
  /** The algorithm's name in the literature. */
  algorithm: string
  /** One sentence on where it comes from and where it is used. */
  origin: string
  /** One sentence on where the mission differs from its paper. */
  difference: string
  /** Five terms. */
  terms: readonly { term: string; definition: string }[]
  /** Three questions, of which a round asks one. */
  exams: readonly Exam[]
}

export interface MissionPlay<S extends MissionTypes = MissionTypes> {
  /** The student's goal, in at most six words. */
  goal: string
  board(self: Self<S>, context: BoardContext<S>): Board
  /** A simpler picture for the solo briefing, in the compact size. Default: the board of the coach's second lesson. */
  briefingBoard?(): Board
  /**
   * Returns the decisions that await the student. Routine steps that the help level leaves to the student get a card
   * automatically, unless a situation here offers their action. See `shared/analysis/decisions/situations.ts`.
   */
  situations(self: Self<S>, level: Level): Situation<S>[]
  /**
   * Says what the node waits for, or how its last task ended, while no card is due. `situation` is one in which the
   * node has chosen to wait, if the board shows it.
   */
  idleStatus(self: Self<S>, situation?: Situation<S> | null): IdleStatus
  /** Labels the counts of requests where "served" or "timed out" does not fit. */
  tallyLabels?: { [name in 'served' | 'gaveUp']?: (values: { count: number }) => string }
  /**
   * For a mission whose story has no clients. `served` names what availability counts, and `report` relabels the rows
   * and groups of a report, by their keys in `report-metrics.json`.
   */
  resultLabels?: { served: string; report: { readonly [key: string]: string } }
  /** For a mission whose goal is a number: says whether one node reached it. Null if the node had no client. */
  goalResult?(facts: readonly Fact<S>[], node: NodeId): GoalResult | null
  /** Returns what one node did for its peers in a finished round, whoever played it. It must take linear time. */
  findContributions?(trace: MissionTrace<S>, node: NodeId, level: Level): readonly Contribution[]
  /** Three lessons. In a mission with roles, three for each role. A fourth may practise an adversary's role. */
  coach(role: string | undefined): readonly CoachLesson<S>[]
  /** The lessons for cards that only a cooperative round has. Their scripts set that round's timings. */
  cooperativeCoach?(): readonly CoachLesson<S>[]
  /** Explains any decision that a student can make, right or wrong. `names` is as in `BoardContext`. */
  explain(decision: ReviewedDecision<S>, names: BoardContext['names']): DecisionExplanation
  /**
   * Returns what a sound decision cost, on any scale, or 0 if it cost nothing. If the student made no mistake, the
   * debrief is about the costliest decision.
   */
  costOf?(decision: ReviewedDecision<S>): number
  /**
   * Set if `explain` can picture a violation that followed from a broken assumption. It is then reviewed in place of a
   * good decision, as a sound `nothing` without a situation, with the violation and the states at that moment.
   */
  reviewsBrokenAssumptions?: true
  /**
   * Draws further screens of the debrief from all facts of the round: the secret roles, if there were any, and what the
   * exam asks about but a round cannot show.
   */
  illustrate?(this: void, facts: readonly Fact<S>[], context: IllustrationContext): readonly Illustration[]
  closing: ClosingCard
}
