// Prepares a root cause for a mission to explain.

import { isUnsafe } from '../../../analysis/root-cause.ts'
import type { Recording } from '../../../recording/format.ts'
import { fail } from '../../../sim/model/assert.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { Mission } from '../../../sim/model/mission.ts'
import type { RootCause } from '../../../sim/model/results.ts'
import type { FactNo } from '../../../sim/model/types.ts'
import type { TracedCause } from '../../../sim/model/view/cause.ts'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import { replayWithObservers } from '../observed-replay.ts'
import type { ReplayObserver } from '../observed-replay.ts'
import { snapshotGroundTruth } from '../truth.ts'

/** Returns whether a violation is of a kind that the class's debrief may be about. */
export const isDiscussed = ({ play }: Mission, violation: FactOf<'violated'>): boolean =>
  isUnsafe(violation) || (play.discussedLiveness ?? []).includes(violation.invariant)

/** Replays a round up to a fact, and returns the state then. */
function replayTo(mission: Mission, recording: Recording, { n, kind, atMs }: Fact): GlobalState {
  const states: GlobalState[] = []
  // A fault takes effect after its fact, within the same millisecond.
  const observer: ReplayObserver =
    kind === 'fault-started'
      ? {
          extraSampleTimesMs: [atMs],
          onSample: sim => sim.world.nowMs === atMs && states.push(snapshotGroundTruth(sim)),
        }
      : { onFact: (fact, sim) => fact.n === n && states.push(snapshotGroundTruth(sim)) }
  const replay = replayWithObservers(mission, recording, [observer])
  while (states.length === 0 && replay.next().done !== true);
  return states[0] ?? fail(`the round has no fact ${n}`)
}

/** Returns null if no node is to blame. `facts` are all facts of the recording. */
export function traceCause(
  mission: Mission,
  recording: Recording,
  facts: readonly Fact[],
  { decision, fault, interference, effect }: Pick<RootCause, 'decision' | 'fault' | 'interference' | 'effect'>,
): TracedCause | null {
  if (!('node' in decision)) return null
  const states = new Map<FactNo, GlobalState>()
  return {
    node: decision.node,
    decision: decision.kind === 'late' ? decision.trigger : decision.move,
    isLate: decision.kind === 'late',
    mistake: decision.mistake,
    fault,
    interference,
    violation: effect,
    witness: effect.because.toSorted((a, b) => a - b).flatMap(n => facts[n] ?? []),
    facts,
    stateAt(fact) {
      const state = states.get(fact.n) ?? replayTo(mission, recording, fact)
      states.set(fact.n, state)
      return state
    },
  }
}
