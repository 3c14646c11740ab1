// No metric reads the secret roles, because students see the metrics during a round at help level L3.

import { defineMetric, medianLatency, metricMembersFromTotals, recoveryTime, servedShare } from '../kit/checks.ts'
import { SCHEDULE } from './state.ts'
import type { ByzantineTypes } from './state.ts'

type Counts = { attacks: number; decisions: number }

/** The share of decisions to attack. Ties and missing messages make it less than that of the orders. */
const attackShare = defineMetric<Counts, ByzantineTypes>({
  unit: 'percent',
  init: () => ({ attacks: 0, decisions: 0 }),
  fold(counts, fact) {
    if (fact.kind !== 'replied' || fact.reply.kind !== 'decision') return
    counts.decisions++
    if (fact.reply.order === 'attack') counts.attacks++
  },
  ...metricMembersFromTotals(
    (counts: Counts) => ({ ...counts }),
    ({ attacks, decisions }) => (decisions === 0 ? null : Math.round((100 * attacks) / decisions)),
  ),
  objective: null,
})

export const metrics = {
  'decision-time': medianLatency('decision', SCHEDULE.relayDeadlineMs - SCHEDULE.armyAsksMs),
  attacks: attackShare,
  decided: servedShare<ByzantineTypes>(() => true),
  // A fault may end just after all armies have been answered, so the next answer can take until the next deadline.
  recovery: recoveryTime<ByzantineTypes>(() => true, [{ percent: 100, atMost: 60_000 }]),
}
