// The bank books charges, but its replies are lost. Each retry under a new key is booked again.

import type { Fact } from '../sim/model/facts.ts'
import { defineOutage, factsDuring } from './outage.ts'

const FAULT = { atMs: 20_000, durationMs: 60_000 }

/** Returns the percentage of the bookings during the fault that charged a purchase again. */
function percentRepeated(facts: readonly Fact[]): number {
  const meanwhile = factsDuring(FAULT, facts)
  const bookings = meanwhile.filter(fact => fact.kind === 'acted' && fact.action.kind === 'book')
  const repeats = meanwhile.filter(fact => fact.kind === 'violated' && fact.invariant === 'no-double-charge')
  return Math.floor((100 * repeats.length) / Math.max(1, bookings.length))
}

export const twilio2013 = defineOutage({
  id: 'twilio-2013',
  name: 'Twilio 2013',
  source: 'https://www.twilio.com/blog/2013/07/billing-incident-post-mortem-breakdown-analysis-and-root-cause.html',
  missionId: 'exactly-once',
  nodes: 5,
  steps: [{ do: 'fault', ...FAULT, type: 'one-way', params: { from: ['bank'], to: ['all'] } }],
  before: { rules: 'new-key' },
  cured: {},
  point: { measure: percentRepeated, min: 50 },
  seed: 1,
  isForClass: true,
})
