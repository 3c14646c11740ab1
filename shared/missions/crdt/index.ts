// The mission `crdt`: a shopping list as an add-wins OR-Set. Start reading at or-set.ts, and then protocol.ts.

import type { Mission } from '../../sim/model/mission.ts'
import { FAULT_LIMITS_WITH_CLOCKS } from '../kit/defaults.ts'
import { defineMission } from '../kit/legacy-mission.ts'
import { english } from './en.ts'
import type { CrdtText } from './en.ts'
import { couldCause, invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { createDebrief } from './play/bets.ts'
import { createButtons } from './play/buttons.ts'
import { createView } from './play/describe.ts'
import { createPlay } from './play/index.ts'
import { createHealPosition } from './positions/heal.ts'
import { createLastSeatPosition } from './positions/last-seat.ts'
import { protocol } from './protocol.ts'
import { timings } from './state.ts'
import type { CrdtTypes } from './state.ts'
import { faultPlan, workload } from './workload.ts'

export const createMission = (t: CrdtText): Mission<CrdtTypes> =>
  defineMission<CrdtTypes>(t, {
    id: 'crdt',
    version: 2,
    setup: {
      nodes: { min: 3, defaultCount: 5, max: 7 },
      timings,
      positions: {
        heal: createHealPosition(t.positions.heal),
        'last-seat': createLastSeatPosition(t.positions.lastSeat),
      },
    },
    protocol,
    workload,
    // A correct merge never reads a clock.
    faults: { plan: faultPlan, randomLimits: FAULT_LIMITS_WITH_CLOCKS, allowsClockFaults: true },
    scoring: {
      invariants,
      metrics,
      couldCause,
      // Gossip takes this long to bring every item across a healed partition.
      exposesForMs: 30_000,
      // The plan loses a few messages throughout, and a client can outrun its own add without any fault.
      couldExpose: ({ type }, { invariant }) => type !== 'loss' && invariant !== 'read-your-writes',
    },
    buttons: createButtons(t.buttons),
    view: createView(t),
    play: createPlay(t.play),
    debrief: createDebrief(t.debrief),
  })

export const crdt = createMission(english)
export { crdt as mission }
