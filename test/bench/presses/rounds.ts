// Plays the rounds that the benchmark `presses` compares: one without any fault, and the same one with a press.

import { resolveAlike } from '#shared/chaos/counterparts.ts'
import type { ClusterSituation } from '#shared/chaos/counterparts.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { planContextOf } from '#shared/chaos/run-plan.ts'
import { faultRegistry } from '#shared/faults/index.ts'
import type { SuggestedFault } from '#shared/faults/suggested.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { FaultParams } from '#shared/sim/model/fault.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Settings, SimMs } from '#shared/sim/model/types.ts'
import { classRound, runDecisionCards } from '../../shared/missions/card-students.ts'
import type { DecisionCardRoundOptions } from '../../shared/missions/card-students.ts'
import { lessonStageOf } from '../command.ts'

const PACE_MS = 3_000
/** How long after a press its effect may show. */
const WINDOW_MS = 60_000

/** The press comes between 38 and 44 s, so that it meets every phase of a protocol's timers. */
const pressTimeOf = (seed: number): SimMs => 38_000 + 1_000 * (seed % 7)

/** A round up to the end of the window. */
export interface PlayedRound {
  mission: Mission
  settings: Settings
  /** The facts before the time of the press. */
  earlierFacts: readonly Fact[]
  /** The facts from that time on. */
  facts: readonly Fact[]
  endMs: SimMs
}

function play(mission: Mission, seed: number, options: Partial<DecisionCardRoundOptions>): PlayedRound {
  const { guided, unguided } = mission.stages
  const unplanned = { ...mission, stages: { guided: { ...guided, plans: [] }, unguided: { ...unguided, plans: [] } } }
  const pressMs = pressTimeOf(seed)
  const endMs = pressMs + WINDOW_MS
  const earlierFacts: Fact[] = []
  const facts: Fact[] = []
  const { settings } = runDecisionCards(unplanned, {
    ...classRound(mission, lessonStageOf(seed), seed),
    ...options,
    paceMs: PACE_MS,
    untilMs: endMs,
    onFact(fact, sim) {
      if (fact.atMs >= pressMs) facts.push(fact)
      else earlierFacts.push(fact)
      options.onFact?.(fact, sim)
    },
  })
  return { mission, settings, earlierFacts, facts, endMs }
}

/** A round without faults, and the means to play it again with a press. */
export interface CalmRound {
  calm: PlayedRound
  /** Returns the parameters with the nodes that the server would choose at the time of the press. */
  aim(this: void, fault: SuggestedFault): FaultParams
  press(this: void, fault: SuggestedFault): PlayedRound
}

/** Plays five faultless students with a class's set-up, and without the mission's fault plan. */
export function playCalmRound(mission: Mission, seed: number): CalmRound {
  const atMs = pressTimeOf(seed)
  const watcher = watchLeaders(mission)
  let situation: ClusterSituation | undefined
  const calm = play(mission, seed, {
    onFact: fact => watcher.onFact(fact),
    onLook({ sim, atMs: nowMs }) {
      if (nowMs >= atMs) return
      const { students = [], ...context } = planContextOf(sim, watcher)
      const leaders = mission.faults.leaderTracker === undefined ? null : [...watcher.current()]
      situation = { ...context, students, leaders, faults: [] }
    },
  })
  const before = situation ?? fail('the students look before the press')
  const aim = ({ type, params }: SuggestedFault): FaultParams =>
    resolveAlike(faultRegistry[type] ?? fail(`there is no fault ${type}`), params, seed, before, before)
  const press = (fault: SuggestedFault): PlayedRound => {
    const { type, durationMs } = fault
    return play(mission, seed, { extraSteps: [{ do: 'fault', atMs, type, params: aim(fault), durationMs }] })
  }
  return { calm, aim, press }
}
