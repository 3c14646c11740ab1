// What a puzzle is. Bots run a mission's real protocol with a flaw, and the player, who is the network, edits the run
// until it meets a goal. Puzzles come in series: each sequel patches the flaw in a way that can still be broken, and
// the series ends with the real fix. See docs/contributors/adding-a-puzzle.md.

import { formatText } from '../i18n/message.ts'
import type { TextMessage } from '../i18n/message.ts'
import type { RuleDefinition } from '../missions/kit/protocol.ts'
import { fail } from '../sim/model/assert.ts'
import type { MissionModel, ProtocolModel } from '../sim/model/mission-model.ts'
import type { FactOf } from '../sim/model/facts.ts'
import type { ClockMs, MissionTypes, NodeId, Roles, Self, SimMs, TimingsOf } from '../sim/model/types.ts'
import type { LaneState } from '../sim/model/view/sequence.ts'
import type { ScriptedRequest } from '../sim/model/workload.ts'
import type { Evidence } from './evidence.ts'
import { decodeMove } from './moves.ts'
import type { Attack, Tools } from './moves.ts'

/** A duration that is longer than any puzzle, for a timer that must not expire. */
export const NEVER_MS = 100_000

/** A message of a catalogue. Its arguments are the `timings` and `parameters` of the setup, and `nodes`. */
export type PuzzleText = TextMessage<never>

/** A timer or a lease that a rule mentions. It is drawn below its node's bar. */
export interface PuzzleTimer<S extends MissionTypes = MissionTypes> {
  node: NodeId
  /** One or two words, such as "B silent" or "lease". It identifies the timer among those of its node. */
  label: string
  /** Returns when it expires on the node's clock, and how long it runs in all. Null while it does not run. */
  read(self: Self<S>): { dueMs: ClockMs; limitMs: number } | null
}

interface ConditionBase<S extends MissionTypes> {
  /** A statement of up to eight words, such as "The read returns 100". */
  text: PuzzleText
  /**
   * What a class is asked once the fix is applied, such as "What does the read return now?". Its answers are labels of
   * this client's final reply, or of this node's state at the instant `{atMs}`. Default: a general wording.
   */
  question?: PuzzleText
  /** What the diagram shows when the condition is met: the whole label of the reply, or a part of the state's label. */
  label: string
  /** A timer that must expire first. Until it does, `miss` says how close it came. */
  needsTimer?: {
    timer: PuzzleTimer<S>
    miss(values: { node: NodeId; atMs: number; elapsedMs: number; limitMs: number }): string
  }
  /** A deadline: the index of a request that must not have begun yet. It cannot be combined with `atEnd`. */
  before?: number
}

/** Some fields of a value, at any depth. A list must be given whole. */
type Pattern<T> = T extends readonly unknown[] ? T : { [K in keyof T]?: Pattern<T[K]> }

/** A client gets a certain reply. */
export interface ReplyCondition<S extends MissionTypes = MissionTypes> extends ConditionBase<S> {
  /** The index of its request. */
  client: number
  /** The fields that the reply must have. */
  reply: Pattern<S['reply']>
  /** The node that must give the reply. Default: any. */
  from?: NodeId
}

/** A node reaches a certain state. */
export interface StateCondition<S extends MissionTypes = MissionTypes> extends ConditionBase<S> {
  node: NodeId
  isReached(self: Self<S>): boolean
  /** Set if the node must stay in the state, also after the diagram ends. Default: at any time. */
  atEnd?: true
  /** Returns whether the node still awaits its outcome. If that comes after the duration, the diagram grows. */
  isWaiting?(self: Self<S>): boolean
}

export type Condition<S extends MissionTypes = MissionTypes> = ReplyCondition<S> | StateCondition<S>

/** The labels of a puzzle's diagram. A message's has up to about 12 characters. */
export interface PuzzleLabels<S extends MissionTypes = MissionTypes> {
  /** `syncedDisk` is what would survive a power failure. Never called for a node that is down. */
  state(self: Self<S>, syncedDisk: S['disk']): LaneState
  message(body: S['message'], from?: NodeId): string
  request(operation: S['operation']): string
  reply(reply: S['reply'], node: NodeId): string
  /** Returns the word below a node's name. */
  role?(node: NodeId): string
  /** Returns whether a message is neither drawn nor attacked, because it cannot change anything that is drawn. */
  hides?(sent: FactOf<'sent', S>): boolean
}

/** Why an attack won. */
export interface Explanation {
  /** The decisive moment, at which a node followed the flawed rule. A fact will do. */
  at: { node: NodeId; atMs: SimMs }
  /** The one of the puzzle's `rules` that the attack exploits. */
  flaw: PuzzleText
  /** `moment` labels the mark in at most 28 characters. `harm` names the nodes and values, in at most 35 words. */
  text: { moment: PuzzleText; harm: PuzzleText }
  /** Further arguments of both texts, as found in the run. `node` is that of the moment. */
  values?: { readonly [name: string]: string | number | readonly string[] }
}

/** The system that a puzzle runs, and what the player may do to it. */
export interface PuzzleSetup<S extends MissionTypes = MissionTypes> {
  nodes: number
  /** The time in which the player can make moves. The run goes on after it: see `runAttack`. */
  durationMs: number
  /** The one-way latency between neighbouring lanes, between lanes that are two apart, and so on. */
  latenciesMs: readonly number[]
  /** The ids of the mission's misconceptions that all nodes hold. */
  misconceptions: readonly string[]
  /** Returns rules to replace or add, for a patch that is none of the misconceptions. Null removes a rule. */
  replaces?: (protocol: ProtocolModel<S>) => { readonly [rule: string]: RuleDefinition<S> | null }
  /** Runs after the protocol's own `onDelivery`, for a flaw that no choice among its actions can express. */
  onDelivery?: ProtocolModel<S>['onDelivery']
  timings: Partial<TimingsOf<S>>
  /** Further numbers that the text mentions. */
  parameters?: { readonly [name: string]: number }
  roles?: Roles
  /** Changes a node's initial state. After a restart, only the changes to `memory` count. */
  prepareNode?(
    self: Pick<Self<S>, 'id' | 'peers' | 'clockMs' | 'timings' | 'disk' | 'memory'>,
    restarted: boolean,
  ): void
  /** One for each client. */
  requests: readonly ScriptedRequest<S>[]
  /** For a protocol that computes with its clients' timeout. It must outlast the run. */
  clientTimeoutMs?: number
  /** One or two. */
  tools: Tools
  /** Returns what a message says if its sender lies. The tool `lie` needs it. */
  falsify?(body: S['message']): S['message']
  /** The time between two instants at which a node's fault can start. A longer one shortens the search. */
  stepMs: number
  /** The puzzle is won when all conditions are met. */
  conditions: readonly Condition<S>[]
  /** The id of an invariant of the mission that every win violates. The tests check that. */
  invariant?: string
  /** The rules as the player reads them. Every arrow and every change of state must follow from one. */
  rules: readonly PuzzleText[]
  /** Explains the terms in the labels, in one line. */
  legend: PuzzleText
  timers: readonly PuzzleTimer<S>[]
  labels: PuzzleLabels<S>
}

const DEFAULTS = {
  nodes: 3,
  latenciesMs: [2_000, 3_000, 4_000],
  misconceptions: [],
  timings: {},
  stepMs: 1_000,
  timers: [],
} satisfies Partial<PuzzleSetup>

type Defaulted = keyof typeof DEFAULTS

/** A puzzle's entry. Its members replace those of the series' setup, except that timings and parameters are merged. */
interface PuzzleEntry<S extends MissionTypes> extends Partial<PuzzleSetup<S>> {
  /** Part of addresses, lesson plans and stored progress, so it must never change. */
  id: string
  /** A shortest attack, as codes in time order. `npm run puzzles` finds it. */
  attack: readonly string[]
  /**
   * Explains a win. It must find in the run all that its text states, and otherwise return nothing. The search checks
   * that it explains every win within the budget.
   */
  explain(win: Evidence<S>): Explanation | undefined
  /** Replaces the series' fix, which must not bring a later patch with it: that could stop the attack in its place. */
  fix?: Partial<PuzzleSetup<S>>
  text: {
    title: string
    /** An imperative, such as "Make both clients get ticket 101." */
    goal: PuzzleText
    /** What changed since the previous puzzle. Only a sequel has it. */
    patch?: PuzzleText
    hint: PuzzleText
  }
}

/** What the player reads at the end of a series. */
interface Ending {
  /** The real fix in one sentence, or else the statement that no setting is safe. */
  fix: PuzzleText
  /** Why it holds, or what to do instead. It stands beside any attack, so it must not describe one run. */
  why: PuzzleText
  /** The anomaly's standard name. */
  anomaly: string
  definition: string
  /** What happened in the published case, or what the source shows. */
  published: string
}

interface SeriesEntry<S extends MissionTypes> {
  missionId: string
  /** The model with that id, if it is no mission. A mission is loaded on demand instead. */
  model?: MissionModel<S>
  setup: Omit<PuzzleSetup<S>, Defaulted> & Partial<Pick<PuzzleSetup<S>, Defaulted>>
  puzzles: readonly PuzzleEntry<S>[]
  /** What makes every puzzle unbreakable, besides removing its misconceptions. Null if no setting is safe. */
  fix: Partial<PuzzleSetup<S>> | null
  ending: Ending
  /** `isRelated` marks a failure with another mechanism than the puzzle's. */
  source: { title: string; url: string; isRelated?: true }
}

/** A puzzle, or the same puzzle with the real fix applied. */
export interface Puzzle {
  id: string
  /** Whether the fix is applied. Such a puzzle cannot be won. */
  isFixed: boolean
  /** The same puzzle without the fix, if that is applied. */
  unfixed?: Puzzle
  missionId: string
  /** Null if the puzzle runs a mission. */
  model: MissionModel | null
  setup: PuzzleSetup
  /** A shortest attack on the puzzle without the fix. */
  attack: Attack
  /** The most moves that an attack may have: one more than the shortest. */
  budget: number
  explain: PuzzleEntry<MissionTypes>['explain']
  text: PuzzleEntry<MissionTypes>['text']
}

export interface Series {
  missionId: string
  /** The first puzzle and its sequels. */
  puzzles: readonly Puzzle[]
  /** The same puzzles with the real fix. Empty if no setting is safe. */
  fixed: readonly Puzzle[]
  ending: Ending
  source: SeriesEntry<MissionTypes>['source']
}

const applyChanges = <S extends MissionTypes>(
  setup: PuzzleSetup<S>,
  changes: Partial<PuzzleSetup<S>>,
): PuzzleSetup<S> => ({
  ...setup,
  ...changes,
  timings: { ...setup.timings, ...changes.timings },
  parameters: { ...setup.parameters, ...changes.parameters },
})

/** Builds a series from its entry, and hides the mission's own types. Throws if an attack has a malformed move. */
export function defineSeries<S extends MissionTypes>({
  model,
  setup,
  fix,
  puzzles,
  ...series
}: SeriesEntry<S>): Series {
  const build = ({ id, attack, explain, text, fix: ownFix, ...changes }: PuzzleEntry<S>, unfixed?: Puzzle): Puzzle => ({
    id,
    isFixed: unfixed !== undefined,
    ...(unfixed && { unfixed }),
    missionId: series.missionId,
    model: (model ?? null) as MissionModel | null,
    setup: applyChanges(
      applyChanges({ ...DEFAULTS, ...setup }, changes),
      unfixed ? { misconceptions: [], ...(ownFix ?? fix) } : {},
    ) as unknown as PuzzleSetup,
    attack: attack.map(code => decodeMove(code) ?? fail(`the attack on ${id} has the malformed move "${code}"`)),
    budget: attack.length + 1,
    explain: explain as Puzzle['explain'],
    text,
  })
  return {
    ...series,
    puzzles: puzzles.map(entry => build(entry)),
    fixed: fix === null ? [] : puzzles.map(entry => build(entry, build(entry))),
  }
}

/** Formats a text of a puzzle or of its series with the puzzle's numbers. */
export const formatPuzzleText = (
  { setup: { nodes, timings, parameters } }: Puzzle,
  text: PuzzleText,
  values: Explanation['values'] = {},
): string => formatText(text, { nodes, ...timings, ...parameters, ...values } as never)

export const rulesOf = (puzzle: Puzzle): string[] => puzzle.setup.rules.map(rule => formatPuzzleText(puzzle, rule))
