// After a brief partition, quick retries keep a slow service's queue full.

import type { Fact } from '../sim/model/facts.ts'
import { defineOutage, factsDuring } from './outage.ts'

const SLOWDOWN = { atMs: 20_000, durationMs: 90_000 }

/** Returns the charges sent while the bank is slow, for each that it booked meanwhile. */
function countAttemptsPerSuccess(facts: readonly Fact[]): number {
  const meanwhile = factsDuring(SLOWDOWN, facts)
  const attempts = meanwhile.filter(fact => fact.kind === 'sent' && fact.body.kind === 'charge').length
  const successes = meanwhile.filter(fact => fact.kind === 'acted' && fact.action.kind === 'book').length
  return successes === 0 ? 0 : Math.round(attempts / successes)
}

export const dynamodb2015 = defineOutage({
  id: 'dynamodb-2015',
  name: 'DynamoDB 2015',
  source: 'https://aws.amazon.com/message/5467D2/',
  missionId: 'exactly-once',
  nodes: 5,
  steps: [
    { do: 'fault', atMs: SLOWDOWN.atMs, type: 'partition', params: { side: ['bank'] }, durationMs: 10_000 },
    { do: 'fault', ...SLOWDOWN, type: 'slow-node', params: { nodes: ['bank'], workMs: 1_500 } },
  ],
  stage: 'guided',
  before: { rules: 'impatient' },
  cured: {},
  point: { measure: countAttemptsPerSuccess, min: 10 },
  seed: 1,
  // People retry too slowly to swamp the bank.
  isForClass: false,
})
