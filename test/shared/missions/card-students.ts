// Scripted students who press the decision cards through the page's own controller, as people do. Each looks at one
// card at a time, thinks for a few seconds, also before Wait, and answers on what the node knows at that moment.

import { signal } from '@preact/signals'
import { createDecisionCardController } from '#client/model/student/card-controller.ts'
import type { DecisionCardController, DecisionCardView } from '#client/model/student/card-controller.ts'
import { includesFields } from '#client/model/student/action-queue.ts'
import { CONFIRM_MS_MIN } from '#client/model/student/press-guard.ts'
import { SelfPacing } from '#shared/analysis/decisions/self-pacing.ts'
import type { AnswerVerdict, PacingView } from '#shared/analysis/decisions/self-pacing.ts'
import { correctAnswerTo } from '#shared/analysis/decisions/correct-answer.ts'
import { backlogOf } from '#shared/analysis/decisions/pending-tasks.ts'
import { STAND_IN_S_DEFAULT } from '#shared/classroom/limits.ts'
import { minutesToSimulatedMs } from '#shared/classroom/round-length.ts'
import { HOMEWORK_STAGE, homeworkRoundOf, studentSeatOf } from '#shared/lesson/homework/round.ts'
import type { HomeworkSetup } from '#shared/lesson/homework/round.ts'
import { setUpSoloRound, soloOptionsOfStage } from '#shared/recording/solo-round.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { levelOfStage, startsCooperatively } from '#shared/sim/model/stages.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { actionsOf, completeAction, waitActionFor } from '#shared/analysis/decisions/situations.ts'
import { watchResult } from '#shared/analysis/round-result.ts'
import type { ResultWatcher } from '#shared/analysis/round-result.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { missionSteps } from '#shared/chaos/mission-plan.ts'
import { RunningPlan } from '#shared/chaos/plan-runner.ts'
import { runPlanUntil } from '#shared/chaos/run-plan.ts'
import { faults } from '#shared/faults/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import { createSettings } from '#shared/recording/header.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { parseAction } from '#shared/seat/action.ts'
import { nodeIds, nodeCountOf, seatCountOf } from '#shared/sim/create-world.ts'
import { createRng } from '#shared/sim/engine/rng.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Level, Self, Settings, SimMs, Stage } from '#shared/sim/model/types.ts'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import type { DecisionOption, Situation } from '#shared/sim/model/view/play.ts'
import { isWait, WARNED_KIND } from '#shared/sim/model/wait.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'

/** How often a student looks at the screen: in simulated time, or on the wall clock if that is slower. */
export const LOOK_INTERVAL_MS = 500
/** The range of the time for one card, on the wall clock. */
export const THINK_MS = [2_000, 5_000] as const

/** The mean time that a new student takes for a card. */
export const BEGINNER_PACE_MS = 8_000

/** A card at the moment when the student answers it. */
export interface Turn {
  mission: Mission
  level: Level
  self: Self
  situation: Situation
  atMs: SimMs
  /** Draws an integer from 0 to `count - 1`. */
  draw(count: number): number
}

/** Returns a student's answer to a card. Null leaves it unanswered until its next revision. */
export type Strategy = (turn: Turn) => PartialAction | null

/**
 * Plays without reading. Given the keys of a card's options, returns those to try in order. The student takes the next
 * after a warning or a refusal, and confirms a warning on the last.
 */
type BlindStrategy = (keys: readonly string[], draw: Turn['draw']) => readonly string[]

/** What a student sees at one look, before answering. */
export interface Look {
  sim: Simulation
  seat: number
  atMs: SimMs
  /** Null while the node is crashed or paused. The simulation goes on changing this object. */
  self: Self | null
  /** Everything that awaits the student, including what they have chosen to wait on. */
  situations: Situation[]
  /** The situations that the student has yet to answer. The first is on the card. */
  queue: Situation[]
}

/** What a student's page shows. The simulation goes on changing `self`. */
export interface Page {
  seat: number
  atMs: SimMs
  self: Self
  card: DecisionCardView
  pacing: PacingView | undefined
}

export interface DecisionCardRoundOptions {
  seed: number
  /** Default: none, so that the round has the mission's default fault plan. */
  stage?: Stage
  /** The id of a start position. */
  position?: string
  /** Plays an attempt at homework, with the instructor's choices. The stage and the clock are then fixed. */
  homework?: Partial<HomeworkSetup>
  /** Plays the stage as one student among bots, with a running clock. */
  isSolo?: boolean
  /** With `isSolo`: the clock stops for the student, and the node answers what they have mastered. */
  isSelfPaced?: boolean
  /** The seat that gets the special role or the head start. See `Settings.turn`. */
  turn?: number
  /** The mean time for one card on the wall clock. A card takes 0.5 to 1.5 times as long. Default: `THINK_MS`. */
  paceMs?: number
  /** Ends the round early, without changing its fault plan. */
  untilMs?: SimMs
  /** Returns the actions with which a student sets the sliders, a few seconds after each start of their node. */
  settings?: ((self: Self) => readonly PartialAction[]) | undefined
  /** Default: the stage's level, or else the mission's. */
  level?: Level
  nodes?: number
  /** The cluster's parameters that differ from their defaults. */
  chosen?: Settings['chosen']
  /** The students' seats. Default: all. */
  seats?: readonly number[]
  durationMs?: number
  /** Default: `answerCorrectly`. */
  strategy?: Strategy
  /** Replaces `strategy`. */
  blindStrategy?: BlindStrategy
  /** Faults that the instructor adds to the plan. */
  extraSteps?: readonly PlanStep[]
  /** The students stop halfway through the round. In a class, bots then stand in as they do on the server. */
  stopsHalfway?: 'absent' | 'idle'
  /** Changes of seats, in order. Each takes effect at the first look from its time on. */
  seatChanges?: readonly Extract<Input, { kind: 'seat' }>[]
  /** The percentage of warnings after which a student draws back. Default: none. */
  withdrawPercent?: number
  /** Whether a student finishes their answer on the screen of a node that has just been paused. */
  pressesWhilePaused?: boolean
  /** The time that a press takes to reach its node, below `LOOK_INTERVAL_MS`. Not for a self-paced round. */
  transitMs?: SimMs
  onLook?(look: Look): void
  /** Called at each look at a running node, after any answer. */
  onPage?(page: Page): void
  /**
   * Called for each press that sends an action, with the ids of the pressed options, outermost first. The function
   * that it returns is called with the node's state just before the action is submitted, if it is.
   */
  onPress?(page: Page, action: PartialAction, optionIds: readonly string[]): (self: Self) => void
  /** Called with what a self-paced round says about each answer. */
  onVerdict?(verdict: AnswerVerdict): void
  onFact?(fact: Fact, sim: Simulation): void
}

export const answerCorrectly: Strategy = ({ mission, level, self, situation }) =>
  correctAnswerTo(mission, level, self, situation)

/** Returns a strategy that takes a random action on this percentage of cards, and answers the others correctly. */
export const answerCarelessly =
  (mistakePercent: number): Strategy =>
  turn => {
    if (turn.draw(100) >= mistakePercent) return answerCorrectly(turn)
    const actions = actionsOf(turn.situation.options)
    return actions[turn.draw(Math.max(1, actions.length))] ?? null
  }

/** Returns the answers to which an option leads: one, or several if it opens further options. */
export const answersOf = (situation: Situation, option: DecisionOption): PartialAction[] =>
  option.choice === 'wait' ? [waitActionFor(situation)] : actionsOf([option])

/** Returns the answers to an option that the node would not refuse, each with its mistake or null. */
export function judgeOption(
  { mission, self, situation }: Pick<Turn, 'mission' | 'self' | 'situation'>,
  option: DecisionOption,
): { answer: PartialAction; mistake: Mistake | null }[] {
  const { protocol } = mission
  return answersOf(situation, option).flatMap(answer => {
    const action = isWait(answer) ? 'nothing' : completeAction(mission, self, answer)
    const isRefused = action !== 'nothing' && Boolean(protocol.actions[action.kind]?.refusal?.(self, action))
    return isRefused ? [] : [{ answer, mistake: protocol.judge(self, situation.event, action) }]
  })
}

/** Returns the ids of the options to press for an answer, outermost first. Empty if the card does not offer it. */
export function pathTo(options: readonly DecisionOption[], answer: PartialAction): string[] {
  for (const { id, choice } of options) {
    if (choice === 'wait' ? isWait(answer) : 'kind' in choice && includesFields(answer, choice)) return [id]
    const rest = choice === 'wait' || 'kind' in choice ? [] : pathTo(choice.options, answer)
    if (rest.length > 0) return [id, ...rest]
  }
  return []
}

/** The round in which a student plays. */
interface Round {
  mission: Mission
  sim: Simulation
  options: DecisionCardRoundOptions
  pacing: SelfPacing | null
  submit(input: Input): void
  /** The submissions of the presses that have yet to reach their nodes. */
  inTransit: (() => void)[]
  drawBetween(min: number, max: number): number
}

/** How long a student takes to set the sliders, on the wall clock. */
const SETTING_MS = 10_000

/** A student who needs more presses than this for one card is stuck. */
const PRESSES_PER_CARD_MAX = 20

class Student {
  readonly #round: Round
  readonly #seat: number
  readonly #speed: number
  readonly #cards: DecisionCardController
  /** The revision at which the student waited on each situation or left it unanswered, by key. */
  readonly #passed = new Map<string, string>()
  #thought: { key: string; answerAtMs: SimMs } | null = null
  /** The time that has passed on the page only: while the clock was stopped, or a warning was confirmed. */
  #pageOnlyMs = 0
  #hasSetSliders = false
  #lastSent: PartialAction | null = null
  #page: Page | null = null
  #pressedIds: readonly string[] = []
  /** The time on the wall clock for which work has been pending since the student stopped playing. */
  #idleMs = 0

  constructor(round: Round, seat: number) {
    this.#round = round
    this.#seat = seat
    this.#speed = round.mission.setup.speed(round.sim.world.settings.level)
    this.#cards = createDecisionCardController({
      now: () => round.sim.world.nowMs / this.#speed + this.#pageOnlyMs,
      actions: { perform: (_id, action) => this.#send(action), queuedActions: () => [], queued: signal(new Set()) },
      onActivity: () => undefined,
    })
  }

  /** Looks at the screen, and answers the card if the student has thought about it for long enough. */
  look(atMs: SimMs): void {
    const { sim, options } = this.#round
    const seat = this.#seat
    const node = sim.world.nodes[seat]
    if (this.#round.pacing !== null) return this.#lookSelfPaced(this.#round.pacing, atMs)
    if (options.stopsHalfway && 2 * atMs >= sim.world.settings.durationMs) return this.#stayAway(options.stopsHalfway)
    if (node?.playedBy === 'bot') return
    if (node?.isUp !== true || node.pausedAtMs !== null) {
      if (options.pressesWhilePaused && node?.isUp && this.#thought !== null) this.#answerWhilePaused(atMs)
      this.#thought = null
      this.#hasSetSliders &&= node?.isUp === true
      return options.onLook?.({ sim, seat, atMs, self: null, situations: [], queue: [] })
    }
    if (atMs - node.runningSinceMs >= SETTING_MS * this.#speed) this.#setSliders()
    const self = sim.self(seat)
    const { boardSituation: shown, queue: others } = this.#view()
    const situations = shown === null ? [...others] : [shown, ...others]
    for (const [key, revision] of this.#passed)
      if (!situations.some(other => other.key === key && other.revision === revision)) this.#passed.delete(key)
    const queue = situations.filter(({ key }) => !this.#passed.has(key))
    options.onLook?.({ sim, seat, atMs, self, situations, queue })
    if (shown === null || shown !== queue[0]) {
      this.#thought = null
      if (shown !== null && queue.length > 0) this.#cards.showNext()
    } else if (shown.key !== this.#thought?.key) this.#thought = { key: shown.key, answerAtMs: atMs + this.#thinkMs() }
    // The page disables a button until a slow node has performed its action.
    else if (atMs >= this.#thought.answerAtMs && node.backlog.every(({ kind }) => kind !== 'act'))
      this.#answer(self, shown, atMs)
  }

  /** Passes the page to `onPage`, unless the node is down or a bot plays it. */
  report(): void {
    const { sim, options } = this.#round
    const node = sim.world.nodes[this.#seat]
    if (options.onPage === undefined || !node?.isUp || node.pausedAtMs !== null || node.playedBy === 'bot') return
    this.#view()
    if (this.#page !== null) options.onPage(this.#page)
  }

  #answerWhilePaused(atMs: SimMs): void {
    const { situation } = this.#view()
    const isBusy = this.#round.sim.world.nodes[this.#seat]?.backlog.some(({ kind }) => kind === 'act')
    if (situation !== null && situation.key === this.#thought?.key && !isBusy)
      this.#answer(this.#self(), situation, atMs)
  }

  /** Returns the node's state as its page has it. The clock of a paused node's page stands still. */
  #self(): Self {
    const { sim } = this.#round
    const node = sim.world.nodes[this.#seat]
    return node === undefined || node.pausedAtMs === null ? sim.self(this.#seat) : { ...node.self }
  }

  #lookSelfPaced(pacing: SelfPacing, atMs: SimMs): void {
    const { sim } = this.#round
    const automatic = pacing.poll()
    if (automatic !== null) this.#round.submit(automatic)
    for (let count = 0; pacing.view.question !== null; count++) {
      this.#pageOnlyMs += this.#thinkMs()
      const { situation } = this.#view()
      if (situation === null || count === PRESSES_PER_CARD_MAX) fail(`the clock stays stopped at ${atMs} ms`)
      this.#answer(sim.self(this.#seat), situation, atMs)
      this.#view()
      const { question, verdict } = pacing.view
      if (question === null && verdict !== null) this.#round.options.onVerdict?.(verdict)
    }
  }

  #stayAway(reason: 'absent' | 'idle'): void {
    const { mission, sim, options } = this.#round
    const seat = this.#seat
    const node = sim.world.nodes[seat]
    if (options.isSolo || node?.playedBy !== 'student') return
    if (node.isUp && node.pausedAtMs === null && backlogOf(mission, node.level, sim.self(seat)).rule !== null)
      this.#idleMs += LOOK_INTERVAL_MS / Math.min(1, this.#speed)
    if (reason === 'absent' || this.#idleMs >= STAND_IN_S_DEFAULT * 1_000)
      this.#round.submit({ kind: 'seat', atMs: sim.world.nowMs, seat, playedBy: 'bot', reason })
  }

  #thinkMs(): number {
    const { paceMs } = this.#round.options
    const [min, max] = paceMs === undefined ? THINK_MS : [paceMs / 2, (3 * paceMs) / 2]
    return this.#round.drawBetween(min, max) * this.#speed
  }

  #view(): DecisionCardView {
    const { mission, sim } = this.#round
    const { level, stage } = sim.world.settings
    const self = this.#self()
    const pacing = this.#round.pacing?.view
    const card = this.#cards.update({ round: 1, mission, level, stage, self }, false, pacing)
    this.#page = { seat: this.#seat, atMs: sim.world.nowMs, self, card, pacing }
    return card
  }

  #send(action: PartialAction): void {
    const { mission, sim, options, inTransit } = this.#round
    const seat = this.#seat
    const onArrival = this.#page && options.onPress?.(this.#page, action, this.#pressedIds)
    const arrive = (): void => {
      const parsed = parseAction({ mission, sim }, seat, action)
      if (!parsed.ok) return
      onArrival?.(this.#self())
      this.#round.submit({ kind: 'act', atMs: sim.world.nowMs, seat, action: parsed.action })
    }
    this.#lastSent = action
    if (options.transitMs === undefined) arrive()
    else inTransit.push(arrive)
  }

  #setSliders(): void {
    if (this.#hasSetSliders) return
    this.#hasSetSliders = true
    for (const action of this.#round.options.settings?.(this.#round.sim.self(this.#seat)) ?? []) this.#send(action)
  }

  #answer(self: Self, situation: Situation, atMs: SimMs): void {
    const { mission, sim, options } = this.#round
    const { strategy = answerCorrectly } = options
    const draw = (count: number): number => this.#round.drawBetween(0, count - 1)
    this.#thought = null
    if (options.blindStrategy === undefined) {
      const answer = strategy({ mission, level: sim.world.settings.level, self, situation, atMs, draw })
      if (answer === null) this.#passed.set(situation.key, situation.revision)
      else this.#press(pathTo(situation.options, answer), answer)
    } else if (!this.#pressBlindly(options.blindStrategy, draw)) this.#passed.set(situation.key, situation.revision)
    // A card that changed just before the student pressed Wait comes back.
    if (this.#lastSent !== null && includesFields(this.#lastSent, waitActionFor(situation)))
      this.#passed.set(situation.key, situation.revision)
    this.#lastSent = null
  }

  /** Presses the keys of a strategy, also among further options. Returns whether the card took one. */
  #pressBlindly(strategy: BlindStrategy, draw: Turn['draw']): boolean {
    const cards = this.#cards
    const { options, prompt } = this.#view()
    // The last of further options leads back.
    const answers = prompt === null ? options : options.slice(0, -1)
    const keys = strategy(
      answers.map(({ shortcut }) => shortcut),
      draw,
    )
    for (const key of keys) {
      const id = answers.find(({ shortcut }) => shortcut === key)?.id ?? ''
      cards.press(id)
      if (key === keys.at(-1) && this.#lastSent?.kind === WARNED_KIND) {
        this.#pageOnlyMs += CONFIRM_MS_MIN
        cards.press(id)
      }
      if (this.#lastSent !== null && this.#lastSent.kind !== WARNED_KIND) return true
      if (this.#view().prompt !== prompt && this.#pressBlindly(strategy, draw)) return true
    }
    cards.cancel()
    return false
  }

  /** Presses the options of `path`, supplies any missing fields, and confirms a warning. */
  #press(path: readonly string[], answer: PartialAction): void {
    const { mission, options } = this.#round
    const cards = this.#cards
    const complete = completeAction(mission, this.#self(), answer)
    this.#pressedIds = path
    for (const id of path) cards.press(id)
    let view = this.#view()
    const isOnCard = path.length > 0 && (view.prompt === null || view.feedback?.kind === 'alert')
    if (!isOnCard) {
      cards.act(complete)
      view = this.#view()
    }
    const drawsBack = (percent = 0): boolean => percent > 0 && this.#round.drawBetween(0, 99) < percent
    if (view.feedback?.kind === 'alert' && !drawsBack(options.withdrawPercent)) {
      this.#pageOnlyMs += CONFIRM_MS_MIN
      if (isOnCard) cards.press(path.at(-1) ?? '')
      else cards.act(complete)
    }
    cards.cancel()
    this.#pressedIds = []
  }
}

/** The length of a class's round, in wall-clock minutes. */
const CLASS_MINUTES = 5

/** Returns the settings of a round as a class or solo practice sets it up. */
export function settingsOf(mission: Mission, options: DecisionCardRoundOptions): Settings {
  const { seed, stage, position, turn } = options
  if (options.homework !== undefined) {
    const setup = { ...soloOptionsOfStage(mission, HOMEWORK_STAGE), ...options.homework }
    return setUpSoloRound(mission, homeworkRoundOf(mission, setup, seed), studentSeatOf(mission)).settings
  }
  if (options.isSolo) {
    const solo = soloOptionsOfStage(mission, stage ?? 'guided', position)
    return setUpSoloRound(mission, { ...solo, seed, isSelfPaced: options.isSelfPaced === true }, solo.seat).settings
  }
  const { classMinutes } = (stage && mission.stages[stage]) ?? {}
  const start = findStartPosition(mission, position)
  const {
    level = levelOfStage(stage),
    nodes = start?.nodes ?? nodeCountOf(mission, 5),
    durationMs = minutesToSimulatedMs(
      mission,
      stage === undefined ? 'L2' : level,
      start?.minutes ?? classMinutes ?? CLASS_MINUTES,
    ),
    seats = nodeIds(seatCountOf(mission, nodes)).map((_, seat) => seat),
  } = options
  const playedBy = nodeIds(nodes).map((_, seat) => (seats.includes(seat) ? ('student' as const) : ('bot' as const)))
  return {
    ...createSettings(mission, seed, nodes, durationMs, level, playedBy, {}, options.chosen),
    ...(stage && { stage, ...mission.stages[stage]?.settings }),
    ...(startsCooperatively(mission, { stage, position, playedBy }) && { isCooperative: true }),
    ...(position && { position }),
    ...(turn !== undefined && { turn }),
  }
}

/** Returns the options of a class's round. As in a lesson, the special role or the head start goes round the seats. */
export const classRound = (mission: Mission, stage: Stage, seed: number): DecisionCardRoundOptions => ({
  seed,
  stage,
  turn: seed % settingsOf(mission, { seed, stage }).nodes,
})

/** Plays one round under the fault plan of the stage, or else of the mission. */
export function runDecisionCards(
  mission: Mission,
  options: DecisionCardRoundOptions,
): { seed: number; settings: Settings; inputs: Input[] } {
  const { seed } = options
  const settings = settingsOf(mission, options)
  const { untilMs = settings.durationMs } = options
  const leaders = watchLeaders(mission)
  const plan = new RunningPlan(
    [...missionSteps(mission, seed, settings.durationMs, settings), ...(options.extraSteps ?? [])],
    { seed: null },
  )
  const sink = (fact: Fact): void => {
    leaders.onFact(fact)
    options.onFact?.(fact, sim)
  }
  const sim: Simulation = startSimulation({ mission, faults, sink, skipDigest: true }, seed, settings)
  const rng = createRng(seed, 'card students')
  let drawCount = 0
  const drawBetween = (min: number, max: number): number => rng.between('student', String(drawCount++), min, max)
  const inputs: Input[] = []
  const pacing = settings.isSelfPaced ? new SelfPacing(mission, sim, settings.playedBy.indexOf('student')) : null
  const submit = (input: Input): void => {
    inputs.push(input)
    if (pacing === null) sim.submit(input)
    else pacing.submit(input)
    plan.markApplied(input)
  }
  const round: Round = { mission, sim, options, pacing, submit, inTransit: [], drawBetween }
  const students = settings.playedBy.flatMap((player, seat) => (player === 'student' ? new Student(round, seat) : []))
  const intervalMs = LOOK_INTERVAL_MS * Math.max(1, mission.setup.speed(settings.level))
  const seatChanges = [...(options.seatChanges ?? [])]
  function runUntil(atMs: SimMs): void {
    runPlanUntil(sim, leaders, plan, atMs + 1, submit)
    sim.runUntil(atMs)
  }
  for (let atMs = intervalMs; atMs < untilMs; atMs += intervalMs) {
    runUntil(atMs)
    const dueCount = seatChanges.filter(change => change.atMs <= atMs).length
    for (const change of seatChanges.splice(0, dueCount)) submit({ ...change, atMs })
    for (const student of students) student.look(atMs)
    // A press can make an event due at once.
    sim.runUntil(atMs)
    for (const student of students) student.report()
    if (round.inTransit.length > 0) runUntil(Math.min(untilMs - 1, atMs + (options.transitMs ?? 0)))
    for (const arrive of round.inTransit.splice(0)) arrive()
  }
  submit({ kind: 'end', atMs: untilMs })
  return { seed, settings, inputs }
}

/** Like `runDecisionCards`, and scores the round as it is played. */
export function scoreDecisionCards(mission: Mission, options: DecisionCardRoundOptions): ResultWatcher {
  let watcher: ResultWatcher | undefined
  runDecisionCards(mission, {
    ...options,
    onFact(fact, sim) {
      watcher ??= watchResult(mission, { seed: options.seed, settings: sim.world.settings }, () => sim)
      watcher.onFact(fact)
      options.onFact?.(fact, sim)
    },
  })
  return watcher ?? fail('a round has at least one fact')
}

/** Like `runDecisionCards`, and returns the round's recording. */
export function playDecisionCards(mission: Mission, options: DecisionCardRoundOptions): Recording {
  const { seed, settings, inputs } = runDecisionCards(mission, options)
  return recordInputs(mission, seed, settings, inputs)
}
