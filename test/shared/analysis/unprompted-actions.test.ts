// Extra presses change a run, so two runs are compared only where the comparison is fair. The student's prompted play
// is the same in both: none, or the right answers of the first part of the round. In one run the student also presses
// one kind of action again and again, but only when no rule asks for it and no card offers it.

import { expect, test } from 'vitest'
import { pendingTasks } from '#shared/analysis/decisions/pending-tasks.ts'
import { actionsOf, isSameMove, situationsOf } from '#shared/analysis/decisions/situations.ts'
import { finishAttemptInSteps, startAttempt } from '#shared/lesson/homework/play.ts'
import { HOMEWORK_STAGE, studentSeatOf } from '#shared/lesson/homework/round.ts'
import { DEFAULT_THRESHOLDS } from '#shared/lesson/term/homework-levels.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { soloOptionsOfStage } from '#shared/recording/solo-round.ts'
import { parseAction } from '#shared/seat/action.ts'
import type { SentAction } from '#shared/seat/action.ts'
import type { Field } from '#shared/sim/model/fields.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Json, Level, Self } from '#shared/sim/model/types.ts'
import { sampleCases } from '../../helpers/sample-sizes.ts'
import { describeEachMission, levelsOf } from '../../helpers/missions.ts'

const ROUNDS = sampleCases<[Level, seed: number]>(
  [
    ['L2', 2],
    ['L1', 1],
    ['L2', 3],
  ],
  1,
)
const STEP_MS = 500
const PRESS_INTERVAL_MS = 1_500

interface Behaviour {
  /** Until when the student does what the rules ask. */
  answersUntilMs: number
  /** The kind of action pressed unprompted after that, and which value its sliders get. */
  presses?: { kind: string; value: 'min' | 'max' | 'toggle' }
}

function valueOf(field: Field, self: Self, count: number, value: 'min' | 'max' | 'toggle'): Json | undefined {
  const pick = <T>(items: readonly T[]): T | undefined => items[count % items.length]
  switch (field.type) {
    case 'message':
      return self.inbox.findLast(({ body }) => field.kinds.length === 0 || field.kinds.includes(body.kind))?.n
    case 'request':
      return pick(self.requests)?.n
    case 'peer':
      return pick(self.peers)
    case 'choice':
      return pick(field.options)
    case 'integer':
      return value === 'toggle' ? pick([field.min, field.defaultValue, field.max]) : field[value]
    case 'durable':
      return true
    default:
      return undefined
  }
}

/** Plays a round with a running clock, as in a class, and returns the student's result. */
function playRound(mission: Mission, level: Level, seed: number, { answersUntilMs, presses }: Behaviour) {
  const seat = studentSeatOf(mission)
  // Time runs slower at L0, where two minutes may ask for nothing.
  const exercise = { level, seed, nodes: mission.setup.nodes.defaultCount, minutes: level === 'L0' ? 5 : 2 }
  const attempt = startAttempt(mission, { ...soloOptionsOfStage(mission, HOMEWORK_STAGE), ...exercise })
  const { sim } = attempt
  const act = (action: SentAction): void => {
    const parsed = parseAction({ mission, sim }, seat, action)
    if (parsed.ok) attempt.submit({ kind: 'act', atMs: sim.world.nowMs, seat, action: parsed.action })
  }
  for (let atMs = STEP_MS; atMs < sim.world.settings.durationMs; atMs += STEP_MS) {
    if (atMs >= answersUntilMs && (presses === undefined || atMs % PRESS_INTERVAL_MS !== 0)) continue
    runToCompletion(attempt.runTo(atMs))
    const node = sim.world.nodes[seat]
    if (node?.isUp !== true || node.pausedAtMs !== null) continue
    const self = sim.self(seat)
    const asked = pendingTasks(mission, level, self).flatMap(({ action }) => action ?? [])
    if (atMs < answersUntilMs) {
      for (let count = 0; count < asked.length; count++) {
        const next = pendingTasks(mission, level, sim.self(seat)).find(({ action }) => action !== null)?.action
        if (next) act({ ...next })
      }
    } else if (presses !== undefined) {
      const fields = Object.entries(mission.protocol.actions[presses.kind]?.fields ?? {})
      const values = fields.map(
        ([name, field]) => [name, valueOf(field, self, atMs / PRESS_INTERVAL_MS, presses.value)] as const,
      )
      const action: SentAction = {
        ...Object.fromEntries(values.filter(([, value]) => value !== undefined)),
        kind: presses.kind,
      }
      // Another button on a message or request that awaits the student would be an answer.
      const isAnswer = asked.some(
        ({ kind, message }) =>
          kind === action.kind ||
          action['request'] !== undefined ||
          (message !== undefined && message === action['message']),
      )
      const offered = situationsOf(mission, level, self).flatMap(({ options }) => actionsOf(options))
      if (!isAnswer && !offered.some(choice => isSameMove(choice, action))) act(action)
    }
  }
  return runToCompletion(finishAttemptInSteps(mission, attempt)).result
}

describeEachMission(mission => {
  const everyPress = Object.entries(mission.protocol.actions).flatMap(([kind, { fields }]) => {
    const hasSlider = Object.values(fields).some(({ type }) => type === 'integer')
    return (hasSlider ? (['min', 'max', 'toggle'] as const) : (['min'] as const)).map(value => ({ kind, value }))
  })

  test.each(ROUNDS)('no unprompted action collects right answers at %s with seed %i', (level, seed) => {
    const raised = sampleCases([40_000, 0], 1).flatMap(answersUntilMs => {
      const without = playRound(mission, level, seed, { answersUntilMs }).moves
      return everyPress
        .map(presses => ({
          ...presses,
          answersUntilMs,
          without,
          moves: playRound(mission, level, seed, { answersUntilMs, presses }).moves,
        }))
        .filter(({ moves }) => moves.right - moves.wrong > without.right - without.wrong)
    })
    expect(raised.map(item => JSON.stringify(item))).toEqual([])
  })

  test.each(levelsOf(mission))('good play at %s is excellent', level => {
    const percents = sampleCases([1, 2, 5], 2).flatMap(
      seed => playRound(mission, level, seed, { answersUntilMs: Infinity }).percent ?? [],
    )
    expect(percents).not.toEqual([])
    expect(Math.min(...percents)).toBeGreaterThanOrEqual(DEFAULT_THRESHOLDS.excellent)
  })
})
