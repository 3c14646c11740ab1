// Prepares a second attempt at one decision. The recorded inputs lead to exactly the same card. From there on the
// faults are still those of the recording, but bots play the other seats, whose recorded actions no longer fit.

import { judgeAnswer } from '../../analysis/decisions/judge-move.ts'
import { inputsOf } from '../../recording/format.ts'
import type { Recording } from '../../recording/format.ts'
import type { Input } from '../../sim/model/inputs.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { Self, SimMs } from '../../sim/model/types.ts'
import type { PartialAction } from '../../sim/model/view/board.ts'
import type { Situation } from '../../sim/model/view/play.ts'
import type { Review } from './reviews.ts'

/** How long the student watches the recorded round before the card. */
const LEAD_IN_MS = 5_000
/** How long the round goes on after the new choice. */
const SEQUEL_MS = 20_000

const FAULT_INPUT_KINDS: ReadonlySet<Input['kind']> = new Set(['fault', 'heal', 'halt', 'set-clocks'])

/** A part of a round with predetermined inputs. */
export interface RetryScript {
  /** In order of time, from the start of the round. */
  inputs: readonly Input[]
  /** When the student starts to watch. */
  fromMs: SimMs
  /** When time stops until the student acts. */
  stopAtMs: SimMs
  endMs: SimMs
  /** The card that the student answers again. */
  situation: Situation
}

/**
 * Returns the script for another attempt at a seat's decision. Returns null if there was no card to answer, or if a
 * paused or slow node performed the action later than the student chose it.
 */
export function createRetryScript(recording: Recording, seat: number, { atMs, decision }: Review): RetryScript | null {
  const recorded = inputsOf(recording).filter(({ kind }) => kind !== 'end')
  const isReplaced = (input: Input): boolean => input.kind === 'act' && input.seat === seat && input.atMs === atMs
  if (decision.situation === null || (decision.action !== 'nothing' && !recorded.some(isReplaced))) return null
  const endMs = atMs + SEQUEL_MS
  const handOvers = recording.header.nodes.map((_, other): Input => ({
    kind: 'seat',
    atMs,
    seat: other,
    playedBy: other === seat ? 'student' : 'bot',
  }))
  const inputs = [
    ...recorded.filter(input => input.atMs <= atMs && !isReplaced(input)),
    ...handOvers,
    ...recorded.filter(input => input.atMs > atMs && input.atMs < endMs && FAULT_INPUT_KINDS.has(input.kind)),
  ]
  return { inputs, fromMs: Math.max(0, atMs - LEAD_IN_MS), stopAtMs: atMs, endMs, situation: decision.situation }
}

/** Returns whether an action is a sound answer to the card of a retry. Call it before the action is submitted. */
export const isRetrySound = (mission: Mission, self: Self, situation: Situation, action: PartialAction): boolean =>
  judgeAnswer(mission, self, situation, action) === null
