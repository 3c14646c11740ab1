// The metrics of Byzantine generals. None reads the secret roles.

import { countRatio, medianLatency, recoveryTime } from '../kit/checks.ts'
import { SCHEDULE } from './state.ts'
import type { ByzantineTypes } from './state.ts'

/** The share of decisions to attack. Ties and missing messages make it less than that of the orders. */
const attackShare = countRatio<ByzantineTypes>({
  unit: 'percent',
  count: fact => fact.kind === 'replied' && fact.reply.kind === 'decision' && fact.reply.order === 'attack',
  per: fact => fact.kind === 'replied' && fact.reply.kind === 'decision',
})

export const metrics = {
  'decision-time': medianLatency('decision', SCHEDULE.relayDeadlineMs - SCHEDULE.armyAsksMs),
  attacks: attackShare,
  // A fault may end just after all armies have been answered, so the next answer can take until the next deadline.
  recovery: recoveryTime({ 100: 60_000 }),
}
