import { faultRegistry as faults } from '#shared/faults/index.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { parseAction } from '#shared/seat/action.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Level, Seed, Self, Settings, MissionTypes, SimMs } from '#shared/sim/model/types.ts'
import type { Recording } from '#shared/recording/format.ts'
import { RunningPlan } from '#shared/chaos/plan-runner.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import { nodeIds, nodeCountOf } from '#shared/sim/create-world.ts'
import { pendingTasks } from '#shared/analysis/decisions/pending-tasks.ts'
import { runPlanUntil } from '#shared/chaos/run-plan.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { testSteps } from '../../missions/test-rounds.ts'

/** Simulated students who check their screens once a second, and take a few seconds per action. */

export interface StudentSetup {
  seed: Seed
  level?: Level
  /** The students' seats. Bots play the other nodes, of five by default. */
  seats: readonly number[]
  durationMs?: number
  /** Ends the round early, with the fault plan of its full length. */
  endAtMs?: SimMs
  /** The percentage of checks at which they take a random action, or `idle` for never acting. */
  mistakePercent?: number | 'idle'
  /** A start position, which sets the number of nodes and the fault plan. */
  position?: string
  /** The seat with the special role or the head start. By default the seed chooses it. */
  turn?: number | undefined
  /** Replaces the settings that the other options give. */
  settings?: Settings
  /** Chooses the fault plan. Default: `testSteps`. */
  stepsOf?: typeof testSteps
  /** The range of reaction times in whole seconds. Defaults to 2 to 5. */
  reactionS?: readonly [min: number, max: number]
  onFact?(fact: Fact, sim: Simulation): void
}

/** Returns the offered actions that take no numeric input. */
function availableActions(mission: Mission, self: Self, pick: (count: number) => number): MissionTypes['action'][] {
  return Object.entries(mission.protocol.actions).flatMap(([kind, spec]) => {
    const fields = Object.entries(spec.fields)
    const has = (type: string): boolean => fields.some(([, field]) => field.type === type)
    const targets = has('integer')
      ? []
      : has('message')
        ? self.inbox.slice(-3)
        : has('request')
          ? self.requests
          : [null]
    return targets
      .filter(target => spec.isOffered(self, target))
      .map(target => ({
        kind,
        ...Object.fromEntries(
          fields.map(([name, field]) => [
            name,
            field.type === 'peer'
              ? self.peers[pick(self.peers.length)]
              : field.type === 'choice'
                ? field.options[pick(field.options.length)]
                : name === 'durable'
                  ? true
                  : target?.n,
          ]),
        ),
        ...spec.autofill?.(self, target),
      }))
  })
}

/** Plays a round under the mission's fault plan. The recording has no digests. */
export function playWithStudents(
  mission: Mission,
  {
    seed,
    level = 'L2',
    seats,
    durationMs = 300_000,
    endAtMs = durationMs,
    mistakePercent = 0,
    position,
    turn,
    settings: givenSettings,
    stepsOf = testSteps,
    reactionS: [minS, maxS] = [2, 5],
    onFact,
  }: StudentSetup,
): { recording: Recording } {
  const nodes = findStartPosition(mission, position)?.nodes ?? nodeCountOf(mission, 5)
  const settings = givenSettings ?? {
    ...createSettings(
      mission,
      seed,
      nodes,
      durationMs,
      level,
      nodeIds(nodes).map((_, seat) => (seats.includes(seat) ? 'student' : 'bot')),
      {},
    ),
    ...(position === undefined ? {} : { position }),
    ...(turn === undefined ? {} : { turn }),
  }
  const leaders = watchLeaders(mission)
  const plan = new RunningPlan(stepsOf(mission, seed, durationMs, settings))
  const inputs: Input[] = []
  const students = seats.map(seat => ({
    seat,
    dueMs: new Map<string, SimMs>(),
  }))
  const sink = (fact: Fact): void => {
    leaders.onFact(fact)
    onFact?.(fact, sim)
  }
  const sim: Simulation = startSimulation({ mission, faults, sink, skipDigest: true }, seed, settings)
  const submit = (input: Input): void => {
    inputs.push(input)
    sim.submit(input)
    plan.markApplied(input)
  }
  let draws = 0
  const pick = (count: number): number => drawBetween(seed, 'student', draws++, 0, 0, Math.max(0, count - 1))
  function takeTurn(student: (typeof students)[number], atMs: SimMs): void {
    const { seat } = student
    const node = sim.world.nodes[seat]!
    const self = node.isUp && node.pausedAtMs === null ? sim.self(seat) : null
    if (self === null || mistakePercent === 'idle') return
    const open = pendingTasks(mission, level, self).filter(({ action }) => action !== null)
    student.dueMs = new Map(
      open.map(({ key }) => [key, student.dueMs.get(key) ?? atMs + 1_000 * (minS + pick(maxS - minS + 1))]),
    )
    const randomActions = pick(100) < mistakePercent ? availableActions(mission, self, pick) : []
    const action =
      randomActions[pick(randomActions.length)] ??
      open.find(({ key }) => student.dueMs.get(key)! <= atMs)?.action ??
      null
    const parsed = action === null ? null : parseAction({ mission, sim }, seat, action as never)
    if (parsed?.ok === true) submit({ kind: 'act', atMs, seat, action: parsed.action })
  }
  for (let atMs = 1_000; atMs < endAtMs; atMs += 1_000) {
    runPlanUntil(sim, leaders, plan, atMs + 1, submit)
    sim.runUntil(atMs)
    for (const student of students) takeTurn(student, atMs)
  }
  submit({ kind: 'end', atMs: endAtMs })
  return {
    recording: {
      header: createHeader(mission, seed, settings, 'Test', 1),
      entries: inputs.map(input => ({ t: 'input', input })),
    },
  }
}
