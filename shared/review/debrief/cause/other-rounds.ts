// Rounds to discuss if the class's own round has no violation. The search is deterministic and bounded. It yields each
// round that it finds, and null in between so that the caller can pause.

import { isUnsafe } from '../../../analysis/root-cause.ts'
import type { Recording } from '../../../recording/format.ts'
import { createHeader } from '../../../recording/header.ts'
import { playHeadlessRoundInSteps, withStartPosition } from '../../../recording/play-headless.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { Mission } from '../../../sim/model/mission.ts'

type Search = Generator<Recording | null, void, void>

const BOT_SEEDS = [1, 2, 3, 4]
const BOT_ROUND_MS = 240_000
const BOT_SLICE_MS = 2_000

/** Lets bots play with each of the mission's misconceptions, and yields the rounds that were unsafe. */
export function* botRoundsInSteps(mission: Mission, nodes: number): Search {
  for (const seed of BOT_SEEDS) {
    for (const rules of Object.keys(mission.protocol.misconceptions)) {
      const options = withStartPosition(mission, { seed, nodes, rules, durationMs: BOT_ROUND_MS, chaos: 'default' })
      const unsafe: Fact[] = []
      const sink = (fact: Fact): void => {
        if (fact.kind === 'violated' && isUnsafe(fact)) unsafe.push(fact)
      }
      const { inputs, settings } = yield* playHeadlessRoundInSteps(mission, options, sink, BOT_SLICE_MS)
      if (unsafe.length === 0) continue
      const entries = inputs.map(input => ({ t: 'input' as const, input }))
      yield { header: createHeader(mission, seed, settings, 'Bots', 1), entries }
    }
  }
}
