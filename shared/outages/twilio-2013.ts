// The bank books charges, but its replies are lost. Each retry under a new key is booked again.

import { defineOutage } from './outage.ts'

export const twilio2013 = defineOutage({
  id: 'twilio-2013',
  name: 'Twilio 2013',
  source: 'https://www.twilio.com/blog/2013/07/billing-incident-post-mortem-breakdown-analysis-and-root-cause.html',
  missionId: 'exactly-once',
  nodes: 5,
  steps: [{ do: 'fault', atMs: 20_000, type: 'one-way', params: { from: ['bank'], to: ['all'] }, durationMs: 60_000 }],
  before: { rules: 'new-key' },
  cured: {},
  seed: 1,
  isForClass: true,
})
