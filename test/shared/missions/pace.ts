// Measures the pace of a round: how often a student decides, and how long they have nothing to decide.
// `test/bench/pace.bench.ts` gives the definitions.

import type { Mission } from '#shared/sim/model/mission.ts'
import type { Stage } from '#shared/sim/model/types.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import { classRound, LOOK_INTERVAL_MS, runDecisionCards } from './card-students.ts'
import type { Look } from './card-students.ts'

/** The length of a round without a stage. */
const PACE_ROUND_MS = 300_000

/** One seat's pace in one round. Times are simulated. */
export interface SeatPace {
  /** The role in a mission with roles, and otherwise the node. */
  seat: string
  durationMs: number
  decisions: number
  longestGapMs: number
  /** When the longest gap ended. */
  longestGapEndMs: number
  /** The longest gap if time spent crashed or paused counts too. */
  longestGapWithDowntimeMs: number
}

const isDecision = ({ options }: Situation): boolean => options.length >= 2

/** Follows the looks of one student. */
class PaceMeter {
  readonly pace: SeatPace
  /** The sets of options that have been shown for each pending situation, by key. */
  readonly #shown = new Map<string, Set<string>>()
  #gapMs = 0
  #gapWithDowntimeMs = 0

  constructor(seat: string, durationMs: number) {
    this.pace = { seat, durationMs, decisions: 0, longestGapMs: 0, longestGapEndMs: 0, longestGapWithDowntimeMs: 0 }
  }

  onLook(look: Look): void {
    if (look.self !== null) this.#countDecision(look)
    if (look.queue.some(isDecision)) {
      this.#gapMs = 0
      this.#gapWithDowntimeMs = 0
      return
    }
    const { pace } = this
    if (look.self !== null) this.#gapMs += LOOK_INTERVAL_MS
    this.#gapWithDowntimeMs += LOOK_INTERVAL_MS
    if (this.#gapMs > pace.longestGapMs) pace.longestGapEndMs = look.atMs
    pace.longestGapMs = Math.max(pace.longestGapMs, this.#gapMs)
    pace.longestGapWithDowntimeMs = Math.max(pace.longestGapWithDowntimeMs, this.#gapWithDowntimeMs)
  }

  #countDecision({ situations, queue: [card] }: Look): void {
    for (const key of this.#shown.keys()) if (!situations.some(other => other.key === key)) this.#shown.delete(key)
    if (card === undefined || !isDecision(card)) return
    const shown = this.#shown.get(card.key) ?? new Set()
    // An id may end in a peer or an amount. A change of that is no new decision.
    const options = [...new Set(card.options.map(({ id }) => id.split(' ')[0]))].join()
    if (!shown.has(options)) this.pace.decisions++
    this.#shown.set(card.key, shown.add(options))
  }
}

/**
 * Plays a round with students who answer correctly: five, or as many as the stage's start position has seats. Returns
 * each one's pace.
 */
export function measurePace(mission: Mission, seed: number, stage?: Stage, paceMs?: number): SeatPace[] {
  const meters: PaceMeter[] = []
  runDecisionCards(mission, {
    seed,
    ...(stage === undefined ? { durationMs: PACE_ROUND_MS } : classRound(mission, stage, seed)),
    ...(paceMs !== undefined && { paceMs }),
    onLook(look) {
      const { id, role } = look.sim.self(look.seat)
      const meter = (meters[look.seat] ??= new PaceMeter(role ?? id, look.sim.world.settings.durationMs))
      meter.onLook(look)
    },
  })
  return meters.map(({ pace }) => pace)
}
