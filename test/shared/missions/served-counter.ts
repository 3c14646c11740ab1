import { addToTally, EMPTY_TALLY } from '#shared/seat/client-tally.ts'
import { visibleTo } from '#shared/seat/visibility.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { MissionModel } from '#shared/sim/model/mission-model.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { createClock } from '#shared/sim/engine/clock.ts'

/** Returns the number of clients served that a student's page shows after these facts. */
export const servedCounterOf = (mission: MissionModel, facts: readonly Fact[], node: NodeId): number =>
  facts
    .flatMap(fact => visibleTo(fact, { node, clock: createClock(0) }) ?? [])
    .reduce((tally, fact) => addToTally(mission, tally, fact), EMPTY_TALLY).served
