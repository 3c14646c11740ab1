// A cluster of scripted students who need time to decide, each of them a `PacedStudent`.

import { isDeepStrictEqual } from 'node:util'
import { createRandom, manualRulesOf, PacedStudent } from '#shared/analysis/paced-student.ts'
import { watchResult } from '#shared/analysis/round-result.ts'
import type { ResultWatcher } from '#shared/analysis/round-result.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { RunningPlan } from '#shared/chaos/plan-runner.ts'
import { planContextOf } from '#shared/chaos/run-plan.ts'
import { faults } from '#shared/faults/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { parseAction } from '#shared/seat/action.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Level, MissionTypes, Self, Stage } from '#shared/sim/model/types.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { levelOfStage } from '#shared/sim/model/stages.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { settingsOf } from '../missions/card-students.ts'
import { ruleOverridesOf } from './strategies.ts'
import { nodeCountOf, seatCountOf } from '#shared/sim/create-world.ts'
import { testSteps } from '../missions/test-rounds.ts'

type Action = MissionTypes['action']

/** The share of decisions in which a `slipping` student refuses or waits instead of acting. */
const SLIP_PERCENT = 10

export interface PacedClassOptions {
  seed: number
  /** The mean time for one decision, in wall-clock ms. */
  paceMs: number
  /**
   * Returns a seat's behaviour: `good`, `idle`, `slipping`, a misconception id, or a strategy from `strategies.ts`.
   * Null leaves the seat to a bot. Default: `good`.
   */
  strategyOf?: (seat: number) => string | null
  /** The time between choosing an action and pressing its button. Default: 0. */
  lagMs?: number
  /** Default: none. A stage brings its own level, length, clients and fault plan. */
  stage?: Stage
  level?: Level
  nodes?: number
  minutes?: number
  /** Default: the mission's fault plan. */
  faultSteps?: readonly PlanStep[]
}

/** Omits the fields that the page fills in from L1 on, which the node computes only when the button is pressed. */
function withoutAutofill({ protocol }: Mission, self: Self, action: Action): Action {
  const subject =
    self.inbox.find(({ n }) => n === action.message) ?? self.requests.find(({ n }) => n === action.request)
  const filled = protocol.actions[action.kind]?.autofill?.(self, subject ?? null) ?? {}
  const chosen = Object.entries(action).filter(([name, value]) => !isDeepStrictEqual(value, filled[name]))
  return { ...Object.fromEntries(chosen), kind: action.kind }
}

/** Plays one round. */
export function playPacedClass(
  mission: Mission,
  {
    seed,
    paceMs,
    strategyOf = () => 'good',
    lagMs = 0,
    stage,
    level = levelOfStage(stage),
    nodes = nodeCountOf(mission, 5),
    minutes = 4,
    faultSteps,
  }: PacedClassOptions,
): { watcher: ResultWatcher; recording: Recording; facts: readonly Fact[] } {
  const speed = mission.setup.speed(level)
  const strategies = Array.from({ length: seatCountOf(mission, nodes) }, (_, seat) => strategyOf(seat))
  const seats = strategies.flatMap((strategy, seat) => (strategy === null ? [] : seat))
  const preset = stage === undefined ? { durationMs: Math.round(minutes * 60_000 * speed) } : { stage }
  const settings = settingsOf(mission, { seed, level, nodes, seats, ...preset })
  const { durationMs } = settings
  const random = createRandom(seed)
  const watcher = watchResult(mission, { seed, settings }, () => sim)
  const leaders = watchLeaders(mission)
  const plan = new RunningPlan(faultSteps ?? testSteps(mission, seed, durationMs, settings), { seed: null })
  const inputs: Input[] = []
  const facts: Fact[] = []
  const students = strategies.flatMap((strategy, seat) => {
    if (strategy === null) return []
    const toPressed = (action: Action): Action =>
      level === 'L0' ? action : withoutAutofill(mission, sim.self(seat), action)
    return new PacedStudent({
      mission,
      level,
      seat,
      sim: () => sim,
      rules: strategy === 'idle' ? [] : manualRulesOf(mission, level, strategy, ruleOverridesOf(mission, strategy)),
      paceMs: paceMs * speed,
      random,
      press: action => press(seat, action),
      ...(strategy === 'slipping' && { slipPercent: SLIP_PERCENT }),
      ...(lagMs > 0 && { lag: { ms: Math.round(lagMs * speed), toPressed } }),
    })
  })
  const sink = (fact: Fact): void => {
    facts.push(fact)
    leaders.onFact(fact)
    watcher.onFact(fact)
    for (const student of students) student.observe(fact)
  }
  const sim: Simulation = startSimulation({ mission, faults, sink, skipDigest: true }, seed, settings)
  const submit = (input: Input): void => {
    inputs.push(input)
    sim.submit(input)
    plan.markApplied(input)
  }
  const press = (seat: number, action: Action): void => {
    const parsed = parseAction({ mission, sim }, seat, action as never)
    if (parsed.ok) submit({ kind: 'act', atMs: sim.world.nowMs, seat, action: parsed.action })
  }

  for (;;) {
    const nowMs = sim.world.nowMs
    const dueTimesMs = students.map(({ doneAtMs }) => (doneAtMs > nowMs ? doneAtMs : Infinity))
    const nextMs = Math.min(sim.nextAtMs() ?? Infinity, plan.nextAtMs() ?? Infinity, ...dueTimesMs)
    if (nextMs >= durationMs) break
    sim.runUntil(nextMs)
    if ((plan.nextAtMs() ?? Infinity) <= nextMs)
      for (const input of plan.poll(planContextOf(sim, leaders))) submit(input)
    for (const student of students) student.step(sim.world.nowMs)
  }
  submit({ kind: 'end', atMs: durationMs })
  let recording: Recording | undefined
  return {
    watcher,
    facts,
    // Recording plays the round again, and most callers do not need it.
    get recording() {
      return (recording ??= recordInputs(mission, seed, settings, inputs))
    },
  }
}
