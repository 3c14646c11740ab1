// The clients of `byzantine`.

import type { Workload } from '../../sim/model/mission.ts'
import { SCHEDULE } from './state.ts'
import type { ByzantineTypes } from './state.ts'

/** Every general has an army, the traitor too. It asks once in each battle. */
export const workload: Workload<ByzantineTypes> = {
  clientCount: nodes => nodes,
  script: ({ client, n, nodes }) => ({
    atMs: (n - 1) * SCHEDULE.battleMs + SCHEDULE.armyAsksMs,
    node: nodes[client] ?? '',
    operation: { kind: 'decide', battle: n },
  }),
  deadlineMs: SCHEDULE.decideByMs - SCHEDULE.armyAsksMs,
  guarantee: { name: 'interactive consistency', invariants: ['agreement', 'validity'] },
}
