// A lock holder is paused after it has checked its lease, and its write arrives after its successor's.

import { defineOutage, violationsOf } from './outage.ts'

export const hbase2312 = defineOutage({
  id: 'hbase-2312',
  name: 'HBASE-2312',
  source:
    'https://github.com/apache/hbase/blob/01c5d28763129f1beec5c513a85659a2e493c3ee/hbase-server/src/test/java/org/apache/hadoop/hbase/regionserver/wal/TestLogRollAbort.java',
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
  point: violationsOf('no-lost-update'),
  seed: 1,
  isForClass: true,
})
