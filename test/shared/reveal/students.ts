import { faultRegistry as faults } from '#shared/faults/index.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { parseAction } from '#shared/seat/action.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Level, Seed, Self, Settings, MissionTypes, SimMs } from '#shared/sim/model/types.ts'
import type { Recording } from '#shared/recording/format.ts'
import { RunningPlan } from '#shared/chaos/plan-runner.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import { missionSteps } from '#shared/chaos/mission-plan.ts'
import { nodeIds } from '#shared/sim/create.ts'
import { pendingTasks } from '#shared/analysis/decisions/open-questions.ts'
import { runPlanUntil } from '#shared/chaos/run-plan.ts'
import { createBetScheduler } from '#client/model/student/bets.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { findPosition } from '#shared/sim/model/shown/position.ts'

/**
 * Simulated students who check their screens once a second, take a few seconds per action and answer bets at random.
 */

export interface Sitting {
  seed: Seed
  level?: Level
  /** The students' seats. Bots play the other nodes, of five by default. */
  seats: readonly number[]
  durationMs?: number
  /** The percentage of checks at which they take a random action, or `idle` for never acting. */
  slips?: number | 'idle'
  beliefs?: Settings['beliefs']
  /** A start position, which sets the number of nodes and the fault plan. */
  position?: string
  /** The range of reaction times in whole seconds. Defaults to 2 to 5. */
  keyS?: readonly [min: number, max: number]
  onFact?(fact: Fact, sim: Simulation): void
}

/** Something new on a student's screen. A pause counts as a bet, because it prompts one. */
export interface Thing {
  atMs: SimMs
  what: 'decision' | 'bet' | 'crashed' | 'restarted'
}

/** Returns the offered actions that take no numeric input. */
function anyKeys(mission: Mission, self: Self, pick: (count: number) => number): MissionTypes['action'][] {
  return Object.entries(mission.actions).flatMap(([kind, spec]) => {
    const fields = Object.entries(spec.fields)
    const has = (type: string): boolean => fields.some(([, field]) => field.type === type)
    const things = has('integer') ? [] : has('letter') ? self.inbox.slice(-3) : has('request') ? self.requests : [null]
    return things
      .filter(on => spec.isOffered(self, on))
      .map(on => ({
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
                  : on?.n,
          ]),
        ),
        ...spec.autofill?.(self, on),
      }))
  })
}

/**
 * Plays a round under the mission's fault plan. `events` has a list for each of `seats`. The recording has no digests.
 */
export function sit(
  mission: Mission,
  {
    seed,
    level = 'L2',
    seats,
    durationMs = 300_000,
    slips = 0,
    beliefs,
    position,
    keyS: [soonS, lateS] = [2, 5],
    onFact,
  }: Sitting,
): { recording: Recording; things: Thing[][] } {
  const nodes = findPosition(mission, position)?.nodes ?? 5
  const settings = {
    ...createSettings(
      mission,
      seed,
      nodes,
      durationMs,
      level,
      nodeIds(nodes).map((_, seat) => (seats.includes(seat) ? 'student' : 'bot')),
      beliefs,
    ),
    ...(position === undefined ? {} : { position }),
  }
  const leaders = watchLeaders(mission)
  const plan = new RunningPlan(missionSteps(mission, seed, durationMs, position))
  const inputs: Input[] = []
  const students = seats.map(seat => ({
    seat,
    bets: createBetScheduler(mission, 0, () => durationMs),
    dueMs: new Map<string, SimMs>(),
    things: [] as Thing[],
  }))
  const sink = (fact: Fact): void => {
    leaders.onFact(fact)
    onFact?.(fact, sim)
    if (fact.kind === 'crashed' || fact.kind === 'restarted' || fact.kind === 'paused')
      students
        .find(({ seat }) => sim.ids[seat] === fact.node)
        ?.things.push(
          fact.kind === 'paused' ? { atMs: fact.atMs + 2_000, what: 'bet' } : { atMs: fact.atMs, what: fact.kind },
        )
  }
  const sim: Simulation = startSimulation({ mission, faults, sink }, seed, settings)
  const put = (input: Input): void => {
    inputs.push(input)
    sim.submit(input)
    plan.markApplied(input)
  }
  let draws = 0
  const pick = (count: number): number => drawBetween(seed, 'student', draws++, 0, 0, Math.max(0, count - 1))
  function turn(student: (typeof students)[number], atMs: SimMs): void {
    const { seat, bets, things } = student
    const node = sim.world.nodes[seat]!
    const self = node.isUp && node.pausedAtMs === null ? sim.self(seat) : null
    const what = bets.update(level, self, atMs)
    if (what !== null) things.push({ atMs, what })
    if (self === null || slips === 'idle') return
    const prompt = bets.currentPrompt()
    if (prompt?.promptedAtMs === atMs - 3_000)
      put({
        kind: 'bet',
        atMs,
        seat,
        bet: prompt.bet,
        values: prompt.values,
        answer: pick(mission.bets![prompt.bet]!.answers.length),
        agoMs: atMs - prompt.aboutMs,
      })
    const open = pendingTasks(mission, level, self).filter(({ action }) => action !== null)
    student.dueMs = new Map(
      open.map(({ key }) => [key, student.dueMs.get(key) ?? atMs + 1_000 * (soonS + pick(lateS - soonS + 1))]),
    )
    const keys = pick(100) < slips ? anyKeys(mission, self, pick) : []
    const action = keys[pick(keys.length)] ?? open.find(({ key }) => student.dueMs.get(key)! <= atMs)?.action ?? null
    const read = action === null ? null : parseAction({ mission, sim }, seat, action as never)
    if (read?.ok === true) put({ kind: 'act', atMs, seat, action: read.action })
  }
  for (let atMs = 1_000; atMs < durationMs; atMs += 1_000) {
    runPlanUntil(sim, leaders, plan, atMs + 1, put)
    sim.runUntil(atMs)
    for (const student of students) turn(student, atMs)
  }
  put({ kind: 'end', atMs: durationMs })
  return {
    recording: {
      header: createHeader(mission, seed, settings, 'Test', 1),
      entries: inputs.map(input => ({ t: 'input', input })),
    },
    things: students.map(({ things }) => things),
  }
}

/** Returns the gaps in ms between a student's screen events over the round, excluding time spent crashed. */
export function gapsOf(things: readonly Thing[], endMs: SimMs): number[] {
  const all: Thing[] = [{ atMs: 0, what: 'restarted' }, ...things]
  return all.flatMap(({ atMs, what }, at) => (what === 'crashed' ? [] : [(all[at + 1]?.atMs ?? endMs) - atMs]))
}
