// A lock holder is paused after it has checked its lease, and its write arrives after its successor's.

import { defineOutage } from './outage.ts'

export const hbase2312 = defineOutage({
  id: 'hbase-2312',
  name: 'HBASE-2312',
  source: 'https://issues.apache.org/jira/browse/HBASE-2312',
  missionId: 'lease',
  nodes: 5,
  steps: [
    {
      do: 'fault',
      atMs: 10_000,
      when: { kind: 'lease-checked' },
      type: 'pause',
      params: { nodes: ['holder'] },
      durationMs: 45_000,
    },
  ],
  before: { rules: 'no-fence' },
  cured: {},
  seed: 1,
  isForClass: true,
})
