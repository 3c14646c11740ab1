// Runs a solo round at the student's own pace. The node spends three simulated seconds on each card. It then either
// answers the card itself, if the student has mastered that kind of decision, or asks the student and stops the clock.
// Time runs faster in between. In homework nothing is mastered, and no card has its rule.
// See docs/decisions/40-a-solo-round-is-self-paced.md.
//
// Everything here follows from the state of the student's node and the recorded inputs, and nothing from the wall
// clock. Replaying the inputs therefore restores it after a reload.

import { correctAnswerTo } from './correct-answer.ts'
import { judgeAnswer, labelOf } from './judge-move.ts'
import { agreesWith, answersTo, chooseCard, situationsOf } from './situations.ts'
import { parseAction } from '../../seat/action.ts'
import { fail } from '../../sim/model/assert.ts'
import type { Input } from '../../sim/model/inputs.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import type { ClockMs, Self, SimMs } from '../../sim/model/types.ts'
import type { PartialAction } from '../../sim/model/view/board.ts'
import type { IdleStatus, Situation } from '../../sim/model/view/play.ts'
import { isWait } from '../../sim/model/wait.ts'
import type { NodeWorld } from '../../sim/model/world.ts'
import { toLocalAction } from '../../sim/node/student-action.ts'
import type { Simulation } from '../../sim/simulation.ts'
import { clamp } from '../../util/arithmetic.ts'
import { cloneJson } from '../../util/json.ts'
import { kindOfDecision, Mastery } from './mastery.ts'
import type { DecisionKind } from './mastery.ts'

type ActInput = Extract<Input, { kind: 'act' }>

/** The simulated time between two calls of `SelfPacing.poll`. */
export const PACING_POLL_MS = 500
/** The simulated time that a decision takes. Instant decisions would leave a fault no moment at which to strike. */
const DECISION_MS = 3_000
/** Time never jumps, because silence is evidence. It runs slower while the student has something to read. */
const SPEEDS = { quiet: 3, afterAnswer: 2, reading: 1 }
/** For how much simulated time the screen reports the node's answer, or explains a crash or a pause. */
const NEWS_MS = 5_000
/**
 * Mastered kinds still return as spot checks. Otherwise the student would sit out the faults late in the round, and the
 * appearance of a card would give its answer away. They are spaced so that a round has about this many cards.
 */
const CARDS_PER_ROUND = 13
const SPOT_CHECK_INTERVAL_MS = [10_000, 30_000] as const
/** A student who has answered this many cards gets no more spot checks. */
const SPOT_CHECKS_UNTIL_CARD = 16

/** What became of the student's answer. */
export interface AnswerVerdict {
  /** The card, and the state of the node before the answer. */
  situation: Situation
  self: Self
  label: string
  /** After a wrong Wait, the label of the button that a correct node would have pressed. */
  rightLabel: string | null
  mistake: Mistake | null
  /** False if every option was right. */
  isJudged: boolean
  /** Whether this answer has handed its kind of decision to the node. */
  isNewlyAutomated: boolean
}

type Answer = Pick<AnswerVerdict, 'situation' | 'self' | 'label' | 'rightLabel' | 'mistake'>

/** What the screen shows of a self-paced round. */
export interface PacingView {
  /** The key of the situation that the node is working on or waiting in, if any. */
  key: string | null
  /** Whether the answer to that situation was Wait, or there is none. */
  isWaiting: boolean
  /** Whether the round is homework, whose screen never states a rule before the answer. */
  isHomework: boolean
  /** Set while the student is asked about it. `clockMs` is the reading at which the node's clock has stopped. */
  question: { clockMs: ClockMs; showsRule: boolean; isSpotCheck: boolean } | null
  /** Set for a moment after the student's answer. After a mistake, it stops the clock until it is dismissed. */
  verdict: AnswerVerdict | null
  /** What the node has begun to wait for, while the student reads that sentence for the first time. */
  newStatus: IdleStatus | null
  /** The number of cards that the node has answered, and its latest answer while that is news. */
  automatic: { count: number; latest: Answer | null }
}

/** Identifies what a card asks. A step that only drafts an answer leaves it the same. */
const questionIdOf = ({ key, revision, options }: Situation): string =>
  JSON.stringify([key, revision, options.map(({ id }) => id)])

/** Identifies a status apart from its numbers and its one-letter names. */
const patternOf = ({ facts }: IdleStatus): string => facts.replaceAll(/\d+|\b\w\b/g, '')

/** Paces one seat of a running simulation. */
export class SelfPacing {
  readonly #mission: Mission
  readonly #sim: Simulation
  readonly #seat: number
  readonly #mastery = new Mastery()
  /** The revision in which each pending situation was answered with Wait, by key. */
  readonly #waits = new Map<string, string>()
  #card: Situation | null = null
  /** Since when the node has been working on the card. Null while it has nothing to answer. */
  #sinceMs: SimMs | null = null
  /** The kind of the card, while the student is asked. */
  #asked: DecisionKind | null = null
  /** Whether the node has crashed or been paused since the student's last answer. The next decision is theirs. */
  #wasInterrupted = false
  #answers: { count: number; lastAtMs: SimMs; verdict: AnswerVerdict | null } = { count: 0, lastAtMs: 0, verdict: null }
  #automatic: { count: number; atMs: SimMs; latest: Answer | null } = { count: 0, atMs: 0, latest: null }
  readonly #seenStatuses = new Set<string>()
  #newStatus: { status: IdleStatus | null; untilMs: SimMs } = { status: null, untilMs: 0 }
  #automatedCount = 0
  #lastRunningMs: SimMs = 0

  constructor(mission: Mission, sim: Simulation, seat: number) {
    this.#mission = mission
    this.#sim = sim
    this.#seat = seat
  }

  get #node(): NodeWorld {
    return this.#sim.world.nodes[this.#seat] ?? fail(`there is no seat ${this.#seat}`)
  }

  get #isHomework(): boolean {
    return this.#sim.world.settings.isHomework === true
  }

  /** Whether the clock is stopped until the student answers. */
  get isAsking(): boolean {
    return this.#asked !== null
  }

  get view(): PacingView {
    const kind = this.#asked
    const { nowMs } = this.#sim.world
    const { lastAtMs, verdict } = this.#answers
    const { count, atMs, latest } = this.#automatic
    return {
      key: this.#card?.key ?? null,
      isWaiting: this.#sinceMs === null,
      isHomework: this.#isHomework,
      question: kind && {
        clockMs: this.#sim.self(this.#seat).clockMs,
        showsRule: !this.#isHomework && this.#mastery.needsRule(kind),
        isSpotCheck: this.#mastery.isAutomated(kind),
      },
      verdict: nowMs - lastAtMs < DECISION_MS ? verdict : null,
      newStatus: nowMs < this.#newStatus.untilMs ? this.#newStatus.status : null,
      automatic: { count, latest: nowMs - atMs < NEWS_MS ? latest : null },
    }
  }

  /** The factor on the round's normal speed. It is 0 while the student is asked, or reads about a mistake. */
  get speed(): number {
    const { question, verdict, newStatus } = this.view
    if (question !== null || verdict?.mistake) return 0
    const downMs = this.#sim.world.nowMs - this.#lastRunningMs
    const isFirstTakeover = verdict?.isNewlyAutomated === true && this.#automatedCount === 1
    if (isFirstTakeover || newStatus !== null || (downMs >= PACING_POLL_MS && downMs < NEWS_MS)) return SPEEDS.reading
    return verdict === null ? SPEEDS.quiet : SPEEDS.afterAnswer
  }

  /** Lets the clock run again after a mistake. */
  dismissVerdict(): void {
    if (this.#answers.verdict?.mistake) this.#answers.verdict = null
  }

  /** Looks at the node's cards. Returns the node's own answer, if it has one, which the caller must `submit`. */
  poll(): ActInput | null {
    const { nowMs } = this.#sim.world
    this.#asked = null
    this.dismissVerdict()
    this.#chooseCard()
    if (this.#lastRunningMs === nowMs) this.#noticeStatus()
    if (this.#card === null || this.#sinceMs === null) return null
    const self = this.#sim.self(this.#seat)
    const { event } = this.#card
    const isClientLeaving = event.on === 'request' && event.request.deadlineAtMs - self.clockMs <= 2 * PACING_POLL_MS
    if (nowMs - this.#sinceMs < DECISION_MS && !isClientLeaving) return null
    const card = [this.#mission, this.#node.level, self, this.#card] as const
    const answer = correctAnswerTo(...card)
    if (answer === null) return null
    const kind = kindOfDecision(...card, answer)
    const parsed = parseAction({ mission: this.#mission, sim: this.#sim }, this.#seat, answer)
    if (parsed.ok && this.#mastery.isAutomated(kind) && !this.#isSpotCheckDue(kind))
      return { kind: 'act', atMs: nowMs, seat: this.#seat, action: parsed.action, isAutomatic: true }
    this.#asked = kind
    return null
  }

  /** Returns whether the student is being asked, and the card offers this action. Homework allows no other. */
  isAnswer(input: ActInput): boolean {
    return this.isAsking && this.#card !== null && this.#judge(this.#card, input) !== null
  }

  /** Submits an input to the simulation, and takes note if it answers the card. Every input must pass through here. */
  submit(input: Input): void {
    if (input.kind !== 'act') return this.#sim.submit(input)
    const card = this.#card
    const answer = card && this.#judge(card, input)
    this.#sim.submit(input)
    if (card === null || answer === null) return this.#chooseCard()
    // A wrong Wait may stall the node. Practice shows that consequence, but homework would run out of questions.
    const isAskedAgain = this.#isHomework && answer.mistake !== null
    if (isWait(input.action) && !isAskedAgain) this.#waits.set(card.key, card.revision)
    const kind = this.#asked
    this.#chooseCard()
    const isStillAsked = this.#asked !== null && this.#card !== null && questionIdOf(this.#card) === questionIdOf(card)
    if (isStillAsked && answer.mistake === null) return
    if (input.isAutomatic) this.#automatic = { count: this.#automatic.count + 1, atMs: input.atMs, latest: answer }
    else if (kind !== null) this.#recordAnswer(kind, answer)
    this.#asked = null
    this.#sinceMs &&= input.atMs
  }

  /** Moves on to the card that a student would see next. A node that is not running has none. */
  #chooseCard(): void {
    const { isUp, pausedAtMs, level, backlog } = this.#node
    const isRunning = isUp && pausedAtMs === null
    if (isRunning) this.#lastRunningMs = this.#sim.world.nowMs
    else this.#wasInterrupted = true
    const situations = isRunning ? situationsOf(this.#mission, level, this.#sim.self(this.#seat)) : []
    for (const [key, revision] of this.#waits)
      if (!situations.some(other => other.key === key && other.revision === revision)) this.#waits.delete(key)
    const card = chooseCard(situations, this.#card, ({ key }) => this.#waits.has(key))
    // A slow node first has to perform the previous answer.
    const isOpen = card !== null && !this.#waits.has(card.key) && backlog.every(({ kind }) => kind !== 'act')
    if (!isOpen || card.key !== this.#card?.key) this.#sinceMs = this.#asked = null
    if (isOpen) this.#sinceMs ??= this.#sim.world.nowMs
    this.#card = card
  }

  /** Gives the student time to read a status that they have not seen yet, for as long as it is true. */
  #noticeStatus(): void {
    const { verdict, newStatus } = this.view
    const status = this.#mission.play.idleStatus(this.#sim.self(this.#seat), this.#card)
    const pattern = patternOf(status)
    if (newStatus !== null) this.#newStatus.status = pattern === patternOf(newStatus) ? status : null
    if (verdict !== null || this.#sinceMs !== null || this.#seenStatuses.has(pattern)) return
    this.#seenStatuses.add(pattern)
    this.#newStatus = { status, untilMs: this.#sim.world.nowMs + DECISION_MS }
  }

  /** Judges an action before the node performs it. Returns null if the card does not offer it, as with a slider. */
  #judge(situation: Situation, input: ActInput): Answer | null {
    const resolved = toLocalAction(this.#node, input.action)
    if (!resolved.ok) return null
    const answer: PartialAction = { ...resolved.local, kind: input.action.kind }
    if (!answersTo(situation).some(offered => agreesWith(offered, answer))) return null
    const self = cloneJson(this.#sim.self(this.#seat))
    const mistake = judgeAnswer(this.#mission, self, situation, answer)
    const nameOf = (one: PartialAction): string =>
      labelOf(this.#mission, { self, situation, event: situation.event, mistake }, one)
    const right = mistake && isWait(answer) ? correctAnswerTo(this.#mission, this.#node.level, self, situation) : null
    return { situation, self, mistake, label: nameOf(answer), rightLabel: right && nameOf(right) }
  }

  #recordAnswer(kind: DecisionKind, answer: Answer): void {
    this.#wasInterrupted = false
    const wasAutomated = this.#mastery.isAutomated(kind)
    if (!this.#isHomework) this.#mastery.record(kind, answer.mistake === null)
    const isNewlyAutomated = !wasAutomated && this.#mastery.isAutomated(kind)
    const verdict = { ...answer, isJudged: kind.risk !== 'none', isNewlyAutomated }
    if (isNewlyAutomated) this.#automatedCount++
    this.#answers = { count: this.#answers.count + 1, lastAtMs: this.#sim.world.nowMs, verdict }
    this.#automatic = { ...this.#automatic, latest: null }
  }

  #isSpotCheckDue({ risk }: DecisionKind): boolean {
    const { nowMs, settings } = this.#sim.world
    const { count, lastAtMs } = this.#answers
    if (risk === 'none' || count >= SPOT_CHECKS_UNTIL_CARD) return false
    const intervalMs = (settings.durationMs - lastAtMs) / Math.max(0, CARDS_PER_ROUND - count)
    return this.#wasInterrupted || nowMs - lastAtMs >= clamp(intervalMs, ...SPOT_CHECK_INTERVAL_MS)
  }
}
