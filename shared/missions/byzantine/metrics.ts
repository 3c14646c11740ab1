// No metric reads the secret roles, because students see the metrics during a round at help level L3.

import { defineMetric, medianLatency, metricMembersFromTotals, recoveryTime } from '../kit/checks.ts'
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

type Deadlines = { met: number; missed: number }

/** The share of armies that got a decision before their battle ended. */
const decidedShare = defineMetric<Deadlines, ByzantineTypes>({
  unit: 'percent',
  init: () => ({ met: 0, missed: 0 }),
  fold(counts, fact) {
    if (fact.kind === 'replied' && fact.reply.kind === 'decision') counts.met++
    if (fact.kind === 'expired') counts.missed++
  },
  ...metricMembersFromTotals(
    (counts: Deadlines) => ({ ...counts }),
    ({ met, missed }) => (met + missed === 0 ? null : Math.floor((100 * met) / (met + missed))),
  ),
  objective: null,
})

export const metrics = {
  'decision-time': medianLatency('decision', SCHEDULE.relayDeadlineMs - SCHEDULE.armyAsksMs),
  attacks: attackShare,
  decided: decidedShare,
  // A fault may end just after all armies have been answered, so the next answer can take until the next deadline.
  recovery: recoveryTime<ByzantineTypes>(() => true, [{ percent: 100, atMost: 60_000 }]),
}
