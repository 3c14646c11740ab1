import type { Badge, Bet, DiaryLine, Hindsight, Lesson, StudentView, Timed, Told, ToldRequest } from './shown/screen.ts'
import type { MissionStep } from './plan.ts'
import type { Position } from './shown/position.ts'
import type { Canvas, Chart, Drawing } from './shown/drawing.ts'
import type { Counterfactual } from './shown/counterfactual.ts'
import type { Figure } from './figure.ts'
import type { Fields } from './fields.ts'
import type { Claim, ClusterInfo } from './claim.ts'
import type {
  ClockMs,
  Json,
  LatencyShape,
  Letter,
  Level,
  NodeEvent,
  NodeId,
  OpenRequest,
  Self,
  Shape,
  Timings,
  Trigger,
  Roles,
} from './types.ts'
import type { Fact, FactOf } from './facts.ts'
import type { ActionRefusal, Sentences } from './refusals.ts'

/** A node's own dice. Counter-based: the same purpose and key give the same draw again. */
export interface Dice {
  /** A whole number from `least` to `most`. `key` says what it is about, e.g. `term 3`. */
  between(purpose: string, key: string, least: number, most: number): number
}

/** The only way in which an action reaches the world. */
export interface Out<S extends Shape> {
  /** Sends one message. After `sync()` it leaves only when the disk has the write. */
  send(to: NodeId, message: S['message']): void
  /** Answers a customer; like a message, it waits for a `sync()` before it. */
  reply(request: OpenRequest<S['operation']>, reply: S['reply']): void
  /** Sends the customer on to another node. */
  redirect(request: OpenRequest<S['operation']>, to: NodeId): void
  /**
   * Sets numbers that the whole cluster shares, at every node at once and without a message: it is the people who agree
   * on them. They stand among the timings, with an `epoch` that counts the changes.
   */
  choose(values: { readonly [name: string]: number }): void
  /**
   * Makes what was written to `self.disk` so far survive the loss of power, and holds back what is sent from now on
   * until it does.
   */
  sync(): void
}

export interface ActionSpec<S extends Shape, A extends S['action']> {
  /**
   * Its number key, 1 to 9, for the whole mission; answers that stand in a row take the numbers after it too. Only
   * verbs that are never on the screen together may share one, or one of the dock with one of a card, to which it
   * gives way. Left out where no student is offered the action.
   */
  key?: number
  /** The one role that has it; absent: all. */
  role?: string
  fields: Fields
  /** On a button: a verb with its object. */
  label(self: Self<S>): string
  /**
   * Small text below the label: what it does, e.g. `to A` or `starts term 3`. `to`: the peer that it would go to, where
   * that is clear.
   */
  consequence?(
    self: Self<S>,
    letterOrRequest: Letter<S['message']> | OpenRequest<S['operation']> | null,
    to?: NodeId | null,
  ): string
  /** Values that the machine fills in by itself from L1 on; at L0 they are asked for. */
  fill?(
    self: Self<S>,
    letterOrRequest: Letter<S['message']> | OpenRequest<S['operation']> | null,
  ): { readonly [field: string]: Json }
  /** The values that its number fields have now, for a form or a slider. Absent: the usual ones, and no slider. */
  now?(self: Self<S>, to: NodeId | null): { readonly [field: string]: number }
  /** Below its slider: what it costs to move it, e.g. `sooner: more asks`. Of several sliders: by field. */
  price?: string | { readonly [field: string]: string }
  /**
   * For numbers that a rule sets as well: what hands them back to it, nothing while it has them. What was set by hand
   * stays until then. Absent: no rule sets them.
   */
  handBack?(self: Self<S>, to: NodeId | null): readonly S['action'][]
  /**
   * For an action that asks for one word of few: what the key of each says. Absent: the word's own name, and the
   * consequence.
   */
  option?(self: Self<S>, word: string): { label: string; consequence: string }
  /**
   * For an action that asks for a peer, a whole number or one word of many: those that have a key now, in a row from
   * `key` on. Null leaves a number free. Absent: a word of few has its key always, and a peer is picked on the stage.
   */
  row?(self: Self<S>): readonly (string | null)[]
  /** Whether the button is on the screen now. Keeps a screen at six; never a check. */
  offered(self: Self<S>, letterOrRequest: Letter<S['message']> | OpenRequest<S['operation']> | null): boolean
  /** Physics only; null when it can be done. `refusals` of the mission has a sentence for each code. */
  refusal?(self: Self<S>, action: A): S['refusal'] | null
  /** A slip that breaks the protocol: shown at L1 and above, a second press does it all the same. */
  warning?(self: Self<S>, action: A): string | null
  /**
   * What its fact tells besides its fields, from the state just before it is performed, e.g. the term of the entry that
   * is committed. Claims read facts alone, and a witness of a few facts must be enough for them.
   */
  noted?(self: Self<S>, action: A): { readonly [name: string]: Json }
  perform(self: Self<S>, action: A, out: Out<S>): void
}

/** When to act. Rules are asked in the order of the registry; each sees what the ones before it did. */
export interface Rule<S extends Shape> {
  on: readonly Trigger[]
  sort: 'chore' | 'handler' | 'judgement'
  /** The one role that is told of it; absent: all. */
  role?: string
  /** Shown to students as a hint, and among what is left to them. */
  sentence: Timed
  when(self: Self<S>, event: NodeEvent<S>): boolean
  act(self: Self<S>, event: NodeEvent<S>, dice: Dice): readonly S['action'][]
}

export interface Misconception<S extends Shape> {
  /** The wrong idea, as somebody who holds it would say it. */
  idea: string
  /** Rules replaced, added or (null) taken away. */
  replaces: { readonly [rule: string]: Rule<S> | null }
  /** Claims that it breaks, or the one figure whose objective it misses. */
  breaks: readonly string[]
  misses?: string
  heldBy: 'one' | 'all'
  /** One peer that holds it leaves clues in its diary, though it takes all of them to break a claim. */
  showsInOne?: true
  /** The start position from which it shows, where a night that begins at the beginning hardly ever gets there. */
  position?: string
}

/** What a kind of message looks like, and what it is about. */
export interface MessageSpec<M> {
  /** On the packet. Never one of A to G. */
  letter: string
  family: 'beat' | 'ask' | 'answer' | 'order'
  /** In mono on the card, e.g. `REQUEST_VOTE`. */
  name: string
  /** Part of its identity: what this message is about, the same for a repetition of it. */
  about(message: M): string
  hollow?(message: M): boolean
}

/** Simulated customers. All numbers in ms. */
export interface Workload<S extends Shape> {
  /** `level`: that of the round. A student who does more by hand has time for fewer customers. */
  customers(nodes: number, level: Level): number
  /** Pause between the end of a request and the next one. */
  gapMs(level: Level): readonly [least: number, most: number]
  /** By when a customer comes for the first time, 1,000 at least; absent or null: within the longest pause. */
  firstByMs?(customer: number): number | null
  deadlineMs: number
  /** Whom customers ask, by role; absent: all nodes in turn. */
  seats?(roles: Roles): readonly NodeId[]
  /** Time that a redirected request takes to reach the other node. Default: 500. */
  redirectMs?: number
  /** Chance that a client which has tried every node returns to the last one that answered it. Default: 0. */
  stickyPercent?: number
  /**
   * The n-th operation of a customer. `carried`: what it brings along of its last answer that gave it anything.
   * `round`: the numbers that hold for the whole cluster now. `roles`: empty where all nodes are alike.
   * `crowd`: dice that fall alike for all customers.
   */
  operation(
    customer: number,
    n: number,
    dice: Dice,
    carried: Json | null,
    round: Timings,
    roles: Roles,
    crowd: Dice,
  ): S['operation']
  /**
   * What a customer keeps of an answer and brings along with its next request; null for nothing new. Absent: customers
   * bring nothing.
   */
  carries?(reply: S['reply']): Json | null
}

/**
 * What an answer was worth to its customer. An error is no answer (Gilbert and Lynch, 2002); `unknown`: one that says
 * that it failed, though it may have been done.
 */
type Outcome = 'served' | 'refused' | 'unknown'

/**
 * What random plans may do in a mission: the faults that are keys, each with how long and with which parameters; what
 * is not narrowed is as the fault allows.
 */
export interface ChaosLimits {
  readonly [fault: string]: {
    durationMs?: readonly [least: number, most: number]
    /** For whole numbers a range, for choices the options. */
    params?: { readonly [name: string]: readonly [least: number, most: number] | readonly string[] }
  }
}

/**
 * How customers' operations read as calls on an object that a history check knows, for claims about histories and for
 * the export.
 */
export interface HistorySpec<S extends Shape> {
  /** A model of `shared/consistency/models`, and the object's state at the start. */
  model: string
  init: Json
  call(operation: S['operation']): { f: string; key: string | null; arg: Json }
  /** `fail`: the reply says that it certainly had no effect; `info`: that nobody knows. `result` undefined: any. */
  answer(operation: S['operation'], reply: S['reply']): { status: 'ok' | 'fail' | 'info'; result: Json | undefined }
}

/** What a request needs to be served: that the node asked reaches a majority, nobody else, or certain others. */
export type Need = 'majority' | 'itself' | { nodes: readonly NodeId[] }

/**
 * Who leads, as far as facts can say: a fold over them. A node leads until it lays the role down or crashes; whoever is
 * cut off or paused may still. Ask by `watchLeaders` of `shared/chaos/leaders.ts`.
 */
export interface Leading {
  /** Plain state, before the first fact. */
  init(): object
  fold(state: object, fact: Fact): void
  /** In a round that is played well somebody leads again within so long, mostly. */
  soonMs(timings: Timings): number
  /** All who lead. The first is the one whom "the leader" means: that of the highest term, where there are terms. */
  leaders(state: object): readonly NodeId[]
  /**
   * The mission's own figure for the time without a leader: reports then tell its sum `withoutMs`, and no other.
   * Absent: they count the time in which nobody led that ran.
   */
  timeWithout?: string
}

/** Who holds a lock, as far as facts can say: a fold over them, for plans that aim at the holder. */
export interface Locking {
  /** Plain state, before the first fact. */
  init(): object
  fold(state: object, fact: Fact): void
  /** Who took the lock last; null before anybody did. */
  holder(state: object): NodeId | null
  /** Whether the holder is between its read and its write, where a fault teaches most. */
  isAtWork(state: object): boolean
}

/** A number that the whole cluster shares. It is chosen before the round. */
export interface Choice {
  /** What is chosen, in a few words. */
  label: string
  least: number
  most(nodes: number): number
  usual(nodes: number): number
}

/** A mission's sentence for each of its codes. One that is the world's cannot be its own. */
export type OwnSentences<R extends { readonly code: string }> = {
  readonly [C in R['code']]: C extends ActionRefusal['code'] ? never : Sentences<R>[C]
}

export interface Scenario<S extends Shape = Shape> {
  id: string
  title: string
  version: number
  lesson: Lesson
  nodes: { min: number; usual: number; max: number }
  /** Tells who leads. Absent where nobody ever does: then no screen speaks of a leader. */
  leading?: Leading
  /** Tells who holds the lock. Absent where there is none. */
  locking?: Locking
  /** Named durations. One has a meaning for the world too: no clock begins more than `clockErrorMs` off. */
  timings(level: Level): Timings
  /** Where a round begins with numbers that students are to improve: those with which bots play for par. */
  parTimings?(level: Level): Timings
  /**
   * Deals the roles of a cluster, of which `lesson.roles` tells. `turn`: the seat whose turn it is to play the role
   * that only one node has. Absent where all nodes are alike.
   */
  cast?(nodes: readonly NodeId[], turn: number): Roles
  /** Where a round may begin other than at its beginning. */
  positions?: { readonly [id: string]: Position<S> }
  /** The help level at which it is mostly played; absent: L2. */
  usualLevel?: Level
  /** The seat with most to decide, at which one practises alone; absent: the first. */
  practiceSeat?: number
  /** Numbers that the whole cluster shares, by the names that they have among the timings. */
  choices?: { readonly [name: string]: Choice }
  /** Whether good rules keep the claims with the numbers that were chosen; absent where they do with any. */
  isSafeWith?(cluster: ClusterInfo): boolean
  /** Simulation speed at the start of a round of this level. */
  speed(level: Level): number
  latency: LatencyShape
  /** Fresh state. `restarted`: memory after a crash, when the disk is kept and this disk is thrown away. */
  state(
    id: NodeId,
    peers: readonly NodeId[],
    clockMs: ClockMs,
    timings: Timings,
    restarted: boolean,
    dice: Dice,
  ): { disk: S['disk']; memory: S['memory'] }
  /**
   * Parts of the disk that are lists whose entries never change once they are there, such as a log: writing them then
   * costs what is new alone.
   */
  settled?: readonly string[]
  messages: { readonly [K in S['message']['kind']]: MessageSpec<Extract<S['message'], { kind: K }>> }
  /**
   * A message as a lying wire hands it on, where the mission allows lies; absent: damaged messages are always thrown
   * away.
   */
  garble?(message: S['message'], dice: Dice): S['message']
  /** Whether clocks may be bent in mid-round. Where a mission's safety rests on clocks that run true, they may not. */
  bentClocks: boolean
  /** What cannot be overlooked on arrival, nothing more. */
  arrive(self: Self<S>, from: NodeId, message: S['message']): void
  actions: { readonly [K in S['action']['kind']]: ActionSpec<S, Extract<S['action'], { kind: K }>> }
  /** Why physics refuses an action, in words. */
  refusals: OwnSentences<S['refusal']>
  /** When each is due on the own clock, from state alone; null for not running. */
  alarms(self: Self<S>): { readonly [name: string]: ClockMs | null }
  /**
   * What a running alarm is called on the node's own screen, e.g. `next heartbeat`; one without a name is not drawn.
   */
  alarmNames?: { readonly [name: string]: string }
  rules: { readonly [id: string]: Rule<S> }
  /** The rules that run by themselves at a level. A bot runs all. */
  levels: { readonly [L in Level]: readonly string[] }
  misconceptions: { readonly [id: string]: Misconception<S> }
  workload: Workload<S>
  /**
   * What playing well is paid with: customers served. `wrongCosts`: so many of them for each wrong answer, found by
   * measuring (`npm run bench -- par`). `figure`: what is paid instead where nobody asks for anything.
   * `payer`: the node that pays for a breach; absent: the one that gave the wrong answer, or else the cluster alone.
   * `partners`: roles that customers never ask, and that have a part in every answer: they earn each of them too.
   * `cascadeMs`: breaches so soon after one that was paid for are taken for its consequences, and are not paid again.
   * `priceOf`: what it costs to give a customer less than it came for, or (null) to let it leave; absent: nothing.
   */
  pay: {
    wrongCosts: number
    cascadeMs?: number
    figure?: string
    payer?(breach: FactOf<'breached'>): NodeId | undefined
    partners?: readonly string[]
    priceOf?(reply: S['reply'] | null, round: Timings): number
  }
  /** What a request needs of the cluster; absent where each needs a majority. Who could not be served is excused. */
  needs?(operation: S['operation']): Need
  /** What an answer was worth; absent where every one serves. */
  outcome?(reply: S['reply']): Outcome
  /**
   * What tells how far a replica is behind the others: counted on its disk, in `unit`s, e.g. terms or entries. Absent
   * where nothing is replicated.
   */
  behind?: { unit: string; of(disk: S['disk']): number }
  /** Absent where customers' operations are on no object that a check knows. */
  history?: HistorySpec<S>
  claims: { readonly [id: string]: Claim }
  figures: { readonly [id: string]: Figure }
  /** Questions for quiet minutes, the most telling first. One of them can be asked at any time. */
  bets?: { readonly [id: string]: Bet<S> }
  hindsight?: Hindsight<S>
  counterfactual?: Counterfactual<Scenario>
  /** For the search for a wrong idea: a bot's note on what it is about to do, or (null) on what it leaves undone. */
  diary?(self: Self<S>, action: S['action'] | null): DiaryLine | null
  view(self: Self<S>): StudentView
  /** A picture of what the node believes, in the place of the plate. `request`, `letter`: those in hand. */
  drawing?(
    self: Self<S>,
    canvas: Canvas,
    request: OpenRequest<S['operation']> | null,
    letter?: Letter<S['message']>,
  ): Drawing
  chart?: Chart
  tellLetter(self: Self<S>, letter: Letter<S['message']>): Told
  tellRequest(self: Self<S>, request: OpenRequest<S['operation']>): ToldRequest
  tellReply(reply: S['reply']): string
  /** What a customer wants, in a few words, for who sees the whole cluster; absent: the operation's own fields. */
  tellOperation?(operation: S['operation']): string
  /** A fact in words, from above; null where `shared/describe/facts.ts` does. `breach`: whose witness it is in. */
  tellFact?(fact: Fact, breach?: FactOf<'breached'>): string | null
  badge(state: { disk: S['disk']; memory: S['memory'] }, self: Self<S>): Badge
  /**
   * The default plan of a round, and what a random plan may do. Where that leaves power cuts out, nobody can cut the
   * power.
   */
  chaos: readonly MissionStep[]
  chaosLimits: ChaosLimits
  /** Choices a well-playing node could have made at `event`; `nothing` is to let it pass. */
  allows(self: Self<S>, event: NodeEvent<S>, action: S['action'] | 'nothing'): boolean
}
