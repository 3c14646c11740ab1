// Completes a student's decisions for grading. An unprompted action can also keep offers from arising: a student who
// sets every timeout to its maximum is never asked again, and so never late. One run cannot show that, so the round is
// replayed without the unprompted actions, and the offers that the student would have ignored there count too.

import type { Recording } from '../../recording/format.ts'
import { recordingEndMs } from '../../recording/format.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { SimMs } from '../../sim/model/types.ts'
import type { MoveCounts } from '../../sim/model/results.ts'
import { computeDecisionQualityInSteps, countMoves, isLate } from './decision-quality.ts'
import type { SeatDecisionQuality, StudentAction } from './decision-quality.ts'
import type { Decision } from './evaluate-decision.ts'
import { DECISION_TIMEOUT_MS } from './offers.ts'
import { isWait } from '../../sim/model/wait.ts'

/** A shorter silence in the middle of a round is an ordinary wait for the next offer. */
const SILENCE_MS_MIN = 2 * DECISION_TIMEOUT_MS

/** The time from an unprompted action to the student's next prompted one. */
interface Silence {
  fromMs: SimMs
  toMs: SimMs
}

function silencesOf(actions: readonly StudentAction[]): Silence[] {
  const silences: Silence[] = []
  let fromMs: SimMs | null = null
  for (const { atMs, isPrompted } of actions) {
    if (isPrompted && fromMs !== null && atMs - fromMs >= SILENCE_MS_MIN) silences.push({ fromMs, toMs: atMs })
    fromMs = isPrompted ? null : (fromMs ?? atMs)
  }
  return fromMs === null ? silences : [...silences, { fromMs, toMs: Infinity }]
}

/** Removes the seat's unprompted actions. A paused or slow node performs an action later than its input. */
function withoutUnprompted({ header, entries }: Recording, { seat, actions }: SeatDecisionQuality): Recording {
  const inputs = entries.flatMap(entry =>
    entry.t === 'input' && entry.input.kind === 'act' && entry.input.seat === seat && !isWait(entry.input.action)
      ? [entry.input]
      : [],
  )
  const dropped = new Set<unknown>(inputs)
  let next = inputs.length - 1
  for (const { atMs, kind, isPrompted } of actions.toReversed()) {
    while (next >= 0 && (inputs[next]?.action.kind !== kind || (inputs[next]?.atMs ?? 0) > atMs)) next--
    if (isPrompted) dropped.delete(inputs[next])
    next--
  }
  return { header, entries: entries.filter(entry => entry.t !== 'input' || !dropped.has(entry.input)) }
}

/**
 * Adds to a seat's decisions the offers that its unprompted actions suppressed. `quality` is what `recording` gave.
 * `replay` is called once, and only if the student fell silent after such an action. By default it keeps the recorded
 * faults. The `fact` of an added decision refers to that replay.
 */
export function* gradeDecisionsInSteps(
  recording: Recording,
  mission: Mission,
  quality: SeatDecisionQuality,
  replay = (changed: Recording) =>
    computeDecisionQualityInSteps(changed, mission, recordingEndMs(recording), quality.seat),
): Generator<void, SeatDecisionQuality, void> {
  const silences = silencesOf(quality.actions)
  if (silences.length === 0) return quality
  const replayed = yield* replay(withoutUnprompted(recording, quality))
  const otherwise = replayed.find(({ seat }) => seat === quality.seat)?.decisions ?? []
  const suppressed = silences.flatMap(({ fromMs, toMs }) => {
    const isIgnored = (decision: Decision): boolean =>
      isLate(decision) && decision.atMs >= fromMs && decision.atMs < toMs
    return otherwise.filter(isIgnored).slice(quality.decisions.filter(isIgnored).length)
  })
  const decisions = [...quality.decisions, ...suppressed].toSorted((a, b) => a.atMs - b.atMs)
  return { ...quality, decisions }
}

/**
 * A student's moves as every screen counts them. `missed` counts the decisions that the student never answered: late
 * ones, and those that unprompted actions suppressed.
 */
export type GradedMoves = Record<keyof MoveCounts | 'missed', number>

/** Counts the moves of `played`. `graded` is what `gradeDecisionsInSteps` made of it. */
export const countGradedMoves = (played: SeatDecisionQuality, graded: SeatDecisionQuality): GradedMoves => ({
  ...countMoves(played.decisions),
  missed: countMoves(graded.decisions).late - played.lateAnswers,
})
