// After a brief partition, quick retries keep a slow service's queue full.

import { defineOutage } from './outage.ts'

export const dynamodb2015 = defineOutage({
  id: 'dynamodb-2015',
  name: 'DynamoDB 2015',
  source: 'https://aws.amazon.com/message/5467D2/',
  missionId: 'exactly-once',
  nodes: 5,
  steps: [
    { do: 'fault', atMs: 20_000, type: 'partition', params: { side: ['bank'] }, durationMs: 10_000 },
    { do: 'fault', atMs: 20_000, type: 'slow-node', params: { nodes: ['bank'], workMs: 1_500 }, durationMs: 90_000 },
  ],
  before: { rules: 'impatient' },
  cured: {},
  seed: 1,
  isForClass: false,
})
