// Scripted students who play from the decision cards, as people do. Each looks at one card at a time, thinks for a few
// seconds, and answers on what the node knows at that moment. A card that they wait on returns with its next revision.

import { pendingActions } from '#shared/analysis/decisions/pending-rules.ts'
import { pendingTasks } from '#shared/analysis/decisions/pending-tasks.ts'
import {
  actionsOf,
  agreesWith,
  completeAction,
  isSameMove,
  situationsOf,
  waitActionFor,
} from '#shared/analysis/decisions/situations.ts'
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
import type { Level, Self, SimMs } from '#shared/sim/model/types.ts'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import { isWait } from '#shared/sim/model/wait.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'

/** How often a student looks at the screen, in simulated time. */
export const LOOK_INTERVAL_MS = 500
/** The range of the time for one card, on the wall clock. */
const THINK_MS = [2_000, 5_000] as const

/** A card at the moment when the student answers it. */
interface Turn {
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

export interface DecisionCardRoundOptions {
  seed: number
  /** Default: the mission's default level. */
  level?: Level
  nodes?: number
  /** The students' seats. Default: all. */
  seats?: readonly number[]
  durationMs?: number
  /** Default: `answerCorrectly`. */
  strategy?: Strategy
  onLook?(look: Look): void
}

interface Student {
  seat: number
  card: { key: string; answerAtMs: SimMs } | null
  /** The revision at which the student passed over each situation, by key. */
  passed: Map<string, string>
}

/** Chooses what a bot would do. Failing that, waits if that is allowed, and refuses only if nothing else is. */
export const answerCorrectly: Strategy = ({ mission, level, self, situation }) => {
  const { protocol } = mission
  const isAllowed = (action: PartialAction): boolean =>
    protocol.judge(self, situation.event, completeAction(mission, self, action)) === null
  const offered = actionsOf(situation.options)
  const { event } = situation
  // A card may ask about a timer before it is due, when no rule would run yet.
  const isEarly = event.on === 'timer' && event.dueMs > self.clockMs
  const ruleActions = [
    ...(isEarly ? [] : pendingActions(mission, level, self, event)),
    ...pendingTasks(mission, level, self).flatMap(({ action }) => action ?? []),
  ]
  // The rule supplies the fields that the page would ask for.
  const byRule = ruleActions
    .flatMap(action =>
      offered
        .filter(choice => isSameMove(choice, action))
        .toSorted((a, b) => Number(agreesWith(b, action)) - Number(agreesWith(a, action)))
        .map(choice => ({ ...action, ...choice })),
    )
    .find(isAllowed)
  if (byRule !== undefined) return byRule
  const canWait = situation.options.some(({ choice }) => choice === 'wait')
  if (canWait && protocol.judge(self, situation.event, 'nothing') === null) return waitActionFor(situation)
  const allowed = offered.filter(isAllowed)
  return allowed.find(({ kind }) => protocol.actions[kind]?.refuses !== true) ?? allowed[0] ?? null
}

/** Returns a strategy that takes a random action on this percentage of cards, and answers the others correctly. */
export const answerCarelessly =
  (mistakePercent: number): Strategy =>
  turn => {
    if (turn.draw(100) >= mistakePercent) return answerCorrectly(turn)
    const actions = actionsOf(turn.situation.options)
    return actions[turn.draw(Math.max(1, actions.length))] ?? null
  }

/** Returns the student's queue. A new card never replaces the one that is shown. */
function queueOf(student: Student, situations: readonly Situation[]): Situation[] {
  for (const [key, revision] of student.passed)
    if (!situations.some(other => other.key === key && other.revision === revision)) student.passed.delete(key)
  const isShown = ({ key }: Situation): number => Number(key === student.card?.key)
  return situations.filter(({ key }) => !student.passed.has(key)).toSorted((a, b) => isShown(b) - isShown(a))
}

/** Plays one round under the mission's fault plan. */
export function playDecisionCards(mission: Mission, options: DecisionCardRoundOptions): Recording {
  const {
    seed,
    level = mission.setup.defaultLevel ?? 'L2',
    nodes = nodeCountOf(mission, 5),
    durationMs = 300_000,
  } = options
  const { seats = nodeIds(seatCountOf(mission, nodes)).map((_, seat) => seat), strategy = answerCorrectly } = options
  const playedBy = nodeIds(nodes).map((_, seat) => (seats.includes(seat) ? ('student' as const) : ('bot' as const)))
  const settings = createSettings(mission, seed, nodes, durationMs, level, playedBy)
  const leaders = watchLeaders(mission)
  const plan = new RunningPlan(missionSteps(mission, seed, durationMs), { seed: null })
  const sim = startSimulation({ mission, faults, sink: fact => leaders.onFact(fact) }, seed, settings)
  const rng = createRng(seed, 'card students')
  let drawCount = 0
  const drawBetween = (min: number, max: number): number => rng.between('student', String(drawCount++), min, max)
  const inputs: Input[] = []
  const submit = (input: Input): void => {
    inputs.push(input)
    sim.submit(input)
    plan.markApplied(input)
  }

  function answer(student: Student, self: Self, situation: Situation, atMs: SimMs): void {
    const { seat } = student
    const choice = strategy({ mission, level, self, situation, atMs, draw: count => drawBetween(0, count - 1) })
    student.card = null
    if (choice === null || isWait(choice)) student.passed.set(situation.key, situation.revision)
    if (choice === null) return
    const parsed = parseAction({ mission, sim }, seat, completeAction(mission, self, choice) as never)
    if (parsed.ok) submit({ kind: 'act', atMs, seat, action: parsed.action })
  }

  function look(student: Student, atMs: SimMs): void {
    const { seat } = student
    const node = sim.world.nodes[seat]
    const self = node?.isUp === true && node.pausedAtMs === null ? sim.self(seat) : null
    const situations = self === null ? [] : situationsOf(mission, level, self)
    const queue = queueOf(student, situations)
    options.onLook?.({ sim, seat, atMs, self, situations, queue })
    const [shown] = queue
    if (self === null || shown === undefined) student.card = null
    else if (shown.key !== student.card?.key)
      student.card = { key: shown.key, answerAtMs: atMs + drawBetween(...THINK_MS) * mission.setup.speed(level) }
    else if (atMs >= student.card.answerAtMs) answer(student, self, shown, atMs)
  }

  const students = seats.map((seat): Student => ({ seat, card: null, passed: new Map() }))
  for (let atMs = LOOK_INTERVAL_MS; atMs < durationMs; atMs += LOOK_INTERVAL_MS) {
    runPlanUntil(sim, leaders, plan, atMs + 1, submit)
    sim.runUntil(atMs)
    for (const student of students) look(student, atMs)
  }
  submit({ kind: 'end', atMs: durationMs })
  return recordInputs(mission, seed, settings, inputs)
}
