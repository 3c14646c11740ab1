// What a merge cannot do. The set holds the bookings of a flight's last seat, and a node sells the seat if its replica
// has none. During a partition both sides sell it. The replicas then converge, on two bookings.

import type { Fact } from '../../../sim/model/facts.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { ClosingQuestion, StartPosition } from '../../../sim/model/start-position.ts'
import { NEVER_ADDED, stateOf } from '../state.ts'
import type { CrdtTypes } from '../state.ts'
import { SMALL_SIDE } from '../workload.ts'
import type { PositionText } from './en.ts'

const NODES = NODE_IDS.slice(0, 5)
const HEAL_AT_MS = 34_000

function watchOutcome(t: PositionText['lastSeat']): ReturnType<ClosingQuestion['watch']> {
  const sellers: NodeId[] = []
  const bookingCounts = new Map<NodeId, number>()
  return {
    onFact(fact: Fact<CrdtTypes>) {
      if (fact.kind === 'replied' && fact.reply.kind === 'booked') sellers.push(fact.node)
      if (fact.kind === 'stored') bookingCounts.set(fact.node, stateOf(fact.disk, 'booking').tags.length)
    },
    outcome() {
      const overbooked = [...bookingCounts.values()].filter(count => count > 1).length
      return {
        verdict:
          sellers.length > 1 ? t.verdicts.oversold : sellers.length === 1 ? t.verdicts.soldOnce : t.verdicts.unsold,
        story: t.story([...new Set(sellers)], overbooked, NODES.length),
        lostFrom: {},
      }
    },
  }
}

export const createLastSeatPosition = (t: PositionText['lastSeat']): StartPosition<CrdtTypes> => ({
  ...t.intro,
  nodes: NODES.length,
  minutes: 2,
  seats: ['A', 'C', 'B', 'D', 'E'],
  initialState: (_id, { memory }) => ({ disk: { items: { booking: NEVER_ADDED } }, memory }),
  faultPlan: [{ do: 'fault', atMs: 0, type: 'partition', params: { side: SMALL_SIDE }, durationMs: HEAL_AT_MS }],
  closing: {
    ...t.closing,
    picture: { ...t.picture, rows: Object.fromEntries(NODES.map(id => [id, [t.free]])) },
    watch: () => watchOutcome(t),
  },
})
