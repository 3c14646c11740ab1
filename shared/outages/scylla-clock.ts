// Writes are ordered by their coordinators' clocks, so one from a clock that is behind loses to an older write.

import { defineOutage } from './outage.ts'

export const scyllaClock = defineOutage({
  id: 'scylla-clock',
  name: 'ScyllaDB',
  source: 'https://mehedees.dev/posts/debugging-silent-update-failures-in-scylla',
  missionId: 'quorum-store',
  nodes: 5,
  steps: [
    { do: 'fault', atMs: 10_000, type: 'clock-bump', params: { nodes: ['half'], byMs: -60_000 }, durationMs: 90_000 },
  ],
  before: { rules: 'last-clock-wins' },
  cured: {},
  seed: 1,
  isForClass: true,
})
