// The mission `sharding`: key-range shards, rebalancing and a hot spot. Start reading at protocol.ts.

import type { Mission } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import { DEFAULT_FAULT_LIMITS, lastsUpTo } from '../kit/defaults.ts'
import { defineMission } from '../kit/legacy-mission.ts'
import { english } from './en.ts'
import type { ShardingText } from './en.ts'
import { couldCause, invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { createDebrief } from './play/bets.ts'
import { createButtons } from './play/buttons.ts'
import { createView } from './play/describe.ts'
import { createPlay } from './play/index.ts'
import { protocol } from './protocol.ts'
import { timings } from './state.ts'
import type { ShardingTypes } from './state.ts'
import { workload } from './workload.ts'

const messageLoss = { do: 'fault', type: 'loss', params: { from: ['all'], to: ['all'], share: 20 } } as const

/**
 * Messages are lost while the first shards move. Then a node crashes, which makes its shards unavailable but does not
 * lose them. Finally, messages are lost again.
 */
const faultPlan: readonly MissionStep[] = [
  { ...messageLoss, atMs: 10_000, jitterMs: 8_000, durationMs: 80_000 },
  { do: 'fault', atMs: 140_000, jitterMs: 10_000, type: 'crash', params: { nodes: ['any'] }, durationMs: 30_000 },
  { ...messageLoss, atMs: 200_000, jitterMs: 10_000, durationMs: 60_000 },
]

export function createMission(t: ShardingText): Mission<ShardingTypes> {
  const mission: Mission<ShardingTypes> = defineMission<ShardingTypes>(t, {
    id: 'sharding',
    version: 5,
    setup: {
      nodes: { min: 3, defaultCount: 5, max: 7 },
      timings,
      // B starts with the most shards in a cluster of any size.
      practiceSeat: 1,
    },
    protocol,
    workload,
    faults: {
      plan: faultPlan,
      randomLimits: { ...DEFAULT_FAULT_LIMITS, loss: { ...DEFAULT_FAULT_LIMITS.loss, ...lastsUpTo(90_000) } },
      // Service time is measured on the node's clock, so a fast clock would raise the node's throughput.
      allowsClockFaults: false,
    },
    scoring: { invariants, metrics, couldCause },
    buttons: createButtons(t.buttons),
    view: createView(t),
    play: createPlay(t.play),
    debrief: {
      ...createDebrief(t.debrief),
      counterfactual: {
        ...t.counterfactual,
        load: async () => (await import('./replication.ts')).withReplication(mission),
      },
    },
  })
  return mission
}

export const sharding = createMission(english)
export { sharding as mission }
